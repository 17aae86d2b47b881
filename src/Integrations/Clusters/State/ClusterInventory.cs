using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

internal sealed record InventoryGuest(int Vmid, string Name, IReadOnlyList<string> Tags, string? Pool);

/// <summary>The ID is <c>NAME</c> for a shared storage, otherwise <c>NODE/NAME</c>.</summary>
internal sealed record InventoryStorage(string Id, string Name);

/// <summary>The names of a cluster's nodes, guests and storages, without their state.</summary>
internal sealed record ClusterInventory(
    string Key,
    IReadOnlyList<string> Nodes,
    IReadOnlyList<InventoryGuest> Guests,
    IReadOnlyList<InventoryStorage> Storages
)
{
    private static readonly char[] TagSeparators = [';', ',', ' '];

    public static ClusterInventory From(ClusterView view) =>
        new(
            view.Key,
            [.. view.Nodes.Where(n => !n.Missing).Select(n => n.Name)],
            [.. view.Guests.Where(g => !g.Missing).Select(g => new InventoryGuest(g.Vmid, g.Name, g.Tags, g.Pool))],
            [.. view.Storages.Where(s => !s.Missing).Select(s => new InventoryStorage(s.Id, s.Name))]
        );

    /// <summary>Queries Proxmox directly, for commands that run without a poller. Returns null if the query fails.</summary>
    public static async Task<ClusterInventory?> ReadAsync(
        ClusterOptions options,
        ProxmoxTransport transport,
        CancellationToken cancellationToken
    )
    {
        try
        {
            using var client = ClusterDiagnostics.CreateClient(options, transport);
            var rows = await client.GetResourcesAsync(cancellationToken);
            var nodes = rows.Where(row => row.Type == "node").Select(row => row.Node).OfType<string>();
            var guests =
                from row in rows
                where row.Type is "qemu" or "lxc"
                let tags = (row.Tags ?? "").Split(TagSeparators, StringSplitOptions.RemoveEmptyEntries)
                select new InventoryGuest(row.VmId ?? 0, row.Name ?? "", tags, row.Pool);
            var storages =
                from row in rows
                where row.Type == "storage"
                let name = row.Storage ?? ""
                select new InventoryStorage(row.Shared == true ? name : $"{row.Node}/{name}", name);
            return new ClusterInventory(options.Key, [.. nodes], [.. guests], [.. storages]);
        }
        catch (Exception e) when (e is ProxmoxException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
