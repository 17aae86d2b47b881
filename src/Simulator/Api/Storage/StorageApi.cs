using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine.Storage;

namespace Jarvis.Simulator.Api.Storage;

/// <summary>Storage configuration and per-node storage status.</summary>
internal static class StorageApi
{
    private static readonly Privileges StorageAudit = Privileges.From("Datastore.Audit", "Datastore.AllocateSpace");

    private static readonly TimeSpan OfflineMountDelay = TimeSpan.FromSeconds(2);

    public static void ListConfigurations(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(
            call.Cluster.Storages.Values.Where(s =>
                call.Permissions.HasAny("/storage/" + s.Id, StorageAudit)
                && (call.GetOptional("type") is not { } type || s.Type == type)
            ),
            storage => WriteConfiguration(storage, json)
        );

    public static void ReadConfiguration(ApiCall call, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        WriteConfiguration(call.Cluster.GetStorage(call.Path["storage"]), json);
        json.WriteEndObject();
    }

    /// <summary>Only the backup retention and the limit of protected backups can be changed.</summary>
    public static void Update(ApiCall call, Utf8JsonWriter json)
    {
        call.Cluster.Quorum.Require(call.LocalNode);
        var storage = call.Cluster.GetStorage(call.Path["storage"]);
        foreach (var key in (string[])["prune-backups", "max-protected-backups"])
        {
            if (call.GetOptional(key) is { } value)
            {
                storage.Settings = new Dictionary<string, string>(storage.Settings) { [key] = value };
            }
        }

        json.WriteStartObject();
        json.WriteString("storage"u8, storage.Id);
        json.WriteString("type"u8, storage.Type);
        json.WriteEndObject();
    }

    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var node = call.LiveNode.Name;
        var contents = call.GetList("content");
        call.Delay = call.Cluster.Storages.Values.Any(s =>
            s.Type is "nfs" or "cifs" && s.Enabled && s.IsConfiguredOn(node) && !s.IsActiveOn(node)
        )
            ? OfflineMountDelay
            : TimeSpan.Zero;
        json.WriteObjectArray(
            call.Cluster.Storages.Values.Where(s =>
                s.IsConfiguredOn(node)
                && call.Permissions.HasAny("/storage/" + s.Id, StorageAudit)
                && (!call.GetFlag("enabled") || s.Enabled)
                && (call.GetOptional("storage") is not { } id || s.Id == id)
                && (call.GetOptional("target") is not { } target || (s.Shared && s.IsConfiguredOn(target)))
                && (contents.Length == 0 || Array.Exists(contents, s.SupportsContent))
            ),
            storage =>
            {
                json.WriteString("storage"u8, storage.Id);
                WriteStatus(call, storage, node, json);
                if (storage.IsActiveOn(node) && storage.TotalOn(node) > 0)
                {
                    json.WriteRounded(
                        "used_fraction"u8,
                        (double)storage.UsedOn(node, call.Cluster.Now) / storage.TotalOn(node)
                    );
                }

                if (call.GetFlag("format"))
                {
                    json.WriteStartObject("formats"u8);
                    json.WriteString("default"u8, "raw");
                    json.WriteStringArray("supported"u8, storage.IsFile ? ["qcow2", "raw", "vmdk"] : ["raw"]);
                    json.WriteEndObject();
                }
            }
        );
    }

    public static void Status(ApiCall call, Utf8JsonWriter json)
    {
        var storage = call.Cluster.GetStorageOn(call.Node, call.Path["storage"]);
        json.WriteStartObject();
        WriteStatus(call, storage, call.Node, json);
        json.WriteEndObject();
    }

    private static void WriteStatus(ApiCall call, VirtualStorage storage, string node, Utf8JsonWriter json)
    {
        var active = storage.IsActiveOn(node);
        var (total, used) = active ? (storage.TotalOn(node), storage.UsedOn(node, call.Cluster.Now)) : (0, 0);
        json.WriteString("type"u8, storage.Type);
        json.WriteString("content"u8, storage.Content);
        json.WriteFlag("active"u8, active);
        json.WriteFlag("enabled"u8, storage.Enabled);
        json.WriteFlag("shared"u8, storage.Shared);
        json.WriteNumber("total"u8, total);
        json.WriteNumber("used"u8, used);
        json.WriteNumber("avail"u8, total - used);
    }

    private static void WriteConfiguration(VirtualStorage storage, Utf8JsonWriter json)
    {
        json.WriteString("storage"u8, storage.Id);
        json.WriteString("type"u8, storage.Type);
        json.WriteString("content"u8, storage.Content);
        json.WriteString("digest"u8, storage.Digest);
        if (storage.Shared)
        {
            json.WriteNumber("shared"u8, 1);
        }

        if (!storage.Enabled)
        {
            json.WriteNumber("disable"u8, 1);
        }

        if (storage.Nodes.Count > 0)
        {
            json.WriteString("nodes"u8, string.Join(',', storage.Nodes));
        }

        foreach (var (key, value) in storage.Settings)
        {
            if (key == "max-protected-backups")
            {
                json.WriteNumber(key, storage.MaxProtectedBackups!.Value);
            }
            else
            {
                json.WriteString(key, value);
            }
        }
    }
}
