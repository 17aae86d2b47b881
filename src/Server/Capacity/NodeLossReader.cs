using System.Text.Json;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Capacity;

/// <summary>A cluster's HA configuration and state. <c>Scheduler</c> is the CRS mode.</summary>
internal sealed record HaConfiguration(
    IReadOnlyList<HaResource> Resources,
    IReadOnlyList<HaStatusRow> Status,
    IReadOnlyList<HaGroup> Groups,
    IReadOnlyList<HaRule> Rules,
    string Scheduler
);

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
}

/// <summary>Reads the input of a node loss prediction from Proxmox.</summary>
internal static class NodeLossReader
{
    private const int MaxConfigs = 200;
    private const int HaCalls = 5;
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(5);

    /// <exception cref="ReadFailedException">The quorum or the HA configuration cannot be read.</exception>
    public static async Task<NodeLossInput> ReadAsync(
        TargetResolver resolver,
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        var view = cluster.Current.View;
        var ha = await resolver.QueryAsync(cluster, "HA configuration", ReadHaAsync, HaCalls, cancellationToken);
        var votes = await resolver.QueryAsync(
            cluster,
            $"votes without {node}",
            client => QuorumVotes.ReadAsync(client, cluster, new HashSet<string> { node }, CancellationToken.None),
            cancellationToken
        );
        var managed = ha.Resources.Select(r => r.Sid).ToHashSet();
        Dictionary<int, IReadOnlyDictionary<string, string>> configs = [];
        foreach (
            var guest in view
                .Guests.Where(g => !g.Missing && g.Node == node && managed.Contains(HaScheduler.GetSid(g)))
                .Take(MaxConfigs)
        )
        {
            var type = LookupService.GetApiGuestType(guest);
            if (
                await TryQueryAsync($"recovery config {guest.Vmid}", client =>
                    client.GetGuestConfigAsync(node, type, guest.Vmid, CancellationToken.None)
                ) is
                { } config
            )
            {
                configs[guest.Vmid] = config.Settings;
            }
        }

        var replication =
            configs.Count == 0
                ? []
                : await TryQueryAsync($"recovery replication {node}", client =>
                    client.GetNodeReplicationAsync(node, CancellationToken.None)
                );
        return new(view, node, votes, ha, configs, replication);

        async Task<T?> TryQueryAsync<T>(string key, Func<ProxmoxClient, Task<T>> query)
            where T : class
        {
            try
            {
                return await resolver.QueryAsync(cluster, key, query, cancellationToken);
            }
            catch (ReadFailedException)
            {
                return null;
            }
        }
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
        return new(
            resources,
            await client.GetHaStatusAsync(CancellationToken.None),
            usesGroups ? await client.GetHaGroupsAsync(MaxAge, CancellationToken.None) : [],
            await ReadRulesAsync(client),
            await ReadSchedulerAsync(client)
        );
    }

    private static async Task<IReadOnlyList<HaRule>> ReadRulesAsync(ProxmoxClient client)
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

    private static async Task<string> ReadSchedulerAsync(ProxmoxClient client)
    {
        var crs = (await client.GetClusterOptionsAsync(CancellationToken.None)).GetValueOrDefault("crs");
        var mode = crs.ValueKind switch
        {
            JsonValueKind.Object when crs.TryGetProperty("ha", out var value) => value.ToString(),
            JsonValueKind.String => PropertyString.Parse(crs.ToString(), "ha")["ha"],
            _ => null,
        };
        return mode is "static" or "dynamic" ? mode : "basic";
    }
}
