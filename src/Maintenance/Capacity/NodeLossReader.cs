using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Capacity;

/// <summary>A cluster's HA configuration and state. <c>Scheduler</c> is the CRS mode.</summary>
internal sealed record HaConfiguration(
    IReadOnlyList<HaResource> Resources,
    IReadOnlyList<HaStatusRow> Status,
    IReadOnlyList<HaGroup> Groups,
    IReadOnlyList<HaRule> Rules,
    string Scheduler
)
{
    public bool IsDisarmed => HaManagerState.IsDisarmed(Status);

    public bool IsInMaintenance(string node) => HaManagerState.IsInMaintenance(Status, node);
}

/// <summary>The input of a prediction. <c>Configs</c> has the readable configurations of the node's HA guests.</summary>
internal sealed record NodeLossInput(
    ClusterView View,
    string Node,
    QuorumVotes Votes,
    HaConfiguration Ha,
    IReadOnlyDictionary<int, IReadOnlyDictionary<string, string>> Configs,
    IReadOnlyList<ReplicationJob>? Replication
)
{
    /// <summary>The memory of the nodes for which the polled state may understate it.</summary>
    public IReadOnlyDictionary<string, MemoryHeadroom> Memory { get; init; } = new Dictionary<string, MemoryHeadroom>();

    /// <summary>The storages that stop with the node, because one of its guests provides them. Null if unknown.</summary>
    public IReadOnlyList<ServedStorage>? ServedStorages { get; init; } = [];

    /// <summary>The facts of the nodes that have been read.</summary>
    public IReadOnlyDictionary<string, NodeCapabilities> Facts { get; init; } =
        new Dictionary<string, NodeCapabilities>();

    public NodeCapabilities GetFacts(string node) => Facts.GetValueOrDefault(node) ?? new(View, node);

    /// <summary>Null if the guest's configuration could not be read. A start does not need the unused disks.</summary>
    public GuestNeeds? GetNeeds(GuestView guest)
    {
        if (!Configs.TryGetValue(guest.Vmid, out var config))
        {
            return null;
        }

        var needs = new GuestNeeds(guest.Type is GuestType.Vm, config) { Home = Node };
        return needs.Without(needs.Volumes.Where(volume => volume.IsUnused).Select(volume => volume.Slot));
    }
}

/// <summary>Reads the input of a node loss prediction from Proxmox.</summary>
internal static class NodeLossReader
{
    [Limit("Guest configurations that the prediction of a node failure reads")]
    private const int MaxConfigs = 200;

    [Limit("Nodes whose bridges, CPU and files the prediction of a node failure reads")]
    private const int MaxCheckedNodes = 32;
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(5);

    /// <summary>With <c>onlyVmid</c>, the prediction is complete only for that guest, and needs fewer calls.</summary>
    /// <exception cref="ReadFailedException">The quorum or the HA configuration cannot be read.</exception>
    public static async Task<NodeLossInput> ReadAsync(
        TargetResolver resolver,
        DependencyService dependencies,
        LiveCluster cluster,
        string node,
        int? onlyVmid,
        CancellationToken cancellationToken
    )
    {
        var view = cluster.Current.View;
        var votes = ReadVotesAsync(resolver, cluster, node, cancellationToken);
        var ha = await ReadHaAsync(resolver, cluster, cancellationToken);
        var managed = ha.Resources.Select(r => r.Sid).ToHashSet();
        var guests = view
            .Guests.Where(g => !g.Missing && g.Node == node && managed.Contains(HaScheduler.GetSid(g)))
            .Where(g => onlyVmid is null || g.Vmid == onlyVmid)
            .Take(MaxConfigs);
        var configs = new ConcurrentDictionary<int, IReadOnlyDictionary<string, string>>();
        await ParallelReads.ForEachAsync(guests, ReadConfigAsync, cancellationToken);
        var replication =
            configs.IsEmpty && onlyVmid is null
                ? []
                : await TryAsync(ReadReplicationAsync(resolver, cluster, node, cancellationToken));
        var served = view.Storages.Any(storage => storage is { Shared: true, Type: not ("rbd" or "cephfs" or "pbs") })
            ? (await dependencies.ListServedStoragesAsync(cluster, node, cancellationToken)).Value
            : [];
        var input = new NodeLossInput(view, node, await votes, ha, configs, replication) { ServedStorages = served };
        var reader = new NodeFactsReader(cluster, resolver.GetClient(cluster));
        return onlyVmid is { } vmid
            ? await AddTargetFactsAsync(input, vmid, reader, cancellationToken)
            : await AddNodeFactsAsync(input, reader, cancellationToken);

        async ValueTask ReadConfigAsync(GuestView guest, CancellationToken token)
        {
            var type = guest.GetApiType();
            var query = resolver.QueryAsync(
                cluster,
                client => client.GetGuestConfigAsync(node, type, guest.Vmid, token),
                token
            );
            if (await TryAsync(query) is { } config)
            {
                configs[guest.Vmid] = config.Settings;
            }
        }

        static async Task<T?> TryAsync<T>(Task<T> query)
            where T : class
        {
            try
            {
                return await query;
            }
            catch (ReadFailedException)
            {
                return null;
            }
        }
    }

    /// <summary>Reads what the guests with a configuration need of the nodes, first of those that HA would choose.</summary>
    public static async Task<NodeLossInput> AddNodeFactsAsync(
        NodeLossInput input,
        NodeFactsReader reader,
        CancellationToken cancellationToken
    )
    {
        var guests = input.View.Guests.Select(input.GetNeeds).OfType<GuestNeeds>().ToList();
        if (guests.Count == 0)
        {
            return input;
        }

        var targets = NodeLossPredictor
            .Predict(input)
            .Guests.Where(guest => input.Configs.ContainsKey(guest.Vmid))
            .Select(guest => guest.Target)
            .OfType<string>();
        string[] nodes = [input.Node, .. targets, .. input.View.Nodes.Where(n => !n.Missing).Select(n => n.Name)];
        var facts = new ConcurrentDictionary<string, NodeCapabilities>(StringComparer.Ordinal);
        await ParallelReads.ForEachAsync(
            nodes.Distinct().Take(MaxCheckedNodes),
            async (node, token) => facts[node] = await reader.ReadAsync(node, guests, token),
            cancellationToken
        );
        return input with { Facts = facts };
    }

    public static Task<HaConfiguration> ReadHaAsync(
        TargetResolver resolver,
        LiveCluster cluster,
        CancellationToken cancellationToken
    ) => resolver.QueryAsync(cluster, ReadHaAsync, cancellationToken);

    /// <summary>Counts the votes that remain without the node.</summary>
    public static Task<QuorumVotes> ReadVotesAsync(
        TargetResolver resolver,
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) =>
        resolver.QueryAsync(
            cluster,
            client => QuorumVotes.ReadAsync(client, cluster, new HashSet<string> { node }, cancellationToken),
            cancellationToken
        );

    /// <summary>Reads the status of the replication jobs of a node's guests.</summary>
    public static Task<IReadOnlyList<ReplicationJob>> ReadReplicationAsync(
        TargetResolver resolver,
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) =>
        resolver.QueryAsync(
            cluster,
            client => client.GetNodeReplicationNowAsync(node, cancellationToken),
            cancellationToken
        );

    /// <summary>Returns null once Proxmox VE 9 has migrated the groups to rules.</summary>
    public static async Task<IReadOnlyList<HaGroup>?> ReadGroupsAsync(
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await client.GetHaGroupsAsync(MaxAge, cancellationToken);
        }
        catch (ProxmoxException e) when (e.Reason?.Contains("migrated to rules", StringComparison.Ordinal) is true)
        {
            return null;
        }
    }

    public static async Task<IReadOnlyList<HaRule>> ReadRulesAsync(ProxmoxClient client)
    {
        try
        {
            return await client.GetHaRulesAsync(MaxAge, CancellationToken.None);
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.NotSupported)
        {
            return [];
        }
    }

    /// <summary>Reads only the guest's own node and the nodes on which HA would try to start it.</summary>
    private static async Task<NodeLossInput> AddTargetFactsAsync(
        NodeLossInput input,
        int vmid,
        NodeFactsReader reader,
        CancellationToken cancellationToken
    )
    {
        var guests = input.View.Guests.Select(input.GetNeeds).OfType<GuestNeeds>().ToList();
        if (guests.Count == 0)
        {
            return input;
        }

        Dictionary<string, NodeCapabilities> facts = [];
        var result = input with { Facts = facts };
        var next = input.Node;
        while (next is not null && !facts.ContainsKey(next) && facts.Count < MaxCheckedNodes)
        {
            facts[next] = await reader.ReadAsync(next, guests, cancellationToken);
            next = NodeLossPredictor.Predict(result).Guests.FirstOrDefault(guest => guest.Vmid == vmid)?.Target;
        }

        return result;
    }

    private static async Task<HaConfiguration> ReadHaAsync(ProxmoxClient client)
    {
        var resources = await client.GetHaResourcesAsync(MaxAge, CancellationToken.None);
        if (resources.Count == 0)
        {
            return new([], [], [], [], "basic");
        }

        // Version 9 reports groups until the whole cluster is upgraded and the groups have become rules.
        var usesGroups = resources.Any(r => r.Group is { Length: > 0 });
        var status = client.GetHaStatusAsync(CancellationToken.None);
        var rules = ReadRulesAsync(client);
        var scheduler = ReadSchedulerAsync(client);
        var groups = usesGroups ? await client.GetHaGroupsAsync(MaxAge, CancellationToken.None) : [];
        return new(resources, await status, groups, await rules, await scheduler);
    }

    private static async Task<string> ReadSchedulerAsync(ProxmoxClient client)
    {
        var mode = await HaManagerState.ReadSchedulerOptionAsync(client, "ha", CancellationToken.None);
        return mode is "static" or "dynamic" ? mode : "basic";
    }
}
