using Jarvis.Server.Notifications;

namespace Jarvis.Server.Monitoring.HealthChecks.Reports;

/// <summary>Registers the weekly report.</summary>
internal static class WeeklyReportSetup
{
    public static IHostApplicationBuilder AddWeeklyReport(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<WeeklyReportBuilder>()
            .AddSingleton<AvailabilityReader>()
            .AddSingleton<IWeeklyReportSource>(services => services.GetRequiredService<WeeklyReportBuilder>());
        return builder;
    }
}
