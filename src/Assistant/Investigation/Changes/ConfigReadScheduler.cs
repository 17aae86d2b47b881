using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Assistant.Investigation;

/// <summary>
/// Chooses which configurations of a cluster to read next: first those with a sign of a change in the polled state or
/// the cluster log, then those that have waited longest. Not thread-safe.
/// </summary>
internal sealed class ConfigReadScheduler(LiveCluster cluster)
{
    [Limit("Time between two reads of a configuration that shows no sign of a change")]
    public static readonly TimeSpan ReadInterval = TimeSpan.FromMinutes(15);

    /// <summary>Proxmox loads the whole APT cache to list package versions.</summary>
    [Limit("Time between two reads of a node's package versions")]
    public static readonly TimeSpan PackageReadInterval = TimeSpan.FromHours(1);

    private static readonly TimeSpan LogReadInterval = TimeSpan.FromMinutes(2);

    private readonly Dictionary<ConfigSubject, (DateTimeOffset At, string Activity)> _lastReads = [];
    private readonly Dictionary<string, long> _lastLoggedUpdates = new(StringComparer.Ordinal);
    private DateTimeOffset _logReadAt;

    public bool IsLogDue(DateTimeOffset now) => IsDue((now - _logReadAt).Duration(), LogReadInterval);

    public void AddLog(IReadOnlyList<ClusterLogRow> log, DateTimeOffset now)
    {
        _logReadAt = now;
        foreach (var row in log.OrderBy(row => row.Time))
        {
            if (
                ChangeAttribution.GetUpdatedGuest(row) is { } vmid
                && cluster.Unfiltered.FindGuestByVmidText(vmid) is { } guest
                && row.Time > _lastLoggedUpdates.GetValueOrDefault(vmid)
            )
            {
                _lastLoggedUpdates[vmid] = row.Time.Value;
                cluster.Configs.Invalidate(guest.Vmid);
            }
        }
    }

    /// <summary>Enumerates the due configurations. Each counts as read once it is enumerated, even if the read fails.</summary>
    public IEnumerable<ConfigSubject> TakeDue(ClusterSnapshot snapshot, DateTimeOffset now)
    {
        var due = GetActivity(snapshot.View)
            .Where(item => ChangeSourceReader.GetUnreadableReason(snapshot, item.Subject) is null)
            .Select(item => (item.Subject, item.Activity, Last: _lastReads.GetValueOrDefault(item.Subject)))
            .Where(item => item.Activity != item.Last.Activity || IsDue(now - item.Last.At, GetInterval(item.Subject)))
            .OrderByDescending(item => item.Last.Activity is not null && item.Activity != item.Last.Activity)
            .ThenBy(item => item.Last.At)
            .ToList();
        foreach (var (subject, activity, _) in due)
        {
            _lastReads[subject] = (now, activity);
            yield return subject;
        }
    }

    private static bool IsDue(TimeSpan elapsed, TimeSpan interval) =>
        TickSchedule.IsDue(elapsed, interval, ConfigTrackingWorker.TickInterval);

    private static TimeSpan GetInterval(ConfigSubject subject) =>
        subject.Kind is ConfigKind.Packages ? PackageReadInterval : ReadInterval;

    /// <summary>Returns, for each configuration, a text that changes when the configuration has probably changed.</summary>
    private IEnumerable<(ConfigSubject Subject, string Activity)> GetActivity(ClusterView view)
    {
        var reloads = view.Tasks.Where(task => task.Target is "networking").ToLookup(task => task.Node);
        yield return (ConfigSubject.Storage, string.Join(' ', view.Storages.Select(s => $"{s.Id}:{s.Status}")));
        foreach (var node in view.Nodes)
        {
            var reloadedAt = reloads[node.Name].Max(task => task.EndedAt);
            yield return (new(ConfigKind.Network, node.Name), Join(node.StartedAt, reloadedAt));
            yield return (new(ConfigKind.Packages, node.Name), Join(node.StartedAt, node.Version));
        }

        foreach (var guest in view.Guests)
        {
            var revision = cluster.Configs.GetRevision(guest.Vmid);
            yield return (ConfigSubject.ForGuest(guest.Vmid), Join(guest.Name, guest.VmidSince, revision));
        }
    }

    private static string Join(params object?[] values) =>
        string.Join('|', values.Select(value => Convert.ToString(value, CultureInfo.InvariantCulture)));
}
