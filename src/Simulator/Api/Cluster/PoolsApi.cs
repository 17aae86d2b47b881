using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Engine.Guests;

namespace Jarvis.Simulator.Api.Cluster;

/// <summary>Resource pools.</summary>
internal static class PoolsApi
{
    private static readonly Privileges Audit = Privileges.From("Pool.Audit");
    private static readonly Privileges VmAudit = Privileges.From("VM.Audit");

    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var poolId = call.GetOptional("poolid");
        if (poolId is not null)
        {
            call.Permissions.RequireAny("/pool/" + call.Cluster.GetPool(poolId).Id, "Pool.Audit");
        }

        json.WriteObjectArray(
            call.Cluster.Pools.Values.Where(p =>
                (poolId is null || p.Id == poolId) && call.Permissions.HasAny("/pool/" + p.Id, Audit)
            ),
            pool =>
            {
                json.WriteString("poolid"u8, pool.Id);
                json.WriteOptionalString("comment"u8, pool.Comment);
                if (poolId is not null)
                {
                    WriteMembers(call, pool, json);
                }
            }
        );
    }

    public static void Read(ApiCall call, Utf8JsonWriter json)
    {
        var pool = call.Cluster.GetPool(call.Path["poolid"]);
        json.WriteStartObject();
        json.WriteOptionalString("comment"u8, pool.Comment);
        WriteMembers(call, pool, json);
        json.WriteEndObject();
    }

    public static void Add(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        call.Cluster.CreatePool(call.GetRequired("poolid"), call.GetOptional("comment") ?? "");
    }

    public static void Remove(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        call.Cluster.DeletePool(call.Path["poolid"]);
    }

    public static void Update(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        var pool = call.Cluster.GetPool(call.Path["poolid"]);
        pool.Comment = call.GetOptional("comment") ?? pool.Comment;
        var remove = call.GetFlag("delete");
        foreach (var text in call.GetList("vms"))
        {
            var guest = int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
                ? call.Cluster.FindGuest(vmid)
                : null;
            if (guest is null)
            {
                throw PveException.Failed($"VM {text} does not exist");
            }

            call.Permissions.RequireAny($"/vms/{guest.VmId}", "Permissions.Modify", "VM.Allocate");
            UpdateMembership(call, pool, guest, remove);
        }

        foreach (var storage in call.GetList("storage").Select(s => call.Cluster.GetStorage(s).Id))
        {
            call.Permissions.RequireAny("/storage/" + storage, "Permissions.Modify", "Datastore.Allocate");
            _ = remove ? pool.Storages.Remove(storage) : pool.Storages.Add(storage);
        }
    }

    private static void UpdateMembership(ApiCall call, VirtualPool pool, VirtualGuest guest, bool remove)
    {
        if (remove)
        {
            guest.Pool =
                guest.Pool == pool.Id ? null : throw PveException.Failed($"VM {guest.VmId} is not a pool member");
            return;
        }

        if (guest.Pool is { } other && other != pool.Id && !call.GetFlag("allow-move"))
        {
            throw PveException.Failed($"VM {guest.VmId} belongs already to pool '{other}' and 'allow-move' is not set");
        }

        guest.Pool = pool.Id;
    }

    private static void WriteMembers(ApiCall call, VirtualPool pool, Utf8JsonWriter json)
    {
        var type = call.GetOptional("type");
        json.WriteStartArray("members"u8);
        foreach (
            var guest in call.Cluster.Guests.Values.Where(g =>
                g.Pool == pool.Id
                && (type is null || type == g.TypeName)
                && call.Permissions.HasAnyOnGuest(g.VmId, VmAudit)
            )
        )
        {
            json.WriteStartObject();
            json.WriteString("id"u8, $"{guest.TypeName}/{guest.VmId}");
            json.WriteString("type"u8, guest.TypeName);
            json.WriteNumber("vmid"u8, guest.VmId);
            json.WriteString("node"u8, guest.Node);
            json.WriteString("name"u8, guest.Name);
            json.WriteString("status"u8, guest.Status);
            json.WriteEndObject();
        }

        foreach (var storage in pool.Storages.Where(_ => type is null or "storage"))
        {
            foreach (var node in call.Cluster.Nodes.Keys.Where(call.Cluster.GetStorage(storage).IsConfiguredOn))
            {
                json.WriteStartObject();
                json.WriteString("id"u8, $"storage/{node}/{storage}");
                json.WriteString("type"u8, "storage");
                json.WriteString("storage"u8, storage);
                json.WriteString("node"u8, node);
                json.WriteEndObject();
            }
        }

        json.WriteEndArray();
    }
}
