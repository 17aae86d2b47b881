using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Reports;

/// <summary>Registers the weekly report and the daily digest.</summary>
internal static class WeeklyReportSetup
{
    public static IHostApplicationBuilder AddWeeklyReport(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<WeeklyReportBuilder>()
            .AddSingleton<AvailabilityReader>()
            .AddSingleton<WeeklyReportMailer>()
            .AddSingleton<DailyDigest>()
            .AddWorker<ReportWorker>();
        return builder;
    }
}
