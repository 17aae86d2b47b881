using Jarvis.Simulator.Access;

namespace Jarvis.Simulator.Engine;

/// <summary>The HA manager's ten-second cycle: applies requested states, fences nodes and recovers their guests.</summary>
internal sealed class HaController(VirtualCluster cluster)
{
    private static readonly TimeSpan CycleInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LrmTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan FenceDelay = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan RecoveryDelay = TimeSpan.FromSeconds(110);

    private readonly HaRecoveryService recovery = new(cluster);

    /// <summary>
    /// The status in a node's LRM row: "active", "idle", "maintenance mode" or "old timestamp - dead?".
    /// </summary>
    public string GetLrmState(VirtualNode node)
    {
        if (cluster.Now - node.LostAt > LrmTimeout && !node.MaintenanceRequested)
        {
            return "old timestamp - dead?";
        }

        if (node.IsInMaintenance)
        {
            return "maintenance mode";
        }

        return cluster.Ha.Resources.Values.Any(h => h.Node == node.Name) ? "active" : "idle";
    }

    /// <summary>The node's state in the CRM: online, maintenance, fence or unknown.</summary>
    public string GetCrmNodeState(VirtualNode node)
    {
        if (node.IsMember)
        {
            return node.IsInMaintenance ? "maintenance" : "online";
        }

        return cluster.Ha.Resources.Values.Any(h => h.Node == node.Name && h.State == "fence") ? "fence" : "unknown";
    }

    /// <summary>The manager ignores the request to enable the mode for a node that is not online.</summary>
    public void SetMaintenance(VirtualNode node, bool isOn)
    {
        node.MaintenanceRequested = isOn && (node.IsMember || node.MaintenanceRequested);
        ScheduleStep();
    }

    public void Start() => cluster.ScheduleAtWithoutRefresh(cluster.Now + CycleInterval, RunCycle);

    public void ScheduleStep() => cluster.ScheduleAfter(TimeSpan.FromSeconds(1), RunStep);

    private void RunCycle()
    {
        if (!IsSteadyState())
        {
            RunStep();
            cluster.Volumes.StallOnFullStorage();
        }

        cluster.ScheduleAtWithoutRefresh(cluster.Now + CycleInterval, RunCycle);
    }

    // Fast path: most cycles have nothing to do, and a clock jump runs thousands of them.
    private bool IsSteadyState()
    {
        if (cluster.Faults.Active.Count > 0)
        {
            return false;
        }

        foreach (var node in cluster.Nodes.Values)
        {
            if (node.Power != NodePower.On || !node.IsMember)
            {
                return false;
            }
        }

        foreach (var resource in cluster.Ha.Resources.Values)
        {
            var settled =
                cluster.Guests.TryGetValue(resource.VmId, out var guest)
                && resource.MigrateTo is null
                && resource.Node == guest.Node
                && (
                    guest.Running
                        ? resource is { RequestedState: "started", State: "started" }
                            && cluster.Nodes[guest.Node].WatchdogArmed
                            && cluster.HaPlacement.FindBetterNode(resource) is null
                        : resource is { RequestedState: "stopped", State: "stopped" }
                );
            if (!settled && resource.RequestedState != "ignored")
            {
                return false;
            }
        }

        return true;
    }

    private void RunStep()
    {
        if (cluster.HaArm.ResourceMode is not null)
        {
            return;
        }

        foreach (
            var resource in cluster
                .Ha.Resources.Values.Where(r => cluster.Quorum.IsQuorate && r.RequestedState != "ignored")
                .ToArray()
        )
        {
            if (cluster.Guests.TryGetValue(resource.VmId, out var guest))
            {
                ManageResource(resource, guest);
            }
        }

        foreach (var node in cluster.Nodes.Values)
        {
            CheckWatchdog(node);
        }
    }

    // A node with HA services that loses quorum, or hangs, is reset by its own watchdog.
    private void CheckWatchdog(VirtualNode node)
    {
        var isIsolated = node.Power == NodePower.Hung || (node.IsResponding && !cluster.Quorum.IsQuorateAt(node.Name));
        if (!isIsolated)
        {
            node.IsolatedSince = null;
            node.WatchdogArmed =
                node.IsResponding && cluster.Ha.Resources.Values.Any(h => h.Node == node.Name && h.State == "started");
            return;
        }

        node.IsolatedSince ??= node.Power == NodePower.Hung ? node.LostAt : cluster.Now;
        if (node.WatchdogArmed && cluster.Now - node.IsolatedSince >= FenceDelay)
        {
            cluster.Status.CatchUp(cluster.Now);
            node.WatchdogArmed = false;
            cluster.Faults.Discard("node-hang", node.Name);
            cluster.PowerLog.Add(PowerChange.NodeFenced, node.Name);
            foreach (
                var resource in cluster.Ha.Resources.Values.Where(h => h.Node == node.Name && h.State == "started")
            )
            {
                resource.State = "fence";
            }

            // A hung node writes nothing.
            if (node.IsResponding)
            {
                cluster.Journal.Write(node, "watchdog-mux", "client watchdog expired - disable watchdog updates", 3);
            }

            cluster.NodeLifecycle.LosePower(node);
            cluster.NodeLifecycle.Boot(node);
        }
    }

    private void ManageResource(VirtualHaResource resource, VirtualGuest guest)
    {
        var node = cluster.Nodes[guest.Node];
        resource.Node = guest.Node;
        // Disabling a resource is the only way out of the error state, and also ends a recovery that finds no node.
        if (resource is { RequestedState: "disabled", State: "error" or "recovery" })
        {
            resource.State = "disabled";
        }

        if (!node.IsMember && resource.State != "freeze")
        {
            HandleNodeLoss(resource, guest, node);
            return;
        }

        if (
            !node.IsMember
            || node.Power != NodePower.On
            || resource.State is "error" or "freeze"
            || guest.LockHolder is { Running: true }
            || recovery.ContinueStart(resource, guest)
        )
        {
            return;
        }

        if (resource.MigrateTo is { } requested && cluster.Nodes[requested].MaintenanceRequested)
        {
            resource.MigrateTo = null;
        }

        if (
            guest.Running
            && resource is { RequestedState: "started", State: "started", MigrateTo: null }
            && cluster.HaPlacement.FindBetterNode(resource) is { } better
        )
        {
            resource.MigrateTo = better;
            resource.MaintenanceNode = node.MaintenanceRequested ? node.Name : null;
        }

        if (resource.MigrateTo is { } target)
        {
            resource.MigrateTo = null;
            resource.State = "migrate";
            var online = guest.Kind == GuestKind.Qemu;
            cluster.Journal.RunAndLogErrors(() =>
                cluster.Migration.MigrateWorker(
                    guest,
                    cluster.Nodes[target],
                    Principal.Root,
                    new MigrationOptions
                    {
                        Online = online,
                        Restart = !online,
                        WithLocalDisks = true,
                    },
                    ok =>
                        resource.State = (guest.Running, resource.RequestedState) switch
                        {
                            (true, _) => "started",
                            (_, "disabled") => "disabled",
                            _ => "stopped",
                        }
                )
            );
            return;
        }

        if (resource.RequestedState is "started" or "enabled")
        {
            KeepRunning(resource, guest);
        }
        else if (guest.Running)
        {
            resource.State = "request_stop";
            var user = Principal.Root;
            cluster.Journal.RunAndLogErrors(() =>
                cluster.Tasks.LaunchForGuest(guest, "shutdown", user, run =>
                    run.WithLock(guest, () => cluster.Power.RunShutdownSequence(run, guest, 60, true, run.Complete))
                )
            );
        }
        else
        {
            resource.State = resource.RequestedState == "disabled" ? "disabled" : "stopped";
        }
    }

    private void KeepRunning(VirtualHaResource resource, VirtualGuest guest)
    {
        if (guest.Running)
        {
            resource.State = "started";
            return;
        }

        if (resource.State == "started" && ++resource.Failures > resource.MaxRestart)
        {
            resource.State = "error";
            cluster.Journal.Write(
                cluster.Nodes[guest.Node],
                "pve-ha-lrm",
                $"unable to start service {resource.Sid} after {resource.MaxRestart} tries",
                3
            );
            return;
        }

        resource.State = "starting";
        cluster.Journal.RunAndLogErrors(() => cluster.Power.StartWorker(guest, Principal.Root, false));
    }

    private void HandleNodeLoss(VirtualHaResource resource, VirtualGuest guest, VirtualNode node)
    {
        var downtime = cluster.Now - (node.LeftClusterAt ?? cluster.Now);
        if (resource.RequestedState is "disabled" || resource.State is "error")
        {
            return;
        }

        if (downtime >= RecoveryDelay && !(guest.Running && node.IsResponding))
        {
            resource.State = "recovery";
            recovery.Recover(resource, guest);
        }
        else if (downtime >= FenceDelay)
        {
            resource.State = "fence";
        }
    }
}
