using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>The storage configuration. Every server, path and pool is assumed to exist.</summary>
internal static class StorageConfigApi
{
    private const long DefaultCapacity = 1000 * ByteSizes.GiB;
    private const string CreateFailed = "create storage failed: ";
    private const string UpdateFailed = "update storage failed: ";

    private static readonly Privileges Audit = Privileges.From("Datastore.Audit", "Datastore.AllocateSpace");

    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var all = GetAll(call);
        var visible = all.Where(s =>
            call.Permissions.HasAny("/storage/" + s["storage"], Audit)
            && (call.GetOptional("type") ?? s["type"]) == s["type"]
        );
        json.WriteSections(visible, all.Digest);
    }

    public static void Read(ApiCall call, Utf8JsonWriter json) =>
        json.WriteSection(ToSection(call.Cluster.GetStorage(call.Path["storage"])), GetAll(call).Digest);

    public static void Add(ApiCall call, Utf8JsonWriter json)
    {
        var id = call.GetRequired("storage");
        var type = StorageType.Get(call.GetRequired("type"));
        var section = call.ApplyTo([]);
        if (type.Name is "nfs" or "cifs")
        {
            section.TryAdd("path", "/mnt/pve/" + id);
        }
        else if (type.Name == "zfspool")
        {
            section.TryAdd("mountpoint", "/" + section.Get("pool"));
        }

        var missing = type.Fixed.FirstOrDefault(key => !section.ContainsKey(key));
        var error = section switch
        {
            _ when FindUnexpectedOption(call, type) is { } unexpected => unexpected,
            _ when missing is not null => $"missing value for required option '{missing}'",
            _ when call.Edit(GetAll(call)).Find("storage", id) is not null =>
                $"{CreateFailed}storage ID '{id}' already defined",
            _ when type.Name == "pbs" && !section.ContainsKey("password") && !call.GetFlag("disable") =>
                $"{CreateFailed}{id}: error fetching datastores - 401 Unauthorized",
            _ => null,
        };
        if (error is not null)
        {
            throw PveException.Failed(error);
        }

        if (type.Name is "dir" or "btrfs")
        {
            section["path"] = '/' + string.Join('/', section["path"].Split('/').Where(s => s is not ("" or ".")));
        }

        // Removing a storage leaves its data, so the same definition finds the volumes again.
        var storage = call.Cluster.RemovedStorages.FindLast(s =>
            s.Id == id
            && s.Type == type.Name
            && type.Fixed.All(key => s.Settings.GetValueOrDefault(key) == section[key])
        )
            ?? new()
            {
                Id = id,
                Type = type.Name,
                Content = "",
                Shared = false,
                Key = Noise.Key(call.Cluster.Seed, "storage" + id),
                Origin = call.Cluster.Now,
            };
        storage.Password = null;
        Save(call, storage, section);
        call.Cluster.Add(storage);
        Finish(call, storage, json);
    }

    public static void Update(ApiCall call, Utf8JsonWriter json)
    {
        var id = call.Path["storage"];
        var section = call.Edit(GetAll(call), UpdateFailed).Find("storage", id)
            ?? throw PveException.Failed($"{UpdateFailed}storage '{id}' does not exist");
        var type = StorageType.Get(section["type"]);
        var error = type.Fixed.FirstOrDefault(call.Arguments.ContainsKey) is { } key
            ? $"can't change value of fixed parameter '{key}'"
            : FindUnexpectedOption(call, type) ?? call.FindDeleteError(type.Fixed, type.Optional);
        if (error is not null)
        {
            throw PveException.Failed(UpdateFailed + error);
        }

        var storage = call.Cluster.Storages[id];
        Save(call, storage, call.ApplyTo(section), UpdateFailed);
        Finish(call, storage, json);
    }

    /// <summary>Like Proxmox, this does not check whether a guest or a job uses the storage.</summary>
    public static void Remove(ApiCall call, Utf8JsonWriter json)
    {
        var id = call.Path["storage"];
        if (call.Edit(GetAll(call)).Find("storage", id) is null)
        {
            throw PveException.Failed($"delete storage failed: storage '{id}' does not exist");
        }

        call.Cluster.Remove(call.Cluster.Storages[id]);
        call.Context.Access.RevokeAll("/storage/" + id);
        call.Cluster.Status.RefreshStorages();
    }

    private static ConfigList GetAll(ApiCall call) => [.. call.Cluster.Storages.Values.Select(ToSection)];

    private static string? FindUnexpectedOption(ApiCall call, StorageType type) =>
        call.GetOptions().Keys.Except(["storage", "type", .. type.Fixed, .. type.Optional]).FirstOrDefault() is { } key
            ? $"unexpected property '{key}'"
            : null;

    private static ConfigSection ToSection(VirtualStorage storage)
    {
        var section = new ConfigSection(storage.Settings)
        {
            ["storage"] = storage.Id,
            ["type"] = storage.Type,
            ["content"] = storage.Content,
        };
        section.Set("nodes", string.Join(',', storage.Nodes));
        section.Set("disable", storage.Enabled ? null : "1");
        section.Set("shared", storage.Shared ? "1" : section.Get("shared"));
        return section;
    }

    private static void Save(ApiCall call, VirtualStorage storage, ConfigSection section, string errorPrefix = "")
    {
        var type = StorageType.Get(storage.Type);

        // Proxmox returns these lists in any order, and drops a content type that the storage does not support.
        var content = call.Arguments.ContainsKey("content")
            ? string.Join(',', call.GetList("content").Intersect(type.Content).Order(StringComparer.Ordinal))
            : section.Get("content") ?? type.DefaultContent;
        if (content.Length == 0 && !type.Content.Contains("none"))
        {
            throw PveException.Failed(errorPrefix + "storage does not support content type 'none'");
        }

        storage.Content = content.Length == 0 ? "none" : content;
        storage.Nodes = call.Arguments.ContainsKey("nodes")
            ? [.. call.GetList("nodes").Distinct().Order(StringComparer.Ordinal)]
            : section.Get("nodes")?.Split(',') ?? [];
        storage.Enabled = section.Get("disable") != "1";
        storage.Shared = type.IsShared || section.Get("shared") == "1";
        storage.Password = call.GetList("delete").Contains("password")
            ? null
            : call.GetOptional("password") ?? storage.Password;
        storage.Settings = section
            .Where(o => o.Key is not ("storage" or "type" or "content" or "nodes" or "disable" or "password"))
            .ToDictionary();
        var capacity = storage.Total.Values.DefaultIfEmpty(DefaultCapacity).Max();
        foreach (var node in storage.Shared ? [""] : call.Cluster.Nodes.Keys.Where(storage.IsConfiguredOn))
        {
            storage.Total.TryAdd(node, capacity);
        }
    }

    private static void Finish(ApiCall call, VirtualStorage storage, Utf8JsonWriter json)
    {
        call.Cluster.Status.RefreshStorages();
        json.WriteSection(new() { ["storage"] = storage.Id, ["type"] = storage.Type }, null);
    }
}
