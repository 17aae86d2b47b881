using Jarvis.Safety;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Home;
using Jarvis.Server.Operations.Snapshots;

namespace Jarvis.Server.Gate.Targets;

/// <summary>Resolves target names against the live cluster state and returns the targets' current state.</summary>
internal sealed class TargetStateProvider(
    LiveClusters clusters,
    LiveStateReader facts,
    BackupVolumeReader backups,
    SafetySnapshotService snapshots,
    HomeDeviceController homeDevices
)
{
    public async ValueTask<IReadOnlyList<TargetState>> FindAsync(TargetQuery query, CancellationToken cancellationToken)
    {
        if (query.Kind is Kind.Entity)
        {
            return homeDevices.Find(query.Text);
        }

        var matches = new List<TargetState>();
        foreach (var cluster in clusters.All.Where(c => query.Cluster is null || c.Key == query.Cluster))
        {
            switch (query.Kind)
            {
                case Kind.Guest:
                    matches.AddRange(
                        FindGuests(cluster.Current, query.Text).Where(g => !g.Missing).Select(g => ToState(cluster, g))
                    );
                    break;
                case Kind.Node:
                    if (cluster.Current.Node(query.Text) is { Missing: false } node)
                    {
                        // An approval is bound to a node's running guests, which adding something to the node does not affect.
                        var state = ToState(cluster, node);
                        matches.Add(query.Effect is Effect.Adds ? state with { Holds = [] } : state);
                    }
                    break;
                case Kind.Service:
                    if (query.Node is { } host && cluster.Current.Node(host) is { Missing: false })
                    {
                        matches.Add(CreateServiceState(cluster, host, query.Text));
                    }
                    break;
                case Kind.Storage:
                    matches.AddRange(
                        cluster
                            .Current.View.Storages.Where(s =>
                                !s.Missing
                                && s.Name == query.Text
                                && (query.Node is null || s.Node is null || s.Node == query.Node)
                            )
                            .Select(s => ToState(cluster, s))
                    );
                    break;
                case Kind.Volume:
                    matches.AddRange(
                        (await backups.FindAsync(cluster, query.Text, query.Node, cancellationToken)).Select(b =>
                            ToState(cluster, b)
                        )
                    );
                    break;
            }
        }

        if (query.Kind is Kind.Node && matches.Count == 0)
        {
            RejectWrongCase(query);
        }

        if (query.Kind is Kind.Volume && matches.Count == 0)
        {
            foreach (var cluster in clusters.All.Where(c => query.Cluster is null || c.Key == query.Cluster))
            {
                await backups.RequireListableAsync(cluster, query.Text, cancellationToken);
            }
        }

        // Only a single guest that will be changed needs an exact fingerprint: reads are never compared later, and an
        // ambiguous name is refused without asking Proxmox.
        if (query is not { Kind: Kind.Guest, Effect: > Effect.Reads } || matches.Count != 1)
        {
            return matches;
        }

        var guestCluster = clusters.Find(matches[0].Target.Cluster)!;
        var guestView = guestCluster.Current.Guest(
            int.Parse(matches[0].Target.Id, System.Globalization.CultureInfo.InvariantCulture)
        )!;
        var (fingerprint, identity) = await facts.GetFingerprintAsync(guestCluster, guestView, cancellationToken);
        return [matches[0] with { Fingerprint = fingerprint, Identity = identity }];
    }

    /// <summary>Returns a guest from the cached cluster state, without a call to Proxmox.</summary>
    public TargetState? FindGuest(string clusterKey, int vmid) =>
        clusters.Find(clusterKey) is { } cluster && cluster.Current.Guest(vmid) is { } guest
            ? ToState(cluster, guest)
            : null;

    /// <summary>Creates a snapshot of a guest. Returns false if its storage does not support snapshots.</summary>
    public async ValueTask<bool> SnapshotAsync(TargetState guest, string name, CancellationToken cancellationToken) =>
        clusters.Find(guest.Target.Cluster) is { } cluster
        && cluster.Current.Guest(int.Parse(guest.Target.Id, System.Globalization.CultureInfo.InvariantCulture))
            is { Missing: false } row
            ? await snapshots.TryCreateAsync(cluster, row, name, cancellationToken)
            : throw new InvalidOperationException($"{guest.Target} no longer exists.");

    public async ValueTask<Reconciled> ReconcileAsync(UnfinishedRun run, CancellationToken cancellationToken)
    {
        if (run is { Tool: "maintain_node", Unseen: true })
        {
            return await ReconcileMaintenanceAsync(run, cancellationToken);
        }

        if (run.Upid is not { } upid)
        {
            return new(RunState.Unknown, "It is unknown whether Proxmox accepted the request.");
        }

        // The task covers only part of the run. For node maintenance it is just a migration, however few guests were
        // migrated.
        if (run.Tool == "maintain_node" || run.Targets.Count(t => t.Kind is Kind.Guest) > 1)
        {
            return new(RunState.Unknown, "The action had several tasks. Check the task list.");
        }

        if (run.Targets.Select(t => clusters.Find(t.Cluster)).FirstOrDefault(c => c is not null) is not { } cluster)
        {
            return new(RunState.Unknown, "The cluster is not being monitored.");
        }

        try
        {
            return await facts.GetTaskResultAsync(cluster, upid, cancellationToken) is var (ok, text)
                ? new(ok ? RunState.Completed : RunState.Failed, text)
                : new(RunState.Unknown, "Its task is still running.");
        }
        // This includes cancellation caused by the cluster being edited meanwhile.
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            return new(RunState.Unknown, e.Message);
        }
    }

    /// <summary>
    /// Node maintenance does not continue after a server restart, so report where the node's guests are now.
    /// </summary>
    private async Task<Reconciled> ReconcileMaintenanceAsync(UnfinishedRun run, CancellationToken cancellationToken)
    {
        var node = run.Targets.First(t => t.Kind is Kind.Node);
        if (
            clusters.Find(node.Cluster)
                is not { Current: { View.Header: { ObservedAt: not null, UnreachableSince: null } } snapshot } cluster
            || snapshot.Node(node.Id) is not { } row
        )
        {
            return new(RunState.Unknown, "The cluster is unreachable.");
        }

        var guests = run
            .Targets.Where(t => t.Kind is Kind.Guest)
            .Select(t => snapshot.Guest(int.Parse(t.Id, System.Globalization.CultureInfo.InvariantCulture)))
            .OfType<GuestView>()
            .Where(g => !g.Missing)
            .ToList();
        if (
            guests.Exists(g => g.HaState is "migrate" or "relocate")
            || await IsTaskRunningAsync(cluster, run.Upid, cancellationToken)
        )
        {
            return new(RunState.Unknown, "A guest is still migrating.");
        }

        var migrated = guests.Where(g => g.Node != node.Id).Select(g => $"{g.DisplayName} on {g.Node}").ToList();
        var stopped = guests.Where(g => g.Status is GuestStatus.Stopped).Select(g => g.DisplayName).ToList();
        return new(
            RunState.Failed,
            string.Join(
                ' ',
                (string[])
                    [
                        $"The server stopped during maintenance. Only work that had already started on {node.Id} "
                            + $"itself, such as an upgrade, continues. {node.Id} is {row.Status.ToString().ToLowerInvariant()}.",
                        migrated.Count == 0
                            ? "None of its guests is on another node."
                            : $"Migrated: {string.Join(", ", migrated)}. They stay there until you migrate them back.",
                        .. stopped.Count == 0 ? Array.Empty<string>() : [$"Stopped: {string.Join(", ", stopped)}."],
                    ]
            )
        );
    }

    /// <summary>
    /// A task on an offline node cannot be queried and counts as not running. HA migrations are detected from the
    /// guest's HA state instead.
    /// </summary>
    private async Task<bool> IsTaskRunningAsync(LiveCluster cluster, string? upid, CancellationToken cancellationToken)
    {
        try
        {
            return upid is not null
                && !upid.Contains(":hamigrate:", StringComparison.Ordinal)
                && await facts.GetTaskResultAsync(cluster, upid, cancellationToken) is null;
        }
        catch (Exception) when (!cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }

    // Tools receive the node name as it was typed, and Proxmox accepts only the exact spelling.
    private void RejectWrongCase(TargetQuery query)
    {
        var match = clusters
            .All.Where(c => query.Cluster is null || c.Key == query.Cluster)
            .SelectMany(c => c.Current.View.Nodes)
            .FirstOrDefault(n => !n.Missing && n.Name.Equals(query.Text, StringComparison.OrdinalIgnoreCase));
        if (match is not null)
        {
            throw new WrongStateException(
                $"There is no node {query.Text}. Node names are case-sensitive: use {match.Name}."
            );
        }
    }

    // Digits are always a VMID, never a name.
    private static IEnumerable<GuestView> FindGuests(ClusterSnapshot snapshot, string text)
    {
        if (!text.All(char.IsAsciiDigit))
        {
            return snapshot.View.Guests.Where(g => g.Name == text);
        }

        return snapshot.FindGuestByVmidText(text) is { } guest ? [guest] : [];
    }

    private static TargetState ToState(LiveCluster cluster, GuestView guest) =>
        new()
        {
            Target = new(cluster.Key, Kind.Guest, $"{guest.Vmid}"),
            Name = guest.Name,
            Node = guest.Node,
            Tags = guest.Tags,
            Pool = guest.Pool,
            Fingerprint = $"{guest.Node}|{guest.Status}|{guest.Lock}|{guest.HaState}",
        };

    private static TargetState ToState(LiveCluster cluster, NodeView node) =>
        new()
        {
            Target = new(cluster.Key, Kind.Node, node.Name),
            Name = node.Name,
            Node = node.Name,
            Fingerprint = $"{node.Status}|{node.StartedAt:u}",
            Holds =
            [
                .. cluster
                    .Current.View.Guests.Where(g => g.Node == node.Name && g.MayBeRunning())
                    .Select(g => ToState(cluster, g)),
            ],
        };

    // Only the node itself knows whether the service exists.
    private static TargetState CreateServiceState(LiveCluster cluster, string node, string unit) =>
        new()
        {
            Target = new(cluster.Key, Kind.Service, $"{node}/{unit}"),
            Name = unit,
            Node = node,
            Fingerprint = "",
        };

    private static TargetState ToState(LiveCluster cluster, StorageView storage) =>
        new()
        {
            Target = new(cluster.Key, Kind.Storage, storage.Id),
            Name = storage.Name,
            Node = storage.Node,
            Fingerprint = $"{storage.Status}",
        };

    // A backup inherits the protection of its guest and of its storage.
    private static TargetState ToState(LiveCluster cluster, BackupVolume backup) =>
        new()
        {
            Target = new(cluster.Key, Kind.Volume, backup.VolId),
            Name = backup.Storage.Node is { } localNode ? $"on {localNode}" : "",
            Node = backup.Storage.Node,
            Fingerprint = $"{backup.Storage.Id}|{backup.At:u}|{backup.Bytes}|{backup.Protected}",
            Holds =
                backup is { IsOfDeletedGuest: false, Vmid: { } vmid }
                && cluster.Current.Guest(vmid) is { Missing: false } owner
                    ? [ToState(cluster, backup.Storage), ToState(cluster, owner)]
                    : [ToState(cluster, backup.Storage)],
        };
}
