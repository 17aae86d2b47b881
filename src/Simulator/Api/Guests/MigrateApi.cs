using System.Text.Json;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Guest migration and its preconditions.</summary>
internal static class MigrateApi
{
    public static void Preview(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        var check = call.Cluster.Migration.Check(guest);
        json.WriteStartObject();
        json.WriteFlag("running"u8, guest.Running);
        var ha = call.MajorVersion >= 9 ? call.Cluster.Ha.FindManagedResource(guest) : null;
        if (ha is not null)
        {
            json.WriteStringArray(
                "dependent-ha-resources"u8,
                call.Cluster.HaPlacement.GetDependents(ha).Select(r => r.Sid)
            );
        }

        var blockers = check
            .MissingStorages.Keys.SelectMany(
                node => ha is null ? [] : call.Cluster.HaPlacement.GetBlockers(ha, node),
                (node, blocker) => (Node: node, blocker.Sid)
            )
            .ToLookup(b => b.Node, b => b.Sid, StringComparer.Ordinal);
        if (guest.Kind == GuestKind.Lxc)
        {
            // For a container only HA rules are checked.
            json.WriteStringArray(
                "allowed-nodes"u8,
                check.MissingStorages.Keys.Where(node => !blockers.Contains(node))
            );
            json.WriteStartObject("not-allowed-nodes"u8);
            foreach (var blocked in blockers)
            {
                json.WriteStartObject(blocked.Key);
                WriteBlockers(blocked, json);
                json.WriteEndObject();
            }

            json.WriteEndObject();
            json.WriteEndObject();
            return;
        }

        if (call.MajorVersion >= 9)
        {
            json.WriteFlag("has-dbus-vmstate"u8, false);
        }

        // Before 8.4, the nodes are checked only for a stopped VM.
        if (!guest.Running || call.Cluster.Release >= new Version(8, 4))
        {
            WriteNodes(check, blockers, json);
        }

        json.WritePropertyName("local_disks"u8);
        json.WriteObjectArray(check.LocalDisks, disk =>
        {
            json.WriteString("volid"u8, disk.Volume);
            json.WriteNumber("size"u8, disk.Size);
            json.WriteFlag("cdrom"u8, disk.IsCdrom);
            json.WriteFlag("is_unused"u8, disk.Slot.StartsWith("unused", StringComparison.Ordinal));
        });
        var devices = MigrationService.GetHostDevices(guest);
        // The mapped PCI devices of a stopped VM are not listed as local, but its mapped USB devices are.
        var local = devices.Where(d =>
            guest.Running || d.Mapping is null || !d.Key.StartsWith("hostpci", StringComparison.Ordinal)
        );
        json.WriteStringArray("local_resources"u8, local.Select(d => d.Key));
        if (call.MajorVersion >= 8)
        {
            var mapped = devices.Where(d => d.Mapping is not null).ToList();
            json.WriteStringArray("mapped-resources"u8, mapped.Select(d => d.Key));
            json.WriteStartObject("mapped-resource-info"u8);
            foreach (var (key, mapping) in mapped)
            {
                json.WriteStartObject(key);
                json.WriteString("name"u8, mapping);
                json.WriteEndObject();
            }

            json.WriteEndObject();
        }

        json.WriteEndObject();
    }

    private static void WriteNodes(VirtualMigrationCheck check, ILookup<string, string> blockers, Utf8JsonWriter json)
    {
        json.WriteStringArray("allowed_nodes"u8, check.AllowedNodes.Where(node => !blockers.Contains(node)));
        json.WriteStartObject("not_allowed_nodes"u8);
        foreach (var (node, storages) in check.MissingStorages)
        {
            json.WriteStartObject(node);
            if (storages.Count > 0)
            {
                json.WriteStringArray("unavailable_storages"u8, storages);
            }

            if (blockers.Contains(node))
            {
                WriteBlockers(blockers[node], json);
            }

            json.WriteEndObject();
        }

        json.WriteEndObject();
    }

    private static void WriteBlockers(IEnumerable<string> sids, Utf8JsonWriter json)
    {
        json.WritePropertyName("blocking-ha-resources"u8);
        json.WriteObjectArray(sids, sid =>
        {
            json.WriteString("sid"u8, sid);
            json.WriteString("cause"u8, "resource-affinity");
        });
    }

    public static void Start(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        if (call.GetFlag("force") && !call.Permissions.Principal.IsRoot)
        {
            throw PveException.InvalidParameter("force", "Only root may use this option.");
        }

        var storage = call.GetOptional("targetstorage") ?? call.GetOptional("target-storage");
        if (storage is not (null or "1"))
        {
            call.Permissions.Require($"/vms/{call.Path["vmid"]}", "VM.Config.Disk");
            var target = call.Cluster.GetStorageOn(call.GetRequired("target"), storage);
            call.Permissions.Require("/storage/" + storage, "Datastore.AllocateSpace");
            if (!target.SupportsContent(guest.Kind == GuestKind.Qemu ? "images" : "rootdir"))
            {
                throw PveException.Failed(
                    $"storage '{storage}' does not support {(guest.Kind == GuestKind.Qemu ? "vm images" : "CT rootdirs")}"
                );
            }
        }

        json.WriteStringValue(
            call.Cluster.Migration.Migrate(
                guest,
                call.GetRequired("target"),
                call.User,
                new MigrationOptions
                {
                    Online = call.GetFlag("online"),
                    Force = call.GetFlag("force"),
                    Restart = call.GetFlag("restart"),
                    WithLocalDisks = call.GetFlag("with-local-disks"),
                    TargetStorage = storage,
                    BandwidthLimit = call.GetInt("bwlimit") ?? 0,
                }
            )
        );
    }
}
