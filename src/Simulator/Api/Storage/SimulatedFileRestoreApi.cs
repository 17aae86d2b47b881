using System.Buffers.Text;
using System.Text;
using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Single-file restore from Proxmox Backup Server storages.</summary>
internal static class SimulatedFileRestoreApi
{
    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var backup = FindBackup(call);
        var tree = new BackupFileTree(backup);
        var path = DecodePath(call);
        if (path.Length > 0 && tree.Find(path) is not { Type: "d" or "v" })
        {
            throw PveException.Failed($"failed to lookup '{path}'");
        }

        json.WriteObjectArray(tree.List(path), entry =>
        {
            // Only the paths inside a container's archive lack the leading slash.
            var prefix = path.Length == 0 || backup.Format == "pbs-vm" ? "/" : "";
            json.WriteBase64String("filepath"u8, Encoding.UTF8.GetBytes(prefix + entry.Path));
            json.WriteString("text"u8, entry.Path[(entry.Path.LastIndexOf('/') + 1)..]);
            json.WriteString("type"u8, entry.Type);
            json.WriteNumber("leaf"u8, entry.Type is "d" or "v" ? 0 : 1);
            if (entry.Content is { } content)
            {
                json.WriteNumber("size"u8, content.Length);
                json.WriteNumber("mtime"u8, backup.Created.ToUnixTimeSeconds());
            }
            else if (path.Length == 0)
            {
                json.WriteNumber("size"u8, backup.Size);
            }
        });
    }

    public static void Download(ApiCall call, Utf8JsonWriter _)
    {
        var backup = FindBackup(call);
        var tree = new BackupFileTree(backup);
        // Proxmox responds before its worker extracts anything, so a failed extraction is an empty success.
        call.Download =
            backup.Verification != "failed" && tree.Find(DecodePath(call)) is { } entry ? tree.Extract(entry) : [];
    }

    private static VirtualStorageVolume FindBackup(ApiCall call)
    {
        var storage = call.Cluster.GetStorageOn(call.Node, call.Path["storage"]);
        var volumeId = GetVolumeId(storage.Id, call.GetRequired("volume"));
        var backup = storage.Find(volumeId, call.Node);
        var storagePath = "/storage/" + storage.Id;
        if (!call.Permissions.Has(storagePath, Privileges.From("Datastore.Allocate")))
        {
            call.Permissions.Require(storagePath, "Datastore.AllocateSpace");
            if (backup?.VmId is { } vmid && !call.Permissions.HasAnyOnGuest(vmid, Privileges.From("VM.Backup")))
            {
                throw EffectivePermissions.Denied($"/vms/{vmid}", "VM.Backup");
            }
        }

        if (storage.Type != "pbs")
        {
            throw PveException.InvalidParameter("storage", "Only PBS storages supported for file-restore.");
        }

        if (!storage.IsActiveOn(call.Node))
        {
            throw PveException.Failed("client error (Connect)");
        }

        return backup ?? throw PveException.Failed($"snapshot '{volumeId}' does not exist");
    }

    private static string GetVolumeId(string storage, string volume)
    {
        if (volume.Split(':', 2) is [var owner, _] && !owner.Contains('/', StringComparison.Ordinal))
        {
            return owner == storage
                ? volume
                : throw PveException.InvalidParameter("volume", $"storage ID mismatch ({owner} != {storage}).");
        }

        return volume.StartsWith("backup/", StringComparison.Ordinal)
            ? $"{storage}:{volume}"
            : $"{storage}:backup/{volume}";
    }

    private static string DecodePath(ApiCall call)
    {
        var path = call.GetRequired("filepath");
        if (path == "/")
        {
            return "";
        }

        return Base64.IsValid(path)
            ? Encoding.UTF8.GetString(Convert.FromBase64String(path)).Trim('/')
            : throw PveException.Failed($"Failed base64-decoding path '{path}'");
    }
}
