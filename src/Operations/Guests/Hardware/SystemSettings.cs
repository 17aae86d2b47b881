using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The arguments of <c>update_guest</c> for a VM's virtual hardware and a guest's start order. Null leaves a setting as it is.</summary>
internal sealed partial record SystemSettings(
    string? CpuType,
    string? OsType,
    string? ScsiController,
    bool? Agent,
    bool? Kvm,
    IReadOnlyList<string>? BootOrder,
    int? StartOrder,
    int? StartupDelayS,
    int? ShutdownTimeoutS
)
{
    private static readonly string[] OsTypes =
        "l26 l24 win11 win10 win8 win7 wvista w2k8 w2k3 wxp w2k solaris other".Split(' ');

    private static readonly string[] ScsiControllers =
        "virtio-scsi-single virtio-scsi-pci lsi lsi53c810 megasas pvscsi".Split(' ');

    /// <summary>Returns the warnings for the settings that differ from the guest's.</summary>
    /// <exception cref="WrongStateException">A value is unknown, or does not apply to a container.</exception>
    public async Task<IReadOnlyList<PlanWarning>> CheckAsync(EditedGuest guest, CancellationToken cancellationToken)
    {
        (string Argument, object? Value, string Label)[] vmOnly =
        [
            ("cpu_type", CpuType, "a CPU type"),
            ("os_type", OsType, "an OS type that can be changed"),
            ("scsi_controller", ScsiController, "a SCSI controller"),
            ("agent", Agent, "a guest agent"),
            ("kvm", Kvm, "a KVM option"),
            ("boot_order", BootOrder, "a boot order"),
        ];
        if (!guest.IsVm && Array.Find(vmOnly, setting => setting.Value is not null) is { Value: not null } misplaced)
        {
            throw StateErrors.Permanent(
                $"{guest.Name} is a container, and only a VM has {misplaced.Label}.",
                misplaced.Argument
            );
        }

        RequireOneOf(OsType, OsTypes, "OS type", "os_type");
        RequireOneOf(ScsiController, ScsiControllers, "SCSI controller", "scsi_controller");
        await RequireCpuTypeAsync(guest, cancellationToken);
        return [.. GetWarnings(guest), .. BootOrder is null ? [] : Guests.BootOrder.Check(guest, BootOrder)];
    }

    private static void RequireOneOf(string? value, string[] allowed, string label, string argument)
    {
        if (value is not null && !allowed.Contains(value, StringComparer.Ordinal))
        {
            throw StateErrors.Permanent(
                $"Unknown {label} {value}. Available: {PlanText.FormatList(allowed)}.",
                argument
            );
        }
    }

    private async Task RequireCpuTypeAsync(EditedGuest guest, CancellationToken cancellationToken)
    {
        if (CpuType is null)
        {
            return;
        }

        var (models, _) = await OptionalPlanRead.TryAsync(
            token => guest.Handle.Client.GetCpuModelsAsync(guest.Node, token),
            OptionalPlanRead.Timeout,
            guest.Handle.Client.TimeoutClock,
            cancellationToken
        );
        if (!CpuTypePattern().IsMatch(CpuType) || models?.Any(model => model.Name == CpuType) is false)
        {
            throw new WrongStateException(
                $"{guest.Node} has no CPU type {CpuType}. Common types are x86-64-v2-AES, x86-64-v3 and host.",
                "cpu_type"
            );
        }
    }

    private IEnumerable<PlanWarning> GetWarnings(EditedGuest guest)
    {
        var config = guest.Config;
        if (CpuType is "host" && guest.HasOtherNodes)
        {
            yield return "With the CPU type host, a live migration works only between nodes with the same CPU.";
        }
        else if (CpuType is not (null or "host"))
        {
            yield return $"The VM does not boot if its system needs a newer CPU type than {CpuType}.";
        }

        var hasScsiDisk = guest.Volumes.Any(volume => volume.IsDataDisk && GuestDevice.GetKind(volume.Slot) == "scsi");
        if (ScsiController is not null && hasScsiDisk && GetDriver(ScsiController) != GetDriver(config["scsihw"]))
        {
            yield return "The VM does not boot if its system has no driver for the new controller. On Windows, install the driver first.";
        }

        if (OsType is not null && OsType.StartsWith('w') != (config.OsType ?? "").StartsWith('w'))
        {
            yield return PlanWarning.Note(
                "The OS type changes the VM's clock and virtual hardware. It does not change the installed system."
            );
        }

        if (Agent is true && !config.HasAgent)
        {
            yield return "Install qemu-guest-agent in the VM too. Without it, shutdowns can time out.";
        }

        if (Kvm is false)
        {
            yield return "Without KVM, the VM is many times slower.";
        }

        if ((StartOrder ?? StartupDelayS ?? ShutdownTimeoutS) is not null && guest.Handle.Guest.HaState is not null)
        {
            yield return $"{guest.Name} is managed by HA, which ignores the start order.";
        }
    }

    /// <summary>The two VirtIO controllers share a driver.</summary>
    private static string GetDriver(string? controller) => (controller ?? "lsi").Split('-')[0];

    // Excludes commas, which would add options to the property string.
    [GeneratedRegex(@"\A[A-Za-z0-9][A-Za-z0-9_.\-]*\z")]
    private static partial Regex CpuTypePattern();
}
