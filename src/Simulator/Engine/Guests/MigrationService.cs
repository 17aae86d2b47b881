using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>Checks and runs guest migrations.</summary>
internal sealed class MigrationService(VirtualCluster cluster)
{
    public VirtualMigrationCheck Check(VirtualGuest guest)
    {
        var disks = guest.Config.Disks().Where(d => cluster.Storages.ContainsKey(d.Storage)).ToArray();
        var missing = new SortedDictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        var allowed = new List<string>();
        foreach (var node in cluster.Nodes.Values.Where(n => n.Name != guest.Node))
        {
            var missingStorages = disks
                .Select(d => d.Storage)
                .Distinct()
                .Where(s => !cluster.GetStorage(s).IsActiveOn(node.Name))
                .ToArray();
            missing[node.Name] = missingStorages;
            if (missingStorages.Length == 0)
            {
                allowed.Add(node.Name);
            }
        }

        return new VirtualMigrationCheck(
            guest.Running,
            allowed,
            missing,
            [
                .. disks.Where(d => !cluster.GetStorage(d.Storage).Shared),
                .. guest.Config.Disks().Where(d => d.IsBoundToNode),
            ]
        );
    }

    /// <summary>The keys of a VM's devices that belong to its node. A mapping is assumed to exist on every node.</summary>
    public static IReadOnlyList<(string Key, string? Mapping)> GetHostDevices(VirtualGuest guest) =>
        [
            .. guest
                .Config.Values.Where(setting =>
                    setting.Key.TrimEnd("0123456789".ToCharArray()) switch
                    {
                        "usb" => setting.Value.Split(',')[0] is not ("spice" or "host=spice"),
                        "serial" => setting.Value != "socket",
                        "hostpci" or "parallel" or "ivshmem" => true,
                        _ => false,
                    }
                )
                .Select(setting =>
                    (
                        setting.Key,
                        setting
                            .Value.Split(',')
                            .FirstOrDefault(option => option.StartsWith("mapping=", StringComparison.Ordinal))
                            ?["mapping=".Length..]
                    )
                ),
        ];

    public string Migrate(VirtualGuest guest, string target, string user, MigrationOptions options)
    {
        cluster.Quorum.Require(guest.Node);
        if (target == guest.Node)
        {
            throw PveException.InvalidParameter("target", "target is local node.");
        }

        if (!cluster.Nodes.TryGetValue(target, out var targetNode))
        {
            throw PveException.Failed($"no such cluster node '{target}'");
        }

        guest.CheckLock(false);
        if (guest.Running && guest.Kind == GuestKind.Qemu && !options.Online)
        {
            throw PveException.Failed("can't migrate running VM without --online");
        }

        if (guest.Running && guest.Kind == GuestKind.Lxc && !options.Online && !options.Restart)
        {
            throw PveException.Failed("can't migrate running container without --online or --restart");
        }

        var replicas = cluster.Replication.All.Values.Where(r => r.VmId == guest.VmId).Select(r => r.Target).ToList();
        if (
            guest is { Running: true, Kind: GuestKind.Qemu }
            && !options.Force
            && replicas.Count > 0
            && !replicas.Contains(target)
        )
        {
            throw PveException.Failed(
                $"Cannot live-migrate replicated VM to node '{target}' - not a replication target. Use 'force' to override."
            );
        }

        if (cluster.Ha.FindManagedResource(guest) is { } ha)
        {
            return cluster.Tasks.Launch(
                cluster.GetLiveNode(guest.Node),
                "hamigrate",
                VirtualGuest.FormatVmId(guest.VmId),
                user,
                run =>
                {
                    run.Log($"Requesting HA migration for {guest.TypeLabel} {guest.VmId} to node {target}");
                    if (cluster.HaPlacement.GetBlockers(ha, target) is [var blocker, ..])
                    {
                        run.Log(
                            $"resource '{blocker.Sid}' on target node '{target}' in negative affinity with '{ha.Sid}'"
                        );
                        throw PveException.Failed(
                            $"command 'ha-manager migrate {ha.Sid} {target}' failed: exit code 2"
                        );
                    }

                    run.After(cluster.Random.NextDuration(.5, 1.1), () =>
                    {
                        ha.MigrateTo = target;
                        foreach (var dependent in cluster.HaPlacement.GetDependents(ha).Where(d => d.Node != target))
                        {
                            dependent.MigrateTo = target;
                        }

                        run.Complete();
                        cluster.HaController.ScheduleStep();
                    });
                }
            );
        }

        return MigrateWorker(guest, targetNode, user, options, null);
    }

    public string MigrateWorker(
        VirtualGuest guest,
        VirtualNode targetNode,
        string user,
        MigrationOptions options,
        Action<bool>? onFinished
    ) => cluster.Tasks.LaunchForGuest(guest, "migrate", user, run => run.WithLock(guest, () =>
            {
                var startedAt = cluster.Now;
                var source = guest.Node;
                var live = guest.Running && guest.Kind == GuestKind.Qemu;
                void LogLine(string text) =>
                    run.Log(
                        $"{cluster.Now.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture)} {text}"
                    );
                LogLine(
                    $"starting migration of {guest.TypeLabel} {guest.VmId} to node '{targetNode.Name}' ({targetNode.Ip})"
                );
                run.OnAbort(() => Abort());
                if (!targetNode.IsResponding || !targetNode.IsMember)
                {
                    throw PveException.Failed(
                        $"migration aborted (duration 00:00:03): can't connect to remote host '{targetNode.Ip}'"
                    );
                }

                if (FindDeviceError(guest, options.Force) is { } deviceError)
                {
                    throw PveException.Failed(deviceError);
                }

                var local = guest
                    .Config.Disks()
                    .Where(d => cluster.Storages.TryGetValue(d.Storage, out var s) && !s.Shared)
                    .ToArray();
                if (local.FirstOrDefault(d => d.IsCdrom && !d.IsCloudInit) is { } inserted)
                {
                    throw PveException.Failed($"can't migrate local disk '{inserted.Volume}': local cdrom image");
                }

                foreach (var disk in guest.Config.Disks().Where(d => cluster.Storages.ContainsKey(d.Storage)))
                {
                    var storageId =
                        options.TargetStorage is { } targetStorage
                        && targetStorage != "1"
                        && !cluster.GetStorage(disk.Storage).Shared
                            ? targetStorage
                            : disk.Storage;
                    if (!cluster.GetStorage(storageId).IsActiveOn(targetNode.Name))
                    {
                        throw PveException.Failed(
                            $"storage '{storageId}' is not available on node '{targetNode.Name}'"
                        );
                    }
                }

                cluster.Volumes.RequireOnGuestNode(guest);
                if (live && local.Length > 0 && !options.WithLocalDisks)
                {
                    throw PveException.Failed(
                        "can't live migrate attached local disks without with-local-disks option"
                    );
                }

                if (guest.Config.Disks().FirstOrDefault(d => d.IsBoundToNode) is { } bound)
                {
                    throw PveException.Failed(
                        guest.Kind == GuestKind.Lxc
                            ? $"cannot migrate local bind mount point '{bound.Slot}'"
                            : $"can't migrate local disk '{bound.Volume}': local file/device"
                    );
                }

                if (FindSnapshotError(guest, local, targetNode.Name) is { } error)
                {
                    throw PveException.Failed(error);
                }

                if (local.FirstOrDefault(d => !CanCopy(d, options.TargetStorage, live)) is { } incompatible)
                {
                    throw PveException.Failed(
                        $"storage migration for '{incompatible.Volume}' to storage '{options.TargetStorage}' failed - cannot migrate from storage type "
                            + $"'{cluster.GetStorage(incompatible.Storage).Type}' to '{cluster.Storages[options.TargetStorage!].Type}'"
                    );
                }

                var startRules = new GuestStartRules(cluster, guest, targetNode);
                if (live && startRules.FindLiveMigrationError() is { } liveError)
                {
                    LogLine($"[{targetNode.Name}] {liveError.LogLine ?? liveError.Message}");
                    LogLine("ERROR: online migrate failure - remote command failed with exit code 255");
                    throw PveException.Failed("migration problems");
                }

                guest.Lock = "migrate";
                var restart = guest.Running && guest.Kind == GuestKind.Lxc;
                if (restart)
                {
                    LogLine("shutdown CT " + VirtualGuest.FormatVmId(guest.VmId));
                    cluster.Power.RunShutdownSequence(run, guest, 180, true, Transfer);
                }
                else
                {
                    Transfer();
                }

                void Transfer()
                {
                    var bytes =
                        local.Sum(d => (long)(d.Size * guest.Load.DiskFill))
                        + (live ? guest.Sample(cluster.Now).Memory : 0);
                    if (live)
                    {
                        LogLine($"starting VM {guest.VmId} on remote node '{targetNode.Name}'");
                        LogLine("start remote tunnel");
                        LogLine($"starting online/live migration on unix:/run/qemu-server/{guest.VmId}.migrate");
                    }

                    foreach (var disk in local)
                    {
                        LogLine($"found local disk '{disk.Volume}' (attached)");
                    }

                    var speed =
                        options.BandwidthLimit > 0
                            ? options.BandwidthLimit * 1024.0
                            : cluster.Random.Between(96.0, 114.0) * ByteSizes.MiB;
                    var total = TimeSpan.FromSeconds(Math.Round(cluster.Random.Between(1.2, 3.2) + (bytes / speed), 1));
                    var steps = Math.Clamp((int)(total.TotalSeconds / 4), 1, 60);
                    run.RunInSteps(total, steps, RunStep);

                    bool RunStep(int i)
                    {
                        if (!targetNode.IsResponding)
                        {
                            Fail("lost connection to target node");
                            return false;
                        }

                        if (bytes > 0)
                        {
                            var transferred = ByteSizes.FormatReadable(bytes * (double)i / steps);
                            var size = ByteSizes.FormatReadable(bytes) + (live ? " VM-state" : "");
                            LogLine(
                                $"migration active, transferred {transferred} of {size}, {ByteSizes.FormatReadable(speed)}/s"
                            );
                        }

                        if (i == steps)
                        {
                            Complete();
                        }

                        return true;
                    }
                }

                void Complete()
                {
                    Relocate(guest, targetNode.Name, options.TargetStorage is "1" ? null : options.TargetStorage);
                    guest.Lock = null;
                    if (live)
                    {
                        LogLine(
                            string.Create(
                                CultureInfo.InvariantCulture,
                                $"average migration speed: {cluster.Random.Between(96, 114)}.0 MiB/s - downtime {cluster.Random.Between(18, 140)} ms"
                            )
                        );
                        LogLine("migration status: completed");
                    }

                    if (restart)
                    {
                        LogLine("start container on target node");
                        if (startRules.FindStartError() is { } startError)
                        {
                            // The container has moved, and stays stopped there.
                            LogLine(startError.LogLine ?? startError.Message);
                            run.Fail("migration problems");
                            onFinished?.Invoke(false);
                            return;
                        }

                        cluster.Power.PowerOn(guest);
                    }

                    LogLine($"migration finished successfully (duration {cluster.Now - startedAt:hh\\:mm\\:ss})");
                    run.Complete();
                    onFinished?.Invoke(true);
                }

                void Abort()
                {
                    if (guest.Lock == "migrate")
                    {
                        guest.Lock = null;
                    }

                    onFinished?.Invoke(false);
                }

                void Fail(string reason)
                {
                    LogLine("ERROR: " + reason);
                    Abort();
                    run.Fail($"migration aborted (duration {cluster.Now - startedAt:hh\\:mm\\:ss}): {reason}");
                }
            }));

    /// <summary>
    /// Moves a guest and its local volumes to another node. A running VM continues there as a new process.
    /// </summary>
    public void Relocate(VirtualGuest guest, string node, string? storage)
    {
        var source = guest.Node;
        foreach (var disk in guest.Config.Disks().ToArray())
        {
            if (
                !cluster.Storages.TryGetValue(disk.Storage, out var sourceStorage)
                || sourceStorage.Shared
                || sourceStorage.Find(disk.Volume, source) is not { } volume
            )
            {
                continue;
            }

            sourceStorage.Remove(volume);
            volume.Node = node;
            if (storage is null || storage == sourceStorage.Id)
            {
                sourceStorage.Add(volume);
            }
            else
            {
                guest.Node = node;
                var copy = VolumeService.Allocate(
                    guest,
                    disk.Slot,
                    cluster.GetStorage(storage),
                    volume.Size,
                    0,
                    cluster.Now,
                    guest.Load.DiskFill,
                    disk.Options,
                    disk.Format
                );
                if (disk.IsUnused)
                {
                    guest.Config[disk.Slot] = copy.VolId;
                }
            }
        }

        // A replication to the guest's new node changes direction.
        foreach (var job in cluster.Replication.All.Values.Where(r => r.VmId == guest.VmId && r.Target == node))
        {
            job.Target = source;
        }

        guest.Node = node;
        if (guest.Running)
        {
            guest.MarkStopped(cluster.Now);
            guest.MarkStarted(cluster.Now, cluster.Tasks.NextPid(cluster.Nodes[node]));
        }

        if (cluster.Ha.Resources.TryGetValue(guest.Sid, out var ha))
        {
            ha.Node = node;
        }
    }

    /// <summary>Only a running VM's disks are mirrored. Other volumes need an export format that the target can import.</summary>
    private bool CanCopy(VirtualGuestDisk disk, string? targetStorage, bool live)
    {
        var isMirrored = live && !disk.IsUnused && !disk.IsCloudInit && disk.Slot != "tpmstate0";
        if (isMirrored || targetStorage is null or "1")
        {
            return true;
        }

        var target = cluster.GetStorage(targetStorage);
        return (cluster.GetStorage(disk.Storage).Type == "zfspool") == (target.Type == "zfspool")
            && (disk.Format == "raw" || target.IsFile);
    }

    private static string? FindDeviceError(VirtualGuest guest, bool force)
    {
        var devices = GetHostDevices(guest);
        var unmapped = devices.Where(d => d.Mapping is null).Select(d => d.Key).ToList();
        if (unmapped.Count > 0 && (guest.Running || !force))
        {
            return $"can't migrate VM which uses local devices: {string.Join(", ", unmapped)}";
        }

        var mapped = string.Join(", ", devices.Select(d => $"{d.Key}:{d.Mapping}"));
        return guest.Running && devices.Count > 0
            ? $"can't live migrate running VM which uses following mapped devices: {mapped}"
            : null;
    }

    /// <summary>The error for a local disk whose snapshots cannot be migrated, or null.</summary>
    private string? FindSnapshotError(VirtualGuest guest, IEnumerable<VirtualGuestDisk> local, string target)
    {
        var hasJob = cluster.Replication.All.Values.Any(r => r.VmId == guest.VmId && r.Target == target);
        foreach (var disk in local.Where(d => !d.IsCloudInit))
        {
            // A replicated disk is on the target already, with its snapshots.
            if (
                (hasJob && !disk.HasOption("replicate=0"))
                || !guest.Snapshots.Exists(s => s.Config.Disks().Any(d => d.Volume == disk.Volume))
            )
            {
                continue;
            }

            var vm = guest.Kind == GuestKind.Qemu;
            if (vm && guest.Running)
            {
                return "online storage migration not possible if snapshot exists";
            }

            if (
                cluster.GetStorage(disk.Storage).Type is not ("zfspool" or "btrfs")
                && !(vm && GuestConfigService.IsQcow2(disk))
            )
            {
                return $"can't migrate local disk '{disk.Volume}': non-migratable snapshot exists";
            }
        }

        return null;
    }
}
