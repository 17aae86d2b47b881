using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;

namespace Jarvis.Automation.Schedules;

/// <summary>Registers the scheduler.</summary>
internal static class SchedulesSetup
{
    public static IHostApplicationBuilder AddSchedules(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<ScheduleStore>()
            .AddDocuments(StoredSchedule.Kind)
            .AddClusterTable("DELETE FROM schedule_runs WHERE cluster = @cluster", description: null)
            .AddSingleton<IGuestScheduleSource, GuestScheduleSource>()
            .AddSingleton<ScheduleService>()
            .AddAccountData<ScheduleOwnership>()
            .AddAccountData<ScheduleRestriction>()
            .AddGuestData<GuestScheduleCleanup>()
            .AddSingleton<ScheduleAdvisor>()
            .AddSingleton<BackupJobTimetable>()
            .AddSingleton<RunObstacleFinder>()
            .AddSingleton<ScheduleQueue>()
            .AddSingleton<ScheduleRunRecorder>()
            .AddSingleton<ScheduleRunner>()
            .AddWorker<ScheduleWorker>();
        return builder;
    }
}
