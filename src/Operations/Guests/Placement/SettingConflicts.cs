using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The settings that Proxmox stores without an error, although another one overrides or contradicts them at the next start.</summary>
internal static class SettingConflicts
{
    private const int HotplugBaseMib = 1024;
    private const int DimmMib = 512;
    private const int OldUsbPorts = 5;

    private static readonly string[] Cpus32Bit = "486 pentium pentium2 pentium3 coreduo athlon kvm32 qemu32".Split(' ');

    /// <summary>The tools' argument for each setting that a conflict can refuse.</summary>
    private static readonly (string Key, string Argument)[] Arguments =
    [
        ("balloon", "balloon_mib"),
        ("memory", "memory_mib"),
        ("cores", "cores"),
        ("sockets", "sockets"),
        ("cpu", "cpu_type"),
        ("ostype", "os_type"),
        ("bios", "firmware"),
        ("ciuser", "user"),
        ("cipassword", "password"),
        ("sshkeys", "ssh_public_keys"),
    ];

    /// <summary>A row applies if one of its settings is written. A conflict is refused if the guest could not start or be used.</summary>
    private static readonly Row[] Table =
    [
        Refuse("ciuser cipassword sshkeys", guest =>
            guest.CloudInitFiles.GetValueOrDefault("user") is { } file && !HasLoginInMetadata(guest)
                ? $"The custom cloud-init file {file} replaces the login settings, so they would have no effect. "
                    + "Leave them empty, and define the login in that file."
                : null
        ),
        Refuse("ciuser", guest =>
            guest.CloudInitFiles.GetValueOrDefault("user") is { } file
                ? $"The custom cloud-init file {file} replaces the user name, so it would have no effect. "
                    + "Leave it empty, and define the user in that file."
                : null
        ),
        Warn("name", guest =>
            guest.CloudInitFiles.GetValueOrDefault("user") is { } file
                ? $"The name does not become the host name, because the custom cloud-init file {file} replaces it."
                : null
        ),
        Warn("ipconfig", guest =>
            guest.CloudInitFiles.GetValueOrDefault("network") is { } file
                ? $"The address has no effect, because the custom cloud-init file {file} replaces it."
                : null
        ),
        Refuse("memory balloon", guest =>
            guest.GetNumber("balloon") is { } minimum && guest.MemoryMib is { } memory && minimum > memory
                ? $"The minimum memory ({Sizes.FormatMib(minimum)}) cannot exceed the memory ({Sizes.FormatMib(memory)})."
                : null
        ),
        Warn("balloon hostpci", guest =>
            guest.GetNumber("balloon") is > 0 and var minimum
            && minimum < guest.MemoryMib
            && guest.GetNumbered("hostpci", "host").Any()
                ? "The minimum memory has no effect, because a VM with a PCI device keeps all of its memory."
                : null
        ),
        Refuse("memory", FindHugePageConflict),
        Refuse("memory", FindHotplugConflict),
        Refuse("memory", FindNumaConflict),
        Warn("cores sockets", guest =>
            guest.GetNumbered("numa", "cpus").Any()
                ? "The VM has a custom NUMA topology, and does not start if that names a CPU that it no longer has."
                : null
        ),
        Refuse("cores sockets", guest =>
            guest.GetNumber("vcpus") is { } active && active > guest.Vcpus
                ? $"The VM could not start with fewer CPUs than its VCPUs option ({active}). Lower that in Proxmox first."
                : null
        ),
        Warn("cores sockets", guest =>
            guest.GetNumber("vcpus") is > 0 and var active && active < guest.Vcpus
                ? $"The VM's VCPUs option limits it to {active} of its {guest.Vcpus} CPUs."
                : null
        ),
        Warn("cores sockets", guest =>
            double.TryParse(guest["cpulimit"], CultureInfo.InvariantCulture, out var limit)
            && limit > 0
            && limit < guest.Vcpus
                ? $"The guest's CPU limit of {guest["cpulimit"]} still applies to all of its cores together."
                : null
        ),
        Warn("cpu kvm", guest =>
            guest.CpuType == "host" && guest["kvm"] == "0"
                ? "The VM does not start with the CPU type host while KVM is off."
                : null
        ),
        Refuse("cpu bios", guest =>
            guest["bios"] == "ovmf" && Cpus32Bit.Contains(guest.CpuType)
                ? $"The VM could not start, because UEFI does not work with the 32-bit CPU type {guest.CpuType}."
                : null
        ),
        Refuse("bios", guest =>
            guest["amd-sev"] is not null && guest["bios"] != "ovmf"
                ? "The VM could not start, because its AMD SEV option needs UEFI."
                : null
        ),
        Refuse("usb ostype", FindUsbConflict),
        Warn("scsihw", guest =>
            guest["scsihw"] != "virtio-scsi-single"
            && guest.GetNumbered("scsi", "file").Any(disk => disk.Options["iothread"] == "1")
                ? "Proxmox ignores the IO thread option of the VM's disks with this controller."
                : null
        ),
        Warn("cpu", guest => FindArgument(guest, "-cpu", "CPU type")),
        Warn("cores sockets", guest => FindArgument(guest, "-smp", "number of CPUs")),
        Warn("cores", guest => FindRawLine(guest, "cpuset.cpus", "number of cores")),
        Warn("memory", guest => FindRawLine(guest, "memory.max", "memory")),
        Warn("swap", guest => FindRawLine(guest, "memory.swap.max", "swap")),
    ];

    /// <summary>Returns the warnings for an edit.</summary>
    /// <param name="guest">The guest before the edit.</param>
    /// <param name="changes">The new values. Null removes a setting.</param>
    /// <exception cref="WrongStateException">The edit contradicts another setting.</exception>
    public static IReadOnlyList<PlanWarning> Check(GuestNeeds guest, IReadOnlyDictionary<string, string?> changes)
    {
        var edited = guest.With(changes);
        var written = changes
            .Where(change => change.Value != guest[change.Key])
            // A removed device or address cannot conflict, whereas a removed option takes its default.
            .Where(change => change.Value is not null || GuestDevice.GetKind(change.Key) == change.Key)
            .Select(change => GuestDevice.GetKind(change.Key))
            .ToList();
        List<PlanWarning> warnings = [];
        foreach (var row in Table)
        {
            var keys = row.Kinds.Split(' ').Intersect(written).ToList();
            if (keys.Count == 0 || row.Find(edited) is not { } message)
            {
                continue;
            }

            if (row.IsRefused)
            {
                throw new WrongStateException(message, Array.Find(Arguments, pair => keys.Contains(pair.Key)).Argument);
            }

            warnings.Add(message);
        }

        return warnings;
    }

    /// <summary>For Windows, Proxmox also writes the password and the SSH keys into the configdrive2 metadata.</summary>
    private static bool HasLoginInMetadata(GuestNeeds guest) =>
        guest["ostype"] is ['w', ..]
        && guest["citype"] is null or "configdrive2"
        && !guest.CloudInitFiles.ContainsKey("meta");

    private static string? FindHugePageConflict(GuestNeeds guest)
    {
        var pageMib = guest["hugepages"] == "1024" ? 1024 : 2;
        return guest["hugepages"] is not null && guest.MemoryMib % pageMib > 0
            ? $"The VM uses huge pages, so its memory must be a multiple of {Sizes.FormatMib(pageMib)}."
            : null;
    }

    private static string? FindHotplugConflict(GuestNeeds guest) =>
        HasMemoryHotplug(guest) && (guest.MemoryMib < HotplugBaseMib || guest.MemoryMib % DimmMib > 0)
            ? $"The VM has memory hotplug, so its memory must be at least {Sizes.FormatMib(HotplugBaseMib)} "
                + $"and a multiple of {Sizes.FormatMib(DimmMib)}."
            : null;

    private static bool HasMemoryHotplug(GuestNeeds guest) => guest["hotplug"]?.Split(',').Contains("memory") is true;

    private static string? FindNumaConflict(GuestNeeds guest)
    {
        var total = guest.GetNumbered("numa", "cpus").Sum(node => GuestNeeds.ParseNumber(node.Options["memory"]) ?? 0);
        return guest["numa"] == "1" && total > 0 && total != guest.MemoryMib
            ? $"The VM's memory must equal that of its NUMA nodes ({Sizes.FormatMib(total)}). Change both in Proxmox."
            : null;
    }

    private static string? FindUsbConflict(GuestNeeds guest)
    {
        var hasNewSystem = guest["ostype"] is "l26" or "win8" or "win10" or "win11";
        var hasOldMachine = guest.MachineVersion is { } version && version < new Version(7, 1);
        var usesHighPort = guest
            .GetNumbered("usb", "host")
            .Any(device => GuestNeeds.ParseNumber(device.Key["usb".Length..]) >= OldUsbPorts);
        return usesHighPort && (!hasNewSystem || hasOldMachine)
            ? "The VM could not start, because usb5 and above need machine version 7.1, and Linux or Windows 8 or later."
            : null;
    }

    private static string? FindArgument(GuestNeeds guest, string argument, string setting) =>
        guest["args"]?.Split(' ').Contains(argument) is true
            ? $"The VM's custom QEMU argument {argument} overrides the {setting}."
            : null;

    private static string? FindRawLine(GuestNeeds guest, string controller, string setting) =>
        guest.RawLines.Any(line => line.Key == $"lxc.cgroup2.{controller}")
            ? $"The container's line lxc.cgroup2.{controller} overrides the {setting}."
            : null;

    private static Row Refuse(string kinds, Func<GuestNeeds, string?> find) => new(kinds, find, IsRefused: true);

    private static Row Warn(string kinds, Func<GuestNeeds, string?> find) => new(kinds, find, IsRefused: false);

    /// <summary><c>Kinds</c> lists settings without their number. <c>Find</c> gets the guest after the edit.</summary>
    private sealed record Row(string Kinds, Func<GuestNeeds, string?> Find, bool IsRefused);
}
