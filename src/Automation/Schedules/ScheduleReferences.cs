using Jarvis.Platform.Core;

namespace Jarvis.Automation.Schedules;

/// <summary>
/// The users and arguments of the schedules that can still run. They were approved, so a removal cannot change them.
/// </summary>
internal sealed class ScheduleReferences(ScheduleStore store) : IReferenceSource
{
    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken) =>
        from schedule in await store.ListAsync(cancellationToken)
        where schedule.PausedReason is null && (schedule.Paused || schedule.NextRunAt is not null)
        let title = $"“{ToolTitles.Describe(schedule.Tool)}”"
        from target in ListTargets(schedule)
        let effect = target.Kind is ReferenceKind.User
            ? "It will stop, and must be created again."
            : "Its runs will fail until you replace it."
        select new Reference(target, $"Schedule {title} of {schedule.Owner}", effect)
        {
            PublicSetting = $"Schedule {title}",
        };

    private static IEnumerable<ReferenceTarget> ListTargets(StoredSchedule schedule)
    {
        var approval = schedule.Approval;
        return ArgumentReferences
            .Read(approval.Arguments, schedule.Cluster.Length > 0 ? [schedule.Cluster] : [])
            .Concat(ReferenceTarget.From(ReferenceKind.User, [schedule.Owner, approval.ApprovedBy]));
    }
}
