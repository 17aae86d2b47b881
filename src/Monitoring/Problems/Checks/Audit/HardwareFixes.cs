using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>The tool calls that fix recommendations about a guest's settings. A user reviews the plan of each before it runs.</summary>
internal static class HardwareFixes
{
    /// <summary>Returns the fix for one piece of a recommendation's evidence, or null if no setting fixes it.</summary>
    public static ProposedCall? Find(string kind, AuditContext context, AuditedGuest settings, Evidence evidence)
    {
        var guest = settings.Guest;
        return kind switch
        {
            "guest-no-autostart" => Update(guest, "Enable Start at boot for", new() { ["onboot"] = true }),
            "guest-copy-autostart" => Update(guest, "Disable Start at boot for", new() { ["onboot"] = false }),
            "vm-no-agent" => Update(guest, "Enable the guest agent for", new() { ["agent"] = true }),
            "vm-no-kvm" => Update(guest, "Enable KVM for", new() { ["kvm"] = true }),
            "vm-legacy-cpu" => Update(guest, "Change the CPU type of", new() { ["cpu_type"] = "x86-64-v2-AES" }),
            "vm-too-many-cpus" => Update(
                guest,
                "Change the vCPUs of",
                new() { ["sockets"] = 1, ["cores"] = (int?)context.Read(AuditSource.Status)["cpuinfo"]["cpus"].Number }
            ),
            "vm-iothread-ignored" => UseVirtioScsi(guest),
            "vm-emulated-disk" when evidence.Slot is { } slot && GuestDevice.GetKind(slot) is "scsi" => UseVirtioScsi(
                guest
            ),
            "vm-no-efi-disk" => Create("set_firmware", guest, "Add an EFI disk to", new() { ["firmware"] = "uefi" }),
            "vm-no-tpm" => Create("set_firmware", guest, "Add a TPM to", new() { ["tpm"] = true }),
            "vm-pending-changes" => Create("revert_pending_changes", guest, "Revert the pending changes of", []),
            _ => settings.Volumes.FirstOrDefault(volume => volume.Slot == evidence.Slot) is { IsHostPath: false } disk
                ? FindForDisk(kind, context, guest, disk)
                : null,
        };
    }

    private static ProposedCall? FindForDisk(string kind, AuditContext context, GuestView guest, GuestVolume disk)
    {
        var slot = disk.Slot;
        JsonObject arguments = new() { ["disk"] = slot };
        switch (kind)
        {
            case "vm-no-discard":
                arguments["discard"] = true;
                return Create("update_disk", guest, $"Enable Discard on {slot} of", arguments);
            case "vm-unsafe-cache":
                arguments["cache"] = "default";
                return Create("update_disk", guest, $"Change the cache mode of {slot} of", arguments);
            case "vm-iso-mounted":
            case "guest-missing-storage" when disk.IsCdrom && !disk.IsCloudInit:
                return Create("eject_iso", guest, $"Eject the ISO in {slot} of", new() { ["device"] = slot });
            case "guest-missing-storage" when disk.IsDisk && slot != "rootfs":
                return Create("detach_disk", guest, $"Detach {slot} from", arguments);
            case "guest-unused-disk":
                return Create("attach_disk", guest, $"Attach {slot} to", arguments);
            case "backup-disk-excluded":
                return Create("include_disk_in_backup", guest, $"Include {slot} in the backups of", arguments);
            case "ha-local-disk" when FindSharedStorage(context, guest) is { } storage:
                arguments["storage"] = storage;
                return Create("move_disk", guest, $"Move {slot} to {storage} for", arguments);
            default:
                return null;
        }
    }

    private static string? FindSharedStorage(AuditContext context, GuestView guest)
    {
        var content = guest.Type is GuestType.Vm ? "images" : "rootdir";
        return context
            .Facts.View.Storages.Where(storage => storage.Shared && storage.CanStore(guest.Node, content))
            .MaxBy(storage => storage.Free)
            ?.Name;
    }

    private static ProposedCall UseVirtioScsi(GuestView guest) =>
        Update(guest, "Change the SCSI controller of", new() { ["scsi_controller"] = "virtio-scsi-single" });

    private static ProposedCall Update(GuestView guest, string action, JsonObject arguments) =>
        Create("update_guest", guest, action, arguments);

    private static ProposedCall Create(string tool, GuestView guest, string action, JsonObject arguments)
    {
        arguments["guest"] = guest.Vmid;
        return new(tool, arguments.ToJsonString(), $"{action} {guest.DisplayName}");
    }
}
