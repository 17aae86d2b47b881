namespace Jarvis.Simulator.Engine;

/// <summary>A node's three API worker processes, as far as requests for a guest's status reveal them.</summary>
internal sealed class ApiWorkers
{
    private const int Count = 3;
    private const int CpuSamples = 8;

    private readonly List<DateTimeOffset> blockedUntil = [];
    private readonly Dictionary<(int Worker, int VmId), (int Pid, DateTimeOffset At)> previousRequests = [];
    private int nextWorker;

    /// <summary>
    /// Returns until when a status request has to wait, or null. A request for a container that waits for its mount
    /// holds a worker even if the client gives up. With all workers held, requests for other guests wait too.
    /// </summary>
    public DateTimeOffset? Admit(VirtualGuest guest, DateTimeOffset now)
    {
        blockedUntil.RemoveAll(until => until <= now);
        if (blockedUntil.Count == Count)
        {
            return blockedUntil.Min();
        }

        if (guest.MountWaitsUntil is not { } mounted || mounted <= now)
        {
            return null;
        }

        blockedUntil.Add(mounted);
        return mounted;
    }

    /// <summary>Returns the average CPU usage since the answering worker was last asked about the guest; at first 0.</summary>
    public double MeasureCpu(VirtualGuest guest, DateTimeOffset now)
    {
        nextWorker = (nextWorker + 1) % Count;
        var key = (nextWorker, guest.VmId);
        var isKnown = previousRequests.TryGetValue(key, out var previous) && previous.Pid == guest.Pid;
        previousRequests[key] = (guest.Pid, now);
        return isKnown && guest.Running
            ? Enumerable
                .Range(0, CpuSamples)
                .Average(i => guest.Sample(now - ((now - previous.At) * i / CpuSamples)).Cpu)
            : 0;
    }
}
