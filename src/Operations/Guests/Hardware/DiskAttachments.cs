using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>
/// Works out how to detach a disk and attach it again. Proxmox has one request for removing a setting: it turns a disk
/// into an unused disk, but destroys an unused disk and a cloud-init drive. Those two are therefore never removed.
/// </summary>
internal static class DiskAttachments
{
    public const string EfiDisk = "efidisk0";
    public const string TpmState = "tpmstate0";

    public const string TpmWarning =
        "Without its TPM, the VM cannot unlock disks that are encrypted with it. BitLocker asks for the recovery key.";

    private static readonly string[] VolumeKeys = ["file", "volume", "size"];

    /// <exception cref="WrongStateException">The disk does not exist or cannot be detached.</exception>
    public static DeviceChange Detach(EditedGuest guest, string slot)
    {
        if (guest.Volumes.Any(volume => volume.IsUnused && volume.Slot == slot))
        {
            throw new WrongStateException(
                $"{slot} of {guest.Name} is already detached. To destroy its data, choose Delete on the guest's Hardware tab.",
                "disk"
            );
        }

        if (slot == "rootfs" && !guest.IsVm)
        {
            throw new WrongStateException("A container's root disk cannot be detached.", "disk");
        }

        var disk = guest.GetVolume(slot, volume => volume.IsDisk && volume.Slot != "rootfs", "disk");
        guest.RequireUnprotected($"detach {slot}");
        var isKept = IsKeptAsUnused(guest, disk);
        var options = disk.Options.Parts.Where(part => !VolumeKeys.Contains(part.Key, StringComparer.Ordinal)).ToList();
        List<PlanWarning> warnings = [.. WarnOfLoss(guest, disk)];
        if (isKept)
        {
            warnings.Add(PlanWarning.Note("An unused disk takes up space, and is not included in backups."));
        }

        if (isKept && options.Count > 0)
        {
            var list = string.Join(", ", options.Select(option => $"{option.Key}={option.Value}"));
            warnings.Add($"Proxmox does not keep the options of an unused disk: {list}.");
        }

        var action = $"Detach {slot} from {guest.Name}";
        return new(
            slot,
            new Dictionary<string, string> { ["delete"] = slot },
            new()
            {
                Summary = isKept
                    ? $"{action}, and keep its data as an unused disk."
                    : $"{action}. Its data stays where it is.",
                Headline = isKept ? null : action,
                Changes = [new(slot, Describe(disk), isKept ? "unused disk" : "detached")],
                WarningDetails = warnings,
                Undo = isKept
                    ? $"attach the unused disk as {slot}"
                    : $"add it again{(guest.IsUnprivileged ? "" : " as root@pam")}: {slot}: {guest.Config[slot]}",
                Binds = [$"{slot}: {guest.Config[slot]}"],
            }
        )
        {
            Previous = Describe(disk),
        };
    }

    /// <exception cref="WrongStateException">The unused disk does not exist, or the slot or path does not fit.</exception>
    public static DeviceChange Attach(EditedGuest guest, string unused, string? device, string? mountPath, bool backup)
    {
        var disk = guest.GetVolume(unused, volume => volume.IsUnused, "unused disk");
        var slot = SelectSlot(guest, device);
        var path = guest.IsVm ? mountPath : mountPath ?? $"/mnt/{slot}";
        DeviceChanges.ValidateMountPath(guest.Config, path, guest.IsVm);
        if (!guest.IsVm)
        {
            guest.RequireUnprotected($"attach {unused}");
        }

        var storage = NodeStorages.Find(guest.Handle.Cluster, guest.Node, disk.Storage ?? "")
            ?? throw new WrongStateException($"Cannot attach {unused}: {guest.Node} has no storage {disk.Storage}.");
        var backupOption = $",backup={(backup ? "1" : "0")}";
        var options = slot switch
        {
            EfiDisk => ",efitype=4m",
            TpmState => ",version=v2.0",
            _ when guest.IsVm => NewDisks.GetDriveOptions(storage, slot, guest.Config["scsihw"]) + backupOption,
            _ => $",mp={path}{backupOption}",
        };
        Dictionary<string, string> settings = new(StringComparer.Ordinal) { [slot] = disk.Source + options };
        List<Change> changes = [new(slot, unused, path is null ? disk.Source : $"{disk.Source}, mounted at {path}")];
        var isFirmwareDisk = slot is EfiDisk or TpmState;

        // Proxmox took the disk out of the boot order when it was detached.
        if (
            guest.IsVm
            && !isFirmwareDisk
            && BootOrder.Read(guest.Config) is { } order
            && BootOrder.FindFirstDisk(guest.Config, order) is null
        )
        {
            string[] newOrder = [slot, .. order];
            settings["boot"] = BootOrder.Format(newOrder);
            changes.Add(new("Boot order", PlanText.FormatList(order), PlanText.FormatList(newOrder)));
        }

        var warning = (guest.IsVm, isFirmwareDisk) switch
        {
            (true, true) => PlanWarning.DataLoss(
                $"Use only the former {slot}: the VM's firmware overwrites any other data on the disk."
            ),
            (true, false) => "If this is the source of a moved disk, the guest will see the same file systems twice.",
            _ => $"Existing files in {path} will be hidden by the volume.",
        };
        return new(
            slot,
            settings,
            new()
            {
                Summary = $"Attach {unused} of {guest.Name} as {slot}.",
                Changes = changes,
                WarningDetails = [warning, .. CanHotPlug(slot) || !guest.IsVm ? [] : guest.WarnOfNextStart()],
                Undo = $"detach {slot}",
                Binds = [$"{unused}: {disk.Source}"],
            }
        )
        {
            Undo = UndoCall.Create("detach_disk", guest.Handle, new() { ["disk"] = slot }),
            Previous = unused,
        };
    }

    /// <summary>Returns a text such as "32 GiB on local-lvm".</summary>
    public static string Describe(GuestVolume disk)
    {
        if (disk.Storage is null)
        {
            return disk.Source;
        }

        return Sizes.ParseGib(disk.Size) is { } gib
            ? $"{Sizes.FormatMib((long)Math.Ceiling(gib * 1024))} on {disk.Storage}"
            : disk.Source;
    }

    private static bool CanHotPlug(string slot) => GuestDevice.GetKind(slot) is "scsi" or "virtio";

    /// <summary>Proxmox lists a VM's detached volume only if its name has the VM's ID.</summary>
    private static bool IsKeptAsUnused(EditedGuest guest, GuestVolume disk) =>
        !disk.IsHostPath
        && (
            !guest.IsVm
            || disk.Source.Contains($"-{guest.Handle.Vmid}-", StringComparison.Ordinal)
            || disk.Source.Contains($":{guest.Handle.Vmid}/", StringComparison.Ordinal)
        );

    private static IEnumerable<PlanWarning> WarnOfLoss(EditedGuest guest, GuestVolume disk)
    {
        var firstDisk = BootOrder.FindFirstDisk(guest.Config, BootOrder.Read(guest.Config) ?? []);
        if (disk.Slot == TpmState)
        {
            yield return TpmWarning;
        }
        else if (disk.Slot == EfiDisk)
        {
            yield return "The VM loses its UEFI boot entries, and may not boot.";
        }
        else if (guest.IsVm && disk.Slot == (firstDisk ?? NewGuestFinisher.FindBootDisk(guest.Config)?.Slot))
        {
            yield return $"{disk.Slot} is the boot disk, so the VM will not boot without it.";
        }
        else if (guest.IsVm)
        {
            yield return "The guest may not boot if its system needs this disk, for example in /etc/fstab.";
        }

        if (guest.IsRunning)
        {
            yield return CanHotPlug(disk.Slot)
                ? PlanWarning.DataLoss(
                    "The VM is running and loses the disk at once. Unmount the disk in the guest first."
                )
                : guest.WarnOfNextStart()[0];
        }
    }

    private static string SelectSlot(EditedGuest guest, string? device)
    {
        if (device is null)
        {
            return DeviceChanges.FindFreeDiskSlot(guest.Handle, guest.Config);
        }

        if (!DeviceChanges.IsDiskSlot(device, guest.IsVm) && !(guest.IsVm && device is EfiDisk or TpmState))
        {
            throw new WrongStateException(
                $"{device} is not a slot for a disk. Use one such as {(guest.IsVm ? "scsi1" : "mp1")}.",
                "device"
            );
        }

        return guest.Config[device] is null
            ? device
            : throw new WrongStateException($"{device} of {guest.Name} is in use.", "device");
    }
}
