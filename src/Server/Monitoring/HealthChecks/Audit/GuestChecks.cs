using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using static Jarvis.Server.Monitoring.HealthChecks.Audit.AuditCheck;

namespace Jarvis.Server.Monitoring.HealthChecks.Audit;

/// <summary>Checks that apply to all guests, or to containers.</summary>
internal sealed class GuestChecks : IAuditCheckSet
{
    /// <summary>A guest that was started more recently may be running only for a test or an installation.</summary>
    private static readonly TimeSpan MinPermanentUptime = TimeSpan.FromDays(1);

    public IReadOnlyList<AuditCheck> All =>
        [
            ForGuests("guest-missing-storage", null, (c, g) =>
                from drive in g.Drives
                where drive.Storage.Length > 0 && !IsUsable(c.FindStorage(drive.Storage), c.Node)
                select new Evidence(drive.Key, drive.Volume)
            ),
            ForGuests("guest-missing-bridge", null, FindMissingBridges),
            ForGuests("guest-unused-disk", null, (_, g) =>
                g.GetNumbered("unused").Select(disk => new Evidence(disk.Key, disk.Value.Text))
            ),
            ForGuests("guest-no-autostart", null, (c, g) =>
                    When(RunsPermanently(c, g.Guest) && !g["onboot"].IsOn && !IsHaManaged(c, g), "start at boot", "off")
                )
                .Merged(),
            ForGuests("ha-local-disk", null, (c, g) =>
                from disk in g.Disks
                where IsHaManaged(c, g) && IsLocal(c, disk) && !IsReplicated(c, g, disk)
                select new Evidence(disk.Key, disk.Volume)
            ),
            ForGuests("ha-passthrough", GuestType.Vm, (c, g) => IsHaManaged(c, g) ? FindHostDevices(g) : []),
            ForGuests("container-privileged", GuestType.Container, (_, g) =>
                When(!g["unprivileged"].IsOn, "unprivileged", "no")
            ),
            ForGuests("container-unconfined", GuestType.Container, (_, g) =>
                from line in g["lxc"].Items
                where line.Items is [{ Text: "lxc.apparmor.profile" }, { Text: "unconfined" }]
                select new Evidence("lxc.apparmor.profile", "unconfined")
            ),
        ];

    private static bool IsUsable(ApiValue storage, string node) =>
        storage.Exists
        && !storage["disable"].IsOn
        && (!storage["nodes"].Exists || storage["nodes"].Words.Contains(node));

    /// <summary>Checks only names like <c>vmbr0</c>, because the node's list leaves out SDN VNets.</summary>
    private static IEnumerable<Evidence> FindMissingBridges(AuditContext context, GuestSettings guest) =>
        from network in guest.Networks
        let bridge = network.Value.GetOption("bridge")
        where bridge.StartsWith("vmbr", StringComparison.Ordinal)
        where !context.List(AuditSource.Network).Any(item => item["iface"].Text == bridge)
        select new Evidence(network.Key, bridge);

    private static bool RunsPermanently(AuditContext context, GuestView guest) =>
        guest.Status is GuestStatus.Running
        && (guest.StartedAt is null || context.Facts.Now - guest.StartedAt >= MinPermanentUptime);

    private static bool IsHaManaged(AuditContext context, GuestSettings guest)
    {
        var sid = FormattableString.Invariant($"{(guest.Guest.Type is GuestType.Vm ? "vm" : "ct")}:{guest.Guest.Vmid}");
        return context.List(AuditSource.HaResources).Any(r => r["sid"].Text == sid && r["state"].Text is not "ignored");
    }

    private static bool IsLocal(AuditContext context, GuestDrive disk)
    {
        if (disk.IsHostPath)
        {
            return !ApiValue.IsTrue(disk.Options.GetOption("shared"));
        }

        return context.Facts.View.Storages.Any(storage => storage.Name == disk.Storage && !storage.Shared);
    }

    private static bool IsReplicated(AuditContext context, GuestSettings guest, GuestDrive disk) =>
        !disk.IsHostPath
        && !ApiValue.IsFalse(disk.Options.GetOption("replicate"))
        && context
            .List(AuditSource.Replication)
            .Any(job => (int?)job["guest"].Number == guest.Guest.Vmid && !job["disable"].IsOn);

    /// <summary>A resource mapping names a device on each node, and SPICE redirection needs none.</summary>
    private static IEnumerable<Evidence> FindHostDevices(GuestSettings guest) =>
        from device in guest.GetNumbered("hostpci").Concat(guest.GetNumbered("usb"))
        let host = device.Value.GetOption("host", isDefaultKey: true)
        where host is not ("" or "spice")
        select new Evidence(device.Key, host);
}
