using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Nut;

namespace Jarvis.Simulator.Faults;

/// <summary>Changes the cluster when a fault is injected, and reverts the change when it is cleared.</summary>
internal sealed class FaultEffects(VirtualCluster cluster)
{
    private static readonly TimeSpan OomCycle = TimeSpan.FromMinutes(3);
    private readonly HealthCheckFaults healthChecks = new(cluster);

    public void Apply(Fault fault)
    {
        if (fault.Kind.StartsWith("guest-", StringComparison.Ordinal) || fault.Kind == "stale-lock")
        {
            ApplyTo(FaultKind.FindGuest(cluster, fault.Target), fault);
        }
        else if (fault.Kind == VirtualUps.PowerCut)
        {
            cluster.Ups.BeginPowerCut(fault);
        }
        else if (fault.Kind == "replication-disabled")
        {
            healthChecks.DisableReplication(fault);
        }
        else if (cluster.Nodes.TryGetValue(fault.Target, out var node))
        {
            ApplyTo(node, fault);
        }
        else if (cluster.Storages.TryGetValue(fault.Target, out var storage))
        {
            ApplyTo(storage, fault);
        }

        if (fault.Kind == "partition")
        {
            StartPartition(fault);
        }

        cluster.HaController.ScheduleStep();
    }

    private void ApplyTo(VirtualGuest? guest, Fault fault)
    {
        if (guest is null)
        {
            return;
        }

        switch (fault.Kind)
        {
            case "guest-crash" when guest.Running:
                cluster.Journal.Write(
                    cluster.Nodes[guest.Node],
                    "kernel",
                    guest.Kind == GuestKind.Qemu
                        ? $"kvm[{guest.Pid}]: segfault at 18 ip 000055d0c1 sp 00007ffe error 4 in qemu-system-x86_64"
                        : $"lxc-start[{guest.Pid}]: container {guest.VmId} died with signal 11",
                    3
                );
                cluster.Power.PowerOff(guest);
                break;
            case "guest-poweroff" when guest.Running:
                cluster.Power.PowerOff(guest);
                break;
            case "guest-hang" when guest.Running:
                guest.HungSince = cluster.Now;
                break;
            case "guest-halt" when guest is { Running: true, Kind: GuestKind.Qemu }:
                guest.Pause(cluster.Now);
                guest.HaltReason = fault.Parameters.GetValueOrDefault("state", "io-error");
                break;
            case "guest-no-balloon" when guest.Kind == GuestKind.Qemu:
                guest.Config["balloon"] = "0";
                guest.Refresh();
                break;
            case "guest-oom-loop" when guest.Running:
                StartMemoryLeak(guest, fault);
                break;
            case "guest-load":
                guest.SizesBeforeResize.Clear();
                guest.LoadOverride = GetLoadOverride(fault);
                break;
            case "stale-lock":
                guest.Lock = fault.Parameters.GetValueOrDefault("lock", "backup");
                break;
        }
    }

    public void StartMemoryLeak(VirtualGuest guest, Fault fault)
    {
        guest.LeakSince = cluster.Now;
        guest.LeakTime = TimeSpan.FromSeconds(FaultKind.GetNumber(fault, "seconds", OomCycle.TotalSeconds));
        var startedAt = guest.StartedAt;
        cluster.ScheduleAfter(guest.LeakTime, () =>
        {
            if (cluster.Faults.Active.Contains(fault) && guest.StartedAt == startedAt && guest.Running)
            {
                cluster.Journal.Write(
                    cluster.Nodes[guest.Node],
                    "kernel",
                    $"Out of memory: Killed process {guest.Pid} ({(guest.Kind == GuestKind.Qemu ? "kvm" : "systemd")}) total-vm:{guest.MaxMemory / 1024}kB",
                    3
                );
                cluster.Power.PowerOff(guest);
            }
        });
    }

    private void ApplyTo(VirtualNode node, Fault fault)
    {
        switch (fault.Kind)
        {
            case "node-off":
                cluster.NodeLifecycle.LosePower(node);
                break;
            case "stock-repositories":
                cluster.Faults.Discard(fault);
                node.Repositories = VirtualRepository.CreateStock();
                break;
            case "node-load":
                node.LoadOverride = GetLoadOverride(fault);
                break;
            case "node-reboot":
                cluster.Faults.Discard(fault);
                cluster.NodeLifecycle.ShutDown(
                    node,
                    true,
                    fault.Parameters.ContainsKey("seconds")
                        ? TimeSpan.FromSeconds(FaultKind.GetNumber(fault, "seconds", 60))
                        : null
                );
                break;
            case "node-hang":
                cluster.NodeLifecycle.Hang(node);
                break;
            case "service-fail":
                var service = node.Services.Find(s =>
                    s.Name == fault.Parameters.GetValueOrDefault("service", "postfix")
                )!;
                service.State = "failed";
                service.ActiveState = "failed";
                cluster.Journal.Write(
                    node,
                    "systemd",
                    $"{service.Name}.service: Main process exited, code=exited, status=1/FAILURE",
                    3
                );
                break;
            case "smart-fail":
                BreakDisk(node, fault);
                break;
            case "zfs-degraded":
                DegradePool(node, fault);
                break;
            case "zfs-errors":
                HealthCheckFaults.AddPoolErrors(node, fault);
                break;
            case "cert-expiring":
                healthChecks.ExpireCertificate(node, fault);
                break;
            case "journal-line":
                cluster.Faults.Discard(fault);
                cluster.Journal.Write(
                    node,
                    fault.Parameters.GetValueOrDefault("program", "kernel"),
                    fault.Parameters.GetValueOrDefault("text", "test message"),
                    3
                );
                break;
            case "clock-jump":
                node.ClockOffset = TimeSpan.FromSeconds(FaultKind.GetNumber(fault, "seconds", 600));
                break;
        }
    }

    private LoadOverride? GetLoadOverride(Fault fault) =>
        LoadOverride.FromFaults(cluster.Faults.OfKind(fault.Kind).Where(f => f.Target == fault.Target));

    private void BreakDisk(VirtualNode node, Fault fault)
    {
        var disk = fault.Parameters.TryGetValue("disk", out var name)
            ? node.Disks.Find(d => d.Device == name)
            : node.Disks.LastOrDefault();
        if (disk is null)
        {
            return;
        }

        switch (fault.Parameters.GetValueOrDefault("mode", "failed"))
        {
            case "gone":
                disk.IsMissing = true;
                break;
            case "worn":
                disk.Wearout = HealthCheckFaults.WornLifeLeft;
                return;
            case "disabled":
                disk.Health = HealthCheckFaults.SmartDisabled;
                return;
            case "pending":
                disk.PendingSectors = 24;
                break;
            default:
                disk.Health = "FAILED!";
                disk.ReallocatedSectors = 1896;
                disk.PendingSectors = 88;
                break;
        }

        cluster.Journal.Write(
            node,
            "smartd",
            $"Device: {disk.Device}, {disk.PendingSectors} Currently unreadable (pending) sectors",
            2
        );
    }

    private void DegradePool(VirtualNode node, Fault fault)
    {
        var pool = fault.Parameters.TryGetValue("pool", out var name)
            ? node.Zpools.Find(z => z.Name == name)
            : node.Zpools.FirstOrDefault();
        if (pool is not null)
        {
            pool.Health = "DEGRADED";
            pool.FaultedDevice = pool.Devices[^1];
            cluster.Journal.Write(
                node,
                "zed",
                $"eid=41 class=statechange pool='{pool.Name}' vdev={pool.FaultedDevice} vdev_state=FAULTED",
                3
            );
        }
    }

    private void ApplyTo(VirtualStorage storage, Fault fault)
    {
        if (fault.Kind == "storage-offline")
        {
            storage.OfflineOn.Add(fault.Parameters.GetValueOrDefault("node", "*"));
        }
        else if (fault.Kind == "backups-stored")
        {
            healthChecks.ReplaceBackups(storage, fault);
        }
        else if (fault.Kind == "disk-fill")
        {
            var node = fault.Parameters.GetValueOrDefault("node")
                ?? (storage.Shared ? cluster.Nodes.Keys.First() : cluster.Nodes.Keys.First(storage.IsConfiguredOn));
            storage.FillNode = storage.Shared ? null : node;
            storage.FillSince = cluster.Now;
            storage.IsFillReserved = fault.Parameters.GetValueOrDefault("reserved") is "1";
            storage.FillPerSecond = FaultKind.GetNumber(fault, "gib-per-hour", 0) * ByteSizes.GiB / 3600;
            if (fault.Parameters.ContainsKey("to-percent"))
            {
                var targetBytes = storage.TotalOn(node) * FaultKind.GetNumber(fault, "to-percent", 95) / 100;
                storage.FillBytes = Math.Max(
                    0,
                    storage.FillBytes + (long)(targetBytes - storage.UsedOn(node, cluster.Now))
                );
            }
            else if (storage.FillPerSecond == 0)
            {
                storage.FillPerSecond = 20.0 * ByteSizes.GiB / 3600;
            }
        }
    }

    private void StartPartition(Fault fault) => cluster.ScheduleAfter(TimeSpan.FromSeconds(2), () =>
        {
            foreach (var name in fault.Target.Split(','))
            {
                cluster.NodeLifecycle.UpdateMembership(cluster.Nodes[name]);
            }
        });

    public void Revert(Fault fault)
    {
        var guest = FaultKind.FindGuest(cluster, fault.Target);
        switch (fault.Kind)
        {
            case "guest-hang" when guest is not null:
                guest.HungSince = null;
                break;
            case "guest-oom-loop" when guest is not null:
                guest.LeakSince = null;
                break;
            case "guest-load" when guest is not null:
                guest.LoadOverride = GetLoadOverride(fault);
                break;
            case "node-load":
                cluster.Nodes[fault.Target].LoadOverride = GetLoadOverride(fault);
                break;
            case "node-hang":
                cluster.NodeLifecycle.RecoverFromHang(cluster.Nodes[fault.Target]);
                break;
            case VirtualUps.PowerCut:
                cluster.Ups.EndPowerCut();
                break;
            case "partition":
                EndPartition(fault);
                break;
            case "storage-offline":
                GetStorage(fault).OfflineOn.Remove(fault.Parameters.GetValueOrDefault("node", "*"));
                break;
            case "disk-fill":
                var storage = GetStorage(fault);
                storage.FillBytes = (long)storage.FilledAt(cluster.Now);
                storage.FillPerSecond = 0;
                break;
            case "clock-jump":
                cluster.Nodes[fault.Target].ClockOffset = TimeSpan.Zero;
                break;
        }

        cluster.HaController.ScheduleStep();
    }

    /// <summary>The storage may have been removed since the fault began.</summary>
    private VirtualStorage GetStorage(Fault fault) =>
        cluster.Storages.GetValueOrDefault(fault.Target) ?? cluster.RemovedStorages.Last(s => s.Id == fault.Target);

    private void EndPartition(Fault fault) => cluster.ScheduleAfter(TimeSpan.FromSeconds(3), () =>
        {
            foreach (var node in fault.Target.Split(',').Select(n => cluster.Nodes[n]))
            {
                cluster.NodeLifecycle.UpdateMembership(node);
            }
        });
}
