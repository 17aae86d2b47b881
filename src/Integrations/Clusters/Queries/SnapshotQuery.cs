using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>Reads a guest's snapshots for the route, the tool and the health check.</summary>
internal static class SnapshotQuery
{
    /// <summary>Returns them oldest first, and last the row of the guest's present state. Descriptions are not redacted.</summary>
    public static async Task<IReadOnlyList<SnapshotView>> ReadAsync(
        ProxmoxClient client,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        var rows = await client.GetSnapshotsAsync(guest.Node, guest.GetApiType(), guest.Vmid, cancellationToken);
        return [.. rows.OrderBy(row => row.SnapTime ?? long.MaxValue).Select(ToView)];
    }

    private static SnapshotView ToView(Snapshot row) =>
        new(
            row.Name,
            string.IsNullOrWhiteSpace(row.Description) ? null : row.Description.Trim(),
            UnixTime.FromSeconds(row.SnapTime),
            row.Parent,
            row.VmState is true,
            row.Name == "current"
        );
}
