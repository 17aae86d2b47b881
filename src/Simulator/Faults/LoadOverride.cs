using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Faults;

/// <summary>
/// Overrides the metrics that a node or guest reports from a given time. Null keeps the simulated value. Values are
/// percentages, and the load average is per core.
/// </summary>
internal sealed record LoadOverride(DateTimeOffset Since, double? Cpu, double? Load, double? Memory, double? Root)
{
    /// <summary>Size of the ZFS cache, in percent of the node's memory.</summary>
    public double? Arc { get; init; }

    /// <summary>The usage of a guest's file systems other than the root.</summary>
    public double? Data { get; init; }

    /// <summary>If there are several faults, the latest one wins.</summary>
    public static LoadOverride? FromFaults(IEnumerable<Fault> faults)
    {
        return faults.LastOrDefault() is { } fault
            ? new(fault.Since, GetParameter("cpu"), GetParameter("load"), GetParameter("memory"), GetParameter("root"))
            {
                Arc = GetParameter("arc"),
                Data = GetParameter("data"),
            }
            : null;

        double? GetParameter(string name) =>
            fault.Parameters.ContainsKey(name) ? FaultKind.GetNumber(fault, name, 0) : null;
    }

    public NodeSample ApplyTo(NodeSample sample, int cpus)
    {
        var load = Load / 100 * cpus;
        return sample with
        {
            Cpu = Cpu / 100 ?? sample.Cpu,
            Load1 = load ?? sample.Load1,
            Load5 = load ?? sample.Load5,
            Load15 = load ?? sample.Load15,
            MemoryUsed = PercentOf(Memory, sample.MemoryTotal) ?? sample.MemoryUsed,
            // The cache shrinks under memory pressure.
            Arc = PercentOf(Arc, sample.MemoryTotal) ?? (Memory is null ? sample.Arc : 0),
            RootUsed = PercentOf(Root, sample.RootTotal) ?? sample.RootUsed,
        };
    }

    public static long? PercentOf(double? percent, long total) =>
        percent is { } value ? (long)Math.Ceiling(total * value / 100) : null;
}
