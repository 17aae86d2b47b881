using Jarvis.Simulator.Access;

namespace Jarvis.Simulator.Engine;

/// <summary>Starts, stops, reboots, suspends and resumes guests.</summary>
internal sealed class VirtualGuestPower(VirtualCluster cluster)
{
    private static readonly TimeSpan MultiMountProtectionWait = TimeSpan.FromSeconds(45);

    public string Start(VirtualGuest guest, string user, bool skiplock = false)
    {
        cluster.Quorum.Require(guest.Node);
        if (guest.Kind == GuestKind.Lxc && guest.Running)
        {
            throw PveException.Failed($"CT {guest.VmId} already running");
        }

        return cluster.Ha.FindManagedResource(guest) is { } ha
            ? cluster.Ha.RequestState(guest, ha, "started", "hastart", user)
            : StartWorker(guest, user, skiplock);
    }

    public string Stop(VirtualGuest guest, string user, bool skiplock = false, bool overruleShutdown = false)
    {
        cluster.Quorum.Require(guest.Node);
        RequireRunningContainer(guest);
        if (cluster.Ha.FindManagedResource(guest) is { } ha)
        {
            return overruleShutdown
                ? throw PveException.InvalidParameter("overrule-shutdown", "Not applicable for HA resources.")
                : cluster.Ha.RequestState(guest, ha, "stopped", "hastop", user);
        }

        if (
            overruleShutdown
            && guest.LockHolder is { Running: true } holder
            && holder.Upid.Type is ("qmshutdown" or "vzshutdown")
        )
        {
            cluster.Tasks.Stop(guest.LockHolder.Id);
        }

        return cluster.Tasks.LaunchForGuest(guest, "stop", user, run => run.WithLock(guest, () =>
            {
                guest.CheckLock(skiplock);
                if (!guest.Running)
                {
                    run.Complete();
                    return;
                }

                run.After(cluster.Random.NextDuration(.6, 2.2), () =>
                {
                    PowerOff(guest);
                    run.Complete();
                });
            }));
    }

    public string Shutdown(
        VirtualGuest guest,
        string user,
        int? timeout = null,
        bool forceStop = false,
        bool skiplock = false
    )
    {
        cluster.Quorum.Require(guest.Node);
        RequireRunningContainer(guest);
        // A paused VM cannot react to ACPI, so a forced shutdown stops it directly.
        var paused = guest.Kind == GuestKind.Qemu && guest.PausedAt is not null;
        if (paused && !forceStop)
        {
            throw PveException.Failed("VM is paused - cannot shutdown");
        }

        if (cluster.Ha.FindManagedResource(guest) is { } ha)
        {
            return cluster.Ha.RequestState(guest, ha, "stopped", "hastop", user);
        }

        return cluster.Tasks.LaunchForGuest(guest, "shutdown", user, run => run.WithLock(guest, () =>
            {
                guest.CheckLock(skiplock);
                if (!guest.Running)
                {
                    run.Complete();
                    return;
                }

                if (paused)
                {
                    run.Log("WARN: VM is paused - stop instead of shutdown");
                }

                RunShutdownSequence(
                    run,
                    guest,
                    paused ? 0 : timeout ?? ShutdownTimeout(guest),
                    forceStop,
                    run.Complete
                );
            }));
    }

    public string Reboot(VirtualGuest guest, string user, int? timeout = null)
    {
        cluster.Quorum.Require(guest.Node);
        if (guest.Kind == GuestKind.Qemu && guest.PausedAt is not null)
        {
            throw PveException.Failed("VM is paused - cannot shutdown");
        }

        RequireRunning(guest);
        return cluster.Tasks.LaunchForGuest(guest, "reboot", user, run => run.WithLock(guest, () =>
            {
                guest.CheckLock(false);
                RunShutdownSequence(run, guest, timeout ?? ShutdownTimeout(guest), false, () =>
                    StartAfterReboot(run, guest)
                );
            }));
    }

    public string Reset(VirtualGuest guest, string user, bool skiplock = false)
    {
        cluster.Quorum.Require(guest.Node);
        RequireRunning(guest);
        return cluster.Tasks.LaunchForGuest(guest, "reset", user, run =>
        {
            guest.CheckLock(skiplock);
            run.After(cluster.Random.NextDuration(.2, .6), () =>
            {
                guest.HungSince = null;
                guest.HaltReason = null;
                guest.Resume(cluster.Now);
                run.Complete();
            });
        });
    }

    public string Suspend(VirtualGuest guest, string user, bool toDisk = false, bool skiplock = false)
    {
        cluster.Quorum.Require(guest.Node);
        if (guest.Kind == GuestKind.Lxc)
        {
            RequireRunningContainer(guest);
            return cluster.Tasks.LaunchForGuest(guest, "suspend", user, run =>
                run.After(cluster.Random.NextDuration(.5, 1.2), () =>
                    run.Fail($"command 'lxc-checkpoint -n {guest.VmId} -s -D /var/lib/vz/dump' failed: exit code 1")
                )
            );
        }

        RequireRunning(guest);
        if (!toDisk)
        {
            return cluster.Tasks.Launch(
                cluster.GetNode(guest.Node),
                "qmpause",
                VirtualGuest.FormatVmId(guest.VmId),
                user,
                run =>
                {
                    guest.CheckLock(skiplock);
                    run.After(cluster.Random.NextDuration(.2, .5), () =>
                    {
                        guest.Pause(cluster.Now);
                        run.Complete();
                    });
                }
            );
        }

        return cluster.Tasks.LaunchForGuest(guest, "suspend", user, run => run.WithLock(guest, () =>
            {
                guest.CheckLock(skiplock);
                guest.Lock = "suspending";
                guest.Pause(cluster.Now);
                run.OnAbort(() =>
                {
                    guest.Lock = null;
                    guest.Resume(cluster.Now);
                });
                run.Log($"State storage: {guest.BootDisk()?.Storage}");
                run.After(TimeSpan.FromSeconds(1 + (guest.Sample(cluster.Now).Memory / (400.0 * ByteSizes.MiB))), () =>
                {
                    PowerOff(guest);
                    guest.Lock = "suspended";
                    run.Complete();
                });
            }));
    }

    public string Resume(VirtualGuest guest, string user, bool skiplock = false)
    {
        cluster.Quorum.Require(guest.Node);
        if (guest.Kind == GuestKind.Qemu && guest is { Running: false, Lock: "suspended" })
        {
            return StartWorker(guest, user, true);
        }

        RequireRunning(guest);
        return cluster.Tasks.LaunchForGuest(guest, "resume", user, run =>
        {
            guest.CheckLock(skiplock || guest.Lock is "backup");
            run.After(cluster.Random.NextDuration(.1, .4), () =>
            {
                guest.Resume(cluster.Now);
                run.Complete();
            });
        });
    }

    public string StartWorker(VirtualGuest guest, string user, bool skiplock) =>
        cluster.Tasks.LaunchForGuest(guest, "start", user, run =>
            run.WithLock(guest, () => RunStartSequence(run, guest, skiplock, run.Complete))
        );

    /// <summary>Runs the checks and the delay of a guest start within an existing task.</summary>
    public void RunStartSequence(TaskContext run, VirtualGuest guest, bool skiplock, Action continuation)
    {
        if (guest.Template)
        {
            throw PveException.Failed(
                $"you can't start a {(guest.Kind == GuestKind.Qemu ? "vm" : "CT")} if it's a template"
            );
        }

        var hibernated = guest.Lock == "suspended";
        guest.CheckLock(skiplock || hibernated);
        if (guest.Running)
        {
            throw PveException.Failed($"{guest.TypeLabel} {guest.VmId} already running");
        }

        foreach (var disk in guest.Config.Disks())
        {
            if (cluster.Storages.TryGetValue(disk.Storage, out var storage) && !storage.IsActiveOn(guest.Node))
            {
                throw PveException.Failed($"storage '{disk.Storage}' is not online");
            }
        }

        cluster.Volumes.RequireOnGuestNode(guest);
        RequireStartable(run, guest);
        CheckMemory(guest);
        var wait =
            guest.Kind == GuestKind.Qemu ? cluster.Random.NextDuration(1, 3.5) : cluster.Random.NextDuration(.8, 1.8);
        wait *= cluster.PowerTimeFactor;
        if (guest.NextMountWaits && !cluster.IsQuick)
        {
            wait += MultiMountProtectionWait;
            guest.NextMountWaits = false;
            guest.MountWaitsUntil = cluster.Now + wait;
        }

        run.After(wait, () =>
        {
            if (hibernated)
            {
                run.Log("Resuming suspended VM");
                guest.Lock = null;
            }

            PowerOn(guest);
            continuation();
        });
    }

    public void PowerOn(VirtualGuest guest)
    {
        guest.Config.ApplyPending();
        guest.Refresh();
        var node = cluster.GetNode(guest.Node);
        guest.MarkStarted(cluster.Now, cluster.Tasks.NextPid(node));
        cluster.PowerLog.Add(PowerChange.GuestStarted, guest.VmId);
        cluster.Journal.Write(node, "systemd", $"Started {guest.VmId}.scope.");
        cluster.Faults.OnGuestStarted(guest);
    }

    public void PowerOff(VirtualGuest guest)
    {
        cluster.PowerLog.Add(PowerChange.GuestStopped, guest.VmId);
        guest.MarkStopped(cluster.Now);
        cluster.Journal.Write(cluster.GetNode(guest.Node), "systemd", $"{guest.VmId}.scope: Deactivated successfully.");
    }

    /// <summary>Asks the guest to shut down. A hung or paused guest ignores the request.</summary>
    public void RunShutdownSequence(TaskContext run, VirtualGuest guest, int timeout, bool force, Action continuation)
    {
        var isResponsive = guest.HungSince is null && guest.HaltReason is null && guest.PausedAt is null;
        var shutdownSeconds = guest switch
        {
            { Kind: GuestKind.Lxc } => cluster.Random.Between(.8, 5.0),
            { Os: "windows" } => cluster.Random.Between(12.0, 38.0),
            _ => cluster.Random.Between(4.0, 14.0),
        };
        shutdownSeconds *= cluster.PowerTimeFactor;
        if (isResponsive && shutdownSeconds < timeout)
        {
            run.After(TimeSpan.FromMilliseconds(Math.Round(shutdownSeconds * 1000)), () =>
            {
                PowerOff(guest);
                continuation();
            });
            return;
        }

        run.After(TimeSpan.FromSeconds(timeout), () =>
        {
            if (!force)
            {
                run.Fail(
                    guest.Kind == GuestKind.Qemu
                        ? "VM quit/powerdown failed - got timeout"
                        : $"command 'lxc-stop -n {guest.VmId} --nokill --timeout {timeout}' failed: exit code 1"
                );
                return;
            }

            run.Log($"{guest.TypeLabel} still running - terminating now with SIGTERM");
            PowerOff(guest);
            continuation();
        });
    }

    /// <summary>A container starts within its reboot task. A VM's task ends with the VM off, and root starts it in a second task.</summary>
    private void StartAfterReboot(TaskContext run, VirtualGuest guest)
    {
        var delay = cluster.Random.NextDuration(.5, 1.5);
        if (guest.Kind == GuestKind.Lxc)
        {
            run.After(delay, () =>
            {
                RequireStartable(run, guest);
                PowerOn(guest);
                run.Complete();
            });
            return;
        }

        run.Complete();
        var node = cluster.GetNode(guest.Node);
        cluster.ScheduleAfter(delay, () =>
        {
            if (
                node.Power == NodePower.On
                && cluster.Quorum.IsQuorateAt(node.Name)
                && cluster.IsStillOnNode(guest, node.Name)
            )
            {
                Start(guest, Principal.Root);
            }
        });
    }

    private void RequireStartable(TaskContext run, VirtualGuest guest)
    {
        if (new GuestStartRules(cluster, guest, cluster.GetNode(guest.Node)).FindStartError() is not { } error)
        {
            return;
        }

        if (error.LogLine is not null)
        {
            run.Log(error.LogLine);
        }

        throw PveException.Failed(error.Message);
    }

    private void CheckMemory(VirtualGuest guest)
    {
        var node = cluster.GetNode(guest.Node);
        var used = cluster
            .GuestsOn(guest.Node)
            .Where(g => g.Running && g.Kind == GuestKind.Qemu)
            .Sum(g => g.Sample(cluster.Now).Memory);
        if (guest.Kind == GuestKind.Qemu && used + (guest.MaxMemory / 4) > node.Memory)
        {
            throw PveException.Failed("start failed: QEMU exited with code 1");
        }
    }

    private static int ShutdownTimeout(VirtualGuest guest)
    {
        var down = guest
            .Config["startup"]
            ?.Split(',')
            .FirstOrDefault(p => p.StartsWith("down=", StringComparison.Ordinal));
        return down is not null && int.TryParse(down[5..], out var seconds) ? seconds : 60;
    }

    private static void RequireRunning(VirtualGuest guest)
    {
        if (!guest.Running)
        {
            throw PveException.Failed($"VM {guest.VmId} not running");
        }
    }

    private static void RequireRunningContainer(VirtualGuest guest)
    {
        if (guest.Kind == GuestKind.Lxc && !guest.Running)
        {
            throw PveException.Failed($"CT {guest.VmId} not running");
        }
    }
}
