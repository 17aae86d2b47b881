using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Clusters.Queries.Hardware;

/// <summary>
/// Evaluates the health of a ZFS pool. A pool stays ONLINE with checksum errors, a failed cache or spare device, and
/// even with data that ZFS could not repair.
/// </summary>
internal static class ZfsHealth
{
    /// <param name="pool">The row in the node's list of pools.</param>
    /// <param name="detail">Null when the pool's status could not be read.</param>
    public static ComponentHealth Evaluate(ZfsPool pool, ZfsPoolDetail? detail)
    {
        if (pool.Health is not (null or "ONLINE"))
        {
            return new(pool.Name, pool.Health, true);
        }

        if (detail is null)
        {
            return ComponentHealth.Unknown(pool.Name);
        }

        if (HasDataErrors(detail.Errors))
        {
            return new(pool.Name, $"ONLINE with {detail.Errors!.Split(',')[0]}", true);
        }

        return DescribeFailedDevices(detail.Children ?? []).ToList() is [_, ..] devices
            ? new(pool.Name, $"ONLINE with device errors on {string.Join("; ", devices.Take(4))}", true)
            {
                IsWarning = true,
            }
            : new(pool.Name, "ONLINE", false);
    }

    /// <summary>A node without the ZFS tools answers with an error instead of an empty list.</summary>
    public static async Task<IReadOnlyList<ZfsPool>> ListPoolsAsync(
        ProxmoxClient client,
        string node,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await client.GetZfsPoolsAsync(node, cancellationToken);
        }
        catch (ProxmoxException failure)
            when (failure.Reason?.Contains("zfsutils-linux not installed", StringComparison.Ordinal) is true)
        {
            return [];
        }
    }

    /// <summary>The "errors" line of zpool status starts with a count when there are any.</summary>
    public static bool HasDataErrors(string? errors) => errors is [>= '1' and <= '9', ..];

    /// <summary>AVAIL and INUSE are the healthy states of a hot spare.</summary>
    public static IEnumerable<string> DescribeFailedDevices(IReadOnlyList<ZfsDevice> devices) =>
        devices.SelectMany(device =>
            device switch
            {
                { Children: { Count: > 0 } children } => DescribeFailedDevices(children),
                {
                    State: null or "ONLINE" or "AVAIL" or "INUSE",
                    Read: null or 0,
                    Write: null or 0,
                    Cksum: null or 0
                } => [],
                _ =>
                [
                    $"{device.Name}: {device.State}, {device.Read ?? 0} read, {device.Write ?? 0} write, {device.Cksum ?? 0} checksum errors",
                ],
            }
        );
}
