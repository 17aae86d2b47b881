using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>vzdump on a node.</summary>
internal static class BackupApi
{
    public static void Start(ApiCall call, Utf8JsonWriter json)
    {
        RootOnlySettings.RequireForBackup(call.Permissions.Principal, call.Arguments.Keys);
        var storage = call.GetOptional("storage") ?? "local";
        var vmids = SelectGuests(call);
        foreach (var vmid in vmids)
        {
            if (!call.Permissions.HasAnyOnGuest(vmid, Privileges.From("VM.Backup")))
            {
                throw EffectivePermissions.Denied(
                    string.Create(CultureInfo.InvariantCulture, $"/vms/{vmid}"),
                    "VM.Backup"
                );
            }
        }

        call.Permissions.Require("/storage/" + storage, "Datastore.AllocateSpace");
        if (call.Arguments.ContainsKey("prune-backups"))
        {
            call.Permissions.Require("/storage/" + storage, "Datastore.Allocate");
        }

        json.WriteStringValue(
            call.Cluster.Backups.Backup(
                call.Node,
                vmids,
                new BackupOptions
                {
                    Storage = storage,
                    Mode = call.GetOptional("mode") ?? "snapshot",
                    Compress = call.GetOptional("compress") ?? "zstd",
                    Notes = call.GetOptional("notes-template"),
                    Protected = call.GetFlag("protected"),
                    MayManageStorage = call.Permissions.Has(
                        "/storage/" + storage,
                        Privileges.From("Datastore.Allocate")
                    ),
                    Prune = call.GetOptional("prune-backups"),
                    Remove = call.GetFlag("remove", true),
                    JobId = call.GetOptional("job-id"),
                },
                call.User
            )
        );
    }

    public static void Defaults(ApiCall call, Utf8JsonWriter json)
    {
        var id = call.GetOptional("storage") ?? "local";
        call.Permissions.RequireAny("/storage/" + id, "Datastore.Audit", "Datastore.AllocateSpace");
        json.WriteStartObject();
        json.WriteString("storage"u8, id);
        json.WriteString("mode"u8, "snapshot");
        json.WriteFlag("remove"u8, true);
        json.WriteString("prune-backups"u8, call.Cluster.GetStorageOn(call.Node, id).Retention ?? "keep-all=1");
        json.WriteEndObject();
    }

    public static void ExtractConfig(ApiCall call, Utf8JsonWriter json)
    {
        var volume = call.GetRequired("volume");
        var storage = call.Cluster.GetStorageOn(call.Node, volume.Split(':')[0]);
        call.Permissions.Require("/storage/" + storage.Id, "Datastore.AllocateSpace");
        if (storage.Find(volume, call.Node) is not { SavedConfig: { } config, VmId: { } vmid })
        {
            throw PveException.Failed($"volume '{volume}' does not exist");
        }

        if (!call.Permissions.HasAnyOnGuest(vmid, Privileges.From("VM.Backup")))
        {
            throw EffectivePermissions.Denied(string.Create(CultureInfo.InvariantCulture, $"/vms/{vmid}"), "VM.Backup");
        }

        json.WriteStringValue(config.Render());
    }

    private static int[] SelectGuests(ApiCall call)
    {
        var excluded = call.GetList("exclude");
        if (call.GetOptional("pool") is { } pool)
        {
            return
            [
                .. call.Cluster.Guests.Values.Where(g => g.Pool == call.Cluster.GetPool(pool).Id).Select(g => g.VmId),
            ];
        }

        if (call.GetFlag("all"))
        {
            return
            [
                .. call
                    .Cluster.GuestsOn(call.Node)
                    .Where(g => !g.Template && !excluded.Contains(g.VmId.ToString(CultureInfo.InvariantCulture)))
                    .Select(g => g.VmId),
            ];
        }

        var listed = call.GetList("vmid");
        return listed.Length == 0
            ? throw PveException.InvalidParameter("vmid", "property is missing and it is not optional")
            :
            [
                .. listed.Select(v =>
                    int.TryParse(v, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid) && vmid >= 100
                        ? vmid
                        : throw PveException.InvalidParameter(
                            "vmid",
                            "invalid format - value does not look like a valid VM ID"
                        )
                ),
            ];
    }
}
