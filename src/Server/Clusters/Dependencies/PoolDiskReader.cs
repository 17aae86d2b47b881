using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Clusters.Queries.Hardware;

namespace Jarvis.Server.Clusters.Dependencies;

/// <summary>Reads which physical disks make up a node's ZFS pools and LVM volume groups. It wakes no disk.</summary>
internal static partial class PoolDiskReader
{
    private const int MaxPools = 20;

    [GeneratedRegex(@"\A(?:-part|p)?[0-9]*\z")]
    private static partial Regex PartitionSuffix { get; }

    /// <summary>Returns the disks by the name of their pool or volume group.</summary>
    public static async Task<ILookup<string, string>> ReadAsync(
        ProxmoxClient client,
        string node,
        CancellationToken cancellationToken
    )
    {
        var disks = await client.GetDisksAsync(node, withSmart: false, cancellationToken);
        List<(string Pool, string Device)> devices = [];
        foreach (var pool in (await ZfsHealth.ListPoolsAsync(client, node, cancellationToken)).Take(MaxPools))
        {
            var detail = await client.GetZfsPoolAsync(node, pool.Name, cancellationToken);
            devices.AddRange(ListLeaves(detail.Children).Select(device => (pool.Name, device)));
        }

        var groups = await client.GetJsonAsync("/nodes/{node}/disks/lvm", [node], [], cancellationToken);
        devices.AddRange(
            from volumeGroup in ListChildren(groups)
            from physicalVolume in ListChildren(volumeGroup)
            select (GetName(volumeGroup), GetName(physicalVolume))
        );
        return devices.ToLookup(entry => entry.Pool, entry => FindDisk(entry.Device, disks), StringComparer.Ordinal);
    }

    /// <summary>Returns the disk that holds a partition or has a link, or else the device's own name.</summary>
    internal static string FindDisk(string device, IReadOnlyList<DiskRow> disks)
    {
        var name = Path.GetFileName(device);
        var matches =
            from disk in disks
            from path in new[] { disk.DevPath, disk.ById }.OfType<string>().Select(p => Path.GetFileName(p))
            where name.StartsWith(path, StringComparison.Ordinal) && PartitionSuffix.IsMatch(name[path.Length..])
            orderby path.Length descending
            select disk.DevPath;
        return matches.FirstOrDefault() ?? device;
    }

    private static IEnumerable<string> ListLeaves(IReadOnlyList<ZfsDevice>? devices) =>
        (devices ?? []).SelectMany(device =>
            device.Children is { Count: > 0 } ? ListLeaves(device.Children) : [device.Name]
        );

    private static JsonElement[] ListChildren(JsonElement item) =>
        item.ValueKind is JsonValueKind.Object
        && item.TryGetProperty("children", out var children)
        && children.ValueKind is JsonValueKind.Array
            ? [.. children.EnumerateArray().Where(child => child.ValueKind is JsonValueKind.Object)]
            : [];

    private static string GetName(JsonElement item) => item.TryGetProperty("name", out var name) ? name.ToString() : "";
}
