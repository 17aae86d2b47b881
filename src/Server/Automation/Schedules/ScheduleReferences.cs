using Jarvis.Server.Platform.References;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Automation.Schedules;

/// <summary>The arguments of the schedules that can still run. They were approved, so a removal cannot change them.</summary>
internal sealed class ScheduleReferences(ScheduleStore store) : IReferenceSource
{
    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken) =>
        from schedule in await store.ListAsync(cancellationToken)
        where schedule.PausedReason is null && (schedule.Paused || schedule.NextRunAt is not null)
        let title = $"“{ToolTitles.Describe(schedule.Tool)}”"
        from target in ArgumentReferences.Read(
            schedule.GetApproval().Arguments,
            schedule.Cluster.Length > 0 ? [schedule.Cluster] : []
        )
        select new Reference(
            target,
            $"Schedule {title} of {schedule.Owner}",
            "Its runs will fail until you replace it."
        )
        {
            PublicSetting = $"Schedule {title}",
        };
}
