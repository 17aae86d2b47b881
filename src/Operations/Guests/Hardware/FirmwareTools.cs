using System.ComponentModel;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A VM's firmware: SeaBIOS or OVMF.</summary>
public enum FirmwareType
{
    Bios,
    Uefi,
}

/// <summary>The tool that changes a VM's firmware and TPM.</summary>
internal sealed class FirmwareTools(DeviceChangeRunner runner)
{
    private const string Attached = "attached";
    private const int TenMinutes = 600;

    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = TenMinutes)]
    [Description(
        "Switches a VM between BIOS and UEFI, and adds or detaches its TPM. UEFI adds a missing EFI disk. "
            + "A detached TPM state stays as an unused disk."
    )]
    [Examples(
        "switch {guest} to UEFI",
        "add a TPM to {guest}",
        "change the firmware of {guest} to OVMF",
        "use SeaBIOS for {guest}",
        "{guest} needs an EFI disk"
    )]
    [ReadBack("the guest's configuration and pending changes")]
    [Phrase("change the firmware settings of {guest}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.Reconfigures)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.Options", "VM.Config.Disk", AnyOf = true, For = GuestKinds.Vm)]
    public async Task<Planned<DeviceReport>> SetFirmwareAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        FirmwareType? firmware = null,
        bool? tpm = null,
        [Description("for a new EFI disk; default: only for Windows 11")] bool? secureBoot = null,
        [Description("for a new EFI disk or TPM state; default: that of the boot disk")] StorageId? storage = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var change = CreateChange(edited, firmware, tpm, secureBoot, storage);
        var plan = DeviceChangeRunner.GetPlan(edited, change);
        return new(plan, (run, cancellationToken) => runner.ApplyAsync(edited, change, run, cancellationToken));
    }

    /// <exception cref="WrongStateException">The request does not fit the guest, or changes nothing.</exception>
    private static DeviceChange CreateChange(
        EditedGuest guest,
        FirmwareType? firmware,
        bool? tpm,
        bool? secureBoot,
        StorageId? storage
    )
    {
        guest.RequireVm("firmware settings");
        var config = guest.Config;
        var current = config["bios"] == "ovmf" ? FirmwareType.Uefi : FirmwareType.Bios;
        var addsEfiDisk = firmware is FirmwareType.Uefi && config[DiskAttachments.EfiDisk] is null;
        if (secureBoot is not null && !addsEfiDisk)
        {
            throw new WrongStateException(
                "Secure Boot can be chosen only for a new EFI disk. Change it in the VM's UEFI menu instead.",
                "secure_boot"
            );
        }

        Dictionary<string, string> settings = new(StringComparer.Ordinal);
        List<Change> changes = [];
        List<PlanWarning> warnings = [];
        List<string> undo = [];
        string? previous = null;
        if (firmware is { } wanted && wanted != current)
        {
            settings["bios"] = wanted is FirmwareType.Uefi ? "ovmf" : "seabios";
            previous = Describe(current);
            changes.Add(new("Firmware", previous, Describe(wanted)));
            warnings.Add(
                $"A system that was installed with {Describe(current)} usually does not boot with {Describe(wanted)}."
            );
            undo.Add($"switch back to {Describe(current)}");
        }

        if (addsEfiDisk)
        {
            var target = DeviceChanges.SelectStorage(guest.Handle, config, storage);
            var hasKeys = secureBoot ?? config.OsType == "win11";
            var format = NewDisks.GetFormat(target) is { } name ? $",format={name}" : "";
            settings[DiskAttachments.EfiDisk] =
                $"{target.Name}:1,efitype=4m,pre-enrolled-keys={(hasKeys ? "1" : "0")}{format}";
            changes.Add(new("EFI disk", null, $"new, on {target.Name}, Secure Boot {(hasKeys ? "on" : "off")}"));
            warnings.AddRange(
                hasKeys ? [PlanWarning.Note("With Secure Boot, the VM starts only signed boot loaders.")] : []
            );
            undo.Add("detach the EFI disk");
        }

        var hasTpm = config[DiskAttachments.TpmState] is not null;
        if (tpm is true && !hasTpm)
        {
            var target = DeviceChanges.SelectStorage(guest.Handle, config, storage);
            settings[DiskAttachments.TpmState] = $"{target.Name}:1,version=v2.0";
            changes.Add(new("TPM", null, $"new, version 2.0, on {target.Name}"));
            if (guest.Volumes.Any(volume => volume.IsUnused))
            {
                warnings.Add(
                    "A new TPM has no keys. To use a TPM state that you detached, attach its unused disk instead."
                );
            }

            if (NewDisks.GetFormat(target) is not null)
            {
                warnings.Add($"With a TPM state on {target.Name} ({target.Type}), the VM cannot have snapshots.");
            }

            undo.Add("detach the TPM state");
        }
        else if (tpm is false && hasTpm)
        {
            guest.RequireUnprotected("detach the TPM");
            // The report is about the first device that changes.
            previous = settings.Count == 0 ? Attached : previous;
            // Without Proxmox's force option, which would destroy the keys.
            settings["delete"] = DiskAttachments.TpmState;
            changes.Add(new("TPM", Attached, "unused disk"));
            warnings.Add(DiskAttachments.TpmWarning);
            undo.Add($"attach the unused disk as {DiskAttachments.TpmState}");
        }

        if (settings.Count == 0)
        {
            throw StateErrors.AlreadyDone($"{guest.Name} already has these settings.");
        }

        return new(
            settings.Keys.FirstOrDefault(key => key != "delete") ?? DiskAttachments.TpmState,
            settings,
            new()
            {
                Summary = $"Change the firmware settings of {guest.Name}.",
                Changes = changes,
                WarningDetails = [.. warnings, .. guest.WarnOfNextStart()],
                Undo = string.Join(", and ", undo),
                Binds = [.. settings.Select(setting => $"{setting.Key}: {setting.Value}")],
                BindsOnlyState = true,
            }
        )
        {
            Previous = previous,
        };
    }

    private static string Describe(FirmwareType firmware) => firmware is FirmwareType.Uefi ? "UEFI" : "BIOS";
}
