using Jarvis.Simulator.Access;

namespace Jarvis.Simulator.Engine;

/// <summary>Boots, shuts down, hangs and wakes nodes, and updates their cluster membership.</summary>
internal sealed class NodeLifecycleService(VirtualCluster cluster)
{
    private static readonly TimeSpan CorosyncDelay = TimeSpan.FromSeconds(2);

    /// <summary>reboot or shutdown, carried out two seconds later.</summary>
    public void RunPowerCommand(string nodeName, string command, string user)
    {
        var node = cluster.GetLiveNode(nodeName);
        if (command is not ("reboot" or "shutdown"))
        {
            throw PveException.InvalidParameter(
                "command",
                $"value '{command}' does not have a value in the enumeration 'reboot, shutdown'"
            );
        }

        cluster.Journal.Write(node, "pvedaemon", $"<{user}> {command} requested");
        cluster.ScheduleAfter(TimeSpan.FromSeconds(2), () => ShutDown(node, command == "reboot"));
    }

    /// <summary>Shuts down the guests, then the node. After a reboot the node starts again.</summary>
    public void ShutDown(VirtualNode node, bool reboot, TimeSpan? bootDuration = null)
    {
        if (!node.IsResponding)
        {
            return;
        }

        cluster.Journal.Write(node, "systemd-logind", reboot ? "System is rebooting." : "System is powering down.");
        node.Power = NodePower.ShuttingDown;
        node.Maintenance = true;
        foreach (
            var resource in cluster.Ha.Resources.Values.Where(h =>
                h.Node == node.Name && h.State == "started" && reboot
            )
        )
        {
            resource.State = "freeze";
        }

        var maxSeconds = 3.0;

        // The service that starts guests at boot stops them in its own task, which starts one task per guest.
        cluster.Tasks.Launch(node, "stopall", "", Principal.Root, run =>
        {
            foreach (var guest in cluster.GuestsOn(node.Name).Where(g => g.Running).ToArray())
            {
                run.Log($"Stopping {guest.TypeLabel} {guest.VmId} (timeout = 180 seconds)");
                var shutdownSeconds =
                    guest.Kind == GuestKind.Lxc ? cluster.Random.Between(.8, 4.0) : cluster.Random.Between(4.0, 16.0);
                maxSeconds = Math.Max(maxSeconds, shutdownSeconds);
                cluster.Tasks.Launch(
                    node,
                    guest.WorkerPrefix + "shutdown",
                    VirtualGuest.FormatVmId(guest.VmId),
                    Principal.Root,
                    guestRun => guestRun.After(TimeSpan.FromSeconds(Math.Round(shutdownSeconds, 1)), () =>
                        {
                            if (guest.Running && guest.Node == node.Name)
                            {
                                cluster.Power.PowerOff(guest);
                            }

                            guestRun.Complete();
                        })
                );
            }

            run.After(TimeSpan.FromSeconds(Math.Round(maxSeconds, 1)), run.Complete);
        });
        cluster.ScheduleAfter(TimeSpan.FromSeconds(Math.Round(maxSeconds + 2, 1)), () =>
        {
            cluster.Journal.Write(node, "systemd-journald", "Journal stopped");
            LosePower(node, true);
            if (reboot)
            {
                Boot(node, bootDuration);
            }
        });
    }

    /// <summary>Powers the node off immediately.</summary>
    public void LosePower(VirtualNode node, bool orderly = false)
    {
        if (node.Power is NodePower.Off or NodePower.Booting)
        {
            return;
        }

        node.Power = NodePower.Off;
        node.LostAt ??= cluster.Now;
        node.BackupRunning = false;
        cluster.PowerLog.Add(orderly ? PowerChange.NodeShutDown : PowerChange.NodeLostPower, node.Name);
        foreach (var guest in cluster.GuestsOn(node.Name).Where(g => g.Running).ToArray())
        {
            guest.MarkStopped(cluster.Now);
            cluster.PowerLog.Add(PowerChange.GuestKilled, guest.VmId);
        }

        cluster.Tasks.KillAllOn(node.Name);
        if (!orderly)
        {
            node.Maintenance = false;
        }

        LeaveMembership(node);
    }

    /// <summary>Hangs the node: it stays powered on, but does not respond or do any work.</summary>
    public void Hang(VirtualNode node)
    {
        if (node.IsResponding)
        {
            node.Power = NodePower.Hung;
            node.LostAt = cluster.Now;
            LeaveMembership(node);
        }
    }

    public void RecoverFromHang(VirtualNode node)
    {
        if (node.Power == NodePower.Hung)
        {
            RecordOutage(node);
            node.Power = NodePower.On;
            node.LostAt = null;
            cluster.ScheduleAfter(CorosyncDelay, () => UpdateMembership(node));
        }
    }

    public void Boot(VirtualNode node, TimeSpan? duration = null)
    {
        if (node.Power != NodePower.Off || cluster.Ups.IsOutputOff)
        {
            return;
        }

        node.Power = NodePower.Booting;
        cluster.ScheduleAfter(duration ?? cluster.Random.NextDuration(48, 95) * cluster.PowerTimeFactor, () =>
        {
            if (node.Power != NodePower.Booting)
            {
                return;
            }

            RecordOutage(node);
            node.Power = NodePower.On;
            node.LostAt = null;
            node.BootedAt = cluster.Now;
            node.Maintenance = false;
            node.NextPid = 1400;
            node.Kernel = node.WaitingKernel ?? node.Kernel;
            node.WaitingKernel = null;
            cluster.Journal.Write(
                node,
                "kernel",
                $"Linux version {node.Kernel} (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX"
            );
            cluster.Journal.Write(node, "systemd", "Startup finished. Reached target multi-user.target.");
            cluster.ScheduleAfter(CorosyncDelay, () =>
            {
                UpdateMembership(node);
                AfterBoot(node);
            });
        });
    }

    /// <summary>Updates the node's cluster membership from its power state and any partition.</summary>
    public void UpdateMembership(VirtualNode node)
    {
        node.IsMember = node.IsResponding && !cluster.Faults.IsPartitioned(node.Name);
        node.LeftClusterAt = node.IsMember ? null : node.LeftClusterAt ?? node.LostAt ?? cluster.Now;
    }

    /// <summary>Sends a Wake-on-LAN packet from one node to another and returns the target's MAC address.</summary>
    public string WakeOnLan(string target, string from)
    {
        var node = cluster.GetNode(target);
        if (target == from)
        {
            throw PveException.Failed($"'{target}' is local node, cannot wake my self!");
        }

        if (!node.WakeOnLan)
        {
            throw PveException.Failed($"No wake on LAN MAC address defined for '{target}'!");
        }

        Wake(node.Mac);
        return node.Mac;
    }

    /// <summary>Handles a Wake-on-LAN packet. Returns false if no node has this MAC address.</summary>
    public bool Wake(string mac)
    {
        var node = cluster.Nodes.Values.FirstOrDefault(n =>
            string.Equals(n.Mac, mac.Replace('-', ':'), StringComparison.OrdinalIgnoreCase)
        );
        if (node is null)
        {
            return false;
        }

        if (cluster.Faults.OfKind("node-no-wake").Any(fault => fault.Target == node.Name))
        {
            return true;
        }

        cluster.Faults.Discard("node-off", node.Name);
        Boot(node);
        return true;
    }

    private void RecordOutage(VirtualNode node)
    {
        node.Outages.Add((node.LostAt ?? cluster.Now, cluster.Now));
        if (node.Outages.Count > 200)
        {
            node.Outages.RemoveAt(0);
        }
    }

    private void AfterBoot(VirtualNode node)
    {
        foreach (
            var resource in cluster.Ha.Resources.Values.Where(h =>
                h.Node == node.Name && node.IsMember && h.State is "freeze" or "fence"
            )
        )
        {
            resource.State = resource.RequestedState == "started" ? "starting" : "stopped";
        }

        StartAllWhenQuorate(node, node.BootedAt);
        cluster.HaController.ScheduleStep();
    }

    private void StartAllWhenQuorate(VirtualNode node, DateTimeOffset bootedAt)
    {
        if (node.Power != NodePower.On || node.BootedAt != bootedAt)
        {
            return;
        }

        if (cluster.Quorum.IsQuorateAt(node.Name))
        {
            cluster.BulkActions.StartAll(node.Name, Principal.Root);
        }
        else
        {
            cluster.ScheduleAfter(TimeSpan.FromSeconds(10) * cluster.PowerTimeFactor, () =>
                StartAllWhenQuorate(node, bootedAt)
            );
        }
    }

    private void LeaveMembership(VirtualNode node) => cluster.ScheduleAfter(CorosyncDelay, () =>
        {
            if (!node.IsResponding)
            {
                UpdateMembership(node);
                foreach (var other in cluster.Nodes.Values.Where(n => n.IsResponding))
                {
                    cluster.Journal.Write(
                        other,
                        "corosync",
                        $"[TOTEM ] A processor failed, forming new configuration: left {node.NodeId}",
                        4
                    );
                }
            }
        });
}
