using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The parts of a new VM's plan that depend on its operating system.</summary>
internal static class OperatingSystemPlanner
{
    private const int MinWindows11Cores = 2;
    private const string DriverUrl =
        "https://fedorapeople.org/groups/virt/virtio-win/direct-downloads/stable-virtio/virtio-win.iso";

    public static IEnumerable<Change> Describe(GuestSpec spec)
    {
        yield return new("Operating system", null, spec.System.Name);
        if (spec.System.NeedsUefiAndTpm)
        {
            yield return new("Firmware", null, "UEFI with Secure Boot, TPM 2.0, q35");
        }

        if (spec.DriverCd is { } drivers)
        {
            yield return new("Driver CD", null, Path.GetFileName(drivers));
        }
    }

    public static IEnumerable<PlanWarning> GetWarnings(GuestSpec spec, StorageView storage, Version? release)
    {
        var system = spec.System;
        if (GetNameWarning(spec) is { } mismatch)
        {
            yield return mismatch;
        }

        var (cores, memoryMib, diskGib, _) = spec.Size;
        if (
            system.NeedsUefiAndTpm
            && (cores < MinWindows11Cores || memoryMib < system.MemoryMib || diskGib < system.DiskGib)
        )
        {
            yield return $"Windows 11 needs at least {PlanText.FormatNumber(MinWindows11Cores)} cores, "
                + $"{PlanText.FormatNumber(system.MemoryMib / 1024)} GiB of memory and "
                + $"{PlanText.FormatNumber(system.DiskGib)} GiB of disk space.";
        }

        if (system.NeedsUefiAndTpm && NewDisks.GetFormat(storage) is not null && !GuestSpec.SupportsQcow2Tpm(release))
        {
            yield return $"The VM cannot have snapshots on {storage.Name}: before Proxmox VE 9.1, its TPM state is a raw file.";
        }

        if (spec.DriverCd is not null)
        {
            yield return PlanWarning.Note(
                "If Windows Setup lists no disk, choose Load driver and select vioscsi on the driver CD. "
                    + "After the installation, run virtio-win-guest-tools from that CD."
            );
        }
        else if (system.HasDriverCdByDefault && !spec.Source.IsCloudImage)
        {
            yield return "Without a VirtIO driver CD, the VM gets a slower IDE disk and E1000 network card, and no guest agent. "
                + $"To use VirtIO, first download {DriverUrl} to a storage of {spec.Node}.";
        }
    }

    private static string? GetNameWarning(GuestSpec spec)
    {
        var file = Path.GetFileName(spec.Source.Volume.Value);
        if (OperatingSystemCatalog.IsDriverCd(file))
        {
            return $"{file} holds drivers for Windows and cannot install an operating system.";
        }

        var suggested = OperatingSystemCatalog.Suggest(file);
        if (suggested is null)
        {
            return spec.OsType is OsType.Auto && !spec.Source.IsCloudImage
                ? $"The name {file} suggests no operating system, so the VM gets the settings for {spec.System.Name}."
                : null;
        }

        if (suggested == spec.System)
        {
            return null;
        }

        var consequence = suggested.NeedsUefiAndTpm
            ? "Windows 11 cannot be installed without UEFI and a TPM."
            : "The installation may fail.";
        return $"{file} looks like {suggested.Name}, but the selected operating system is {spec.System.Name}. {consequence}";
    }
}
