using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>/cluster/resources: all resources, as of the last ten-second status update.</summary>
internal static class ResourcesApi
{
    private static readonly Privileges VmAudit = Privileges.From("VM.Audit");
    private static readonly Privileges SysAudit = Privileges.From("Sys.Audit");
    private static readonly Privileges PoolAudit = Privileges.From("Pool.Audit");
    private static readonly Privileges StorageAudit = Privileges.From("Datastore.Audit", "Datastore.AllocateSpace");

    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var view = call.Cluster.Status.GetViewFrom(call.LocalNode);
        var type = call.GetOptional("type");
        json.WriteStartArray();
        if (type is null)
        {
            WritePools(call, json);
        }

        if (type is null or "vm")
        {
            WriteGuests(call, view, json);
        }

        if (type is null or "node")
        {
            WriteNodes(call, view, json);
        }

        if (type is null or "storage")
        {
            WriteStorages(call, view, json);
        }

        if (type is null or "sdn" && call.MajorVersion >= 8)
        {
            WriteNetworks(call, json);
        }

        json.WriteEndArray();
    }

    private static void WritePools(ApiCall call, Utf8JsonWriter json)
    {
        foreach (var pool in call.Cluster.Pools.Keys)
        {
            if (call.Permissions.HasAny("/pool/" + pool, PoolAudit))
            {
                json.WriteStartObject();
                json.WriteString("id"u8, "/pool/" + pool);
                json.WriteString("pool"u8, pool);
                json.WriteString("type"u8, "pool");
                json.WriteEndObject();
            }
        }
    }

    private static void WriteGuests(ApiCall call, CachedView view, Utf8JsonWriter json)
    {
        foreach (var row in view.Guests)
        {
            if (call.Permissions.HasAnyOnGuest(row.Guest.VmId, VmAudit))
            {
                WriteGuest(call.Cluster, row, json);
            }
        }
    }

    private static void WriteGuest(VirtualCluster cluster, in VirtualGuestRow row, Utf8JsonWriter json)
    {
        var guest = row.Guest;
        Span<char> id = stackalloc char[24];
        id.TryWrite(CultureInfo.InvariantCulture, $"{guest.TypeName}/{guest.VmId}", out var length);
        json.WriteStartObject();
        json.WriteString("id"u8, id[..length]);
        json.WriteString("type"u8, guest.TypeName);
        json.WriteNumber("vmid"u8, guest.VmId);
        json.WriteString("node"u8, row.Node);
        json.WriteString("status"u8, row.Status);
        json.WriteOptionalString("pool"u8, guest.Pool);
        json.WriteOptionalString("lock"u8, row.Lock);
        if (cluster.Ha.Resources.Count > 0 && cluster.Ha.Resources.TryGetValue(guest.Sid, out var ha))
        {
            json.WriteString("hastate"u8, ha.State);
        }

        if (row.HasData)
        {
            json.WriteString("name"u8, row.Name);
            json.WriteOptionalString("tags"u8, guest.Tags);
            json.WriteFlag("template"u8, row.Template);
            json.WriteNumber("maxcpu"u8, row.Cpus);
            json.WriteNumber("maxmem"u8, row.MaxMemory);
            json.WriteNumber("maxdisk"u8, cluster.Volumes.LimitToPool(guest, row.MaxDisk, row.Sample.Disk));
            json.WriteRounded("cpu"u8, row.Sample.Cpu);
            json.WriteNumber("mem"u8, row.Sample.Memory);
            if (cluster.Release.Major >= 9)
            {
                json.WriteNumber("memhost"u8, row.Sample.MemoryHost);
            }

            json.WriteNumber("disk"u8, row.Sample.Disk);
            json.WriteNumber("uptime"u8, row.Sample.Uptime);
            json.WriteNumber("netin"u8, row.Sample.NetIn);
            json.WriteNumber("netout"u8, row.Sample.NetOut);
            json.WriteNumber("diskread"u8, row.Sample.DiskRead);
            json.WriteNumber("diskwrite"u8, row.Sample.DiskWrite);
        }

        json.WriteEndObject();
    }

    private static void WriteNodes(ApiCall call, CachedView view, Utf8JsonWriter json)
    {
        foreach (var row in view.Nodes)
        {
            json.WriteStartObject();
            NodesApi.WriteRow(call, row, json, call.Permissions.Has("/nodes/" + row.Node.Name, SysAudit));
            json.WriteNumber("cgroup-mode"u8, 2);
            if (call.MajorVersion >= 8 && call.Cluster.Ha.Resources.Count > 0)
            {
                json.WriteString("hastate"u8, call.Cluster.HaController.GetCrmNodeState(row.Node));
            }

            json.WriteEndObject();
        }
    }

    private static void WriteStorages(ApiCall call, CachedView view, Utf8JsonWriter json)
    {
        foreach (var row in view.Storages)
        {
            var storage = row.Storage;
            if (!call.Permissions.HasAny("/storage/" + storage.Id, StorageAudit))
            {
                continue;
            }

            json.WriteStartObject();
            json.WriteString("id"u8, $"storage/{row.Node}/{storage.Id}");
            json.WriteString("type"u8, "storage");
            json.WriteString("storage"u8, storage.Id);
            json.WriteString("node"u8, row.Node);
            json.WriteString("status"u8, row.Available ? "available" : "unknown");
            json.WriteFlag("shared"u8, storage.Shared);
            json.WriteString("plugintype"u8, storage.Type);
            json.WriteString("content"u8, storage.Content);
            if (row.Available)
            {
                json.WriteNumber("disk"u8, row.Used);
                json.WriteNumber("maxdisk"u8, row.Total);
            }

            json.WriteEndObject();
        }
    }

    private static void WriteNetworks(ApiCall call, Utf8JsonWriter json)
    {
        foreach (var node in call.Cluster.Nodes.Values)
        {
            if (
                !call.Permissions.HasAny("/sdn/zones/localnetwork", Privileges.From("SDN.Audit", "SDN.Use"))
                || !node.IsResponding
            )
            {
                continue;
            }

            json.WriteStartObject();
            if (call.MajorVersion >= 9)
            {
                json.WriteString("id"u8, $"network/{node.Name}/zone/localnetwork");
                json.WriteString("type"u8, "network");
                json.WriteString("network"u8, "localnetwork");
                json.WriteString("network-type"u8, "zone");
                json.WriteString("zone-type"u8, "simple");
            }
            else
            {
                json.WriteString("id"u8, $"sdn/{node.Name}/localnetwork");
                json.WriteString("type"u8, "sdn");
                json.WriteString("sdn"u8, "localnetwork");
            }

            json.WriteString("node"u8, node.Name);
            json.WriteString("status"u8, "ok");
            json.WriteEndObject();
        }
    }
}
