using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Operations.Guests;

/// <summary>Finds the drive in a VM's configuration that the guest sees as a certain disk.</summary>
internal static partial class DiskSlots
{
    /// <summary>Proxmox puts virtio0 to virtio5 into the PCI slots from 0x0a on.</summary>
    private const int FirstVirtioSlot = 0x0a;
    private const int VirtioSlots = 6;

    /// <summary>Returns null if no drive fits, or if several do.</summary>
    public static string? Find(GuestLayout layout, IEnumerable<GuestVolume> volumes)
    {
        var drives = volumes.Where(volume => volume.IsDataDisk).ToList();
        var named = drives.FindAll(drive => layout.DiskIds.Contains(drive.Options["serial"] ?? $"drive-{drive.Slot}"));
        if (named is [var identified])
        {
            return identified.Slot;
        }

        string[] buses = layout.DiskPath switch
        {
            var path when path.Contains("/ata", StringComparison.Ordinal) => ["sata", "ide"],
            var path when path.Contains("/block/vd", StringComparison.Ordinal) => ["virtio"],
            // A disk of a passed-through controller, or one that the guest attaches by iSCSI, has another identification.
            _ => [],
        };
        var candidates = drives.FindAll(drive => buses.Contains(GuestDevice.GetKind(drive.Slot)));
        if (buses is ["virtio"] && VirtioAddress().Match(layout.DiskPath) is { Success: true } address)
        {
            var index =
                int.Parse(address.Groups["slot"].Value, NumberStyles.HexNumber, CultureInfo.InvariantCulture)
                - FirstVirtioSlot;
            if (
                index is >= 0 and < VirtioSlots
                && candidates.Find(drive => drive.Slot == $"virtio{index}") is { } atAddress
            )
            {
                return atAddress.Slot;
            }
        }

        return candidates.FindAll(drive => drive.SizeBytes == layout.Disk!.Bytes) is [var sameSize]
            ? sameSize.Slot
            : null;
    }

    [GeneratedRegex(@":(?<slot>[0-9a-f]{2})\.0/virtio[0-9]+/block/")]
    private static partial Regex VirtioAddress();
}
