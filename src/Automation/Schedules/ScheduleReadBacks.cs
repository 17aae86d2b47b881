using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>Reads a changed schedule back from the store. Each method returns the tool's result unchanged.</summary>
internal static class ScheduleReadBacks
{
    public static async Task<ScheduleView> VerifyCreatedAsync(
        this ToolRun run,
        ScheduleService schedules,
        ScheduleView result
    )
    {
        await VerifyAsync(run, schedules, result.Id, schedule => schedule is not null);
        return result;
    }

    public static async Task<string> VerifyDeletedAsync(
        this ToolRun run,
        ScheduleService schedules,
        string id,
        string result
    )
    {
        await VerifyAsync(run, schedules, id, schedule => schedule is null);
        return result;
    }

    public static async Task<string> VerifyPausedAsync(
        this ToolRun run,
        ScheduleService schedules,
        string id,
        bool paused,
        string result
    )
    {
        await VerifyAsync(run, schedules, id, schedule => schedule?.Paused == paused);
        return result;
    }

    private static Task<Verification> VerifyAsync(
        ToolRun run,
        ScheduleService schedules,
        string id,
        Func<StoredSchedule?, bool> isExpected
    ) =>
        run.VerifyAsync(async token =>
        {
            var schedule = await schedules.FindAsync(id, run.Caller, token);
            var state = schedule switch
            {
                null => "not stored",
                { Paused: true } => "paused",
                _ => "active",
            };
            return Verification.FromRead(isExpected(schedule), $"the schedule is {state}");
        });
}
