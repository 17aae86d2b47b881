using System.Collections.Concurrent;
using System.Globalization;
using System.Runtime.CompilerServices;
using Jarvis.Proxmox;
using AccessScope = Jarvis.Safety.AccessScope;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Decides what a caller with a scope can see of a cluster. <see cref="LiveCluster.Current"/> applies it to the polled
/// state. Code that reads lists from Proxmox or from a store checks each row with the <c>CanSee</c> methods.
/// </summary>
internal static class ScopedState
{
    private static readonly ConditionalWeakTable<
        ClusterSnapshot,
        ConcurrentDictionary<AccessScope, ClusterSnapshot>
    > Cache = [];

    public static ClusterSnapshot Filter(ClusterSnapshot snapshot, AccessScope? scope) =>
        SeesAll(scope, snapshot.View.Key)
            ? snapshot
            : Cache
                .GetOrCreateValue(snapshot)
                .GetOrAdd(scope!, static (key, full) => full with { View = Filter(full.View, key) }, snapshot);

    /// <summary>Filters a change. A guest that enters or leaves the scope is reported as added or removed.</summary>
    public static ClusterChange Filter(ClusterChange change, AccessScope? scope)
    {
        if (SeesAll(scope, change.Cluster.Key))
        {
            return change;
        }

        var before = Filter(change.Before, scope);
        var after = Filter(change.After, scope);
        var delta = SnapshotDiff.Between(before.View, after.View) ?? new() { ObservedAt = change.Delta.ObservedAt };
        return new(change.Cluster, before, after, delta);
    }

    /// <summary>Whether the current caller can see everything in the cluster.</summary>
    public static bool CanSeeAll(this LiveCluster cluster) => SeesAll(AmbientScope.Current, cluster.Key);

    /// <summary>Whether the current caller can see a guest's data. Null stands for data of no single guest.</summary>
    public static bool CanSeeGuest(this LiveCluster cluster, int? vmid) =>
        cluster.CanSeeAll() || (vmid is { } id && cluster.Current.Guest(id) is not null);

    /// <summary>Whether the current caller can see a task. The log of a node's task can name any guest.</summary>
    public static bool CanSeeTask(this LiveCluster cluster, string upid) =>
        cluster.CanSeeAll()
        || (
            Upid.TryParse(upid, out var task)
            && cluster.CanSeeGuest(GetVmid(task.Type, task.Id))
            && !cluster.IsTaskOfEarlierGuest(upid)
        );

    /// <summary>Whether a task was for another guest than the one that has its VMID now.</summary>
    public static bool IsTaskOfEarlierGuest(this LiveCluster cluster, string? upid) =>
        Upid.TryParse(upid, out var task)
        && Precedes(task.Type, task.StartTime, cluster.Ledger.Find(GetVmid(task.Type, task.Id))?.Since);

    /// <summary>Whether the current caller can see a record that Jarvis made about a guest at this time.</summary>
    public static bool CanSeeGuest(this LiveCluster cluster, int? vmid, DateTimeOffset? at) =>
        cluster.CanSeeAll() || (cluster.CanSeeGuest(vmid) && !cluster.Ledger.IsEarlierRecord(vmid, at));

    /// <summary>
    /// Whether the current caller can see the events and alerts of a target. Those of a node, a storage or the cluster
    /// can name any guest.
    /// </summary>
    public static bool CanSeeRecordsOf(this LiveCluster cluster, string? target, DateTimeOffset? at = null) =>
        ResourceRef.Parse(target) switch
        {
            { Kind: ResourceKind.Guest, Id: { } id } => cluster.CanSeeGuest(ParseVmid(id), at),
            { Kind: ResourceKind.Task, Id: { } upid } => cluster.CanSeeTask(upid),
            _ => cluster.CanSeeAll(),
        };

    /// <summary>Tasks have whole seconds, and a script can delete a guest and create the next within one.</summary>
    private static bool Precedes(string taskType, DateTimeOffset startedAt, DateTimeOffset? guestSince) =>
        startedAt < guestSince || (startedAt == guestSince && taskType is "qmdestroy" or "vzdestroy");

    private static bool SeesAll(AccessScope? scope, string cluster) =>
        scope is null || (scope.HasWholeClusters() && scope.IncludesCluster(cluster));

    private static ClusterView Filter(ClusterView view, AccessScope scope)
    {
        var guests = view.Guests.Where(g => scope.IncludesGuest(view.Key, g.Node, g.Pool, g.Tags)).ToList();
        var since = guests.ToDictionary(g => g.Vmid, g => g.VmidSince ?? DateTimeOffset.MinValue);
        return view with
        {
            Nodes = [.. view.Nodes.Where(n => scope.IncludesNode(view.Key, n.Name))],
            Guests = guests,
            Storages =
            [
                .. view
                    .Storages.Where(s =>
                        s.Node is null ? scope.IncludesCluster(view.Key) : scope.IncludesNode(view.Key, s.Node)
                    )
                    .Select(s => FilterNodes(s, node => scope.IncludesNode(view.Key, node)))
                    .OfType<StorageView>(),
            ],
            Tasks =
            [
                .. view.Tasks.Where(t =>
                    GetVmid(t.Type, t.Target) is { } vmid
                    && since.TryGetValue(vmid, out var from)
                    && !Precedes(t.Type, t.StartedAt, from)
                ),
            ],
        };
    }

    /// <summary>Returns null for a shared storage that none of the included nodes has.</summary>
    private static StorageView? FilterNodes(StorageView storage, Func<string, bool> includesNode)
    {
        var nodes = storage.OnNodes.Where(n => includesNode(n.Node)).ToList();
        if (nodes.Count == storage.OnNodes.Count)
        {
            return storage;
        }

        return nodes.Count == 0 ? null : storage with { OnNodes = nodes };
    }

    // The ID of a Ceph task is the number of an OSD, not a VMID.
    private static int? GetVmid(string taskType, string taskId) =>
        taskType.StartsWith("ceph", StringComparison.Ordinal) ? null : ParseVmid(taskId);

    private static int? ParseVmid(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid) ? vmid : null;
}
