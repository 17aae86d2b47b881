using System.Text.Json;
using Jarvis.Server.Operations.Snapshots;

namespace Jarvis.Server.Automation.Schedules;

/// <summary>Finds the active schedules of <c>expire_safety_snapshots</c>.</summary>
internal sealed class SnapshotExpirySource(ScheduleStore store, TimeProvider time) : ISnapshotExpirySource
{
    public async Task<int?> GetExpiryDaysAsync(string cluster, CancellationToken cancellationToken) =>
        (await store.ListAsync(cancellationToken))
            .Where(s => s.Cluster == cluster && s.Tool == "expire_safety_snapshots" && s.NextRunAt is not null)
            .Min(GetExpiryDays);

    private int? GetExpiryDays(ScheduleEntity schedule)
    {
        var arguments = JsonElement.Parse(schedule.GetApproval().Arguments);
        var days = arguments.GetProperty("older_than_days").GetInt32();
        // A schedule that runs only once may do so before the snapshot is old enough.
        return schedule.TryGetTiming()?.GetNext(time.GetUtcNow().AddDays(days)) is null ? null : days;
    }
}
