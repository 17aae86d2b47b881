namespace Jarvis.Simulator.Engine;

/// <summary>The combined resource usage of a node's guests.</summary>
internal readonly record struct NodeTotals(double Cpus, long Memory, int Running)
{
    public NodeTotals With(VirtualGuest guest, VirtualGuestSample sample) =>
        sample.Uptime == 0 && sample.Memory == 0
            ? this
            : new NodeTotals(
                Cpus + (sample.Cpu * guest.Cpus),
                Memory + Math.Max(sample.Memory, sample.MemoryHost),
                Running + 1
            );
}
