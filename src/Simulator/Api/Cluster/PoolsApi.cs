using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Resource pools.</summary>
internal static class PoolsApi
{
    private static readonly Privileges Audit = Privileges.From("Pool.Audit");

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
        json.WriteString("poolid"u8, pool.Id);
        json.WriteOptionalString("comment"u8, pool.Comment);
        WriteMembers(call, pool, json);
        json.WriteEndObject();
    }

    public static void Add(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        var id = call.GetRequired("poolid");
        var parent = id[..Math.Max(0, id.LastIndexOf('/'))];
        if (parent.Length > 0 && call.Cluster.Release < new Version(8, 1))
        {
            throw PveException.InvalidParameter(
                "poolid",
                $"invalid format - pool name '{id}' contains invalid characters"
            );
        }

        if (call.Cluster.Pools.ContainsKey(id))
        {
            throw PveException.Failed($"create pool failed: pool '{id}' already exists");
        }

        if (parent.Length > 0 && !call.Cluster.Pools.ContainsKey(parent))
        {
            throw PveException.Failed($"create pool failed: parent '{parent}' of pool '{id}' does not exist");
        }

        call.Cluster.Add(new VirtualPool { Id = id, Comment = call.GetOptional("comment") ?? "" });
    }

    public static void Remove(ApiCall call, Utf8JsonWriter json)
    {
        var pool = GetForChange(call, "delete pool failed");
        string[] contents =
        [
            .. call
                .Cluster.Pools.Keys.Where(id => id.StartsWith(pool.Id + "/", StringComparison.Ordinal))
                .Select(id => $"pool '{id}'"),
            .. call.Cluster.Guests.Values.Where(g => g.Pool == pool.Id).Select(g => $"VM {g.VmId}"),
            .. pool.Storages.Select(id => $"storage '{id}'"),
        ];
        if (contents.Length > 0)
        {
            throw PveException.Failed($"delete pool failed: pool '{pool.Id}' is not empty (contains {contents[0]})");
        }

        call.Cluster.Remove(pool);
        call.Context.Access.RevokeAll("/pool/" + pool.Id);
    }

    /// <summary>As in Proxmox, adding a guest or storage that does not exist succeeds, and lists no member.</summary>
    public static void Update(ApiCall call, Utf8JsonWriter json)
    {
        var pool = GetForChange(call, "update pools failed");
        var remove = call.GetFlag("delete");
        var guests = call.GetList("vms").Select(vmid => CheckGuest(call, pool, vmid)).OfType<VirtualGuest>().ToList();
        foreach (var storage in call.GetList("storage"))
        {
            call.Permissions.RequireAny("/storage/" + storage, "Permissions.Modify", "Datastore.Allocate");
            RequireChange($"Storage '{storage}'", pool.Storages.Contains(storage), remove);
        }

        pool.Comment = call.GetOptional("comment") ?? pool.Comment;
        guests.ForEach(guest => guest.Pool = remove ? null : pool.Id);
        foreach (var storage in call.GetList("storage").Where(call.Cluster.Storages.ContainsKey))
        {
            _ = remove ? pool.Storages.Remove(storage) : pool.Storages.Add(storage);
        }
    }

    private static VirtualPool GetForChange(ApiCall call, string failure)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        var id = call.GetRequired("poolid");
        return call.Cluster.Pools.GetValueOrDefault(id)
            ?? throw PveException.Failed($"{failure}: pool '{id}' does not exist");
    }

    private static VirtualGuest? CheckGuest(ApiCall call, VirtualPool pool, string vmid)
    {
        if (EndpointParameter.ForPath("vmid").Validate([vmid]) is { } error)
        {
            throw PveException.InvalidParameter("vms", error);
        }

        var guest = call.Cluster.FindGuest(int.Parse(vmid, CultureInfo.InvariantCulture));
        call.Permissions.RequireAny("/vms/" + vmid, "Permissions.Modify", "VM.Allocate");
        RequireChange("VM " + vmid, guest?.Pool == pool.Id, call.GetFlag("delete"));
        if (guest?.Pool is { } other && other != pool.Id)
        {
            if (!call.GetFlag("allow-move"))
            {
                throw PveException.Failed(
                    $"update pools failed: VM {vmid} belongs already to pool '{other}' and 'allow-move' is not set"
                );
            }

            call.Permissions.Require("/pool/" + other, "Pool.Allocate");
        }

        return guest;
    }

    private static void RequireChange(string member, bool isMember, bool remove)
    {
        if (isMember != remove)
        {
            throw PveException.Failed($"update pools failed: {member} is {(remove ? "not" : "already")} a pool member");
        }
    }

    private static void WriteMembers(ApiCall call, VirtualPool pool, Utf8JsonWriter json)
    {
        var type = call.GetOptional("type");
        json.WriteStartArray("members"u8);
        foreach (
            var guest in call.Cluster.Guests.Values.Where(g => g.Pool == pool.Id && (type ?? g.TypeName) == g.TypeName)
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

        foreach (var storage in pool.Storages.Where(_ => type is null or "storage").Select(call.Cluster.GetStorage))
        {
            var node = storage.IsConfiguredOn(call.LocalNode) ? call.LocalNode : storage.Nodes[0];
            json.WriteStartObject();
            json.WriteString("id"u8, $"storage/{node}/{storage.Id}");
            json.WriteString("type"u8, "storage");
            json.WriteString("storage"u8, storage.Id);
            json.WriteString("node"u8, node);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }
}
