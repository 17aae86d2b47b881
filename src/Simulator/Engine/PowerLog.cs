namespace Jarvis.Simulator.Engine;

internal enum PowerChange
{
    GuestStarted,
    GuestStopped,

    /// <summary>The guest was running when its node lost power.</summary>
    GuestKilled,
    NodeShutDown,
    NodeLostPower,

    /// <summary>The node's watchdog reset it, or HA recovered one of its guests on another node.</summary>
    NodeFenced,
}

/// <summary>The subject is a VMID or a node's name.</summary>
internal sealed record PowerLogEntry(DateTimeOffset At, PowerChange Change, string Subject);

/// <summary>The latest power changes of guests and nodes, oldest first. Tests judge the order of a shutdown by it.</summary>
internal sealed class PowerLog(VirtualCluster cluster)
{
    private const int MaxEntries = 2000;
    private readonly Queue<PowerLogEntry> entries = new();

    public IReadOnlyCollection<PowerLogEntry> Entries => entries;

    public void Add(PowerChange change, int vmid) => Add(change, VirtualGuest.FormatVmId(vmid));

    public void Add(PowerChange change, string subject)
    {
        entries.Enqueue(new(cluster.Now, change, subject));
        if (entries.Count > MaxEntries)
        {
            entries.Dequeue();
        }
    }
}
