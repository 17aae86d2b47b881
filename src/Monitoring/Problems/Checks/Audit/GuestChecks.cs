using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using static Jarvis.Monitoring.Problems.AuditCheck;

namespace Jarvis.Monitoring.Problems;

/// <summary>Checks that apply to all guests, or to containers.</summary>
internal sealed class GuestChecks : IAuditCheckSet
{
    /// <summary>A guest that was started more recently may be running only for a test or an installation.</summary>
    private static readonly TimeSpan MinPermanentUptime = TimeSpan.FromDays(1);

    public IReadOnlyList<AuditCheck> All =>
        [
            ForGuests("guest-missing-storage", null, (c, g) =>
                from drive in g.Volumes
                where drive is { IsUnused: false, Storage: { } storage } && !IsUsable(c.FindStorage(storage), c.Node)
                select Evidence.ForDisk(drive.Slot, drive.Source)
            ),
            ForGuests("guest-missing-bridge", null, FindMissingBridges),
            ForGuests("guest-unused-disk", null, (_, g) =>
                g.Volumes.Where(disk => disk.IsUnused).Select(disk => Evidence.ForDisk(disk.Slot, disk.Source))
            ),
            ForGuests("guest-no-autostart", null, (c, g) =>
                    When(RunsPermanently(c, g.Guest) && !g["onboot"].IsOn && !IsHaManaged(c, g), "start at boot", "off")
                )
                .Merged(),
            ForGuests("guest-copy-autostart", null, (c, g) =>
                g.Guest is { Status: GuestStatus.Stopped, Template: false } && g["onboot"].IsOn
                    ? FindOriginals(c, g)
                    : []
            ),
            ForGuests("ha-local-disk", null, (c, g) =>
                from disk in g.Volumes
                where disk.IsDisk && IsHaManaged(c, g) && IsOnlyOnItsNode(c, g, disk)
                select Evidence.ForDisk(disk.Slot, disk.Source)
            ),
            ForGuests("ha-passthrough", null, (c, g) => IsHaManaged(c, g) ? FindHostDevices(g) : []),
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
    private static IEnumerable<Evidence> FindMissingBridges(AuditContext context, AuditedGuest guest) =>
        from network in guest.Networks
        let bridge = network.Value.GetOption("bridge")
        where bridge.Length > 0 && NetworkRequirements.LacksBridge(ReadBridges(context), bridge)
        select new Evidence(network.Key, bridge);

    private static NodeCapabilities ReadBridges(AuditContext context) =>
        new(context.Facts.View, context.Node)
        {
            Bridges =
            [
                .. context
                    .List(AuditSource.Bridges)
                    .Select(item => new Proxmox.Wire.NetworkInterface { Iface = item["iface"].Text }),
            ],
        };

    /// <summary>A restored copy has its original's name, and a clone its static address.</summary>
    private static IEnumerable<Evidence> FindOriginals(AuditContext context, AuditedGuest copy)
    {
        var addresses = ListStaticAddresses(copy).ToList();
        foreach (var other in context.Facts.Guests.Where(other => other.Status is GuestStatus.Running))
        {
            if (other.Type == copy.Guest.Type && other.Name == copy.Guest.Name)
            {
                yield return new("same name as", other.DisplayName);
            }
            else if (addresses.Count > 0 && ListStaticAddresses(context.ReadSettings(other)).Intersect(addresses).Any())
            {
                yield return new("same IP address as", other.DisplayName);
            }
        }
    }

    /// <summary>As text, because a diagnostic report has pseudonyms in place of addresses.</summary>
    private static IEnumerable<(string Bridge, string Vlan, string Address)> ListStaticAddresses(AuditedGuest guest) =>
        from network in guest.Networks
        where network.Value.GetOption("link_down") is not "1"
        let cloudInit = guest[$"ipconfig{network.Key["net".Length..]}"]
        let options = cloudInit.Exists ? cloudInit : network.Value
        from address in new[] { options.GetOption("ip"), options.GetOption("ip6") }
        where address.Contains('/', StringComparison.Ordinal)
        select (network.Value.GetOption("bridge"), network.Value.GetOption("tag"), address);

    private static bool RunsPermanently(AuditContext context, GuestView guest) =>
        guest.Status is GuestStatus.Running
        && (guest.StartedAt is null || context.Facts.Now - guest.StartedAt >= MinPermanentUptime);

    private static bool IsHaManaged(AuditContext context, AuditedGuest guest)
    {
        var sid = FormattableString.Invariant($"{(guest.Guest.Type is GuestType.Vm ? "vm" : "ct")}:{guest.Guest.Vmid}");
        return context.List(AuditSource.HaResources).Any(r => r["sid"].Text == sid && r["state"].Text is not "ignored");
    }

    private static bool IsOnlyOnItsNode(AuditContext context, AuditedGuest guest, GuestVolume disk)
    {
        var storage = context.Facts.View.Storages.FirstOrDefault(s => s.Name == disk.Storage && !s.Shared);
        if (storage is null)
        {
            return disk.IsBoundToNode;
        }

        return !disk.CanBeReplicated(storage)
            || !context
                .List(AuditSource.Replication)
                .Any(job => (int?)job["guest"].Number == guest.Guest.Vmid && !job["disable"].IsOn);
    }

    private static IEnumerable<Evidence> FindHostDevices(AuditedGuest guest) =>
        from device in guest.Devices
        where device.Address is not null
        select new Evidence(device.Key, device.Address!);
}
