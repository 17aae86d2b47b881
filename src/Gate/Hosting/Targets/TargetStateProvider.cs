using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Home;
using Jarvis.Maintenance.Backups;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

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
        return [await facts.ReadExactStateAsync(guestCluster, guestView, matches[0], cancellationToken)];
    }

    /// <summary>Lists the guests of one cluster, or of all, without a call to Proxmox.</summary>
    public GuestListing ListGuests(string? clusterKey)
    {
        var selected = clusters.All.Where(cluster => clusterKey is null || cluster.Key == clusterKey).ToList();
        var guests =
            from cluster in selected
            from guest in cluster.Current.View.Guests
            where !guest.Missing
            select ToState(cluster, guest);
        var unread =
            from cluster in selected
            let problem = TargetResolver.GetReadProblem(cluster)
            where problem is not null
            select new UnreadCluster(problem.Source, problem.Reason);
        return new([.. guests], [.. unread]);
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
            ? await snapshots.TryCreateAsync(cluster, row, name, "Created before a change", cancellationToken)
            : throw new InvalidOperationException($"{guest.Target} no longer exists.");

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

    internal static TargetState ToState(LiveCluster cluster, GuestView guest) =>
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
            Condition =
            [
                new("status", node.Status.ToString().ToLowerInvariant()),
                new("boot time", node.StartedAt is { } startedAt ? Timestamps.FormatExact(startedAt) : null),
            ],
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
                backup is { IsOfEarlierGuest: false, Vmid: { } vmid }
                && cluster.Current.Guest(vmid) is { Missing: false } owner
                    ? [ToState(cluster, backup.Storage), ToState(cluster, owner)]
                    : [ToState(cluster, backup.Storage)],
        };
}
