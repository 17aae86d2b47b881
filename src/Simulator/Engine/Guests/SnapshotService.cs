namespace Jarvis.Simulator.Engine;

/// <summary>Creates, deletes and rolls back snapshots.</summary>
internal sealed class SnapshotService(VirtualCluster cluster)
{
    public string Create(VirtualGuest guest, string name, string user, string description = "", bool memory = false)
    {
        cluster.Quorum.Require(guest.Node);
        var isReservedForType =
            guest.Kind == GuestKind.Qemu
                ? name.Equals("pending", StringComparison.OrdinalIgnoreCase)
                : name == "vzdump";
        if (name == "current" || isReservedForType)
        {
            throw PveException.Failed($"unable to use snapshot name '{name.ToLowerInvariant()}' (reserved name)");
        }

        guest.CheckLock(false);
        if (guest.Template)
        {
            throw PveException.Failed("you can't take a snapshot if it's a template");
        }

        if (guest.Snapshots.Exists(s => s.Name == name))
        {
            throw PveException.Failed($"snapshot name '{name}' already used");
        }

        if (!CanSnapshot(guest))
        {
            throw PveException.Failed("snapshot feature is not available");
        }

        return cluster.Tasks.LaunchForGuest(guest, "snapshot", user, run => run.WithLock(guest, () =>
            {
                var withMemory = memory && guest.Kind == GuestKind.Qemu && guest.Running;
                var snapshot = new GuestSnapshot(
                    name,
                    guest.SnapshotParent,
                    cluster.Now,
                    description,
                    withMemory,
                    guest.Config.Copy()
                )
                {
                    State = "prepare",
                    Packages = guest.Packages,
                    AppVersions = guest.AppVersions,
                    FileChanges = guest.FileChanges,
                    WasMounted = guest is { Kind: GuestKind.Lxc, Running: true } && HasExt4Volume(guest),
                };
                guest.Snapshots.Add(snapshot);
                guest.Lock = "snapshot";
                run.OnAbort(() =>
                {
                    guest.Snapshots.Remove(snapshot);
                    guest.Lock = null;
                });
                var wait = cluster.Random.NextDuration(.8, 2.4);
                if (withMemory)
                {
                    var bytes = guest.Sample(cluster.Now).Memory;
                    var saveDuration = TimeSpan.FromSeconds(
                        Math.Round(1 + (bytes / (cluster.Random.Between(300.0, 600.0) * ByteSizes.MiB)))
                    );
                    run.Log($"saving VM state and RAM using storage '{guest.BootDisk()?.Storage}'");
                    run.Log(
                        $"completed saving the VM state in {saveDuration.TotalSeconds:F0}s, saved {ByteSizes.FormatReadable(bytes)}"
                    );
                    wait += saveDuration;
                }

                foreach (var disk in guest.Config.Disks().Where(d => !d.IsCdrom))
                {
                    run.Log(
                        guest.Kind == GuestKind.Qemu
                            ? $"snapshotting 'drive-{disk.Slot}' ({disk.Volume})"
                            : $"snapshotting '{disk.Slot}' ({disk.Volume})"
                    );
                }

                run.After(wait, () =>
                {
                    snapshot.State = null;
                    guest.SnapshotParent = name;
                    guest.Lock = null;
                    run.Complete();
                });
            }));
    }

    public string Delete(VirtualGuest guest, string name, string user, bool force = false)
    {
        cluster.Quorum.Require(guest.Node);
        guest.CheckLock(force && guest.Lock == "snapshot-delete");
        return cluster.Tasks.LaunchForGuest(guest, "delsnapshot", user, run => run.WithLock(guest, () =>
            {
                var snapshot = guest.GetSnapshot(name);
                guest.Lock = "snapshot-delete";
                snapshot.State = "delete";
                run.OnAbort(() => guest.Lock = null);
                run.After(cluster.Random.NextDuration(.6, 2.8), () =>
                {
                    RemoveFromSnapshotTree(guest, snapshot);
                    guest.Lock = null;
                    run.Complete();
                });
            }));
    }

    public string Rollback(VirtualGuest guest, string name, string user, bool start = false)
    {
        cluster.Quorum.Require(guest.Node);
        guest.CheckLock(false);
        return cluster.Tasks.LaunchForGuest(guest, "rollback", user, run => run.WithLock(guest, () =>
            {
                var snapshot = guest.GetSnapshot(name);
                cluster.Volumes.RequireOnGuestNode(guest);
                var zfsDisk = guest
                    .Config.Disks()
                    .FirstOrDefault(d => cluster.Storages.TryGetValue(d.Storage, out var s) && s.Type == "zfspool");
                if (zfsDisk is not null && guest.Snapshots.Exists(s => s.CreatedAt > snapshot.CreatedAt))
                {
                    throw PveException.Failed(
                        $"can't rollback, '{name}' is not most recent snapshot on '{zfsDisk.Volume}'"
                    );
                }

                guest.Lock = "rollback";
                run.OnAbort(() => guest.Lock = null);
                run.Log($"rollback {guest.TypeLabel} {guest.VmId} to snapshot '{name}'");
                run.After(cluster.Random.NextDuration(.8, 2.2), () =>
                {
                    if (guest.Running)
                    {
                        cluster.Power.PowerOff(guest);
                    }

                    guest.ReplaceConfig(guest.Config.RollBackTo(snapshot.Config));
                    guest.Packages = snapshot.Packages;
                    guest.AppVersions = snapshot.AppVersions;
                    guest.FileChanges = snapshot.FileChanges;
                    guest.NextMountWaits = snapshot.WasMounted;
                    guest.SnapshotParent = name;
                    guest.Lock = null;
                    if (!snapshot.WithMemory)
                    {
                        run.Complete();
                        if (start && cluster.Quorum.IsQuorateAt(guest.Node))
                        {
                            cluster.Power.Start(guest, user);
                        }

                        return;
                    }

                    run.After(cluster.Random.NextDuration(1, 2.5), () =>
                    {
                        cluster.Power.PowerOn(guest);
                        run.Complete();
                    });
                });
            }));
    }

    // A container's ZFS volume is a dataset, without a file system of its own.
    private bool HasExt4Volume(VirtualGuest guest) =>
        guest.Config.Disks().Any(d => cluster.Storages.TryGetValue(d.Storage, out var s) && s.Type != "zfspool");

    private bool CanSnapshot(VirtualGuest guest) =>
        guest
            .Config.Disks()
            .Where(d => !d.IsCdrom)
            .All(d =>
                cluster.Storages.TryGetValue(d.Storage, out var s)
                && s.Type is not ("lvm" or "iscsi")
                && (
                    !s.IsFile || (guest.Kind == GuestKind.Qemu && d.Volume.EndsWith(".qcow2", StringComparison.Ordinal))
                )
            );

    public static void RemoveFromSnapshotTree(VirtualGuest guest, GuestSnapshot removed)
    {
        guest.Snapshots.Remove(removed);
        for (var i = 0; i < guest.Snapshots.Count; i++)
        {
            if (guest.Snapshots[i].Parent == removed.Name)
            {
                guest.Snapshots[i] = guest.Snapshots[i] with { Parent = removed.Parent };
            }
        }

        if (guest.SnapshotParent == removed.Name)
        {
            guest.SnapshotParent = removed.Parent;
        }
    }
}
