using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using NodeStatus = Jarvis.Server.Clusters.State.NodeStatus;

namespace Jarvis.Server.Operations.Migration;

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

            var inMaintenance = (await handle.Client.GetHaStatusAsync(cancellationToken))
                .Where(r => r.Type == "lrm" && r.Status?.Contains("maintenance mode", StringComparison.Ordinal) is true)
                .Select(r => r.Node)
                .ToList();
            if (inMaintenance.Contains(target))
            {
                throw new WrongStateException(
                    $"Cannot migrate {handle.Guest.DisplayName} to {target}: that node is in HA maintenance mode."
                );
            }

            var available = handle
                .Cluster.Current.View.Nodes.Where(n => n.Status is NodeStatus.Online && !inMaintenance.Contains(n.Name))
                .Select(n => n.Name)
                .ToList();
            var placement = await ReadPlacementAsync(handle.Client, resource, resources, cancellationToken);
            if (placement?.DescribeConflict(target, available) is not { } conflict)
            {
                return null;
            }

            // HA places a resource only while it is started.
            return resource.State is "stopped" or "disabled"
                ? $"HA will move {handle.Guest.DisplayName} off {target} when it is started: {conflict}."
                : throw new WrongStateException(
                    $"Cannot migrate {handle.Guest.DisplayName} to {target}: {conflict}, so HA would move it off that node "
                        + $"again. Choose another node, or change the HA configuration in Proxmox."
                );
        }
        catch (ProxmoxException e)
        {
            return $"Could not check whether HA would keep {handle.Guest.DisplayName} on {target}: {e.Reason ?? e.Kind.ToString()}";
        }
    }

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
