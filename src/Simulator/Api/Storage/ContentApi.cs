using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Storage content: disk volumes, ISO images, templates and backups.</summary>
internal static class ContentApi
{
    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var storage = GetActiveStorage(call);
        var content = call.GetOptional("content");
        var vmid = call.GetInt("vmid");
        json.WriteObjectArray(
            storage
                .GetVolumesOn(call.Node)
                .Where(v =>
                    (content is null || v.Content == content)
                    && (vmid is null || v.VmId == vmid)
                    && CanRead(call, storage, v)
                ),
            volume =>
            {
                json.WriteString("volid"u8, volume.VolId);
                json.WriteString("content"u8, volume.Content);
                Write(volume, json);
            }
        );
    }

    public static void Read(ApiCall call, Utf8JsonWriter json)
    {
        var volume = Find(call);
        if (!CanRead(call, call.Cluster.GetStorage(call.Path["storage"]), volume))
        {
            throw EffectivePermissions.Denied("/storage/" + call.Path["storage"], "Datastore.AllocateSpace");
        }

        json.WriteStartObject();
        json.WriteString("path"u8, "/dev/" + volume.VolId.Replace(':', '/'));
        Write(volume, json);
        json.WriteEndObject();
    }

    public static void Update(ApiCall call, Utf8JsonWriter json)
    {
        var storagePath = "/storage/" + call.Path["storage"];
        var volume = call.Cluster.GetStorageOn(call.Node, call.Path["storage"]).Find(VolumeId(call), call.Node);
        var mayChangeBackup =
            volume is { Content: "backup", VmId: { } owner }
            && call.Permissions.Has(storagePath, Privileges.From("Datastore.AllocateSpace"))
            && call.Permissions.HasAnyOnGuest(owner, Privileges.From("VM.Backup"));
        if (!mayChangeBackup)
        {
            call.Permissions.Require(storagePath, "Datastore.Allocate");
        }

        call.Cluster.Volumes.Update(
            call.Node,
            call.Path["storage"],
            VolumeId(call),
            call.GetOptional("notes"),
            call.Arguments.ContainsKey("protected") ? call.GetFlag("protected") : null,
            call.Permissions.Has(storagePath, Privileges.From("Datastore.Allocate"))
        );
    }

    public static void Remove(ApiCall call, Utf8JsonWriter json)
    {
        var storage = call.Path["storage"];
        var id = VolumeId(call);
        var volume = call.Cluster.GetStorageOn(call.Node, storage).Find(id, call.Node);
        var backup =
            volume is { Content: "backup", VmId: { } owner }
            && call.Permissions.HasAnyOnGuest(owner, Privileges.From("VM.Backup"));
        call.Permissions.Require("/storage/" + storage, backup ? "Datastore.AllocateSpace" : "Datastore.Allocate");
        json.WriteStringValue(call.Cluster.Volumes.Delete(call.Node, storage, id, call.User));
    }

    public static void Upload(ApiCall call, Utf8JsonWriter json)
    {
        var name = GetFileName(call);
        var file = (call.GetOptional(MultipartUpload.SizeArgument) ?? "0").Split(' ');
        var size = long.Parse(file[0], CultureInfo.InvariantCulture);
        var expected = call.GetOptional("checksum");
        var checksumError =
            file is [_, { Length: > 0 } actual] && !actual.Equals(expected, StringComparison.OrdinalIgnoreCase)
                ? $"checksum mismatch: got '{actual}' != expect '{expected}'"
                : null;
        json.WriteStringValue(
            call.Cluster.Volumes.StoreUpload(
                call.Node,
                call.Path["storage"],
                call.GetRequired("content"),
                name,
                size,
                checksumError,
                call.User
            )
        );
    }

    public static void Download(ApiCall call, Utf8JsonWriter json)
    {
        if (
            !Uri.TryCreate(call.GetRequired("url"), UriKind.Absolute, out var url)
            || url.Scheme is not ("http" or "https")
        )
        {
            throw PveException.InvalidParameter("url", "value does not match the regex pattern");
        }

        if (call.Arguments.ContainsKey("checksum") != call.Arguments.ContainsKey("checksum-algorithm"))
        {
            var (missing, given) = call.Arguments.ContainsKey("checksum")
                ? ("checksum-algorithm", "checksum")
                : ("checksum", "checksum-algorithm");
            throw PveException.InvalidParameter(missing, $"missing property - '{given}' requires this property");
        }

        json.WriteStringValue(
            call.Cluster.Volumes.Download(
                call.Node,
                call.Path["storage"],
                call.GetRequired("content"),
                GetFileName(call),
                url,
                call.User
            )
        );
    }

    public static void PrunePlan(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(PreviewPrune(call), entry =>
        {
            json.WriteString("volid"u8, entry.Volume.VolId);
            json.WriteString("mark"u8, entry.Mark);
            json.WriteString("type"u8, entry.Volume.Subtype);
            json.WriteNumber("ctime"u8, entry.Volume.Created.ToUnixTimeSeconds());
            if (entry.Volume.VmId is { } vmid)
            {
                json.WriteNumber("vmid"u8, vmid);
            }
        });

    public static void Prune(ApiCall call, Utf8JsonWriter json)
    {
        call.Permissions.Require("/storage/" + call.Path["storage"], "Datastore.AllocateSpace");
        call.Cluster.Quorum.Require(call.Node);
        var volumesToRemove = PreviewPrune(call).Where(p => p.Mark == "remove").Select(p => p.Volume).ToArray();
        var storage = call.Cluster.GetStorage(call.Path["storage"]);
        json.WriteStringValue(call.Cluster.Tasks.Launch(call.LiveNode, "prunebackups", storage.Id, call.User, run =>
            {
                foreach (var volume in volumesToRemove)
                {
                    storage.Remove(volume);
                    run.Log($"removed backup '{volume.VolId}'");
                }

                run.Complete();
            }));
    }

    private static IReadOnlyList<(VirtualStorageVolume Volume, string Mark)> PreviewPrune(ApiCall call) =>
        call.Cluster.Backups.PreviewPrune(
            call.Node,
            call.Path["storage"],
            call.GetOptional("prune-backups") ?? "keep-all=1",
            call.GetInt("vmid"),
            call.GetOptional("type")
        );

    private static VirtualStorage GetActiveStorage(ApiCall call)
    {
        var storage = call.Cluster.GetStorageOn(call.Node, call.Path["storage"]);
        return storage.IsActiveOn(call.Node)
            ? storage
            : throw PveException.Failed($"storage '{storage.Id}' is not online");
    }

    private static string VolumeId(ApiCall call)
    {
        var volume = call.Path["volume"];
        return volume.Contains(':', StringComparison.Ordinal) ? volume : $"{call.Path["storage"]}:{volume}";
    }

    private static VirtualStorageVolume Find(ApiCall call) =>
        GetActiveStorage(call).Find(VolumeId(call), call.Node)
        ?? throw PveException.Failed($"volume '{VolumeId(call)}' does not exist");

    private static string GetFileName(ApiCall call)
    {
        var name = call.GetRequired("filename");
        var hasValidExtension = call.GetRequired("content") switch
        {
            "iso" => name.EndsWith(".iso", StringComparison.OrdinalIgnoreCase)
                || name.EndsWith(".img", StringComparison.OrdinalIgnoreCase),
            "vztmpl" => name.Contains(".tar.", StringComparison.Ordinal),
            _ => Path.GetExtension(name) is ".ova" or ".qcow2" or ".raw" or ".vmdk",
        };
        return hasValidExtension && !name.Contains('/', StringComparison.Ordinal) && name.Length is > 0 and <= 255
            ? name
            : throw PveException.InvalidParameter("filename", "wrong file extension");
    }

    private static bool CanRead(ApiCall call, VirtualStorage storage, VirtualStorageVolume volume)
    {
        var path = "/storage/" + storage.Id;
        return call.Permissions.Has(path, Privileges.From("Datastore.Allocate"))
            || (volume.Content, volume.VmId) switch
            {
                ("iso" or "vztmpl" or "import", _) => call.Permissions.HasAny(
                    path,
                    Privileges.From("Datastore.Audit", "Datastore.AllocateSpace")
                ),
                ("backup", { } vmid) => call.Permissions.Has(path, Privileges.From("Datastore.AllocateSpace"))
                    && call.Permissions.HasAnyOnGuest(vmid, Privileges.From("VM.Backup")),
                ("images" or "rootdir", { } vmid) => call.Permissions.Has(path, Privileges.From("Datastore.Audit"))
                    && call.Permissions.HasAnyOnGuest(vmid, Privileges.From("VM.Config.Disk")),
                _ => false,
            };
    }

    private static void Write(VirtualStorageVolume volume, Utf8JsonWriter json)
    {
        json.WriteString("format"u8, volume.Format);
        json.WriteNumber("size"u8, volume.Size);
        json.WriteNumber("used"u8, volume.Used);
        json.WriteNumber("ctime"u8, volume.Created.ToUnixTimeSeconds());
        if (volume.VmId is { } vmid)
        {
            json.WriteNumber("vmid"u8, vmid);
        }

        json.WriteOptionalString("parent"u8, volume.Parent);
        json.WriteOptionalString("notes"u8, volume.Notes);
        if (volume.Content != "backup")
        {
            return;
        }

        json.WriteOptionalString("subtype"u8, volume.Subtype);
        json.WriteFlag("protected"u8, volume.Protected);
        json.WriteOptionalString("encrypted"u8, volume.KeyFingerprint);
        if (volume.Verification is { } state)
        {
            json.WriteStartObject("verification"u8);
            json.WriteString("state"u8, state);
            // The task ID holds the time of the verification. The simulated datastore verifies new backups at once.
            var startTime = volume.Created.ToUnixTimeSeconds().ToString("X8", CultureInfo.InvariantCulture);
            json.WriteString(
                "upid"u8,
                $"UPID:pbs:00000A2C:00D3B1F0:00000001:{startTime}:verificationjob:main:root@pam:"
            );
            json.WriteEndObject();
        }
    }
}
