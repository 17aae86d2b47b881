namespace Jarvis.Simulator;

/// <summary>What a node or guest shows from a moment on, whatever it really does; null where that is its own affair. All in percent, the load in that of a core.</summary>
internal sealed record Strain(DateTimeOffset Since, double? Cpu, double? Load, double? Memory, double? Root)
{
    /// <summary>Size of the ZFS cache, in percent of the node's memory.</summary>
    public double? Arc { get; init; }

    /// <summary>Of several faults the latest is the last word.</summary>
    public static Strain? Of(IEnumerable<Fault> faults)
    {
        return faults.LastOrDefault() is { } fault
            ? new(fault.Since, Given("cpu"), Given("load"), Given("memory"), Given("root")) { Arc = Given("arc") }
            : null;

        double? Given(string name) => fault.Parameters.ContainsKey(name) ? FaultKind.Number(fault, name, 0) : null;
    }

    public NodeSample On(NodeSample now, int cpus)
    {
        var load = Load / 100 * cpus;
        return now with
        {
            Cpu = Cpu / 100 ?? now.Cpu,
            Load1 = load ?? now.Load1,
            Load5 = load ?? now.Load5,
            Load15 = load ?? now.Load15,
            MemoryUsed = Share(Memory, now.MemoryTotal) ?? now.MemoryUsed,
            // The cache shrinks under memory pressure.
            Arc = Share(Arc, now.MemoryTotal) ?? (Memory is null ? now.Arc : 0),
            RootUsed = Share(Root, now.RootTotal) ?? now.RootUsed,
        };
    }

    public static long? Share(double? percent, long of) =>
        percent is { } part ? (long)Math.Ceiling(of * part / 100) : null;
}
