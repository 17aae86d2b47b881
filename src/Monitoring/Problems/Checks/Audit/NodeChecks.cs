using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using static Jarvis.Monitoring.Problems.AuditCheck;

namespace Jarvis.Monitoring.Problems;

/// <summary>Checks of a node's packages, services, resources and network.</summary>
internal sealed partial class NodeChecks : IAuditCheckSet
{
    private const double Gib = 1L << 30;
    private const double MinRootSpace = 5 * Gib;
    private const double MaxMemoryAllocation = 1.2;
    private const double MaxSwapUsage = 0.8;
    private const int MinRsaBits = 2048;
    private static readonly DateTimeOffset EndOfVersion8 = new(2026, 9, 1, 0, 0, 0, TimeSpan.Zero);

    public IReadOnlyList<AuditCheck> All =>
        [
            ForNodes("end-of-life", FindEndOfLife),
            ForNodes("kernel-reboot", FindNewerKernel),
            ForNodes("time-sync-stopped", FindStoppedTimeSync),
            ForNodes("service-stopped", c =>
                from service in GetEssentialServices(c)
                where service["active-state"].Text is "inactive"
                select new Evidence(service["service"].Text, "stopped")
            ),
            ForNodes("service-disabled", c =>
                from service in GetEssentialServices(c)
                where service["unit-state"].Text is "disabled" or "masked"
                select new Evidence(service["service"].Text, service["unit-state"].Text)
            ),
            ForNodes("no-dns", c => When(!c.Read(AuditSource.Dns)["dns1"].Exists, "DNS servers", "none")),
            ForNodes("certificate-weak-key", c =>
                from certificate in c.List(AuditSource.Certificates)
                let bits = certificate["public-key-bits"]
                where certificate["public-key-type"].Text is "rsaEncryption" && bits.Number < MinRsaBits
                select new Evidence(certificate["filename"].Text, $"{bits.Text} bits", "2048 bits")
            ),
            ForNodes("root-disk-space", c =>
                When(c.Read(AuditSource.Status)["rootfs"]["avail"].Number < MinRootSpace, "free space", "under 5 GiB")
            ),
            ForNodes("no-hardware-virtualization", c =>
                When(LacksVirtualization(c.Read(AuditSource.Status)), "VT-x or AMD-V", "not available")
            ),
            ForNodes("memory-overcommitted", FindMemoryOvercommit),
            ForNodes("swap-nearly-full", c =>
                When(IsSwapFull(c.Read(AuditSource.Status)["swap"]), "swap usage", "over 80%")
            ),
            ForNodes("bond-single-port", c =>
                from bond in c.List(AuditSource.Network)
                where bond["type"].Text is "bond" && bond["slaves"].Words.Count == 1
                select new Evidence(bond["iface"].Text, bond["slaves"].Text)
            ),
            ForNodes("network-port-down", FindInactivePorts),
            ForNodes("bridge-no-autostart", c =>
                from bridge in c.List(AuditSource.Network)
                where bridge["type"].Text is "bridge" && bridge["active"].IsOn && !bridge["autostart"].IsOn
                select new Evidence(bridge["iface"].Text, "autostart off")
            ),
        ];

    /// <summary>Returns the major and minor version from a status such as <c>pve-manager/9.1.1/42db4a6c</c>.</summary>
    public static Version? GetRelease(ApiValue status) =>
        Version.TryParse(Release().Match(status["pveversion"].Text).Value, out var release) ? release : null;

    private static IEnumerable<Evidence> FindEndOfLife(AuditContext context)
    {
        var release = GetRelease(context.Read(AuditSource.Status));
        var oldestSupported = context.Facts.Now < EndOfVersion8 ? 8 : 9;
        return When(release?.Major < oldestSupported, "Proxmox VE", release?.ToString() ?? "");
    }

    private static IEnumerable<Evidence> FindNewerKernel(AuditContext context)
    {
        var packages = context
            .List(AuditSource.Packages)
            .Select(p => (p["Package"].Text, (string?)p["CurrentState"].Text, (string?)p["RunningKernel"].Text));
        return KernelVersions.Parse(packages) is { NeedsReboot: true } kernels
            ?
            [
                new("running", KernelVersions.Format(kernels.Running)),
                new("installed", KernelVersions.Format(kernels.Installed)),
            ]
            : [];
    }

    /// <summary>Proxmox lists only these two time services. If neither is installed, the node may use another.</summary>
    private static IEnumerable<Evidence> FindStoppedTimeSync(AuditContext context)
    {
        var installed = context
            .List(AuditSource.Services)
            .Where(s => s["service"].Text is "chrony" or "systemd-timesyncd" && s["unit-state"].Text is not "not-found")
            .ToList();
        return installed.TrueForAll(service => service["active-state"].Text is "inactive")
            ? installed.Select(service => new Evidence(service["service"].Text, "stopped"))
            : [];
    }

    private static IEnumerable<ApiValue> GetEssentialServices(AuditContext context) =>
        context
            .List(AuditSource.Services)
            .Where(s => s["unit-state"].Text is not "not-found")
            .Where(s =>
                s["service"].Text
                    is "cron"
                        or "pve-cluster"
                        or "pvedaemon"
                        or "pveproxy"
                        or "pvescheduler"
                        or "pvestatd"
            );

    /// <summary>Proxmox derives <c>hvm</c> from x86 CPU flags.</summary>
    private static bool LacksVirtualization(ApiValue status) =>
        status["current-kernel"]["machine"].Text is "x86_64"
        && status["cpuinfo"]["hvm"] is { Exists: true, IsOn: false };

    private static bool IsSwapFull(ApiValue swap) =>
        swap["total"].Number >= Gib && swap["used"].Number > swap["total"].Number * MaxSwapUsage;

    /// <summary>Counts only VMs, because a container's memory is a limit and not an allocation.</summary>
    private static IEnumerable<Evidence> FindMemoryOvercommit(AuditContext context)
    {
        var physical = context.Read(AuditSource.Status)["memory"]["total"].Number;
        var assigned = context
            .Facts.Guests.Where(g => g is { Type: GuestType.Vm, Status: GuestStatus.Running } && g.Node == context.Node)
            .Sum(g => g.MaxMemory ?? 0);
        return When(
            assigned > physical * MaxMemoryAllocation,
            "memory of running VMs",
            string.Create(CultureInfo.InvariantCulture, $"{assigned / Gib:0.#} of {physical / Gib:0.#} GiB")
        );
    }

    private static IEnumerable<Evidence> FindInactivePorts(AuditContext context)
    {
        var interfaces = context.List(AuditSource.Network);
        return from parent in interfaces
            where parent["autostart"].IsOn
            from port in parent["bridge_ports"].Words.Concat(parent["slaves"].Words)
            where interfaces.Any(other => other["iface"].Text == port && !other["active"].IsOn)
            select new Evidence(port, $"inactive port of {parent["iface"].Text}");
    }

    [GeneratedRegex(@"\d+\.\d+")]
    private static partial Regex Release();
}
