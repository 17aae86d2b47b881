namespace Jarvis.Simulator.Engine;

/// <summary>Disarms and arms HA. As in Proxmox, a request is queued, and the manager applies it only with quorum.</summary>
internal sealed class HaArmState(VirtualCluster cluster)
{
    private readonly Queue<string?> requests = new();

    private TimeSpan CycleInterval => TimeSpan.FromSeconds(10) * cluster.PowerTimeFactor;

    /// <summary>armed, disarming or disarmed.</summary>
    public string State { get; private set; } = "armed";

    /// <summary>freeze or ignore. Null while HA is armed.</summary>
    public string? ResourceMode { get; private set; }

    /// <summary>Queues a request to disarm HA in this mode, or with null to arm it.</summary>
    public void Request(string? resourceMode)
    {
        cluster.Quorum.Require(cluster.Ha.Master);
        requests.Enqueue(resourceMode);
        cluster.ScheduleAfter(CycleInterval, Apply);
    }

    private void Apply()
    {
        if (!cluster.Quorum.IsQuorate)
        {
            cluster.ScheduleAfter(CycleInterval, Apply);
            return;
        }

        var mode = requests.Dequeue();
        if (mode is null)
        {
            (State, ResourceMode) = ("armed", null);
            cluster.HaController.ScheduleStep();
        }
        else if (ResourceMode is null)
        {
            (State, ResourceMode) = ("disarming", mode);
            cluster.ScheduleAfter(CycleInterval, ReleaseWatchdogs);
        }
    }

    private void ReleaseWatchdogs()
    {
        if (ResourceMode is null)
        {
            return;
        }

        State = "disarmed";
        foreach (var node in cluster.Nodes.Values)
        {
            node.WatchdogArmed = false;
        }
    }
}
