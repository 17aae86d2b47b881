using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Works out changes to a VM's CD drives. The cloud-init drive is not one of them: ejecting it would delete it.</summary>
internal static class CdDriveChanges
{
    private const string Empty = "none";
    private const string NoMedia = "no media";
    private const int MaxListedImages = 20;

    /// <summary>In order of preference. Older q35 machines have only the first two IDE slots listed here.</summary>
    private static readonly string[] Slots =
    [
        "ide2",
        "ide0",
        "sata0",
        "sata1",
        "sata2",
        "sata3",
        "sata4",
        "sata5",
        "ide1",
        "ide3",
    ];

    public static bool IsDrive(GuestVolume volume) => volume.IsCdrom && !volume.IsCloudInit;

    /// <exception cref="WrongStateException">The image or the drive does not exist.</exception>
    public static async Task<DeviceChange> InsertAsync(
        EditedGuest guest,
        VolumeId iso,
        string? device,
        CancellationToken cancellationToken
    )
    {
        guest.RequireVm("CD drives");
        var slot = SelectSlot(guest, device);
        var drive = guest.Volumes.FirstOrDefault(volume => volume.Slot == slot);
        if (drive?.Source == iso.Value)
        {
            throw StateErrors.AlreadyDone($"{slot} of {guest.Name} already has this image.");
        }

        var storageId = StorageId.TryParse(iso.Value.Split(':')[0], out var parsed) ? parsed : default;
        var storage = NodeStorages.GetRequired(guest.Handle.Cluster, guest.Node, storageId, "iso", "iso");
        var images = await guest.Handle.Client.GetStorageContentNowAsync(
            guest.Node,
            storage.Name,
            "iso",
            cancellationToken
        );
        if (!images.Any(image => image.VolId == iso.Value))
        {
            throw new WrongStateException(
                $"{storage.Name} on {guest.Node} has no {iso}. "
                    + $"Available: {PlanText.FormatList(images.Take(MaxListedImages).Select(image => image.VolId))}.",
                "iso"
            );
        }

        var name = GetFileName(iso.Value);
        var previous = drive is null ? null : Describe(drive);
        List<PlanWarning> warnings = drive is null ? [.. guest.WarnOfNextStart()] : [];
        if (BootOrder.StartsBeforeDisks(guest.Config, slot))
        {
            warnings.Add($"{slot} comes before the disks in the boot order, so the VM may boot from this image.");
        }

        if (!storage.Shared && guest.HasOtherNodes)
        {
            warnings.Add($"The VM cannot migrate while it has an image from the local storage {storage.Name}.");
        }

        return new(
            slot,
            new Dictionary<string, string> { [slot] = WithMedia(guest.Config[slot], iso.Value) },
            new()
            {
                Summary = drive is null
                    ? $"Add the CD drive {slot} with {name} to {guest.Name}."
                    : $"Insert {name} into {slot} of {guest.Name}.",
                Changes = [new($"CD drive ({slot})", previous, name)],
                WarningDetails = warnings,
                Undo = drive?.Storage is null ? "eject the image" : $"insert {Describe(drive)} again",
                Binds = [$"{slot}: {guest.Config[slot]}"],
                BindsOnlyState = true,
            }
        )
        {
            Undo = drive is null
                ? UndoCall.Create("remove_device", guest.Handle, new() { ["device"] = slot })
                : CreateUndo(guest, drive),
            Previous = previous,
        };
    }

    /// <exception cref="WrongStateException">There is nothing to eject.</exception>
    public static DeviceChange Eject(EditedGuest guest, string? device)
    {
        guest.RequireVm("CD drives");
        var drives = device is null
            ? guest.Volumes.Where(IsDrive)
            : [guest.GetVolume(device, IsDrive, "CD drive", "device")];
        var loaded = drives.Where(drive => drive.Source != Empty).ToList();
        if (loaded.Count == 0)
        {
            throw StateErrors.AlreadyDone($"{guest.Name} has no image in {device ?? "a CD drive"}.");
        }

        var images = string.Join(" and ", loaded.Select(Describe));
        return new(
            loaded[0].Slot,
            loaded.ToDictionary(drive => drive.Slot, drive => WithMedia(guest.Config[drive.Slot], Empty)),
            new()
            {
                Summary = $"Eject {images} from {guest.Name}.",
                Changes = [.. loaded.Select(drive => new Change($"CD drive ({drive.Slot})", Describe(drive), NoMedia))],
                WarningDetails = guest.Volumes.Any(volume => volume.IsDataDisk)
                    ? []
                    : ["The VM has no disk, so it may not boot without the image."],
                Undo = $"insert {images} again",
                Binds = [.. loaded.Select(drive => $"{drive.Slot}: {drive.Source}")],
                BindsOnlyState = true,
            }
        )
        {
            Undo = loaded.Count == 1 ? CreateUndo(guest, loaded[0]) : null,
            Previous = Describe(loaded[0]),
        };
    }

    public static string Describe(GuestVolume drive) =>
        drive.Source switch
        {
            Empty => NoMedia,
            "cdrom" => "the node's physical drive",
            _ => GetFileName(drive.Source),
        };

    private static string SelectSlot(EditedGuest guest, string? device)
    {
        if (device is not null)
        {
            var isFree = Slots.Contains(device, StringComparer.Ordinal) && guest.Config[device] is null;
            return isFree ? device : guest.GetVolume(device, IsDrive, "CD drive", "device").Slot;
        }

        var drives = guest.Volumes.Where(IsDrive).ToList();
        var drive = drives.Count == 1 ? drives[0] : drives.Find(candidate => candidate.Source == Empty);
        if (drive is null && drives.Count > 0)
        {
            throw new WrongStateException(
                $"Every CD drive of {guest.Name} has an image. Choose one: {PlanText.FormatList(drives.Select(d => d.Slot))}.",
                "device"
            );
        }

        return drive?.Slot
            ?? Array.Find(Slots, slot => guest.Config[slot] is null)
            ?? throw new WrongStateException($"{guest.Name} has no free IDE or SATA slot.");
    }

    private static UndoCall? CreateUndo(EditedGuest guest, GuestVolume drive)
    {
        if (drive.Source == Empty)
        {
            return UndoCall.Create("eject_iso", guest.Handle, new() { ["device"] = drive.Slot });
        }

        return VolumeId.TryParse(drive.Source, out _)
            ? UndoCall.Create("insert_iso", guest.Handle, new() { ["iso"] = drive.Source, ["device"] = drive.Slot })
            : null;
    }

    /// <summary>The size belongs to the previous image.</summary>
    private static string WithMedia(string? drive, string source) =>
        PropertyText.With(PropertyText.With(drive ?? "media=cdrom", "size", null), "file", source, isDefaultKey: true);

    private static string GetFileName(string source) => source.Split('/')[^1];
}
