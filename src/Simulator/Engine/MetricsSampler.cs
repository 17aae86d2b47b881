namespace Jarvis.Simulator.Engine;

/// <summary>Computes the resource usage of nodes and guests.</summary>
internal sealed class MetricsSampler(VirtualCluster cluster)
{
    public const double NodeNetScale = 9;

    /// <summary>The live state of a node, as /nodes/{node}/status shows it.</summary>
    public NodeSample Sample(VirtualNode node) => Sample(node, cluster.Now, SumGuestUsage(node, cluster.Now));

    /// <summary>The live state of a guest.</summary>
    public VirtualGuestSample Sample(VirtualGuest guest) => guest.Sample(cluster.Now);

    public NodeTotals SumGuestUsage(VirtualNode node, DateTimeOffset at) =>
        SumGuestUsage(node, at, cluster.Guests.Values);

    public static NodeTotals SumGuestUsage(VirtualNode node, DateTimeOffset at, IEnumerable<VirtualGuest> candidates)
    {
        var totals = default(NodeTotals);
        foreach (var guest in candidates)
        {
            if (guest.RunAt(at) is { } run && run.Node == node.Name)
            {
                var memory = guest.MemoryAt(at, run.Start);
                totals = new NodeTotals(
                    totals.Cpus + (guest.CpuAt(at, run.Start) * guest.Cpus),
                    totals.Memory + Math.Max(memory, guest.MemoryHost(memory)),
                    totals.Running + 1
                );
            }
        }

        return totals;
    }

    public static NodeSample Sample(VirtualNode node, DateTimeOffset at, NodeTotals totals)
    {
        var time = VirtualGuest.ToUnixSeconds(at);
        var boot = VirtualGuest.ToUnixSeconds(node.BootedAt);
        var uptime = Math.Max(0, time - boot);
        var hostCpu = .008 + (.25 * node.Load.Cpu(time) * .1);
        var cpu = Math.Clamp((totals.Cpus / node.Cpus) + hostCpu, .002, 1);
        var wait = Math.Clamp(
            (.004 * (1 + Noise.Smooth(node.Load.Key, time, 700))) + (node.BackupRunning ? .09 : 0),
            0,
            .6
        );
        var hostMemory = (1.4 * ByteSizes.GiB) + (totals.Running * 24.0 * ByteSizes.MiB);
        var freeMemory = Math.Max(0, node.Memory - totals.Memory - hostMemory);
        var arc = Math.Min(
            node.ArcTarget * (.9 + (.08 * Noise.Smooth(node.Load.Key + 1, time, 9000))),
            freeMemory * .9
        );
        var used = Math.Min(node.Memory * .995, totals.Memory + hostMemory + arc);
        var load = cpu * node.Cpus;
        var net = node.Load.NetIntegral(time) - node.Load.NetIntegral(boot);
        var sample = new NodeSample(
            cpu,
            wait,
            GetLoadFactor(node, time, 60) * load,
            GetLoadFactor(node, time, 300) * load,
            GetLoadFactor(node, time, 900) * load,
            (long)used,
            node.Memory,
            (long)arc,
            (long)(node.SwapTotal * Math.Clamp((used / node.Memory) - .82, 0, .9)),
            node.SwapTotal,
            (long)
                Math.Min(node.RootSize, node.RootUsed * (1 + (.0004 * Noise.Smooth(node.Load.Key + 2, time, 30_000)))),
            node.RootSize,
            (long)(net * node.Load.NetInRate * NodeNetScale),
            (long)(net * node.Load.NetOutRate * NodeNetScale),
            (long)uptime
        );
        return node.LoadOverride is { } loadOverride && at >= loadOverride.Since
            ? loadOverride.ApplyTo(sample, node.Cpus)
            : sample;
    }

    private static double GetLoadFactor(VirtualNode node, double time, double window) =>
        1 + (.18 * Noise.Smooth(node.Load.Key + 5, time, window * 2));
}
