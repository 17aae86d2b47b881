using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Evaluates the health of a ZFS pool. A pool stays ONLINE with checksum errors, a failed cache or spare device, and
/// even with data that ZFS could not repair.
/// </summary>
internal static class ZfsHealth
{
    private const int MaxNamedDevices = 4;

    /// <param name="pool">The row in the node's list of pools.</param>
    /// <param name="detail">Null when the pool's status could not be read.</param>
    /// <param name="disks">The node's disks, which give the failed ones their models and serial numbers.</param>
    public static ComponentHealth Evaluate(ZfsPool pool, ZfsPoolDetail? detail, IReadOnlyList<DiskRow>? disks = null)
    {
        var isOnline = pool.Health is null or "ONLINE";
        if (detail is null)
        {
            return isOnline ? ComponentHealth.Unknown(pool.Name) : new(pool.Name, pool.Health!, true);
        }

        var groups = ZfsLayout.Parse(detail, disks ?? []);
        var failed = ListFailedDevices(groups);
        var hasDataErrors = HasDataErrors(detail.Errors);
        if (isOnline && !hasDataErrors && failed.Count == 0)
        {
            return new(pool.Name, "ONLINE", false);
        }

        var resilver = PoolScan.Parse(detail.Scan) is { IsResilver: true, IsRunning: true } scan ? scan : null;
        var state = (isOnline, hasDataErrors) switch
        {
            (false, _) when resilver is not null => $"{pool.Health}, {DescribeProgress(resilver)}",
            (false, _) when failed.Find(device => !device.IsWorking) is { } device =>
                $"{pool.Health}: {device.Label} {DescribeFault(device)}",
            (false, _) => pool.Health!,
            (_, true) => $"ONLINE with {detail.Errors!.Split(',')[0]}",
            _ => $"ONLINE with device errors on {string.Join("; ", failed.Take(MaxNamedDevices).Select(Describe))}",
        };
        return new(pool.Name, state, true)
        {
            IsWarning = isOnline && !hasDataErrors,
            Cause = DescribeCause(pool, detail, groups, resilver),
            Steps = new DiskProcedure(pool.Name, groups, disks ?? []).ForPool(detail with { State = pool.Health }),
            Devices = [.. failed.SelectMany(device => ListAliases(device, disks ?? [])).Distinct()],
            FailedIds = [.. failed.Select(device => device.Path)],
        };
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

    public static IEnumerable<string> DescribeFailedDevices(IEnumerable<PoolGroup> groups) =>
        ListFailedDevices(groups).Select(Describe);

    private static List<PoolDevice> ListFailedDevices(IEnumerable<PoolGroup> groups) =>
        [.. groups.SelectMany(g => g.Devices).Where(d => !d.IsWorking || d.HasErrors).OrderBy(d => d.IsWorking)];

    private static string Describe(PoolDevice device) => $"{device.Label}: {device.State}, {device.ErrorCounts}";

    private static string DescribeFault(PoolDevice device) =>
        device.State switch
        {
            "UNAVAIL" => "is missing or unreadable",
            "REMOVED" => "was removed",
            "OFFLINE" => "was taken offline",
            "FAULTED" => "has failed",
            "DEGRADED" => "has too many errors",
            _ => $"has {device.ErrorCounts}",
        };

    /// <summary>In steps of ten, because each new text is stored.</summary>
    private static string DescribeProgress(PoolScan scan) =>
        scan.Percent is >= 10 and var percent ? $"resilvering, over {(int)percent / 10 * 10}% done" : "resilvering";

    private static string DescribeCause(ZfsPool pool, ZfsPoolDetail detail, List<PoolGroup> groups, PoolScan? resilver)
    {
        var faults =
            from device in ListFailedDevices(groups).Take(MaxNamedDevices)
            let role = groups.First(g => g.Devices.Contains(device)).Role
            let noun = role is PoolRole.Data ? "disk" : $"{role.ToString().ToLowerInvariant()} disk"
            select $"The {noun} {device.Label} of ZFS pool {pool.Name} {DescribeFault(device)}"
                + (device.HasSpare ? ", and a hot spare has replaced it." : ".");
        var hasLostCopy = groups.Exists(group => group.HoldsData && group.Devices.Any(device => !device.IsWorking));
        string?[] sentences =
        [
            .. faults,
            HasDataErrors(detail.Errors) ? $"ZFS pool {pool.Name} has damaged data that it could not repair." : null,
            resilver is null ? null : $"The pool is {DescribeProgress(resilver)}.",
            pool.Health switch
            {
                "SUSPENDED" => $"ZFS pool {pool.Name} is suspended, so everything that uses it hangs.",
                _ when hasLostCopy => ZfsLayout.DescribeRedundancy(ZfsLayout.GetRedundancy(groups)),
                _ => null,
            },
        ];
        var cause = string.Join(' ', sentences.OfType<string>());
        return cause.Length > 0 ? cause : $"ZFS pool {pool.Name} is {pool.Health}. {detail.Status}".TrimEnd();
    }

    private static List<string> ListAliases(PoolDevice device, IReadOnlyList<DiskRow> disks)
    {
        var disk = disks.FirstOrDefault(row => row.DevPath == device.Disk);
        var name = DiskNames.RemovePartition(Path.GetFileName(device.Path));
        return disk is null ? [name] : [name, .. DiskNames.ListAliases(disk)];
    }
}
