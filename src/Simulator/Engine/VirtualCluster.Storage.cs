using System.Globalization;
using Jarvis.Simulator.Engine.Guests;
using Jarvis.Simulator.Engine.Storage;

namespace Jarvis.Simulator.Engine;

internal sealed partial class VirtualCluster
{
    /// <summary>Deletes a volume that no guest uses.</summary>
    public string DeleteVolume(string nodeName, string storageId, string volid, string user)
    {
        var node = GetLiveNode(nodeName);
        RequireQuorum(nodeName);
        var storage = GetStorageOn(nodeName, storageId);
        var volume = storage.Find(volid, nodeName);
        if (volume is { Protected: true })
        {
            throw PveException.Failed($"cannot remove protected volume '{volid}' on '{storageId}'");
        }

        if (volume is { Content: "images" or "rootdir", VmId: { } owner } && guests.ContainsKey(owner))
        {
            throw PveException.Failed(
                string.Create(CultureInfo.InvariantCulture, $"Cannot remove image, a guest with VMID '{owner}' exists!")
            );
        }

        var id = volume?.VmId is { } vmid
            ? $"{vmid}@{storageId}"
            : volid.Split('/')[^1].Replace(':', '-') + "@" + storageId;
        return LaunchTask(node, "imgdel", id, user, run => run.After(random.NextDuration(.2, 1.2), () =>
            {
                if (volume is null)
                {
                    throw PveException.Failed($"volume '{volid}' does not exist");
                }

                RequireSpace(storage, nodeName, long.MinValue);
                storage.Remove(volume);
                run.Log($"Removed volume '{volid}'");
                run.Complete();
            }));
    }

    /// <summary>Sets a backup's notes and protection.</summary>
    public void UpdateVolume(string nodeName, string storageId, string volid, string? notes, bool? isProtected)
    {
        RequireQuorum(nodeName);
        var volume = GetStorageOn(nodeName, storageId).Find(volid, nodeName)
            ?? throw PveException.Failed($"volume '{volid}' does not exist");
        volume.Notes = notes ?? volume.Notes;
        volume.Protected = isProtected ?? volume.Protected;
    }

    /// <summary>Simulates the download of an ISO image or container template, without network access.</summary>
    public string Download(string nodeName, string storageId, string content, string fileName, Uri url, string user)
    {
        var node = GetLiveNode(nodeName);
        RequireQuorum(nodeName);
        var storage = GetStorageOn(nodeName, storageId);
        if (!storage.SupportsContent(content))
        {
            throw PveException.Failed($"storage '{storageId}' is not configured for content-type '{content}'");
        }

        var volid = $"{storageId}:{content}/{fileName}";
        if (storage.Find(volid, nodeName) is not null)
        {
            throw PveException.Failed($"refusing to override existing file '{fileName}'");
        }

        return LaunchTask(node, "download", fileName, user, run =>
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
            run.SimulateCopy(size, random.Between(28.0, 90.0), () =>
            {
                storage.Add(
                    new StorageVolume
                    {
                        VolId = volid,
                        Content = content,
                        Format = content == "iso" ? "iso" : "tzst",
                        Size = size,
                        Used = size,
                        Created = Now,
                        Node = storage.Shared ? null : nodeName,
                    }
                );
                run.Log($"download of '{url}' to '{fileName}' finished");
                run.Complete();
            });
        });
    }

    /// <summary>Creates a guest's volume and puts it into its configuration.</summary>
    internal static StorageVolume AllocateVolume(
        VirtualGuest guest,
        string slot,
        VirtualStorage storage,
        long size,
        int number,
        DateTimeOffset at,
        double fill,
        string options = "",
        string? parent = null
    )
    {
        var name = VolumeName(guest, storage, number);
        while (storage.Volumes.Any(v => v.VolId == name && (storage.Shared || v.Node == guest.Node)))
        {
            name = VolumeName(guest, storage, ++number);
        }

        var volume = new StorageVolume
        {
            VolId = name,
            Content = guest.Kind == GuestKind.Lxc ? "rootdir" : "images",
            VmId = guest.VmId,
            Size = size,
            Used = (long)(size * fill),
            Format = storage switch
            {
                { IsFile: true } => "qcow2",
                { Type: "zfspool" } when guest.Kind == GuestKind.Lxc => "subvol",
                _ => "raw",
            },
            Node = storage.Shared ? null : guest.Node,
            Created = at,
            Parent = parent,
        };
        storage.Add(volume);
        if (options.Length == 0 && guest.Kind == GuestKind.Qemu && slot.StartsWith("scsi", StringComparison.Ordinal))
        {
            options = "discard=on,iothread=1";
        }

        var optionList = options.Length > 0 ? "," + options : "";
        guest.Config[slot] = $"{name}{optionList},size={ByteSizes.FormatWithSuffix(size)}";
        return volume;
    }

    private static string VolumeName(VirtualGuest guest, VirtualStorage storage, int number)
    {
        var id = guest.VmId.ToString(CultureInfo.InvariantCulture);
        var n = number.ToString(CultureInfo.InvariantCulture);
        var prefix = guest.Template ? "base" : "vm";
        if (storage.IsFile)
        {
            return $"{storage.Id}:{id}/{prefix}-{id}-disk-{n}.{(guest.Kind == GuestKind.Lxc ? "raw" : "qcow2")}";
        }

        if (storage.Type == "zfspool" && guest.Kind == GuestKind.Lxc)
        {
            prefix = guest.Template ? "basevol" : "subvol";
        }

        return $"{storage.Id}:{prefix}-{id}-disk-{n}";
    }
}
