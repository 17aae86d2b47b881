using System.Collections.Frozen;
using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>Creates, clones and destroys guests.</summary>
internal sealed class GuestLifecycleService(VirtualCluster cluster)
{
    public static readonly FrozenSet<string> CreateOnlyOptions =
    [
        "vmid",
        "node",
        "ostemplate",
        "storage",
        "start",
        "pool",
        "password",
        "ssh-public-keys",
        "unique",
        "force",
        "archive",
        "restore",
        "bwlimit",
        "ha-managed",
        "ignore-unpack-errors",
        "live-restore",
    ];

    /// <summary>Creates a VM or container from the request's options.</summary>
    public string Create(
        string nodeName,
        GuestKind kind,
        int vmid,
        IReadOnlyDictionary<string, string> options,
        string user
    )
    {
        var node = cluster.GetLiveNode(nodeName);
        cluster.Quorum.Require(nodeName);
        RequireUnusedVmId(kind, vmid);
        var pool = options.GetValueOrDefault("pool");
        if (pool is not null && !cluster.Pools.ContainsKey(pool))
        {
            throw PveException.Failed($"pool '{pool}' does not exist");
        }

        var template = options.GetValueOrDefault("ostemplate");
        if (
            template is not null
            && cluster.GetStorageOn(nodeName, template.Split(':')[0]).Find(template, nodeName) is null
        )
        {
            throw PveException.Failed($"volume '{template}' does not exist");
        }

        return cluster.Tasks.Launch(
            node,
            kind == GuestKind.Qemu ? "qmcreate" : "vzcreate",
            VirtualGuest.FormatVmId(vmid),
            user,
            run =>
            {
                var name = options.GetValueOrDefault(kind == GuestKind.Qemu ? "name" : "hostname");
                var guest = NewGuest(node.Name, kind, vmid, name, options.GetValueOrDefault("ostype"));
                guest.Lock = "create";
                guest.Pool = pool;
                cluster.Add(guest);
                run.OnAbort(() => RemoveGuest(guest));
                ApplyDefaults(guest, name);
                if (kind == GuestKind.Qemu)
                {
                    AssignIdentifiers(guest);
                }

                foreach (var (key, value) in options.Where(o => !CreateOnlyOptions.Contains(o.Key)))
                {
                    guest.Config[key] = cluster.Configs.ResolveOption(guest, key, value);
                    if (VirtualGuestDisk.IsSlot(key))
                    {
                        run.Log($"{key}: successfully created disk '{guest.Config[key]}'");
                    }
                }

                if (kind == GuestKind.Lxc)
                {
                    if (guest.Config["rootfs"] is null)
                    {
                        guest.Config["rootfs"] = cluster.Volumes.Resolve(
                            guest,
                            "rootfs",
                            options.GetValueOrDefault("storage", "local") + ":4"
                        );
                    }

                    run.Log($"extracting archive '/var/lib/vz/template/cache/{template?.Split('/')[^1]}'");
                    run.Log("Detected container architecture: amd64");
                }

                guest.Refresh();
                run.After(
                    kind == GuestKind.Qemu ? cluster.Random.NextDuration(.8, 2.2) : cluster.Random.NextDuration(3, 9),
                    () =>
                    {
                        guest.Lock = null;
                        if (kind == GuestKind.Lxc)
                        {
                            run.Log("Creating SSH host key 'ssh_host_ed25519_key' - this may take some time ...");
                        }

                        run.Complete();
                        if (options.GetValueOrDefault("start") is "1")
                        {
                            cluster.Power.StartWorker(guest, user, false);
                        }
                    }
                );
            }
        );
    }

    public string Destroy(
        VirtualGuest guest,
        string user,
        bool purge = false,
        bool force = false,
        bool skiplock = false
    )
    {
        cluster.Quorum.Require(guest.Node);
        if (guest.Config.GetFlag("protection"))
        {
            throw PveException.Failed($"can't remove {guest.TypeLabel} {guest.VmId} - protection mode enabled");
        }

        if (cluster.Ha.Resources.ContainsKey(guest.Sid) && !purge)
        {
            throw PveException.Failed(
                $"unable to remove {guest.TypeLabel} {guest.VmId} - used in HA resources and purge parameter not set."
            );
        }

        if (cluster.Replication.All.Values.FirstOrDefault(r => r.VmId == guest.VmId) is { } job && !purge)
        {
            throw PveException.Failed(
                $"There is a replication job '{job.Id}' for guest '{guest.VmId}' - Please remove that first."
            );
        }

        if (guest.Running && !(force && guest.Kind == GuestKind.Lxc))
        {
            throw PveException.Failed(
                guest.Kind == GuestKind.Qemu
                    ? $"VM {guest.VmId} is running - destroy failed"
                    : $"unable to destroy CT {guest.VmId} - container is running"
            );
        }

        return cluster.Tasks.LaunchForGuest(guest, "destroy", user, run => run.WithLock(guest, () =>
            {
                guest.CheckLock(skiplock);
                var child = cluster
                    .Storages.Values.SelectMany(s => s.Volumes)
                    .FirstOrDefault(v =>
                        v.Parent is { } p && v.VmId != guest.VmId && guest.Config.Disks().Any(d => d.Volume == p)
                    );
                if (child is not null)
                {
                    throw PveException.Failed($"base volume '{child.Parent}' is still in use by linked cloned");
                }

                run.After(cluster.Random.NextDuration(.8, 2.6), () =>
                {
                    if (guest.Running)
                    {
                        cluster.Power.PowerOff(guest);
                    }

                    RemoveGuest(guest);
                    if (purge)
                    {
                        cluster.Ha.Purge(guest);
                        cluster.Replication.Purge(guest);
                        cluster.BackupJobs.Purge(guest);
                    }

                    run.Log(
                        "purging "
                            + guest.TypeLabel
                            + " "
                            + VirtualGuest.FormatVmId(guest.VmId)
                            + " from related configurations.."
                    );
                    run.Complete();
                });
            }));
    }

    public string Clone(
        VirtualGuest guest,
        int newId,
        string user,
        string? name = null,
        bool? full = null,
        string? target = null,
        string? storage = null,
        string? snapshot = null,
        string? description = null,
        string? pool = null,
        string? format = null
    )
    {
        cluster.Quorum.Require(guest.Node);
        guest.CheckLock(false);
        if (guest.Kind == GuestKind.Qemu && cluster.Guests.ContainsKey(newId))
        {
            throw PveException.Failed($"unable to create VM {newId}: config file already exists");
        }

        RequireUnusedVmId(guest.Kind, newId);
        var isFullClone = full ?? !guest.Template;
        var source = snapshot is null ? guest.Config : guest.GetSnapshot(snapshot).Config;
        var boot = source.Disks().FirstOrDefault(d => !d.IsCdrom);
        if (!isFullClone && !guest.Template)
        {
            throw PveException.Failed($"Linked clone feature for '{boot?.Volume}' is not available");
        }

        if (!isFullClone && storage is not null)
        {
            throw PveException.Failed("parameter 'storage' not allowed for linked clones");
        }

        if (!isFullClone && format is not null)
        {
            throw PveException.Failed("parameter 'format' not allowed for linked clones");
        }

        if (isFullClone && guest.Kind == GuestKind.Lxc && guest.Running && snapshot is null)
        {
            throw PveException.Failed("cannot do full clones on a running container without snapshots");
        }

        var disks = source
            .Disks()
            .Where(d => !d.IsCdrom && !d.Slot.StartsWith("unused", StringComparison.Ordinal))
            .ToArray();
        cluster.Volumes.RequireOnGuestNode(guest);
        if (Array.Find(disks, d => d.IsHostPath) is { } path)
        {
            throw PveException.Failed(
                guest.Kind == GuestKind.Lxc
                    ? $"unable to clone mountpoint '{path.Slot}' (type bind)"
                    : $"Full clone feature is not supported for drive '{path.Slot}'"
            );
        }

        if (isFullClone && guest.Running && snapshot is null && source["tpmstate0"] is not null)
        {
            throw PveException.Failed("cannot clone TPM state while VM is running");
        }

        if (target is not null && target != guest.Node)
        {
            cluster.GetNode(target);
            if (
                disks.Any(d =>
                    !cluster.GetStorage(d.Storage).Shared
                    || (storage is not null && !cluster.GetStorage(storage).Shared)
                )
            )
            {
                throw PveException.Failed(
                    $"can't clone {guest.TypeLabel} to node '{target}' ({guest.TypeLabel} uses local storage)"
                );
            }
        }

        var targetStorage = storage is null ? null : cluster.GetStorageOn(guest.Node, storage);
        return cluster.Tasks.LaunchForGuest(guest, "clone", user, run =>
        {
            var copy = NewGuest(guest.Node, guest.Kind, newId, name ?? guest.Name + "-clone", guest.Os);
            cluster.Add(copy);
            foreach (
                var (key, value) in source.Values.Where(v =>
                    !VirtualGuestDisk.IsSlot(v.Key) && v.Key is not ("template" or "snaptime")
                )
            )
            {
                copy.Config[key] = GuestConfigService.IsNet(key)
                    ? cluster.Configs.WithMac(guest.Kind, WithoutMac(guest.Kind, value))
                    : value;
            }

            copy.Config[guest.Kind == GuestKind.Qemu ? "name" : "hostname"] = name
                ?? $"Copy-of-{guest.TypeLabel}-{guest.Name}";
            copy.Config["description"] = description ?? copy.Config["description"];
            if (guest.Kind == GuestKind.Qemu)
            {
                copy.SetUuids(Noise.Hash((ulong)cluster.UnixTime ^ ((ulong)newId << 40)));
            }

            copy.Lock = guest.Kind == GuestKind.Qemu ? "clone" : "create";
            copy.Pool = pool;
            copy.Refresh();
            run.OnAbort(() => RemoveGuest(copy));
            foreach (var disk in disks)
            {
                run.Log(
                    $"create {(isFullClone ? "full" : "linked")} clone of {(guest.Kind == GuestKind.Qemu ? "drive" : "mountpoint")} {disk.Slot} ({disk.Volume})"
                );
            }

            void Finish()
            {
                foreach (var (disk, i) in disks.Select((d, i) => (d, i)))
                {
                    VolumeService.Allocate(
                        copy,
                        disk.Slot,
                        targetStorage ?? cluster.GetStorage(disk.Storage),
                        disk.Size,
                        i,
                        cluster.Now,
                        isFullClone ? guest.Load.DiskFill : .02,
                        disk.Options,
                        isFullClone ? format ?? disk.Format : "qcow2",
                        isFullClone ? null : disk.Volume
                    );
                }

                foreach (var drive in source.Disks().Where(d => d.IsCloudInit))
                {
                    var location = $"{storage ?? drive.Storage}:cloudinit";
                    copy.Config[drive.Slot] = cluster.Volumes.Resolve(copy, drive.Slot, location);
                }

                copy.Node = target ?? copy.Node;
                copy.Lock = null;
                copy.Refresh();
                run.Complete();
            }

            if (isFullClone)
            {
                run.SimulateCopy(disks.Sum(d => d.Size), cluster.Random.Between(180.0, 420.0), Finish);
            }
            else
            {
                run.After(cluster.Random.NextDuration(.9, 2), Finish);
            }
        });
    }

    public void RequireUnusedVmId(GuestKind kind, int vmid)
    {
        if (cluster.Guests.TryGetValue(vmid, out var existing))
        {
            throw PveException.Failed(
                kind == GuestKind.Qemu
                    ? $"unable to create VM {vmid} - {existing.TypeLabel} {vmid} already exists on node '{existing.Node}'"
                    : $"{existing.TypeLabel} {vmid} already exists on node '{existing.Node}'"
            );
        }

        if (cluster.IdPolicy.FindError(vmid) is { } error)
        {
            throw PveException.Failed(error);
        }
    }

    public VirtualGuest NewGuest(string node, GuestKind kind, int vmid, string? name, string? os) =>
        new()
        {
            VmId = vmid,
            Kind = kind,
            Node = node,
            Created = cluster.Now,
            Os = os switch
            {
                "win11" or "win10" => "windows",
                not null when kind == GuestKind.Lxc => os,
                _ => "debian",
            },
            Load = new GuestLoad(
                cluster.Seed,
                string.Create(CultureInfo.InvariantCulture, $"{kind}/{vmid}/{name}"),
                LoadProfile.InferFromName(name ?? "")
            ),
            Ip = $"10.77.{vmid / 250 % 250}.{(vmid % 250) + 1}",
        };

    public void RemoveGuest(VirtualGuest guest)
    {
        guest.MarkStopped(cluster.Now);
        cluster.Remove(guest);
        foreach (var storage in cluster.Storages.Values)
        {
            foreach (
                var volume in storage
                    .Volumes.Where(v => v.VmId == guest.VmId && v.Content is ("images" or "rootdir"))
                    .ToArray()
            )
            {
                storage.Remove(volume);
            }
        }
    }

    private static void ApplyDefaults(VirtualGuest guest, string? name)
    {
        if (guest.Kind == GuestKind.Qemu)
        {
            guest.Config["name"] = name;
        }
        else
        {
            guest.Config["arch"] = "amd64";
            guest.Config["hostname"] = name ?? "CT" + VirtualGuest.FormatVmId(guest.VmId);
            guest.Config["memory"] = "512";
            guest.Config["ostype"] = "debian";
            guest.Config["swap"] = "512";
        }
    }

    /// <summary>Sets the identifiers that distinguish a VM from an earlier one with the same VMID.</summary>
    private void AssignIdentifiers(VirtualGuest guest)
    {
        guest.Config["meta"] = "creation-qemu=10.1.2,ctime=" + cluster.UnixTime.ToString(CultureInfo.InvariantCulture);
        guest.SetUuids(Noise.Hash((ulong)cluster.UnixTime ^ ((ulong)guest.VmId << 40)));
    }

    public static string WithoutMac(GuestKind kind, string net)
    {
        var parts = net.Split(',').ToList();
        if (kind == GuestKind.Qemu)
        {
            parts[0] = parts[0].Split('=')[0];
        }
        else
        {
            parts.RemoveAll(p => p.StartsWith("hwaddr=", StringComparison.Ordinal));
        }

        return string.Join(',', parts);
    }
}
