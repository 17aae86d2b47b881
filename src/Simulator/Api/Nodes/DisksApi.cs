using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Faults;

namespace Jarvis.Simulator.Api;

/// <summary>Disks, SMART, ZFS and LVM of a node.</summary>
internal static class DisksApi
{
    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var unused = call.GetOptional("type") is not null;
        json.WriteObjectArray(call.LiveNode.Disks.Where(d => !d.IsMissing && (!unused || d.Used is null)), disk =>
        {
            json.WriteString("devpath"u8, disk.Device);
            json.WriteString(
                "by_id_link"u8,
                $"/dev/disk/by-id/{(disk.Type == "nvme" ? "nvme" : "ata")}-{disk.Model.Replace(' ', '_')}_{disk.Serial}"
            );
            json.WriteString("model"u8, disk.Model);
            json.WriteString("serial"u8, disk.Serial);
            json.WriteString("vendor"u8, disk.Vendor);
            json.WriteOptionalString("wwn"u8, disk.Wwn);
            json.WriteString("type"u8, disk.Type);
            json.WriteNumber("rpm"u8, disk.Rpm);
            json.WriteNumber("size"u8, disk.Size);
            json.WriteNumber("gpt"u8, disk.Used is null ? 0 : 1);
            json.WriteNumber("mounted"u8, 0);
            json.WriteNumber("osdid"u8, -1);
            json.WriteNull("osdid-list"u8);
            json.WriteOptionalString("used"u8, disk.Used);
            json.WriteString("health"u8, call.GetFlag("skipsmart") ? "UNKNOWN" : disk.Health);
            WriteWear(
                json,
                call.GetFlag("skipsmart") || disk.Health == HealthCheckFaults.SmartDisabled ? null : disk.Wearout
            );
        });
    }

    public static void Smart(ApiCall call, Utf8JsonWriter json)
    {
        var path = call.GetRequired("disk");
        var disk = call.LiveNode.Disks.Find(d => d.Device == path && !d.IsMissing)
            ?? throw PveException.Failed($"unable to find disk '{path}'");
        json.WriteStartObject();
        json.WriteString("health"u8, disk.Health);
        if (call.GetFlag("healthonly") || disk.Health == HealthCheckFaults.SmartDisabled)
        {
            json.WriteEndObject();
            return;
        }

        if (disk.Type == "nvme")
        {
            // The response for an ATA disk has no such field: its wear is one of the attributes.
            WriteWear(json, disk.Wearout);
            json.WriteString("type"u8, "text");
            json.WriteString("text"u8, FormatNvmeReport(disk));
        }
        else
        {
            json.WriteString("type"u8, "ata");
            (int, string, int, int, string)[] wear = disk.Wearout is { } remaining
                ? [(177, "Wear_Leveling_Count", remaining, 0, Format((100 - remaining) * 21))]
                : [];
            json.WritePropertyName("attributes"u8);
            json.WriteObjectArray<(int Id, string Name, int Value, int Threshold, string Raw)>(
                [
                    (
                        5,
                        "Reallocated_Sector_Ct",
                        disk.ReallocatedSectors > 0 ? 62 : 100,
                        10,
                        Format(disk.ReallocatedSectors)
                    ),
                    (9, "Power_On_Hours", 98, 0, Format(disk.PowerOnHours)),
                    .. wear,
                    (194, "Temperature_Celsius", 100 - disk.Temperature, 0, Format(disk.Temperature)),
                    (197, "Current_Pending_Sector", disk.PendingSectors > 0 ? 71 : 100, 0, Format(disk.PendingSectors)),
                    (199, "UDMA_CRC_Error_Count", 100, 0, "0"),
                ],
                row =>
                {
                    json.WriteString("id"u8, row.Id.ToString(CultureInfo.InvariantCulture).PadLeft(3));
                    json.WriteString("name"u8, row.Name);
                    json.WriteNumber("value"u8, row.Value);
                    json.WriteNumber("normalized"u8, row.Value);
                    json.WriteNumber("worst"u8, row.Value);
                    json.WriteNumber("threshold"u8, row.Threshold);
                    json.WriteString("fail"u8, row.Value < row.Threshold ? "NOW" : "-");
                    json.WriteString("flags"u8, "-O--CK");
                    json.WriteString("raw"u8, row.Raw);
                }
            );
        }

        json.WriteEndObject();
    }

    public static void Pools(ApiCall call, Utf8JsonWriter json) => json.WriteObjectArray(call.LiveNode.Zpools, pool =>
        {
            json.WriteString("name"u8, pool.Name);
            json.WriteNumber("size"u8, pool.Size);
            var allocated = Math.Min(pool.Size, pool.Allocated + GetWrittenFill(call, pool.Name));
            json.WriteNumber("alloc"u8, allocated);
            json.WriteNumber("free"u8, pool.Size - allocated);
            json.WriteNumber("frag"u8, pool.Fragmentation);
            json.WriteNumber("dedup"u8, 1.00m);
            json.WriteString("health"u8, pool.Health);
        });

    public static void Pool(ApiCall call, Utf8JsonWriter json)
    {
        var name = call.Path["name"];
        var pool = call.LiveNode.Zpools.Find(p => p.Name == name)
            ?? throw PveException.Failed($"command '/sbin/zpool status -P {name}' failed: exit code 1");
        json.WriteStartObject();
        json.WriteString("name"u8, pool.Name);
        json.WriteString("state"u8, pool.Health);
        json.WriteString("scan"u8, pool.Scan);
        json.WriteString("errors"u8, pool.Errors);
        if (pool.Health != "ONLINE")
        {
            json.WriteString(
                "status"u8,
                "One or more devices could not be used because the label is missing or invalid."
            );
            json.WriteString("action"u8, "Replace the device using 'zpool replace'.");
        }
        else if (pool.DataErrors > 0 || pool.ChecksumErrors > 0)
        {
            json.WriteString("status"u8, "One or more devices has experienced an error.");
        }

        json.WriteStartArray("children"u8);
        WriteDevice(json, pool.Name, pool.Health, false, () =>
        {
            if (pool.Layout.Length == 0)
            {
                WriteLeaves(json, pool);
                return;
            }

            WriteDevice(json, pool.Layout, pool.Health, false, () => WriteLeaves(json, pool));
        });
        json.WriteEndArray();
        json.WriteEndObject();
    }

    public static void Lvm(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        json.WriteStartObject();
        json.WriteFlag("leaf"u8, false);
        json.WritePropertyName("children"u8);
        json.WriteObjectArray(GetLvmDisks(node), disk =>
        {
            json.WriteString("name"u8, "pve");
            json.WriteFlag("leaf"u8, false);
            json.WriteNumber("size"u8, disk.Size);
            json.WriteNumber("free"u8, disk.Size / 16);
            json.WriteNumber("lvcount"u8, 3);
            json.WritePropertyName("children"u8);
            json.WriteObjectArray([disk], volume =>
            {
                json.WriteString("name"u8, volume.Device + (char.IsAsciiDigit(volume.Device[^1]) ? "p3" : "3"));
                json.WriteFlag("leaf"u8, true);
                json.WriteNumber("size"u8, volume.Size);
                json.WriteNumber("free"u8, volume.Size / 16);
            });
        });
        json.WriteEndObject();
    }

    public static void LvmThin(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode;
        json.WriteObjectArray(
            call.Cluster.Storages.Values.Where(s => s.Type == "lvmthin" && s.IsActiveOn(node.Name)),
            storage =>
            {
                json.WriteString("lv"u8, storage.Settings.GetValueOrDefault("thinpool", "data"));
                json.WriteString("vg"u8, storage.Settings.GetValueOrDefault("vgname", "pve"));
                json.WriteNumber("lv_size"u8, storage.TotalOn(node.Name));
                json.WriteNumber("used"u8, storage.UsedOn(node.Name, call.Cluster.Now));
                json.WriteNumber("metadata_size"u8, storage.TotalOn(node.Name) / 100);
                var fault = call
                    .Cluster.Faults.OfKind("thin-metadata")
                    .LastOrDefault(f =>
                        f.Target == storage.Id && f.Parameters.GetValueOrDefault("node", node.Name) == node.Name
                    );
                var used = fault is null
                    ? storage.UsedOn(node.Name, call.Cluster.Now) / 2000
                    : (long)(storage.TotalOn(node.Name) * FaultKind.GetNumber(fault, "to-percent", 93) / 10_000);
                json.WriteNumber("metadata_used"u8, used);
            }
        );
    }

    private static long GetWrittenFill(ApiCall call, string pool) =>
        (long)
            call
                .Cluster.Storages.Values.Where(s =>
                    s is { Type: "zfspool", IsFillReserved: false } && s.FillNode == call.LiveNode.Name
                )
                .Where(s => s.Settings.GetValueOrDefault("pool")?.Split('/')[0] == pool)
                .Sum(s => s.FilledAt(call.Cluster.Now));

    private static IEnumerable<VirtualDisk> GetLvmDisks(VirtualNode node) =>
        node.Disks.Where(d => d is { Used: "LVM", IsMissing: false });

    private static void WriteWear(Utf8JsonWriter json, int? lifeLeft)
    {
        if (lifeLeft is { } remaining)
        {
            json.WriteNumber("wearout"u8, remaining);
        }
        else
        {
            json.WriteString("wearout"u8, "N/A");
        }
    }

    private static void WriteLeaves(Utf8JsonWriter json, VirtualZpool pool)
    {
        foreach (var device in pool.Devices)
        {
            WriteDevice(
                json,
                device,
                device == pool.FaultedDevice ? "FAULTED" : "ONLINE",
                true,
                null,
                pool.ChecksumErrors
            );
        }
    }

    private static void WriteDevice(
        Utf8JsonWriter json,
        string name,
        string state,
        bool leaf,
        Action? children,
        int checksumErrors = 0
    )
    {
        json.WriteStartObject();
        json.WriteString("name"u8, name);
        json.WriteString("state"u8, state);
        json.WriteString("msg"u8, state == "FAULTED" ? "too many errors" : "");
        json.WriteNumber("read"u8, 0);
        json.WriteNumber("write"u8, state == "FAULTED" ? 12 : 0);
        json.WriteNumber("cksum"u8, checksumErrors);
        json.WriteFlag("leaf"u8, leaf);
        if (children is not null)
        {
            json.WriteStartArray("children"u8);
            children();
            json.WriteEndArray();
        }

        json.WriteEndObject();
    }

    private static string FormatNvmeReport(VirtualDisk disk) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"\nSMART/Health Information (NVMe Log 0x02)\nCritical Warning:    {(disk.Health == "PASSED" ? "0x00" : "0x04")}\n"
                + $"Temperature:    {disk.Temperature} Celsius\nPercentage Used:    {100 - (disk.Wearout ?? 100)}%\n"
                + $"Power On Hours:    {disk.PowerOnHours}\nMedia and Data Integrity Errors:    {disk.ReallocatedSectors}\n"
        );

    private static string Format(int value) => value.ToString(CultureInfo.InvariantCulture);
}
