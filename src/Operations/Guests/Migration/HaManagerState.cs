using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Operations.Guests;

/// <summary>Interprets the HA manager's status and the options of its scheduler.</summary>
internal static class HaManagerState
{
    public static bool IsDisarmed(IEnumerable<HaStatusRow> status) =>
        status.Any(row => row.ArmedState is "disarming" or "disarmed");

    public static bool IsInMaintenance(IEnumerable<HaStatusRow> status, string node) =>
        status.Any(row =>
            row.Type == "lrm"
            && row.Node == node
            && row.Status?.Contains("maintenance mode", StringComparison.Ordinal) is true
        );

    /// <summary>Returns the nodes in maintenance mode, or none if the HA status cannot be read.</summary>
    public static async Task<IReadOnlyList<string>> ReadNodesInMaintenanceAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        var nodes = cluster.Unfiltered.View.Nodes.Select(node => node.Name).ToList();
        if (nodes.Count < 2)
        {
            return [];
        }

        var (status, _) = await OptionalPlanRead.TryAsync(
            client.GetHaStatusAsync,
            OptionalPlanRead.Timeout,
            client.TimeoutClock,
            cancellationToken
        );
        return nodes.FindAll(node => IsInMaintenance(status ?? [], node));
    }

    /// <summary>Returns a part of the datacenter option <c>crs</c>, or null if it is not set.</summary>
    public static async Task<string?> ReadSchedulerOptionAsync(
        ProxmoxClient client,
        string key,
        CancellationToken cancellationToken
    )
    {
        var crs = (await client.GetClusterOptionsAsync(cancellationToken)).GetValueOrDefault("crs");
        return crs.ValueKind switch
        {
            JsonValueKind.Object when crs.TryGetProperty(key, out var value) => value.ToString(),
            JsonValueKind.String => PropertyString.Parse(crs.ToString(), "ha")[key],
            _ => null,
        };
    }
}
