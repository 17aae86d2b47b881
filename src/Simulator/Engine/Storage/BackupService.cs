using System.Globalization;
using Jarvis.Simulator.Access;

namespace Jarvis.Simulator.Engine;

/// <summary>Runs vzdump backups, restores and pruning.</summary>
internal sealed class BackupService(VirtualCluster cluster)
{
    /// <summary>
    /// Backs up the listed guests that are on this node. Returns the UPID, or the literal OK if none is.
    /// </summary>
    public string Backup(string nodeName, IReadOnlyCollection<int> vmids, BackupOptions options, string user)
    {
        var node = cluster.GetLiveNode(nodeName);
        cluster.Quorum.Require(nodeName);
        var id = vmids.Count == 1 ? VirtualGuest.FormatVmId(vmids.First()) : "";
        if (!cluster.Storages.ContainsKey(options.Storage))
        {
            var cause = $"'{options.Storage}': storage '{options.Storage}' does not exist";
            var error = $"could not activate storage {cause} could not get storage information for {cause}";
            return cluster.Tasks.Launch(node, "vzdump", id, user, run => run.Fail(error));
        }

        var storage = cluster.GetStorageOn(nodeName, options.Storage);
        if (!storage.SupportsContent("backup"))
        {
            throw PveException.Failed($"can't use storage '{storage.Id}' for backups - wrong content type");
        }

        var missing = vmids.Where(v => !cluster.Guests.ContainsKey(v)).ToArray();
        var localGuests = vmids
            .Where(v => cluster.Guests.TryGetValue(v, out var g) && g.Node == nodeName)
            .Select(v => cluster.Guests[v])
            .OrderBy(g => g.VmId)
            .ToArray();
        if (localGuests.Length == 0 && missing.Length == 0)
        {
            return "OK";
        }

        return cluster.Tasks.Launch(node, "vzdump", id, user, run =>
        {
            run.Log(
                $"INFO: starting new backup job: vzdump {string.Join(' ', vmids)} --storage {storage.Id} "
                    + $"--mode {options.Mode} --compress {options.Compress}"
            );
            if (missing.Length > 0)
            {
                throw PveException.Failed($"unable to find VM '{missing[0]}'");
            }

            WaitForBackupLock(run, node, true, () =>
            {
                node.BackupRunning = true;
                run.OnAbort(() => node.BackupRunning = false);
                BackupNext(run, node, new Queue<VirtualGuest>(localGuests), storage, options, 0);
            });
        });
    }

    public string Restore(
        string nodeName,
        GuestKind kind,
        int vmid,
        string archive,
        string user,
        string? storage = null,
        bool force = false,
        bool start = false,
        IReadOnlyDictionary<string, string>? parameters = null
    )
    {
        var node = cluster.GetLiveNode(nodeName);
        cluster.Quorum.Require(nodeName);
        var sourceStorage = cluster.GetStorageOn(nodeName, archive.Split(':')[0]);
        var backup = sourceStorage.Find(archive, nodeName)
            ?? throw PveException.Failed($"volume '{archive}' does not exist");
        if (
            backup.Content != "backup"
            || backup.Subtype != (kind == GuestKind.Qemu ? "qemu" : "lxc")
            || backup.SavedConfig is null
        )
        {
            throw PveException.Failed(
                $"unable to restore '{archive}' - not a {(kind == GuestKind.Qemu ? "VM" : "CT")} backup"
            );
        }

        cluster.Guests.TryGetValue(vmid, out var existing);
        if (existing is not null && !force)
        {
            cluster.Lifecycle.RequireUnusedVmId(kind, vmid);
        }

        if (existing is { Running: true })
        {
            throw PveException.Failed(
                $"unable to restore {existing.TypeLabel} {vmid} - {existing.TypeLabel} is running"
            );
        }

        // A VM's disks return to their own storages. All of a container's go to one storage, by default local.
        storage ??= kind == GuestKind.Lxc ? "local" : null;
        var targetStorage = storage is null ? null : cluster.GetStorageOn(nodeName, storage);
        var pool = parameters?.GetValueOrDefault("pool") is { } poolId ? cluster.GetPool(poolId).Id : null;
        var saved = RestoredConfig.Merge(cluster, kind, backup.SavedConfig, parameters);
        return cluster.Tasks.Launch(
            node,
            kind == GuestKind.Qemu ? "qmrestore" : "vzrestore",
            VirtualGuest.FormatVmId(vmid),
            user,
            run =>
            {
                if (kind == GuestKind.Lxc && targetStorage?.SupportsContent("rootdir") is false)
                {
                    throw PveException.Failed(
                        $"content type 'rootdir' is not available on storage '{targetStorage.Id}'"
                    );
                }

                if (
                    kind == GuestKind.Lxc
                    && user != Principal.Root
                    && saved.Disks().FirstOrDefault(d => d.IsHostPath) is { } mount
                )
                {
                    throw PveException.Failed($"restoring '{mount.Slot}' to bind mount is only possible for root");
                }

                if (existing is not null)
                {
                    cluster.Lifecycle.RemoveGuest(existing);
                }

                var guest = cluster.Lifecycle.NewGuest(
                    nodeName,
                    kind,
                    vmid,
                    saved[kind == GuestKind.Qemu ? "name" : "hostname"],
                    saved["ostype"]
                );
                guest.Lock = "create";
                guest.Pool = pool ?? existing?.Pool;
                guest.Os = existing?.Os ?? guest.Os;
                guest.Apps = existing?.Apps ?? [];
                guest.Packages = backup.SavedPackages;
                guest.AppVersions = backup.SavedAppVersions;
                guest.FileChanges = backup.SavedFileChanges;
                cluster.Add(guest);
                guest.Unbootable = cluster.Faults.FindGuestFault("restore-unbootable", backup.VmId) is not null;
                run.OnAbort(() => AbortRestore(guest));
                foreach (var (key, value) in saved.Values.Where(v => !VirtualGuestDisk.IsSlot(v.Key)))
                {
                    guest.Config[key] = value;
                }

                guest.Refresh();
                var disks = saved.Disks().Where(d => !d.IsCdrom && !d.IsHostPath).ToArray();
                foreach (var path in saved.Disks().Where(d => d.IsHostPath))
                {
                    guest.Config[path.Slot] = path.PropertyString;
                }

                run.Log($"restore {(sourceStorage.Type == "pbs" ? "proxmox backup image" : "vma archive")}: {archive}");
                run.SimulateCopy(Math.Max(backup.Size, 32 * ByteSizes.MiB), cluster.Random.Between(110.0, 260.0), () =>
                {
                    if (cluster.Faults.FindGuestFault("restore-fail", backup.VmId) is { } fault)
                    {
                        throw PveException.Failed(
                            fault.Parameters.GetValueOrDefault("error", "restore failed - checksum mismatch")
                        );
                    }

                    foreach (var (disk, i) in disks.Select((d, i) => (d, i)))
                    {
                        var diskStorage = targetStorage
                            ?? (
                                cluster.Storages.TryGetValue(disk.Storage, out var s) && s.IsActiveOn(nodeName)
                                    ? s
                                    : throw PveException.Failed(
                                        $"storage '{disk.Storage}' is not available on node '{nodeName}'"
                                    )
                            );
                        cluster.Volumes.RequireSpace(diskStorage, nodeName, 0);
                        VolumeService.Allocate(
                            guest,
                            disk.Slot,
                            diskStorage,
                            disk.Size,
                            i,
                            cluster.Now,
                            guest.Load.DiskFill,
                            disk.Options,
                            disk.Format
                        );
                    }

                    guest.Lock = null;
                    guest.Refresh();
                    run.Complete();
                    if (start)
                    {
                        cluster.Power.StartWorker(guest, user, false);
                    }
                });
            }
        );
    }

    /// <summary>Returns what pruning with this retention setting would keep and remove.</summary>
    public IReadOnlyList<(VirtualStorageVolume Volume, string Mark)> PreviewPrune(
        string node,
        string storageId,
        string retention,
        int? vmid = null,
        string? type = null
    )
    {
        var storage = cluster.GetStorageOn(node, storageId);
        return
        [
            .. storage
                .GetVolumesOn(node)
                .Where(v =>
                    v.Content == "backup" && (vmid is null || v.VmId == vmid) && (type is null || v.Subtype == type)
                )
                .GroupBy(v => (v.Subtype, v.VmId))
                .SelectMany(g => PruneRules.Mark(g, retention))
                .Select(m => (m.Key, m.Value)),
        ];
    }

    public static VirtualStorageVolume CreateBackupVolume(
        VirtualStorage storage,
        VirtualGuest guest,
        DateTimeOffset at,
        string volid,
        long size,
        string? notes
    ) =>
        new()
        {
            VolId = volid,
            Content = "backup",
            VmId = guest.VmId,
            Subtype = guest.TypeName,
            Size = size,
            Used = storage.Type == "pbs" ? size / 14 : size,
            Format = (storage.Type, guest.Kind) switch
            {
                ("pbs", GuestKind.Qemu) => "pbs-vm",
                ("pbs", _) => "pbs-ct",
                (_, GuestKind.Qemu) => "vma.zst",
                _ => "tar.zst",
            },
            Created = at,
            Node = storage.Shared ? null : guest.Node,
            Notes = notes,
            SavedConfig = guest.Config.Copy(),
            SavedPackages = guest.Packages,
            SavedAppVersions = guest.AppVersions,
            SavedFileChanges = guest.FileChanges,
            Verification = storage.Type == "pbs" ? "ok" : null,
        };

    public static string GetBackupVolumeId(
        VirtualStorage storage,
        VirtualGuest guest,
        DateTimeOffset at,
        string compress
    )
    {
        if (storage.Type == "pbs")
        {
            var time = at.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);
            return $"{storage.Id}:backup/{(guest.Kind == GuestKind.Qemu ? "vm" : "ct")}/{guest.VmId}/{time}";
        }

        var extension = compress switch
        {
            "zstd" => ".zst",
            "gzip" => ".gz",
            "lzo" => ".lzo",
            _ => "",
        };
        var timestamp = at.UtcDateTime.ToString("yyyy_MM_dd-HH_mm_ss", CultureInfo.InvariantCulture);
        var format = guest.Kind == GuestKind.Qemu ? "vma" : "tar";
        return $"{storage.Id}:backup/vzdump-{guest.TypeName}-{guest.VmId}-{timestamp}.{format}{extension}";
    }

    /// <summary>Proxmox removes a container whose restore failed, but leaves a VM without disks or settings.</summary>
    private void AbortRestore(VirtualGuest guest)
    {
        cluster.Lifecycle.RemoveGuest(guest);
        if (guest.Kind == GuestKind.Qemu)
        {
            var placeholder = cluster.Lifecycle.NewGuest(guest.Node, guest.Kind, guest.VmId, null, null);
            placeholder.Config["memory"] = "128";
            placeholder.Refresh();
            cluster.Add(placeholder);
        }
    }

    private static void WaitForBackupLock(TaskContext run, VirtualNode node, bool isFirstAttempt, Action continuation)
    {
        if (!node.BackupRunning)
        {
            continuation();
            return;
        }

        if (isFirstAttempt)
        {
            run.Log("INFO: trying to get global lock - waiting...");
        }

        run.AfterWithoutRefresh(TimeSpan.FromSeconds(5), () => WaitForBackupLock(run, node, false, continuation));
    }

    private void BackupNext(
        TaskContext run,
        VirtualNode node,
        Queue<VirtualGuest> remaining,
        VirtualStorage storage,
        BackupOptions options,
        int failureCount
    )
    {
        if (!remaining.TryDequeue(out var guest))
        {
            node.BackupRunning = false;
            run.Log(
                failureCount == 0 ? "INFO: Backup job finished successfully" : "INFO: Backup job finished with errors"
            );
            if (failureCount == 0)
            {
                run.Complete();
            }
            else
            {
                run.Fail("job errors");
            }

            return;
        }

        var startedAt = cluster.Now;
        run.Log($"INFO: Starting Backup of {guest.TypeLabel} {guest.VmId} ({guest.TypeName})");
        run.Log($"INFO: Backup started at {FormatTimestamp(cluster.Now)}");
        run.Log($"INFO: status = {guest.Status}");
        var retention = options.Prune ?? storage.Retention;
        if (FindBackupError(guest, storage, options, retention) is { } error)
        {
            FailGuest(error);
            return;
        }

        guest.Lock = "backup";
        run.OnAbort(() =>
        {
            guest.Lock = null;
            node.BackupRunning = false;
        });
        run.Log($"INFO: {guest.TypeLabel} Name: {guest.Name}");
        var disks = guest
            .Config.Disks()
            .Where(d => !d.IsCdrom && !d.Slot.StartsWith("unused", StringComparison.Ordinal))
            .ToArray();
        foreach (var disk in disks)
        {
            run.Log($"INFO: include disk '{disk.Slot}' '{disk.Volume}' {ByteSizes.FormatWithSuffix(disk.Size)}");
        }

        var mode = guest.Running ? options.Mode : "stop";
        if (mode == "snapshot" && NeedsSuspendMode(guest))
        {
            run.Log("INFO: mode failure - some volumes do not support snapshots");
            run.Log("INFO: trying 'suspend' mode instead");
            mode = "suspend";
        }

        run.Log($"INFO: backup mode: {mode}");
        var volid = GetBackupVolumeId(storage, guest, cluster.Now, options.Compress);
        run.Log(
            storage.Type == "pbs"
                ? $"INFO: creating Proxmox Backup Server archive "
                    + $"'{volid[(volid.IndexOf('/', StringComparison.Ordinal) + 1)..]}'"
                : $"INFO: creating vzdump archive '{volid[(storage.Id.Length + 1)..]}'"
        );
        var wasRunning = guest.Running && options.Mode == "stop";
        if (wasRunning)
        {
            run.Log("INFO: stopping guest");
            StopForBackup(node, guest);
            cluster.Power.PowerOn(guest);
        }

        var bytes = Math.Max(disks.Sum(d => (long)(d.Size * guest.Load.DiskFill)), 64 * ByteSizes.MiB);
        var speed = cluster.Random.Between(90.0, 240.0) * ByteSizes.MiB;
        var total = TimeSpan.FromSeconds(Math.Max(2, Math.Round(bytes / speed)));
        var steps = Math.Clamp((int)(total.TotalSeconds / 4), 1, 50);
        run.RunInSteps(total, steps, RunStep);

        bool RunStep(int i)
        {
            var progress = (double)i / steps;
            var amount = $"{ByteSizes.FormatReadable(bytes * progress)} of {ByteSizes.FormatReadable(bytes)}";
            var rates = $"read: {ByteSizes.FormatReadable(speed)}/s, write: {ByteSizes.FormatReadable(speed * .93)}/s";
            run.Log(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"INFO: {progress * 100, 3:F0}% ({amount}) in {(cluster.Now - startedAt).TotalSeconds:F0}s, {rates}"
                )
            );
            var injectedError = progress >= .4 ? cluster.Faults.GetBackupError(guest) : null;
            if ((injectedError ?? FindWriteError(storage, node, bytes)) is { } error)
            {
                guest.Lock = null;
                FailGuest(error);
                return false;
            }

            if (i == steps)
            {
                StoreArchive();
            }

            return true;
        }

        void StoreArchive()
        {
            var size = (long)(bytes * (storage.Type == "pbs" ? 1 : .46));
            var volume = CreateBackupVolume(
                storage,
                guest,
                startedAt,
                volid,
                size,
                ExpandNotesTemplate(options.Notes, guest)
            );
            volume.Protected = options.Protected;
            storage.Add(volume);
            run.Log(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"INFO: archive file size: {size / (double)ByteSizes.GiB:F2}GB"
                )
            );
            if (options.Remove && retention is not null)
            {
                var prunedCount = Prune(storage, node.Name, guest, retention);
                run.Log($"INFO: prune older backups with retention: {retention}");
                run.Log($"INFO: pruned {prunedCount} backup(s)");
            }

            guest.Lock = null;
            run.Log(
                $"INFO: Finished Backup of {guest.TypeLabel} {guest.VmId} ({cluster.Now - startedAt:hh\\:mm\\:ss})"
            );
            run.Log($"INFO: Backup finished at {FormatTimestamp(cluster.Now)}");
            BackupNext(run, node, remaining, storage, options, failureCount);
        }

        void FailGuest(string reason)
        {
            run.Log($"ERROR: Backup of {guest.TypeLabel} {guest.VmId} failed - {reason}");
            run.Log($"INFO: Failed at {FormatTimestamp(cluster.Now)}");
            cluster.Journal.Write(
                node,
                "pvescheduler",
                $"ERROR: Backup of {guest.TypeLabel} {guest.VmId} failed - {reason}",
                3
            );
            BackupNext(run, node, remaining, storage, options, failureCount + 1);
        }
    }

    /// <summary>vzdump stops a VM with <c>qm shutdown</c>, which is a task of its own, and a container directly.</summary>
    private void StopForBackup(VirtualNode node, VirtualGuest guest)
    {
        if (guest.Kind == GuestKind.Qemu)
        {
            cluster.Tasks.Launch(node, "qmshutdown", VirtualGuest.FormatVmId(guest.VmId), Principal.Root, run =>
                run.Complete()
            );
        }

        cluster.Power.PowerOff(guest);
    }

    private string? FindWriteError(VirtualStorage storage, VirtualNode node, long bytes)
    {
        if (!storage.IsActiveOn(node.Name))
        {
            return "vma_queue_write: write error - Input/output error";
        }

        var free = storage.TotalOn(node.Name) - storage.UsedOn(node.Name, cluster.Now);
        return free < bytes * .02 ? "vma_queue_write: write error - No space left on device" : null;
    }

    private string? FindBackupError(
        VirtualGuest guest,
        VirtualStorage storage,
        BackupOptions options,
        string? retention
    )
    {
        if (guest.Lock is { } lockName)
        {
            return $"{guest.TypeLabel} is locked ({lockName})";
        }

        if (!storage.IsActiveOn(guest.Node))
        {
            return $"storage '{storage.Id}' is not online";
        }

        if (options.Mode == "stop" && cluster.Ha.FindManagedResource(guest) is { RequestedState: "started" })
        {
            return "stop mode is not possible for a started HA resource";
        }

        if (
            options.Protected
            && storage.FindProtectionError(guest.Node, guest.VmId, guest.TypeName, options.MayManageStorage)
                is { } protectionError
        )
        {
            return protectionError;
        }

        var rules = PruneRules.Parse(retention ?? "");
        var limit = rules.GetValueOrDefault("keep-all") > 0 ? 0 : rules.Values.Sum();
        var count = storage
            .GetVolumesOn(guest.Node)
            .Count(v =>
                v is { Content: "backup", Protected: false } && v.VmId == guest.VmId && v.Subtype == guest.TypeName
            );
        return limit > 0 && count >= limit && options is { Remove: false, Protected: false }
            ? $"There is a max backup limit of {limit} on storage '{storage.Id}'"
            : null;
    }

    private bool NeedsSuspendMode(VirtualGuest guest) =>
        guest.Kind == GuestKind.Lxc
        && guest
            .Config.Disks()
            .Where(d => d.Slot == "rootfs" || d.HasOption("backup=1"))
            .Any(d => cluster.Storages.TryGetValue(d.Storage, out var s) && (s.IsFile || s.Type is "lvm" or "iscsi"));

    private static int Prune(VirtualStorage storage, string node, VirtualGuest guest, string retention)
    {
        var expired = PruneRules
            .Mark(
                storage
                    .GetVolumesOn(node)
                    .Where(v => v.Content == "backup" && v.VmId == guest.VmId && v.Subtype == guest.TypeName),
                retention
            )
            .Where(m => m.Value == "remove")
            .Select(m => m.Key)
            .ToArray();
        Array.ForEach(expired, storage.Remove);
        return expired.Length;
    }

    private string? ExpandNotesTemplate(string? template, VirtualGuest guest) =>
        template
            ?.Replace("{{guestname}}", guest.Name, StringComparison.Ordinal)
            .Replace("{{node}}", guest.Node, StringComparison.Ordinal)
            .Replace("{{vmid}}", VirtualGuest.FormatVmId(guest.VmId), StringComparison.Ordinal)
            .Replace("{{cluster}}", cluster.Name, StringComparison.Ordinal);

    private static string FormatTimestamp(DateTimeOffset at) =>
        at.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);
}
