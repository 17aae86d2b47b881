using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Refuses the migrations that Proxmox accepts and its HA manager then ignores or reverts.</summary>
internal static class HaMigrationRules
{
    /// <summary>Long enough for the guests of one plan to share a response, short enough to see a corrected rule.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(2);

    /// <summary>Returns a warning for the plan, or null.</summary>
    /// <exception cref="WrongStateException">The guest would not stay on the target.</exception>
    public static async Task<string?> CheckAsync(GuestHandle handle, string target, CancellationToken cancellationToken)
    {
        if (handle.Guest.HaState is null or "ignored")
        {
            return null;
        }

        try
        {
            var resources = await handle.Client.GetHaResourcesAsync(MaxAge, cancellationToken);
            if (resources.FirstOrDefault(r => r.Sid == handle.Sid) is not { State: not "ignored" } resource)
            {
                return null;
            }

            var status = await handle.Client.GetHaStatusAsync(cancellationToken);
            if (HaManagerState.IsInMaintenance(status, target))
            {
                throw new MigrationRefusal(
                    handle.Guest.DisplayName,
                    $"to {target}",
                    "that node is in HA maintenance mode."
                ).ToException();
            }

            var placement = await ReadPlacementAsync(handle.Client, resource, resources, cancellationToken);
            if (placement?.DescribeConflict(target, GetAvailableNodes(handle.Cluster, status)) is not { } conflict)
            {
                return null;
            }

            // HA places a resource only while it is started.
            return resource.State is "stopped" or "disabled"
                ? $"HA will move {handle.Guest.DisplayName} off {target} when it is started: {conflict}."
                : throw new MigrationRefusal(
                    handle.Guest.DisplayName,
                    $"to {target}",
                    $"{conflict}, so HA would move it off that node "
                        + "again. Choose another node, or change the HA configuration in Proxmox."
                ).ToException();
        }
        catch (ProxmoxException e)
        {
            return $"Could not check whether HA would keep {handle.Guest.DisplayName} on {target}: {e.Reason ?? e.Kind.ToString()}";
        }
    }

    /// <summary>Returns the nodes among which HA chooses for a started guest when its node enters maintenance mode.</summary>
    /// <exception cref="ProxmoxException">The HA configuration cannot be read.</exception>
    public static async Task<IReadOnlyList<string>> GetMaintenanceTargetsAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        var resources = await handle.Client.GetHaResourcesAsync(MaxAge, cancellationToken);
        if (
            resources.FirstOrDefault(r => r.Sid == handle.Sid) is not { State: null or "started" or "enabled" } resource
        )
        {
            return [];
        }

        var available = GetAvailableNodes(handle.Cluster, await handle.Client.GetHaStatusAsync(cancellationToken));
        available.Remove(handle.Guest.Node);
        var placement = await ReadPlacementAsync(handle.Client, resource, resources, cancellationToken);
        return placement?.GetPreferredNodes(available) ?? available;
    }

    /// <summary>Warns if HA's load balancer is on, for which a drained node is the best target.</summary>
    public static async Task<IReadOnlyList<PlanWarning>> WarnOfBalancerAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        string node,
        CancellationToken cancellationToken
    )
    {
        if (!cluster.Unfiltered.View.Guests.Any(IsRunningUnderHa))
        {
            return [];
        }

        var (isOn, _) = await OptionalPlanRead.TryAsync(
            async token => await HaManagerState.ReadSchedulerOptionAsync(client, "ha-auto-rebalance", token) is "1",
            OptionalPlanRead.Timeout,
            client.TimeoutClock,
            cancellationToken
        );
        return isOn ? [$"HA's automatic rebalancing is on, and can move guests onto {node} again."] : [];
    }

    public static bool IsRunningUnderHa(GuestView guest) =>
        guest.HaState is not (null or "ignored") && guest.MayBeRunning();

    /// <summary>HA also uses a node whose statistics are stale.</summary>
    private static List<string> GetAvailableNodes(LiveCluster cluster, IReadOnlyList<HaStatusRow> status) =>
        [
            .. cluster
                .Current.View.Nodes.Where(n => n is { Missing: false, Status: not NodeStatus.Offline })
                .Select(n => n.Name)
                .Where(name => !HaManagerState.IsInMaintenance(status, name))
                .Order(StringComparer.Ordinal),
        ];

    private static async Task<HaPlacement?> ReadPlacementAsync(
        ProxmoxClient client,
        HaResource resource,
        IReadOnlyList<HaResource> resources,
        CancellationToken cancellationToken
    )
    {
        // Version 9 reports a group until the whole cluster is upgraded and the groups have become rules.
        if (resource.Group is { Length: > 0 } name)
        {
            var groups = await client.GetHaGroupsAsync(MaxAge, cancellationToken);
            return groups.FirstOrDefault(g => g.Group == name) is { } group ? HaPlacement.FromGroup(group) : null;
        }

        try
        {
            var rules = await client.GetHaRulesAsync(MaxAge, cancellationToken);
            return HaPlacement.FromRules(resource.Sid, rules, resources);
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.NotSupported)
        {
            return null;
        }
    }
}
