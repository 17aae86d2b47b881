using System.Collections.Frozen;
using Jarvis.Simulator.Faults;

namespace Jarvis.Simulator.Engine;

/// <summary>Changes a guest's options and disks.</summary>
internal sealed class GuestConfigService(VirtualCluster cluster)
{
    private static readonly FrozenSet<string> HotplugKeys =
    [
        "name",
        "tags",
        "description",
        "onboot",
        "startup",
        "protection",
        "hookscript",
        "lock",
        "template",
        "cpulimit",
        "cpuunits",
        "shares",
        "balloon",
        "migrate_downtime",
        "migrate_speed",
        "vmstatestorage",
    ];

    private static readonly FrozenSet<string> CloudInitKeys =
    [
        "cicustom",
        "cipassword",
        "citype",
        "ciupgrade",
        "ciuser",
        "nameserver",
        "searchdomain",
        "sshkeys",
    ];

    /// <summary>The options of a VM's disk that cannot change while it runs.</summary>
    private static readonly string[] ColdDiskOptions = ["aio=", "cache=", "discard=", "iothread=", "ro=", "ssd="];

    /// <summary>Changes options. Changes that cannot be applied to a running guest become pending.</summary>
    public void Update(
        VirtualGuest guest,
        IReadOnlyDictionary<string, string> set,
        IReadOnlyCollection<string>? delete = null,
        string? digest = null,
        bool skiplock = false,
        IReadOnlyCollection<string>? revert = null
    )
    {
        cluster.Quorum.Require(guest.Node);
        RequireDigest(guest, digest);
        guest.CheckLock(skiplock);
        foreach (var key in revert ?? [])
        {
            // A disk that was only pending has been allocated already.
            if (
                guest.Config[key] is null
                && guest.Config.Pending.GetValueOrDefault(key) is { } added
                && VirtualGuestDisk.Parse(key, added) is { IsCdrom: false } disk
            )
            {
                guest.Config.AddUnused(disk.Volume);
            }

            guest.Config.Revert(key);
        }

        foreach (var key in delete ?? [])
        {
            DeleteOption(guest, key);
        }

        foreach (var (key, value) in set)
        {
            if (guest.Kind == GuestKind.Lxc && VirtualGuestDisk.IsSlot(key) && guest.Config.GetFlag("protection"))
            {
                throw PveException.Failed($"can't update CT {guest.VmId} drive '{key}' - protection mode enabled");
            }

            // Allocating a volume writes it to the configuration, although the change may have to wait.
            var before = guest.Config[key];
            var resolved = ResolveOption(guest, key, value);
            guest.Config[key] = before;
            SetOption(guest, key, resolved);
        }

        guest.Refresh();
    }

    /// <summary>Changes options in a worker task, as the POST form of the endpoint does.</summary>
    public string UpdateInTask(
        VirtualGuest guest,
        IReadOnlyDictionary<string, string> set,
        string user,
        IReadOnlyCollection<string>? delete = null,
        string? digest = null,
        bool skiplock = false,
        IReadOnlyCollection<string>? revert = null
    )
    {
        guest.CheckLock(skiplock);
        return cluster.Tasks.LaunchForGuest(guest, "config", user, run =>
        {
            Update(guest, set, delete, digest, skiplock, revert);
            run.After(cluster.Random.NextDuration(.1, .6), run.Complete);
        });
    }

    /// <summary>Grows a disk. The size is absolute, or an increment if it starts with a plus sign.</summary>
    public string? Resize(
        VirtualGuest guest,
        string slot,
        string size,
        string user,
        string? digest = null,
        bool skiplock = false
    )
    {
        cluster.Quorum.Require(guest.Node);
        guest.CheckLock(skiplock);
        var amount = VirtualGuestDisk.ParseSize(size.TrimStart('+'))
            ?? throw PveException.InvalidParameter("size", $"value does not match the regex pattern - got '{size}'");
        if (guest.Kind == GuestKind.Qemu && cluster.Release.Major == 7)
        {
            Prepare()();
            return null;
        }

        // Only a container's request is also checked before the task starts.
        if (guest.Kind == GuestKind.Lxc)
        {
            Prepare();
        }

        return cluster.Tasks.Launch(
            cluster.GetLiveNode(guest.Node),
            "resize",
            VirtualGuest.FormatVmId(guest.VmId),
            user,
            run => run.WithLock(guest, () =>
                {
                    var grow = Prepare();
                    run.After(cluster.Random.NextDuration(.4, 1.6), () =>
                    {
                        grow();
                        // Proxmox only logs this, and the task still ends with OK.
                        if (
                            cluster
                                .Faults.OfKind("guest-resize-fails")
                                .Any(f => FaultKind.FindGuest(cluster, f.Target) == guest)
                        )
                        {
                            run.Log(
                                "Failed to update the container's filesystem: command 'resize2fs' failed: exit code 1"
                            );
                        }

                        run.Complete();
                    });
                })
        );

        Action Prepare() => PrepareResize(guest, slot, amount, isRelative: size.StartsWith('+'), digest);
    }

    private static void RequireDigest(VirtualGuest guest, string? digest)
    {
        if (digest is not null && digest != guest.Config.Digest)
        {
            throw PveException.Failed(
                guest.Kind == GuestKind.Qemu
                    ? "checksum mismatch (file change by other user?)"
                    : "detected modified configuration - file changed by other user? Try again."
            );
        }
    }

    /// <summary>Checks a resize and returns the step that applies it.</summary>
    private Action PrepareResize(VirtualGuest guest, string slot, long amount, bool isRelative, string? digest)
    {
        RequireDigest(guest, digest);
        var disk = guest.Config.Disks().FirstOrDefault(d => d.Slot == slot)
            ?? throw PveException.Failed($"disk '{slot}' does not exist");
        var total = isRelative ? disk.Size + amount : amount;
        if (total < disk.Size)
        {
            throw PveException.Failed(
                guest.Kind == GuestKind.Qemu ? "shrinking disks is not supported" : "unable to shrink disk size"
            );
        }

        var isVmOn7 = guest.Kind == GuestKind.Qemu && cluster.Release.Major == 7;
        if (isVmOn7 && guest.Snapshots.Count > 0 && IsQcow2(disk))
        {
            throw PveException.Failed($"can't resize volume: {slot} if snapshot exists");
        }

        var storage = cluster.GetStorageOn(guest.Node, disk.Storage);
        if (storage.IsFile && total - disk.Size > storage.TotalOn(guest.Node) - storage.UsedOn(guest.Node, cluster.Now))
        {
            throw PveException.Failed(
                $"unable to resize volume '{disk.Volume}': not enough free space on '{storage.Id}'"
            );
        }

        return Grow;

        void Grow()
        {
            if (storage.Find(disk.Volume, guest.Node) is { } volume)
            {
                storage.Resize(volume, total);
            }

            guest.SizesBeforeResize.TryAdd(slot, disk.Size);
            if (guest is { Kind: GuestKind.Qemu, Running: true })
            {
                guest.PartitionSizes.TryAdd(slot, disk.Size);
            }

            guest.Config[slot] = (disk with { Size = total }).PropertyString;
            guest.Refresh();
        }
    }

    public string MoveDisk(
        VirtualGuest guest,
        string slot,
        string target,
        string user,
        bool delete = false,
        string? format = null,
        string? digest = null
    )
    {
        cluster.Quorum.Require(guest.Node);
        guest.CheckLock(false);
        RequireDigest(guest, digest);
        var isVm = guest.Kind == GuestKind.Qemu;
        var disk = guest.Config.Disks().FirstOrDefault(d => d.Slot == slot)
            ?? throw PveException.Failed($"disk '{slot}' does not exist");
        var storage = cluster.GetStorageOn(guest.Node, target);
        var hasSnapshots = guest.Snapshots.Exists(s => s.Config.Disks().Any(d => d.Volume == disk.Volume));
        var error = disk switch
        {
            _ when !isVm && guest.Running => "cannot move volumes of a running container",
            { IsUnused: true } when !isVm =>
                $"cannot move volume '{slot}', only configured volumes can be moved to another storage",
            { IsCdrom: true, IsCloudInit: false } => "you can't move a cdrom",
            { IsHostPath: true } => $"unable to parse volume ID '{disk.Volume}'",
            _ when isVm && disk.Storage == target && (format ?? disk.Format) == disk.Format =>
                "you can't move to the same storage with same format",
            _ when isVm && !storage.SupportsContent("images") => $"storage '{target}' does not support vm images",
            _ when delete && hasSnapshots =>
                $"you can't move a {(isVm ? "disk" : "volume")} with snapshots and delete the source",
            _ => null,
        };
        if (error is not null)
        {
            throw PveException.Failed(error);
        }

        var source = cluster.Storages[disk.Storage];
        return cluster.Tasks.Launch(
            cluster.GetLiveNode(guest.Node),
            isVm ? "qmmove" : "move_volume",
            VirtualGuest.FormatVmId(guest.VmId),
            user,
            run => run.WithLock(guest, () =>
                {
                    if (guest.Running && slot == "tpmstate0")
                    {
                        throw PveException.Failed(
                            "storage migration failed: cannot move TPM state while VM is running"
                        );
                    }

                    var old = source.Find(disk.Volume, guest.Node);
                    var size = old?.Size ?? disk.Size;
                    cluster.Volumes.RequireSpace(storage, guest.Node, size / 2);
                    run.Log($"create full clone of drive {slot} ({disk.Volume})");
                    run.SimulateCopy(size, cluster.Random.Between(150.0, 400.0), () =>
                    {
                        var copy = VolumeService.Allocate(
                            guest,
                            slot,
                            storage,
                            size,
                            0,
                            cluster.Now,
                            guest.Load.DiskFill,
                            disk.Options,
                            format ?? disk.Format
                        );
                        if (disk.IsUnused)
                        {
                            guest.Config[slot] = copy.VolId;
                        }

                        if (delete && old is not null)
                        {
                            source.Remove(old);
                        }
                        else
                        {
                            guest.Config.AddUnused(disk.Volume);
                        }

                        guest.Refresh();
                        run.Complete();
                    });
                })
        );
    }

    private void RequireTemplateFeature(VirtualGuest container)
    {
        foreach (
            var disk in container.Config.Disks().Where(d => !d.Slot.StartsWith("unused", StringComparison.Ordinal))
        )
        {
            if (!cluster.Storages.TryGetValue(disk.Storage, out var storage) || storage.Type == "lvm")
            {
                throw PveException.Failed($"Template feature is not available for '{disk.Volume}'");
            }
        }
    }

    public string ConvertToTemplate(VirtualGuest guest, string user)
    {
        cluster.Quorum.Require(guest.Node);
        guest.CheckLock(false);
        if (guest.Template)
        {
            throw PveException.Failed("you can't convert a template to a template");
        }

        if (guest.Snapshots.Count > 0)
        {
            throw PveException.Failed($"unable to create template, because {guest.TypeLabel} contains snapshots");
        }

        if (guest.Running)
        {
            var subject = guest.Kind == GuestKind.Qemu ? "VM" : "the CT";
            throw PveException.Failed($"you can't convert a {guest.TypeLabel} to template if {subject} is running");
        }

        return cluster.Tasks.LaunchForGuest(guest, "template", user, run =>
            run.WithLock(guest, () => run.After(cluster.Random.NextDuration(.5, 2), () =>
                {
                    if (guest.Kind == GuestKind.Lxc)
                    {
                        RequireTemplateFeature(guest);
                    }

                    guest.Config["template"] = "1";
                    guest.Refresh();
                    foreach (
                        var disk in guest
                            .Config.Disks()
                            .Where(d => !d.IsCdrom && cluster.Storages.ContainsKey(d.Storage))
                            .ToArray()
                    )
                    {
                        if (cluster.Storages[disk.Storage].Find(disk.Volume, guest.Node) is { } old)
                        {
                            cluster.Storages[disk.Storage].Remove(old);
                            VolumeService.Allocate(
                                guest,
                                disk.Slot,
                                cluster.Storages[disk.Storage],
                                disk.Size,
                                0,
                                old.Created,
                                guest.Load.DiskFill,
                                disk.Options,
                                disk.Format
                            );
                        }
                    }

                    guest.Refresh();
                    run.Complete();
                }))
        );
    }

    /// <summary>Returns the value to store: allocates the volume of a disk, or the MAC address of a network device.</summary>
    public string ResolveOption(VirtualGuest guest, string key, string value)
    {
        if (VirtualGuestDisk.IsSlot(key))
        {
            return cluster.Volumes.Resolve(guest, key, value);
        }

        if (
            key == "tags"
            && !cluster.Options.GetValueOrDefault("tag-style", "").Split(',').Contains("case-sensitive=1")
        )
        {
            return value.ToLowerInvariant();
        }

        if (guest.Kind == GuestKind.Lxc && key is "nameserver" or "searchdomain")
        {
            return string.Join(' ', value.Split([',', ';', ' '], StringSplitOptions.RemoveEmptyEntries));
        }

        return IsNet(key) ? WithMac(guest.Kind, value) : value;
    }

    public static bool IsQcow2(VirtualGuestDisk disk) =>
        disk.Volume.EndsWith(".qcow2", StringComparison.Ordinal)
        || disk.Options.Contains("format=qcow2", StringComparison.Ordinal);

    public static bool IsNet(string key) =>
        key.StartsWith("net", StringComparison.Ordinal) && key.Length > 3 && key[3..].All(char.IsAsciiDigit);

    public string WithMac(GuestKind kind, string value)
    {
        var parts = value.Split(',').ToList();
        var mac =
            $"BC:24:11:{cluster.Random.NextHex(2)}:{cluster.Random.NextHex(2)}:{cluster.Random.NextHex(2)}".ToUpperInvariant();
        if (kind == GuestKind.Qemu && !parts[0].Contains('=', StringComparison.Ordinal))
        {
            parts[0] += "=" + mac;
        }
        else if (kind == GuestKind.Lxc && !parts.Exists(p => p.StartsWith("hwaddr=", StringComparison.Ordinal)))
        {
            parts.Add("hwaddr=" + mac);
        }

        return string.Join(',', parts);
    }

    /// <summary>The value is null for a removal.</summary>
    private static bool AppliesImmediately(VirtualGuest guest, string key, string? value)
    {
        if (!guest.Running || HotplugKeys.Contains(key) || IsNet(key))
        {
            return true;
        }

        if (VirtualGuestDisk.IsSlot(key))
        {
            return CanHotPlugDisk(guest, key, value);
        }

        if (guest.Kind == GuestKind.Lxc)
        {
            return key is "cores" or "memory" or "swap" or "hostname";
        }

        var hotplug = guest.Config["hotplug"] is null or "1" ? "disk,network,usb" : guest.Config["hotplug"]!;
        return key switch
        {
            "tablet" => hotplug.Split(',').Contains("usb"),
            "vcpus" => hotplug.Split(',').Contains("cpu"),
            "hotplug" => !$"{hotplug},{value}".Split(',').Any(feature => feature is "cpu" or "memory"),
            _ => CloudInitKeys.Contains(key) || key.StartsWith("usb", StringComparison.Ordinal),
        };
    }

    private static bool CanHotPlugDisk(VirtualGuest guest, string key, string? value)
    {
        if (key.StartsWith("unused", StringComparison.Ordinal))
        {
            return true;
        }

        if (guest.Config[key] is not { } current)
        {
            return key is not ("efidisk0" or "tpmstate0");
        }

        if (guest.Kind == GuestKind.Lxc)
        {
            return false;
        }

        return value is null
            ? key.StartsWith("scsi", StringComparison.Ordinal) || key.StartsWith("virtio", StringComparison.Ordinal)
            : GetColdOptions(current).SetEquals(GetColdOptions(value));
    }

    private static HashSet<string> GetColdOptions(string drive) =>
        [
            .. drive
                .Split(',')
                .Where(option =>
                    Array.Exists(ColdDiskOptions, name => option.StartsWith(name, StringComparison.Ordinal))
                ),
        ];

    private static void SetOption(VirtualGuest guest, string key, string value)
    {
        if (key == "lock")
        {
            guest.Lock = value;
        }
        else if (AppliesImmediately(guest, key, value))
        {
            guest.Config.Revert(key);
            guest.Config.Apply(key, value);
        }
        else if (guest.Config[key] == value)
        {
            guest.Config.Revert(key);
        }
        else
        {
            guest.Config.SetPending(key, value);
        }
    }

    private void DeleteOption(VirtualGuest guest, string key)
    {
        if (key == "lock")
        {
            guest.Lock = null;
            return;
        }

        if (guest.Config.Disks().FirstOrDefault(d => d.Slot == key) is { } disk)
        {
            if (guest.Config.GetFlag("protection"))
            {
                throw PveException.Failed($"can't remove drive '{key}' - protection mode enabled");
            }

            // Removing an unused disk destroys its volume.
            if (
                disk.IsUnused
                && cluster.Storages.GetValueOrDefault(disk.Storage)?.Find(disk.Volume, guest.Node) is { } volume
            )
            {
                cluster.Storages[disk.Storage].Remove(volume);
            }
        }

        // A container keeps a value that is only pending. Only a revert removes it.
        if (guest.Kind == GuestKind.Lxc && guest.Config[key] is null && !AppliesImmediately(guest, key, null))
        {
            return;
        }

        RemoveFromBootOrder(guest, key);
        guest.Config.Revert(key);
        if (
            guest.Running
            && cluster.Faults.OfKind("guest-unplug-fails").Any(f => FaultKind.FindGuest(cluster, f.Target) == guest)
        )
        {
            guest.Config.SetPending(key, null);
            throw PveException.Failed(
                $"{key}: hotplug problem - error on hot-unplugging device '{key}' - still busy in guest?"
            );
        }

        if (AppliesImmediately(guest, key, null))
        {
            guest.Config.Apply(key, null);
        }
        else if (guest.Config[key] is not null)
        {
            guest.Config.SetPending(key, null);
        }
    }

    private static void RemoveFromBootOrder(VirtualGuest guest, string key)
    {
        const string Prefix = "order=";
        var boot = guest.Config["boot"] ?? "";
        var order = boot.StartsWith(Prefix, StringComparison.Ordinal) ? boot[Prefix.Length..].Split(';').ToList() : [];
        if (order.Remove(key))
        {
            SetOption(guest, "boot", order.Count == 0 ? " " : Prefix + string.Join(';', order));
        }
    }
}
