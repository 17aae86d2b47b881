using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine.Guests;
using Jarvis.Simulator.Engine.Nodes;

namespace Jarvis.Simulator.Engine;

internal sealed partial class VirtualCluster
{
    private static readonly TimeSpan CorosyncDelay = TimeSpan.FromSeconds(2);

    /// <summary>reboot or shutdown, carried out two seconds later.</summary>
    public void RunNodePowerCommand(string nodeName, string command, string user)
    {
        var node = GetLiveNode(nodeName);
        if (command is not ("reboot" or "shutdown"))
        {
            throw PveException.InvalidParameter(
                "command",
                $"value '{command}' does not have a value in the enumeration 'reboot, shutdown'"
            );
        }

        WriteJournal(node, "pvedaemon", $"<{user}> {command} requested");
        ScheduleAfter(TimeSpan.FromSeconds(2), () => ShutDownNode(node, command == "reboot"));
    }

    /// <summary>Shuts down the guests, then the node. After a reboot the node starts again.</summary>
    internal void ShutDownNode(VirtualNode node, bool reboot, TimeSpan? bootDuration = null)
    {
        if (!node.IsResponding)
        {
            return;
        }

        node.Power = NodePower.ShuttingDown;
        node.Maintenance = true;
        foreach (var resource in haResources.Values.Where(h => h.Node == node.Name && h.State == "started" && reboot))
        {
            resource.State = "freeze";
        }

        var maxSeconds = 3.0;

        // The service that starts guests at boot stops them in its own task, which starts one task per guest.
        LaunchTask(node, "stopall", "", Principal.Root, run =>
        {
            foreach (var guest in GuestsOn(node.Name).Where(g => g.Running).ToArray())
            {
                run.Log($"Stopping {guest.TypeLabel} {guest.VmId} (timeout = 180 seconds)");
                var shutdownSeconds = guest.Kind == GuestKind.Lxc ? random.Between(.8, 4.0) : random.Between(4.0, 16.0);
                maxSeconds = Math.Max(maxSeconds, shutdownSeconds);
                LaunchTask(node, guest.WorkerPrefix + "shutdown", VirtualGuest.FormatVmId(guest.VmId), Principal.Root, guestRun =>
                    guestRun.After(TimeSpan.FromSeconds(Math.Round(shutdownSeconds, 1)), () =>
                    {
                        if (guest.Running && guest.Node == node.Name)
                        {
                            PowerOff(guest);
                        }

                        guestRun.Complete();
                    })
                );
            }

            run.After(TimeSpan.FromSeconds(Math.Round(maxSeconds, 1)), run.Complete);
        });
        ScheduleAfter(TimeSpan.FromSeconds(Math.Round(maxSeconds + 2, 1)), () =>
        {
            LosePower(node, true);
            if (reboot)
            {
                Boot(node, bootDuration);
            }
        });
    }

    /// <summary>Powers the node off immediately.</summary>
    internal void LosePower(VirtualNode node, bool orderly = false)
    {
        if (node.Power is NodePower.Off or NodePower.Booting)
        {
            return;
        }

        node.Power = NodePower.Off;
        node.LostAt ??= Now;
        node.BackupRunning = false;
        foreach (var guest in GuestsOn(node.Name).Where(g => g.Running).ToArray())
        {
            guest.MarkStopped(Now);
        }

        KillTasks(node.Name);
        if (!orderly)
        {
            node.Maintenance = false;
        }

        LeaveMembership(node);
    }

    /// <summary>Hangs the node: it stays powered on, but does not respond or do any work.</summary>
    internal void Hang(VirtualNode node)
    {
        if (node.IsResponding)
        {
            node.Power = NodePower.Hung;
            node.LostAt = Now;
            LeaveMembership(node);
        }
    }

    internal void RecoverFromHang(VirtualNode node)
    {
        if (node.Power == NodePower.Hung)
        {
            RecordOutage(node);
            node.Power = NodePower.On;
            node.LostAt = null;
            ScheduleAfter(CorosyncDelay, () => UpdateMembership(node));
        }
    }

    private void RecordOutage(VirtualNode node)
    {
        node.Outages.Add((node.LostAt ?? Now, Now));
        if (node.Outages.Count > 200)
        {
            node.Outages.RemoveAt(0);
        }
    }

    internal void Boot(VirtualNode node, TimeSpan? duration = null)
    {
        if (node.Power != NodePower.Off)
        {
            return;
        }

        node.Power = NodePower.Booting;
        ScheduleAfter(duration ?? random.NextDuration(48, 95), () =>
        {
            if (node.Power != NodePower.Booting)
            {
                return;
            }

            RecordOutage(node);
            node.Power = NodePower.On;
            node.LostAt = null;
            node.BootedAt = Now;
            node.Maintenance = false;
            node.NextPid = 1400;
            WriteJournal(node, "kernel", $"Linux version {node.Kernel} (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX");
            WriteJournal(node, "systemd", "Startup finished. Reached target multi-user.target.");
            ScheduleAfter(CorosyncDelay, () =>
            {
                UpdateMembership(node);
                AfterBoot(node);
            });
        });
    }

    private void AfterBoot(VirtualNode node)
    {
        foreach (
            var resource in haResources.Values.Where(h =>
                h.Node == node.Name && node.IsMember && h.State is "freeze" or "fence"
            )
        )
        {
            resource.State = resource.RequestedState == "started" ? "starting" : "stopped";
        }

        StartAllWhenQuorate(node, node.BootedAt);
        ScheduleHaStep();
    }

    private void StartAllWhenQuorate(VirtualNode node, DateTimeOffset bootedAt)
    {
        if (node.Power != NodePower.On || node.BootedAt != bootedAt)
        {
            return;
        }

        if (IsQuorateAt(node.Name))
        {
            StartAll(node.Name, Principal.Root);
        }
        else
        {
            ScheduleAfter(TimeSpan.FromSeconds(10), () => StartAllWhenQuorate(node, bootedAt));
        }
    }

    /// <summary>Updates the node's cluster membership from its power state and any partition.</summary>
    internal void UpdateMembership(VirtualNode node)
    {
        node.IsMember = node.IsResponding && !Faults.IsPartitioned(node.Name);
        node.LeftClusterAt = node.IsMember ? null : node.LeftClusterAt ?? node.LostAt ?? Now;
    }

    private void LeaveMembership(VirtualNode node) => ScheduleAfter(CorosyncDelay, () =>
        {
            if (!node.IsResponding)
            {
                UpdateMembership(node);
                foreach (var other in nodes.Values.Where(n => n.IsResponding))
                {
                    WriteJournal(
                        other,
                        "corosync",
                        $"[TOTEM ] A processor failed, forming new configuration: left {node.NodeId}",
                        4
                    );
                }
            }
        });

    /// <summary>Sends a Wake-on-LAN packet from one node to another and returns the target's MAC address.</summary>
    public string WakeOnLan(string target, string from)
    {
        var node = GetNode(target);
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
        var node = nodes.Values.FirstOrDefault(n =>
            string.Equals(n.Mac, mac.Replace('-', ':'), StringComparison.OrdinalIgnoreCase)
        );
        if (node is null)
        {
            return false;
        }

        Faults.Discard("node-off", node.Name);
        Boot(node);
        return true;
    }

    public string StartAll(string nodeName, string user, bool force = false, IReadOnlyCollection<int>? vmids = null)
    {
        RequireQuorum(nodeName);
        return LaunchTask(GetLiveNode(nodeName), "startall", "", user, run =>
        {
            var queue = new Queue<VirtualGuest>(
                GuestsOn(nodeName)
                    .Where(g =>
                        !g.Template
                        && !g.Running
                        && (vmids is null ? force || g.Onboot : vmids.Contains(g.VmId))
                        && FindManagedResource(g) is null
                    )
                    .OrderBy(StartOrder)
                    .ThenBy(g => g.VmId)
            );
            Next();

            void Next()
            {
                if (!queue.TryDequeue(out var guest))
                {
                    run.Complete();
                    return;
                }

                if (!guest.Running && IsStillOnNode(guest, nodeName))
                {
                    run.Log($"Starting {guest.TypeLabel} {guest.VmId}");
                    StartWorker(guest, user, false);
                }

                run.After(random.NextDuration(1.5, 3.5) + StartDelay(guest), Next);
            }
        });
    }

    public string StopAll(
        string nodeName,
        string user,
        IReadOnlyCollection<int>? vmids = null,
        int timeout = 180,
        bool force = true
    ) => RunBulkAction(nodeName, "stopall", user, vmids, true, (run, guest) =>
        {
            run.Log($"Stopping {guest.TypeLabel} {guest.VmId} (timeout = {timeout} seconds)");
            if (guest.Running)
            {
                Shutdown(guest, user, timeout, force);
            }
        });

    public string MigrateAll(
        string nodeName,
        string target,
        string user,
        IReadOnlyCollection<int>? vmids = null,
        bool withLocalDisks = false
    )
    {
        GetNode(target);
        if (target == nodeName)
        {
            throw PveException.InvalidParameter("target", "target is local node.");
        }

        return RunBulkAction(nodeName, "migrateall", user, vmids, false, (run, guest) =>
        {
            run.Log($"Migrating {guest.TypeLabel} {guest.VmId}");
            try
            {
                Migrate(
                    guest,
                    target,
                    user,
                    new MigrationOptions
                    {
                        Online = guest.Kind == GuestKind.Qemu,
                        Restart = guest.Kind == GuestKind.Lxc,
                        WithLocalDisks = withLocalDisks,
                    }
                );
            }
            catch (PveException e)
            {
                run.Task.Warn(e.Reason);
            }
        });
    }

    private string RunBulkAction(
        string nodeName,
        string type,
        string user,
        IReadOnlyCollection<int>? vmids,
        bool runningOnly,
        Action<TaskContext, VirtualGuest> action
    )
    {
        RequireQuorum(nodeName);
        return LaunchTask(GetLiveNode(nodeName), type, "", user, run =>
        {
            var waiting = new Queue<VirtualGuest>(
                GuestsOn(nodeName)
                    .Where(g => !g.Template && (g.Running || !runningOnly) && (vmids is null || vmids.Contains(g.VmId)))
                    .OrderByDescending(StartOrder)
                    .ThenBy(g => g.VmId)
            );
            Next();

            void Next()
            {
                if (!waiting.TryDequeue(out var guest))
                {
                    run.Complete();
                }
                else if (IsStillOnNode(guest, nodeName))
                {
                    action(run, guest);
                    Wait(guest, 900);
                }
                else
                {
                    Next();
                }
            }

            void Wait(VirtualGuest guest, int secondsLeft)
            {
                if (guest.LockHolder is not { Running: true } || secondsLeft == 0)
                {
                    Next();
                }
                else
                {
                    run.AfterWithoutRefresh(TimeSpan.FromSeconds(1), () => Wait(guest, secondsLeft - 1));
                }
            }
        });
    }

    private bool IsStillOnNode(VirtualGuest guest, string node) =>
        guest.Node == node && guests.GetValueOrDefault(guest.VmId) == guest;

    private static int StartOrder(VirtualGuest guest) => GetStartupOption(guest, "order=") ?? int.MaxValue;

    private static TimeSpan StartDelay(VirtualGuest guest) => TimeSpan.FromSeconds(GetStartupOption(guest, "up=") ?? 0);

    private static int? GetStartupOption(VirtualGuest guest, string key)
    {
        var part = guest.Config["startup"]?.Split(',').FirstOrDefault(p => p.StartsWith(key, StringComparison.Ordinal));
        return part is not null && int.TryParse(part[key.Length..], out var n) ? n : null;
    }
}
