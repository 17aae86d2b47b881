using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>The status of the storages on a node.</summary>
internal static class StorageApi
{
    private static readonly Privileges StorageAudit = Privileges.From("Datastore.Audit", "Datastore.AllocateSpace");

    private static readonly TimeSpan OfflineMountDelay = TimeSpan.FromSeconds(2);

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
        json.WriteNumber("avail"u8, Math.Max(0, total - used - storage.Reserved));
    }
}
