using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>Gives a schedule a snapshot limit. That makes it delete snapshots, so it gets a new standing approval.</summary>
internal sealed class SnapshotLimitTools(ScheduleStore store)
{
    public const string ToolName = "limit_schedule_snapshots";

    [Tool(Tier.Red, Outside = false), ClusterWide]
    [Description("Makes an existing schedule that keeps all of its snapshots delete old ones.")]
    [Examples(
        "limit the snapshots of the schedule",
        "give the schedule a snapshot limit",
        "stop the schedule from piling up snapshots",
        "add a retention to the existing schedule"
    )]
    [ReadBack("the stored schedule")]
    [Title("Limit snapshots of schedule")]
    [Phrase("limit the snapshots of a schedule")]
    [Traits(ToolTraits.NotSchedulable | ToolTraits.NotInRunbooks)]
    public async Task<Planned<string>> LimitScheduleSnapshotsAsync(
        [Length(1, 64), Description("from get_schedules"), ValuesFrom("get_schedules")] string id,
        CancellationToken cancellationToken = default
    )
    {
        var schedule = await FindAsync(id, cancellationToken);
        var arguments = SnapshotLimits.FindLimitedArguments(schedule)
            ?? throw new WrongStateException("The schedule does not accumulate snapshots.", "id");
        var plan = new Plan
        {
            Summary = $"Limit the snapshots of the schedule {ScheduleService.DescribeWithoutTargets(schedule)}:",
            WarningDetails =
            [
                PlanWarning.DataLoss("The limit also applies to the snapshots that the schedule has already created."),
                "This approval covers every run until the schedule is deleted.",
            ],
            Schedules = new(schedule.Tool, arguments) { Title = $"“{ToolTitles.Describe(schedule.Tool)}”" },
        };
        return new(plan, (run, cancellationToken) => SaveApprovalAsync(schedule, run, cancellationToken));
    }

    /// <summary>The schedule stays bound to the guests that it was created for, also if one has been replaced since.</summary>
    private static ScheduleApproval WithGuestsOf(ScheduleApproval earlier, ScheduleApproval approval) =>
        approval with
        {
            Guests = earlier.Guests,
            Steps = approval
                .Steps?.Zip(earlier.Steps!, (step, earlierStep) => WithGuestsOf(earlierStep, step))
                .ToList(),
        };

    private async Task<string> SaveApprovalAsync(
        StoredSchedule schedule,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var approval = run.ScheduleApproval
            ?? throw new WrongStateException("A job cannot change a schedule. Run this action by itself.");
        await store.UpdateAsync(
            schedule.Id,
            stored => stored with { Approval = WithGuestsOf(stored.Approval, approval) },
            cancellationToken
        );
        await run.VerifyAsync(async token =>
        {
            var isLimited = SnapshotLimits.FindLimitedArguments(await FindAsync(schedule.Id, token)) is null;
            return Verification.FromRead(isLimited, $"the schedule has {(isLimited ? "a" : "no")} snapshot limit");
        });
        return "Limited the snapshots of the schedule. Its next run deletes the old ones.";
    }

    private async Task<StoredSchedule> FindAsync(string id, CancellationToken cancellationToken) =>
        await store.FindAsync(id, cancellationToken)
        ?? throw new WrongStateException("The schedule was not found. List the schedules to find its ID.", "id");
}
