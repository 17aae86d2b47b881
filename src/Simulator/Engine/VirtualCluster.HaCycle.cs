using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine.Guests;
using Jarvis.Simulator.Engine.Nodes;

namespace Jarvis.Simulator.Engine;

internal sealed partial class VirtualCluster
{
    private static readonly TimeSpan HaCycleInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LrmTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan FenceDelay = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan RecoveryDelay = TimeSpan.FromSeconds(110);

    /// <summary>
    /// The status in a node's LRM row: "active", "idle", "maintenance mode" or "old timestamp - dead?".
    /// </summary>
    public string GetLrmState(VirtualNode node)
    {
        if (Now - node.LostAt > LrmTimeout)
        {
            return "old timestamp - dead?";
        }

        if (node.Maintenance)
        {
            return "maintenance mode";
        }

        return haResources.Values.Any(h => h.Node == node.Name) ? "active" : "idle";
    }

    /// <summary>The node's state in the CRM: online, maintenance, fence or unknown.</summary>
    public string GetCrmNodeState(VirtualNode node)
    {
        if (node.IsMember)
        {
            return node.Maintenance ? "maintenance" : "online";
        }

        return haResources.Values.Any(h => h.Node == node.Name && h.State == "fence") ? "fence" : "unknown";
    }

    internal void ScheduleHaStep() => ScheduleAfter(TimeSpan.FromSeconds(1), HaStep);

    private void HaLoop()
    {
        if (!IsSteadyState())
        {
            HaStep();
            StallOnFullStorage();
        }

        ScheduleAtWithoutRefresh(Now + HaCycleInterval, HaLoop);
    }

    // Fast path: most cycles have nothing to do, and a clock jump runs thousands of them.
    private bool IsSteadyState()
    {
        if (Faults.Active.Count > 0)
        {
            return false;
        }

        foreach (var node in nodes.Values)
        {
            if (node.Power != NodePower.On || !node.IsMember)
            {
                return false;
            }
        }

        foreach (var resource in haResources.Values)
        {
            var settled =
                guests.TryGetValue(resource.VmId, out var guest)
                && resource.MigrateTo is null
                && resource.Node == guest.Node
                && (
                    guest.Running
                        ? resource is { RequestedState: "started", State: "started" }
                            && nodes[guest.Node].WatchdogArmed
                            && FindFailbackNode(resource) is null
                        : resource is { RequestedState: "stopped", State: "stopped" }
                );
            if (!settled && resource.RequestedState != "ignored")
            {
                return false;
            }
        }

        return true;
    }

    private void HaStep()
    {
        foreach (var resource in haResources.Values.Where(r => Quorate && r.RequestedState != "ignored").ToArray())
        {
            if (guests.TryGetValue(resource.VmId, out var guest))
            {
                ManageResource(resource, guest);
            }
        }

        foreach (var node in nodes.Values)
        {
            CheckWatchdog(node);
        }
    }

    // QEMU pauses a VM whose image cannot grow, until an operator frees space and resumes it.
    private void StallOnFullStorage()
    {
        foreach (var storage in Faults.OfKind("disk-fill").Select(f => storages[f.Target]))
        {
            foreach (
                var guest in guests.Values.Where(g =>
                    g is { Running: true, Kind: GuestKind.Qemu, HaltReason: null }
                    && storage.UsedOn(g.Node, Now) >= storage.TotalOn(g.Node)
                    && (storage.FillNode is null || storage.FillNode == g.Node)
                    && g.Config.Disks().Any(d => d.Storage == storage.Id && !d.IsCdrom)
                )
            )
            {
                CatchUpView(Now);
                guest.Pause(Now);
                guest.HaltReason = "io-error";
                WriteJournal(nodes[guest.Node], "kernel", $"EXT4-fs error: no space left on device ({storage.Id})", 3);
            }
        }
    }

    // A node with HA services that loses quorum, or hangs, is reset by its own watchdog.
    private void CheckWatchdog(VirtualNode node)
    {
        var isIsolated = node.Power == NodePower.Hung || (node.IsResponding && !IsQuorateAt(node.Name));
        if (!isIsolated)
        {
            node.IsolatedSince = null;
            node.WatchdogArmed =
                node.IsResponding && haResources.Values.Any(h => h.Node == node.Name && h.State == "started");
            return;
        }

        node.IsolatedSince ??= node.Power == NodePower.Hung ? node.LostAt : Now;
        if (node.WatchdogArmed && Now - node.IsolatedSince >= FenceDelay)
        {
            CatchUpView(Now);
            node.WatchdogArmed = false;
            Faults.Discard("node-hang", node.Name);
            foreach (var resource in haResources.Values.Where(h => h.Node == node.Name && h.State == "started"))
            {
                resource.State = "fence";
            }

            LosePower(node);
            Boot(node);
        }
    }

    private void ManageResource(HaResource resource, VirtualGuest guest)
    {
        var node = nodes[guest.Node];
        resource.Node = guest.Node;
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
        )
        {
            return;
        }

        if (guest.Running && resource is { RequestedState: "started", State: "started" })
        {
            resource.MigrateTo ??= FindFailbackNode(resource);
        }

        if (resource.MigrateTo is { } target)
        {
            resource.MigrateTo = null;
            resource.State = "migrate";
            var online = guest.Kind == GuestKind.Qemu;
            RunAndLogErrors(() =>
                MigrateWorker(
                    guest,
                    nodes[target],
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
            RunAndLogErrors(() =>
                LaunchGuestTask(guest, "shutdown", user, run =>
                    run.WithLock(guest, () => RunShutdownSequence(run, guest, 60, true, run.Complete))
                )
            );
        }
        else
        {
            resource.State = resource.RequestedState == "disabled" ? "disabled" : "stopped";
        }
    }

    private void KeepRunning(HaResource resource, VirtualGuest guest)
    {
        if (guest.Running)
        {
            resource.State = "started";
            return;
        }

        if (resource.State == "started" && ++resource.Failures > resource.MaxRestart)
        {
            resource.State = "error";
            WriteJournal(
                nodes[guest.Node],
                "pve-ha-lrm",
                $"unable to start service {resource.Sid} after {resource.MaxRestart} tries",
                3
            );
            return;
        }

        resource.State = "starting";
        RunAndLogErrors(() => StartWorker(guest, Principal.Root, false));
    }

    private void HandleNodeLoss(HaResource resource, VirtualGuest guest, VirtualNode node)
    {
        var downtime = Now - (node.LeftClusterAt ?? Now);
        if (resource.RequestedState is not ("started" or "enabled"))
        {
            return;
        }

        if (downtime >= RecoveryDelay && !(guest.Running && node.IsResponding))
        {
            resource.State = "recovery";
            var recoveryNode = nodes
                .Values.Where(n =>
                    n.IsResponding
                    && n.IsMember
                    && !n.Maintenance
                    && !Faults.IsPartitioned(n.Name)
                    && GetHaPriority(resource, n.Name) is not null
                    && GetHaBlockers(resource, n.Name).Count == 0
                    && guest
                        .Config.Disks()
                        .All(d => !storages.TryGetValue(d.Storage, out var s) || (s.Shared && s.IsActiveOn(n.Name)))
                )
                .OrderByDescending(n => GetHaPriority(resource, n.Name))
                .ThenBy(n => GuestsOn(n.Name).Count(g => g.Running))
                .ThenBy(n => n.NodeId)
                .FirstOrDefault();
            if (recoveryNode is null)
            {
                return;
            }

            CatchUpView(Now);
            WriteJournal(
                recoveryNode,
                "pve-ha-crm",
                $"recover service '{resource.Sid}' from fenced node '{node.Name}' to node '{recoveryNode.Name}'",
                5
            );
            guest.MarkStopped(Now);
            guest.Lock = null;
            guest.Node = resource.Node = recoveryNode.Name;
            resource.State = "starting";
            RunAndLogErrors(() => StartWorker(guest, Principal.Root, false));
        }
        else if (downtime >= FenceDelay)
        {
            resource.State = "fence";
        }
    }

    private void RunAndLogErrors(Action action)
    {
        try
        {
            action();
        }
        catch (PveException e)
        {
            WriteJournal(nodes[HaMaster], "pve-ha-lrm", e.Reason, 3);
        }
    }
}
