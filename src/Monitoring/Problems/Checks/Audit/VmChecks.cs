using System.Globalization;
using Jarvis.Integrations.Clusters;
using static Jarvis.Monitoring.Problems.AuditCheck;

namespace Jarvis.Monitoring.Problems;

/// <summary>Checks of a VM's virtual hardware.</summary>
internal sealed class VmChecks : IAuditCheckSet
{
    /// <summary>How long a new VM may need its installation image.</summary>
    private static readonly TimeSpan InstallationPeriod = TimeSpan.FromDays(7);

    public IReadOnlyList<AuditCheck> All =>
        [
            ForVms("vm-unsafe-cache", vm =>
                vm.DataDisks.Where(d => d.Options["cache"] is "unsafe")
                    .Select(d => Evidence.ForDisk(d.Slot, "cache=unsafe"))
            ),
            ForGuests("vm-too-many-cpus", GuestType.Vm, FindExcessCpus),
            ForVms("vm-no-kvm", vm => When(vm["kvm"].IsOff && !vm["arch"].Exists, "KVM", "off")),
            ForVms("vm-no-efi-disk", vm =>
                When(vm["bios"].Text is "ovmf" && !vm["efidisk0"].Exists, "EFI disk", "none")
            ),
            ForVms("vm-no-tpm", vm => When(vm["ostype"].Text is "win11" && !vm["tpmstate0"].Exists, "TPM", "none")),
            ForVms("vm-unsupported-os", vm =>
                When(
                    vm["ostype"].Text is "wxp" or "w2k" or "w2k3" or "w2k8" or "wvista" or "win7" or "win8" or "l24",
                    "OS type",
                    vm["ostype"].Text
                )
            ),
            ForVms("vm-pending-changes", vm =>
                vm[AuditFacts.PendingKeys].Words.Select(key => new Evidence(key, "pending"))
            ),
            ForVms("vm-iothread-ignored", vm =>
                    from disk in vm.DataDisks
                    where IsOnBus(disk, "scsi") && disk.GetFlag("iothread") is true
                    where vm["scsihw"].Text is not "virtio-scsi-single"
                    select Evidence.ForDisk(disk.Slot, "iothread=1")
                )
                .Merged(),
            ForVms("vm-no-agent", vm =>
                    When(!ApiValue.IsTrue(vm["agent"].GetOption("enabled", isDefaultKey: true)), "guest agent", "off")
                )
                .Merged(),
            ForGuests("vm-no-discard", GuestType.Vm, (c, vm) =>
                    from disk in vm.DataDisks
                    where disk.Options["discard"] is not "on"
                    where StorageTypes.IsThin(c.FindStorage(disk.Storage ?? "")["type"].Text)
                    select Evidence.ForDisk(disk.Slot, "discard off")
                )
                .Merged(),
            ForVms("vm-emulated-disk", vm =>
                    vm.DataDisks.Where(d => SupportsVirtio(vm) && IsEmulated(vm, d))
                        .Select(d => Evidence.ForDisk(d.Slot, "emulated"))
                )
                .Merged(),
            ForVms("vm-emulated-network", vm =>
                    from network in vm.Networks
                    where SupportsVirtio(vm) && !network.Value.Text.Contains("virtio", StringComparison.Ordinal)
                    select new Evidence(network.Key, "not VirtIO")
                )
                .Merged(),
            ForGuests("vm-legacy-cpu", GuestType.Vm, FindLegacyCpu).Merged(),
            ForGuests("vm-iso-mounted", GuestType.Vm, (c, vm) =>
                    from drive in vm.Volumes
                    where !IsNew(c, vm)
                    where drive.IsCdrom && drive.Source.Contains(":iso/", StringComparison.Ordinal)
                    select Evidence.ForDisk(drive.Slot, drive.Source)
                )
                .Merged(),
        ];

    private static AuditCheck ForVms(string kind, Func<AuditedGuest, IEnumerable<Evidence>> find) =>
        ForGuests(kind, GuestType.Vm, (_, vm) => find(vm));

    private static bool SupportsVirtio(AuditedGuest vm) => vm["ostype"].Text is "l26" or "win10" or "win11";

    private static bool IsNew(AuditContext context, AuditedGuest vm) =>
        long.TryParse(vm["meta"].GetOption("ctime"), CultureInfo.InvariantCulture, out var createdAt)
        && createdAt > (context.Facts.Now - InstallationPeriod).ToUnixTimeSeconds();

    private static bool IsOnBus(GuestVolume disk, string bus) => disk.Slot.StartsWith(bus, StringComparison.Ordinal);

    /// <summary>The default SCSI controller is an emulated LSI 53C895A.</summary>
    private static bool IsEmulated(AuditedGuest vm, GuestVolume disk) =>
        IsOnBus(disk, "scsi")
            ? !vm["scsihw"].Text.StartsWith("virtio", StringComparison.Ordinal)
            : !IsOnBus(disk, "virtio");

    /// <summary>A VM without a CPU type gets <c>kvm64</c>, although from version 8 the web UI's wizard chooses a newer type.</summary>
    private static IEnumerable<Evidence> FindLegacyCpu(AuditContext context, AuditedGuest vm)
    {
        if (context.Facts.Nodes.Any(node => node.Name == context.Node && node.Version is ['7', '.', ..]))
        {
            return [];
        }

        var type = vm["cpu"].GetOption("cputype", isDefaultKey: true) is { Length: > 0 } named ? named : "kvm64";
        return When(type is "kvm64" or "qemu64" && vm["arch"].Text is not "aarch64", "CPU type", type);
    }

    private static IEnumerable<Evidence> FindExcessCpus(AuditContext context, AuditedGuest vm)
    {
        var assigned = (vm["sockets"].Number ?? 1) * (vm["cores"].Number ?? 1);
        var available = context.Read(AuditSource.Status)["cpuinfo"]["cpus"].Number;
        return When(
            assigned > available,
            "vCPUs",
            FormattableString.Invariant($"{assigned}, and the node has {available}")
        );
    }
}
