using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>A drive or mount point in a guest's configuration. Every feature classifies a guest's disks with this type.</summary>
internal sealed partial record GuestVolume(string Slot, PropertyString Options)
{
    /// <summary>A volume ID, a host path, <c>cdrom</c> or <c>none</c>.</summary>
    public string Source => Options["file"] ?? Options["volume"] ?? "";

    /// <summary>A bind mount, or a device or file of the node. Such paths can contain colons.</summary>
    public bool IsHostPath => Source.StartsWith('/');

    /// <summary>A host path that is not marked as present on every node, or the node's physical CD drive.</summary>
    public bool IsBoundToNode => (IsHostPath && GetFlag("shared") is not true) || Source == "cdrom";

    public string? Storage => !IsHostPath && Source.Split(':') is [var storage, _, ..] ? storage : null;

    /// <summary>Such as <c>32G</c>, or a number of bytes.</summary>
    public string? Size => Options["size"];

    public long? SizeBytes =>
        long.TryParse(Size, NumberStyles.None, CultureInfo.InvariantCulture, out var bytes)
            ? bytes
            : (long?)(Sizes.ParseGib(Size) * (1L << 30));

    public bool IsCdrom => Options["media"] == "cdrom";

    public bool IsCloudInit => IsCloudInitVolume(Source);

    public bool IsUnused => Slot.StartsWith("unused", StringComparison.Ordinal);

    /// <summary>A container's mount point other than its root disk.</summary>
    public bool IsMountPoint => Slot.StartsWith("mp", StringComparison.Ordinal);

    /// <summary>Where a container mounts the volume. Null for the disk of a VM.</summary>
    public string? MountPath => Slot is "rootfs" || Options["mp"] is not null ? $"/{Options["mp"]?.Trim('/')}" : null;

    /// <summary>Holds data that the guest uses. Includes the EFI disk, the TPM state and host paths.</summary>
    public bool IsDisk => !IsCdrom && !IsCloudInit && !IsUnused;

    /// <summary>A disk that the guest's operating system sees, unlike the EFI disk and the TPM state.</summary>
    public bool IsDataDisk => IsDisk && Slot is not ("efidisk0" or "tpmstate0");

    /// <summary>Proxmox never backs up a container's bind mounts and device mounts.</summary>
    public bool CanBeBackedUp => IsDisk && !(IsMountPoint && IsHostPath);

    /// <summary>A VM's disk is included by default, and a container's mount point is not.</summary>
    public bool IsBackedUp => CanBeBackedUp && (GetFlag("backup") ?? !IsMountPoint);

    public bool SkipsReplication => GetFlag("replicate") is false;

    /// <summary>A ZFS dataset, btrfs subvolume or folder. A container's other volumes are ext4 images.</summary>
    public bool IsSubvolume => Source.Contains("subvol-", StringComparison.Ordinal);

    public bool IsQcow2 => Options["format"] == "qcow2" || Source.EndsWith(".qcow2", StringComparison.Ordinal);

    /// <summary>The volume ID names a template's base image. LVM-thin clones do not, and are independent of it.</summary>
    public bool IsLinkedClone => BaseImagePrefix().IsMatch(Source);

    public static IReadOnlyList<GuestVolume> From(GuestConfig config) => From(config.Settings);

    public static IReadOnlyList<GuestVolume> From(IEnumerable<KeyValuePair<string, string>> settings) =>
        [
            .. settings
                .Where(setting => IsSlot(setting.Key))
                .OrderBy(setting => setting.Key, StringComparer.Ordinal)
                .Select(setting => new GuestVolume(setting.Key, PropertyString.Parse(setting.Value, "volume"))),
        ];

    public static bool IsSlot(string key) => SlotName().IsMatch(key);

    public static bool IsCloudInitVolume(string volumeId) => CloudInitName().IsMatch(volumeId);

    /// <summary>Reads a boolean option in any of Proxmox's spellings; null if it is absent.</summary>
    public bool? GetFlag(string name) =>
        Options[name] is { } value ? value.ToUpperInvariant() is "1" or "ON" or "YES" or "TRUE" : null;

    /// <summary>Whether the volume's name or folder has the guest's ID. Proxmox deletes only such volumes with a guest.</summary>
    public bool IsOwnedBy(int vmid) =>
        !IsHostPath && Owner().Match(Source).Groups["vmid"].Value == vmid.ToString(CultureInfo.InvariantCulture);

    /// <summary>Whether a replication job of the guest copies this volume, which is on <paramref name="storage"/>.</summary>
    public bool CanBeReplicated(StorageView storage) => storage.Type == "zfspool" && !SkipsReplication;

    [GeneratedRegex(@"\A(?:rootfs|(?:scsi|virtio|sata|ide|efidisk|tpmstate|mp|unused)[0-9]+)\z")]
    private static partial Regex SlotName();

    [GeneratedRegex(@"[:/](?:(?<vmid>[0-9]+)/|(?:vm|base|subvol|basevol)-(?<vmid>[0-9]+)-)[^/]+\z")]
    private static partial Regex Owner();

    [GeneratedRegex(@"vm-\d+-cloudinit")]
    private static partial Regex CloudInitName();

    [GeneratedRegex(@"[:/]base(vol)?-\d+-[^/]+/")]
    private static partial Regex BaseImagePrefix();
}
