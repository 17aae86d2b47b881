using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Guests of which at least one should always run, according to the HA configuration. <c>Name</c> describes the group
/// or rule.
/// </summary>
internal sealed record ReplicaSet(string Name, IReadOnlyList<int> Vmids);

/// <summary>Derives sets of redundant guests from a cluster's HA configuration.</summary>
internal sealed class HaReplicaReader(LiveStateReader stateReader)
{
    /// <summary>
    /// Returns the HA groups (before Proxmox VE 9) and negative affinity rules that have at least two guests.
    /// </summary>
    public async Task<IReadOnlyList<ReplicaSet>> GetReplicaSetsAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        var client = stateReader.GetClient(cluster);
        var resources = await client.GetHaResourcesAsync(cancellationToken);
        var groups =
            from r in resources
            where r.Group is { Length: > 0 }
            group ParseVmid(r.Sid) by r.Group into g
            select new ReplicaSet($"the HA group {g.Key}", [.. g.OfType<int>()]);
        return
        [
            .. groups.Concat(await GetAntiAffinitySetsAsync(client, cancellationToken)).Where(r => r.Vmids.Count > 1),
        ];
    }

    private static async Task<IEnumerable<ReplicaSet>> GetAntiAffinitySetsAsync(
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return from r in await client.GetHaRulesAsync(cancellationToken)
                where r is { Type: "resource-affinity", Affinity: "negative", Disable: not true, Resources: not null }
                select new ReplicaSet(
                    $"the HA rule {r.Rule}",
                    [.. r.Resources!.Split(',', StringSplitOptions.TrimEntries).Select(ParseVmid).OfType<int>()]
                );
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.NotSupported)
        {
            return [];
        }
    }

    private static int? ParseVmid(string sid) =>
        sid.Split(':') is [_, var number] && int.TryParse(number, out var vmid) ? vmid : null;
}
