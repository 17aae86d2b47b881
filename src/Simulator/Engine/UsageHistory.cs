namespace Jarvis.Simulator.Engine;

/// <summary>Computes the usage of a whole cluster at a past time, from the same curves as its RRD data.</summary>
internal static class UsageHistory
{
    /// <summary>A larger cluster has only its storages listed, because each sample visits every guest.</summary>
    private const int MaxGuests = 500;

    /// <inheritdoc cref="SimulatorHost.ReadUsage"/>
    public static List<(string Target, double?[] Values)> Read(VirtualCluster cluster, DateTimeOffset at)
    {
        List<(string Target, double?[] Values)> rows = [];
        foreach (var storage in cluster.Storages.Values)
        {
            var nodes = cluster.Nodes.Keys.Where(storage.IsConfiguredOn);
            foreach (var node in storage.Shared ? nodes.Take(1) : nodes)
            {
                var id = storage.Shared ? storage.Id : $"{node}/{storage.Id}";
                rows.Add(($"storage/{id}", [null, null, storage.UsedOn(node, at)]));
            }
        }

        if (cluster.Guests.Count > MaxGuests)
        {
            return rows;
        }

        foreach (var node in cluster.Nodes.Values.Where(node => !node.WasOffline(at)))
        {
            var sample = MetricsSampler.Sample(
                node,
                at,
                MetricsSampler.SumGuestUsage(node, at, cluster.GuestsOn(node.Name))
            );
            rows.Add(($"node/{node.Name}", [sample.Cpu, sample.MemoryUsed, sample.RootUsed]));
            if (sample.Arc > 0)
            {
                rows.Add(($"node/{node.Name}/arc", [null, sample.Arc]));
            }
        }

        foreach (var guest in cluster.Guests.Values)
        {
            if (guest.RunAt(at) is { } run)
            {
                rows.Add(($"guest/{VirtualGuest.FormatVmId(guest.VmId)}", ReadGuest(guest, at, run.Start)));
            }
        }

        return rows;
    }

    private static double?[] ReadGuest(VirtualGuest guest, DateTimeOffset at, DateTimeOffset startedAt)
    {
        const int RateSeconds = 10;
        var time = VirtualGuest.ToUnixSeconds(at);
        var load = guest.Load;
        var net = (load.NetIntegral(time) - load.NetIntegral(time - RateSeconds)) / RateSeconds;
        var disk = (load.DiskIntegral(time) - load.DiskIntegral(time - RateSeconds)) / RateSeconds;
        return
        [
            guest.CpuAt(at, startedAt),
            guest.MemoryAt(at, startedAt),
            guest.Kind == GuestKind.Lxc ? guest.DiskUsed(at) : null,
            net * load.NetInRate,
            net * load.NetOutRate,
            disk * load.DiskReadRate,
            disk * load.DiskWriteRate,
        ];
    }
}
