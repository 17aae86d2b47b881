using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>Allocates, uploads, downloads and deletes storage volumes.</summary>
internal sealed class VolumeService(VirtualCluster cluster)
{
    private const string ImportOption = "import-from=";
    private const string FormatOption = "format=";

    /// <summary>The virtual size of a small cloud image, which is larger than its file.</summary>
    private const long MinImageSize = 3 * ByteSizes.GiB;

    /// <summary>Fails if HA recovery, which moves only the configuration, left a local volume on another node.</summary>
    public void RequireOnGuestNode(VirtualGuest guest)
    {
        foreach (var disk in guest.Config.Disks().Where(d => !d.IsCloudInit))
        {
            if (
                cluster.Storages.TryGetValue(disk.Storage, out var storage)
                && !disk.Slot.StartsWith("unused", StringComparison.Ordinal)
                && storage.Find(disk.Volume, guest.Node) is null
                && storage.Volumes.Any(v => v.VolId == disk.Volume)
            )
            {
                throw PveException.Failed($"volume '{disk.Volume}' does not exist");
            }
        }
    }

    // "storage:8" allocates a new 8 GiB volume. Any other value names a volume that must exist.
    public string Resolve(VirtualGuest guest, string slot, string value)
    {
        var disk = VirtualGuestDisk.Parse(slot, value) ?? throw PveException.InvalidParameter(slot, "invalid format");
        if (disk.Storage.Length == 0)
        {
            return value;
        }

        var storage = cluster.GetStorageOn(guest.Node, disk.Storage);
        var name = disk.Volume[(disk.Storage.Length + 1)..];
        if (
            disk.Options.Split(',').FirstOrDefault(o => o.StartsWith(ImportOption, StringComparison.Ordinal)) is
            { } import
        )
        {
            return name == "0"
                ? Import(guest, disk, storage, import)
                : throw PveException.InvalidParameter(
                    slot,
                    "'import-from' requires special syntax - use <storage ID>:0,import-from=<source>"
                );
        }

        if (double.TryParse(name, CultureInfo.InvariantCulture, out var gib))
        {
            RequireSpace(storage, guest.Node, 0);
            Allocate(
                guest,
                slot,
                storage,
                (long)(gib * ByteSizes.GiB),
                guest.Config.Disks().Count(),
                cluster.Now,
                .02,
                GetStoredOptions(disk),
                GetRequestedFormat(storage, disk)
            );
            return guest.Config[slot] ?? value;
        }

        if (name == "cloudinit" && guest.Kind == GuestKind.Qemu)
        {
            RequireSpace(storage, guest.Node, 0);
            return AddCloudInitDrive(guest, storage);
        }

        var volume = storage.Find(disk.Volume, guest.Node)
            ?? throw PveException.Failed($"volume '{disk.Volume}' does not exist");
        return disk.Size > 0 || volume.Content is "iso" ? value : (disk with { Size = volume.Size }).PropertyString;
    }

    public void RequireSpace(VirtualStorage storage, string node, long bytes)
    {
        if (!storage.IsActiveOn(node))
        {
            throw PveException.Failed($"storage '{storage.Id}' is not online");
        }

        if (storage.TotalOn(node) - storage.UsedOn(node, cluster.Now) <= bytes)
        {
            throw PveException.Failed($"unable to create image: No space left on device");
        }
    }

    /// <summary>On ZFS, a running container's size is its usage plus the pool's free space, if that is below its quota.</summary>
    public long LimitToPool(VirtualGuest guest, long size, long used) =>
        guest is { Kind: GuestKind.Lxc, Running: true }
        && cluster.Faults.IsActive("disk-fill")
        && FindRootStorage(guest) is { Type: "zfspool" } storage
            ? Math.Min(size, used + storage.TotalOn(guest.Node) - storage.UsedOn(guest.Node, cluster.Now))
            : size;

    private VirtualStorage? FindRootStorage(VirtualGuest container) =>
        cluster.Storages.GetValueOrDefault(container.Config["rootfs"]?.Split(':')[0] ?? "");

    /// <summary>After a write error, ext4 stays read-only until it is mounted again, even if the pool has been extended.</summary>
    private void RemountReadOnly(VirtualStorage storage)
    {
        var containers = cluster.Guests.Values.Where(guest =>
            guest is { Kind: GuestKind.Lxc, Running: true, IsReadOnly: false }
            && guest.Node == storage.FillNode
            && FindRootStorage(guest) == storage
            && storage.UsedOn(guest.Node, cluster.Now) >= storage.TotalOn(guest.Node)
        );
        foreach (var container in containers)
        {
            container.ReadOnlyAt = cluster.Now;
        }
    }

    // QEMU pauses a VM whose image cannot grow, until an operator frees space and resumes it.
    public void StallOnFullStorage()
    {
        var filled = cluster.Faults.OfKind("disk-fill").Select(f => cluster.Storages.GetValueOrDefault(f.Target));
        foreach (var storage in filled.OfType<VirtualStorage>())
        {
            if (storage.Type is "lvmthin")
            {
                RemountReadOnly(storage);
            }

            foreach (
                var guest in cluster.Guests.Values.Where(g =>
                    g is { Running: true, Kind: GuestKind.Qemu, HaltReason: null }
                    && storage.UsedOn(g.Node, cluster.Now) >= storage.TotalOn(g.Node)
                    && (storage.FillNode is null || storage.FillNode == g.Node)
                    && g.Config.Disks().Any(d => d.Storage == storage.Id && !d.IsCdrom)
                )
            )
            {
                cluster.Status.CatchUp(cluster.Now);
                guest.Pause(cluster.Now);
                guest.HaltReason = "io-error";
                cluster.Journal.Write(
                    cluster.Nodes[guest.Node],
                    "kernel",
                    $"EXT4-fs error: no space left on device ({storage.Id})",
                    3
                );
            }
        }
    }

    /// <summary>Deletes a volume that no guest uses.</summary>
    public string Delete(string nodeName, string storageId, string volid, string user)
    {
        var node = cluster.GetLiveNode(nodeName);
        cluster.Quorum.Require(nodeName);
        var storage = cluster.GetStorageOn(nodeName, storageId);
        var volume = storage.Find(volid, nodeName);
        if (volume is { Protected: true })
        {
            throw PveException.Failed($"cannot remove protected volume '{volid}' on '{storageId}'");
        }

        if (volume is { Content: "images" or "rootdir", VmId: { } owner } && cluster.Guests.ContainsKey(owner))
        {
            throw PveException.Failed(
                string.Create(CultureInfo.InvariantCulture, $"Cannot remove image, a guest with VMID '{owner}' exists!")
            );
        }

        var id = volume?.VmId is { } vmid
            ? $"{vmid}@{storageId}"
            : volid.Split('/')[^1].Replace(':', '-') + "@" + storageId;
        return cluster.Tasks.Launch(node, "imgdel", id, user, run =>
            run.After(cluster.Random.NextDuration(.2, 1.2), () =>
            {
                if (volume is null)
                {
                    throw PveException.Failed($"volume '{volid}' does not exist");
                }

                RequireSpace(storage, nodeName, long.MinValue);
                storage.Remove(volume);
                run.Log($"Removed volume '{volid}'");
                run.Complete();
            })
        );
    }

    /// <summary>Sets a backup's notes and protection.</summary>
    public void Update(
        string nodeName,
        string storageId,
        string volid,
        string? notes,
        bool? isProtected,
        bool mayManageStorage = true
    )
    {
        cluster.Quorum.Require(nodeName);
        var storage = cluster.GetStorageOn(nodeName, storageId);
        var volume = storage.Find(volid, nodeName) ?? throw PveException.Failed($"volume '{volid}' does not exist");
        volume.Notes = notes ?? volume.Notes;
        if (
            isProtected is true
            && !volume.Protected
            && storage.FindProtectionError(nodeName, volume.VmId, volume.Subtype, mayManageStorage) is { } error
        )
        {
            throw PveException.Failed(error);
        }

        volume.Protected = isProtected ?? volume.Protected;
    }

    /// <summary>Simulates the download of an ISO image or container template, without network access.</summary>
    public string Download(string nodeName, string storageId, string content, string fileName, Uri url, string user)
    {
        var node = cluster.GetLiveNode(nodeName);
        cluster.Quorum.Require(nodeName);
        var storage = cluster.GetStorageOn(nodeName, storageId);
        if (!storage.SupportsContent(content))
        {
            throw PveException.Failed($"storage '{storageId}' is not configured for content-type '{content}'");
        }

        var volid = $"{storageId}:{content}/{fileName}";
        if (storage.Find(volid, nodeName) is not null)
        {
            throw PveException.Failed($"refusing to override existing file '{fileName}'");
        }

        return cluster.Tasks.Launch(node, "download", fileName, user, run =>
        {
            run.Log(
                $"downloading {url} to {storage.Settings.GetValueOrDefault("path", "/var/lib/vz")}/template/{content}/{fileName}"
            );
            if (url.Host.EndsWith(".invalid", StringComparison.OrdinalIgnoreCase))
            {
                throw PveException.Failed($"download failed: wget: unable to resolve host address '{url.Host}'");
            }

            var size = (120 + (long)(Noise.Key(0, fileName) % 1400)) * ByteSizes.MiB;
            RequireSpace(storage, nodeName, size);
            run.SimulateCopy(size, cluster.Random.Between(28.0, 90.0), () =>
            {
                storage.Add(
                    new VirtualStorageVolume
                    {
                        VolId = volid,
                        Content = content,
                        Format = content switch
                        {
                            "iso" => "iso",
                            "import" => Path.GetExtension(fileName)[1..],
                            _ => "tzst",
                        },
                        Size = size,
                        Used = size,
                        Created = cluster.Now,
                        Node = storage.Shared ? null : nodeName,
                    }
                );
                run.Log($"download of '{url}' to '{fileName}' finished");
                run.Complete();
            });
        });
    }

    /// <summary>Creates a guest's volume and puts it into its configuration.</summary>
    public static VirtualStorageVolume Allocate(
        VirtualGuest guest,
        string slot,
        VirtualStorage storage,
        long size,
        int number,
        DateTimeOffset at,
        double fill,
        string options,
        string format,
        string? parent = null
    )
    {
        format = storage.IsFile && guest.Kind == GuestKind.Qemu && slot != "tpmstate0" ? format : "raw";
        var name = VolumeName(guest, storage, number, format);
        while (storage.Volumes.Any(v => v.VolId == name && (storage.Shared || v.Node == guest.Node)))
        {
            name = VolumeName(guest, storage, ++number, format);
        }

        var volume = new VirtualStorageVolume
        {
            VolId = name,
            Content = guest.Kind == GuestKind.Lxc ? "rootdir" : "images",
            VmId = guest.VmId,
            Size = size,
            Used = (long)(size * fill),
            Format = storage.Type == "zfspool" && guest.Kind == GuestKind.Lxc ? "subvol" : format,
            Node = storage.Shared ? null : guest.Node,
            Created = at,
            Parent = parent,
        };
        storage.Add(volume);
        var optionList = options.Length > 0 ? "," + options : "";
        guest.Config[slot] = $"{name}{optionList},size={ByteSizes.FormatWithSuffix(size)}";
        return volume;
    }

    /// <summary>An uploaded image or template; only its name and size are kept.</summary>
    public string StoreUpload(
        string nodeName,
        string storageId,
        string content,
        string fileName,
        long size,
        string? checksumError,
        string user
    )
    {
        cluster.Quorum.Require(nodeName);
        var storage = cluster.GetStorageOn(nodeName, storageId);
        if (!storage.SupportsContent(content))
        {
            throw PveException.Failed($"storage '{storageId}' does not support '{content}' content");
        }

        return cluster.Tasks.Launch(cluster.GetLiveNode(nodeName), "imgcopy", "", user, run =>
            run.After(TimeSpan.FromSeconds(1), () =>
            {
                if (checksumError is not null)
                {
                    throw PveException.Failed(checksumError);
                }

                RequireSpace(storage, nodeName, size);
                var volid = $"{storageId}:{content}/{fileName}";
                if (storage.Find(volid, nodeName) is { } old)
                {
                    storage.Remove(old);
                }

                storage.Add(
                    new VirtualStorageVolume
                    {
                        VolId = volid,
                        Content = content,
                        Format = content switch
                        {
                            "iso" => "iso",
                            "vztmpl" => "tgz",
                            _ => "raw",
                        },
                        Size = size,
                        Used = size,
                        Created = cluster.Now,
                        Node = storage.Shared ? null : nodeName,
                    }
                );
                run.Log($"finished file import to {volid}");
                run.Complete();
            })
        );
    }

    private string Import(VirtualGuest guest, VirtualGuestDisk disk, VirtualStorage storage, string importOption)
    {
        var source = importOption[ImportOption.Length..];
        var image = cluster.GetStorageOn(guest.Node, source.Split(':')[0]).Find(source, guest.Node)
            ?? throw PveException.Failed($"volume '{source}' does not exist");
        if (image.Content is not ("images" or "import"))
        {
            throw PveException.InvalidParameter(
                disk.Slot,
                $"{source} has wrong type '{image.Content}' - needs to be 'images' or 'import'"
            );
        }

        RequireSpace(storage, guest.Node, image.Used);
        var size = image.Content == "import" ? Math.Max(image.Size, MinImageSize) : image.Size;
        var format = GetRequestedFormat(storage, disk);
        Allocate(
            guest,
            disk.Slot,
            storage,
            size,
            0,
            cluster.Now,
            (double)image.Used / size,
            GetStoredOptions(disk),
            format
        );
        return guest.Config[disk.Slot]!;
    }

    /// <summary>Creates a VM's cloud-init volume and returns the value for its drive.</summary>
    public string AddCloudInitDrive(VirtualGuest guest, VirtualStorage storage)
    {
        var id = VirtualGuest.FormatVmId(guest.VmId);
        var size = 4 * ByteSizes.MiB;
        var volume = storage.IsFile ? $"{storage.Id}:{id}/vm-{id}-cloudinit.qcow2" : $"{storage.Id}:vm-{id}-cloudinit";
        if (storage.Find(volume, guest.Node) is null)
        {
            storage.Add(
                new VirtualStorageVolume
                {
                    VolId = volume,
                    Content = "images",
                    VmId = guest.VmId,
                    Size = size,
                    Used = size,
                    Created = cluster.Now,
                    Format = storage.IsFile ? "qcow2" : "raw",
                    Node = storage.Shared ? null : guest.Node,
                }
            );
        }

        return $"{volume},media=cdrom,size={ByteSizes.FormatWithSuffix(size)}";
    }

    // Every storage defaults to raw. Only Proxmox's own dialogs preselect qcow2.
    private static string GetRequestedFormat(VirtualStorage storage, VirtualGuestDisk disk)
    {
        var option = disk.Options.Split(',').FirstOrDefault(o => o.StartsWith(FormatOption, StringComparison.Ordinal));
        var format = option?[FormatOption.Length..] ?? "raw";
        return format == "raw" || (storage.IsFile && format is "qcow2" or "vmdk")
            ? format
            : throw PveException.Failed($"unsupported format '{format}'");
    }

    private static string GetStoredOptions(VirtualGuestDisk disk) =>
        string.Join(
            ',',
            disk.Options.Split(',')
                .Where(o =>
                    !o.StartsWith(FormatOption, StringComparison.Ordinal)
                    && !o.StartsWith(ImportOption, StringComparison.Ordinal)
                )
        );

    private static string VolumeName(VirtualGuest guest, VirtualStorage storage, int number, string format)
    {
        var id = guest.VmId.ToString(CultureInfo.InvariantCulture);
        var n = number.ToString(CultureInfo.InvariantCulture);
        var prefix = guest.Template ? "base" : "vm";
        if (storage.IsFile)
        {
            return $"{storage.Id}:{id}/{prefix}-{id}-disk-{n}.{format}";
        }

        if (storage.Type == "zfspool" && guest.Kind == GuestKind.Lxc)
        {
            prefix = guest.Template ? "basevol" : "subvol";
        }

        return $"{storage.Id}:{prefix}-{id}-disk-{n}";
    }
}
