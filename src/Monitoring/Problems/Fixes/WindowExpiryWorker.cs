using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Ends a window that marks its target as intentionally off, once the target has run again for an hour.</summary>
internal sealed class WindowExpiryWorker(
    RemediationRuleStore rules,
    LiveClusters clusters,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "maintenance windows")
{
    [Limit("Time for which a target must run again to end a maintenance window without an end")]
    private static readonly TimeSpan MinRunTime = TimeSpan.FromHours(1);

    private readonly ClockJumpDetector _clock = new(time);

    /// <summary>By window ID. A storage has no uptime, and that of a paused guest continues.</summary>
    private Dictionary<string, DateTimeOffset> _lastSeenOff = [];

    protected override TimeSpan Period => TimeSpan.FromMinutes(5);

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        if (!_clock.CheckSettled())
        {
            return;
        }

        var now = time.GetUtcNow();
        var windows = rules.GetCachedWindows().Where(window => window.MarksOff && window.From <= now).ToList();
        _lastSeenOff = _lastSeenOff.Where(entry => windows.Exists(window => window.Id == entry.Key)).ToDictionary();
        foreach (var window in windows)
        {
            if (
                clusters.Find(window.Cluster) is not { Entry.Paused: false, Current: var snapshot }
                || snapshot.View.Header.UnreachableSince is not null
            )
            {
                continue;
            }

            var target = ResourceRef.Parse(window.Target);
            var (isRunning, startedAt) = GetState(snapshot.View, target);
            if (isRunning is false)
            {
                _lastSeenOff[window.Id] = now;
            }

            var offAt = _lastSeenOff.GetValueOrDefault(window.Id);
            var runningSince = startedAt > offAt ? startedAt.Value : offAt;
            if (isRunning is true && runningSince > window.From && now - runningSince >= MinRunTime)
            {
                var summary =
                    $"Ended the maintenance window for {target.Describe(snapshot)}. "
                    + "It has been running again for an hour, so its alerts and fixes resume.";
                await rules.ExpireWindowAsync(window.Id, summary, cancellationToken);
            }
        }
    }

    /// <returns>Whether the target runs, and since when. Each is null if it is unknown.</returns>
    private static (bool? IsRunning, DateTimeOffset? StartedAt) GetState(ClusterView view, ResourceRef target)
    {
        if (target.Kind is ResourceKind.Guest)
        {
            var guest = view.Guests.FirstOrDefault(g => g.Ref == target && !g.Missing);
            return guest is null or { Status: GuestStatus.Unknown }
                ? (null, null)
                : (guest.Status is GuestStatus.Running, guest.StartedAt);
        }

        if (target.Kind is ResourceKind.Storage)
        {
            var storage = view.Storages.FirstOrDefault(s => s.Ref == target);
            return storage is null or { Missing: false, Status: StorageStatus.Unknown }
                ? (null, null)
                : (!storage.Missing && storage.Status is StorageStatus.Available, null);
        }

        // A cluster was off only if all of its nodes were.
        var online = view
            .Nodes.Where(node => target == ResourceRef.Cluster || node.Name == target.NodeName)
            .Where(node => !node.Missing && node.Status is NodeStatus.Online)
            .ToList();
        return online.Count == 0 ? (null, null) : (true, online.Min(node => node.StartedAt));
    }
}
