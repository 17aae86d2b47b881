namespace Jarvis.Server.Automation.Schedules;

/// <summary>Registers the scheduler.</summary>
internal static class SchedulesSetup
{
    public static IHostApplicationBuilder AddSchedules(this IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton<GuestSnapshotLock>();
        return builder;
    }
}
