using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Creating, restoring, cloning and destroying guests.</summary>
internal static class LifecycleApi
{
    public static void Create(ApiCall call, Utf8JsonWriter json)
    {
        var vmid = int.Parse(call.GetRequired("vmid"), CultureInfo.InvariantCulture);
        var kind = call.Endpoint.Path.EndsWith("lxc", StringComparison.Ordinal) ? GuestKind.Lxc : GuestKind.Qemu;
        RequireAllocation(call, vmid);
        var archive = kind switch
        {
            GuestKind.Qemu => call.GetOptional("archive"),
            _ when call.GetFlag("restore") => call.GetRequired("ostemplate"),
            _ => null,
        };
        foreach (var storage in GetReferencedStorages(call))
        {
            call.Permissions.RequireAny("/storage/" + storage, "Datastore.AllocateSpace");
        }

        if (archive is not null)
        {
            RequireArchiveAccess(call, archive);
            json.WriteStringValue(
                call.Cluster.Backups.Restore(
                    call.Node,
                    kind,
                    vmid,
                    archive,
                    call.User,
                    call.GetOptional("storage"),
                    call.GetFlag("force"),
                    call.GetFlag("start"),
                    call.Arguments.ToDictionary(a => a.Key, a => a.Value[0], StringComparer.Ordinal)
                )
            );
            return;
        }

        LoginParameters.Validate(call);
        var options = call
            .Arguments.Where(a => a.Key is not "vmid")
            .ToDictionary(a => a.Key, a => a.Value[0], StringComparer.Ordinal);
        var initial = options.Where(option => option.Key is "unprivileged").ToDictionary();
        foreach (var (key, value) in options)
        {
            RootOnlySettings.RequireForChange(call.Permissions.Principal, kind, initial, key, value);
        }

        DeviceAccess.Require(call.Context.Access, call.Permissions, options);
        json.WriteStringValue(call.Cluster.Lifecycle.Create(call.Node, kind, vmid, options, call.User));
    }

    public static void Clone(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        var newId = int.Parse(call.GetRequired("newid"), CultureInfo.InvariantCulture);
        DeviceAccess.Require(call.Context.Access, call.Permissions, guest.Config.Values);
        RootOnlySettings.RequireForCopy(
            call.Permissions.Principal,
            call.Context.Access.MajorVersion,
            guest.Config.Values
        );
        if (call.GetOptional("storage") is { } storage)
        {
            call.Permissions.RequireAny("/storage/" + storage, "Datastore.AllocateSpace");
        }

        json.WriteStringValue(
            call.Cluster.Lifecycle.Clone(
                guest,
                newId,
                call.User,
                call.GetOptional("name") ?? call.GetOptional("hostname"),
                call.Arguments.ContainsKey("full") ? call.GetFlag("full") : null,
                call.GetOptional("target"),
                call.GetOptional("storage"),
                call.GetOptional("snapname"),
                call.GetOptional("description"),
                call.GetOptional("pool"),
                call.GetOptional("format")
            )
        );
    }

    public static void Destroy(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        json.WriteStringValue(
            call.Cluster.Lifecycle.Destroy(
                guest,
                call.User,
                call.GetFlag("purge"),
                call.GetFlag("force"),
                SimulatedPowerApi.SkipLock(call)
            )
        );
    }

    public static void Template(ApiCall call, Utf8JsonWriter json)
    {
        var upid = call.Cluster.Configs.ConvertToTemplate(call.Guest, call.User);
        if (call.Kind == GuestKind.Qemu)
        {
            json.WriteStringValue(upid);
        }
    }

    private static void RequireAllocation(ApiCall call, int vmid)
    {
        var path = string.Create(CultureInfo.InvariantCulture, $"/vms/{vmid}");
        var isRestore = call.Arguments.ContainsKey("archive") || call.GetFlag("restore");
        if (isRestore && call.Cluster.FindGuest(vmid) is not null)
        {
            call.Permissions.RequireAny(path, "VM.Backup", "VM.Allocate");
        }
        else if (
            !call.Permissions.Has(path, Privileges.From("VM.Allocate"))
            && !(
                call.GetOptional("pool") is { } pool
                && call.Permissions.Has("/pool/" + pool, Privileges.From("VM.Allocate"))
            )
        )
        {
            throw EffectivePermissions.Denied();
        }
    }

    private static void RequireArchiveAccess(ApiCall call, string archive)
    {
        var storage = archive.Split(':')[0];
        var backup = call.Cluster.Storages.GetValueOrDefault(storage)?.Find(archive, call.Node);
        if (backup is not { SavedConfig: { } config, VmId: { } owner })
        {
            return;
        }

        if (!call.Permissions.Has("/storage/" + storage, Privileges.From("Datastore.Allocate")))
        {
            call.Permissions.Require("/storage/" + storage, "Datastore.AllocateSpace");
            call.Permissions.Require(string.Create(CultureInfo.InvariantCulture, $"/vms/{owner}"), "VM.Backup");
        }

        DeviceAccess.Require(call.Context.Access, call.Permissions, config.Values);
        var kept = config.Values.Where(setting => !call.Arguments.ContainsKey(setting.Key));
        RootOnlySettings.RequireForCopy(call.Permissions.Principal, call.Context.Access.MajorVersion, kept);
        if (call.GetFlag("restore") && !call.Arguments.ContainsKey("rootfs"))
        {
            RootOnlySettings.RequireForMountPoints(call.Permissions.Principal, config);
        }
    }

    private static IEnumerable<string> GetReferencedStorages(ApiCall call) =>
        call
            .Arguments.Where(a => VirtualGuestDisk.IsSlot(a.Key) || a.Key == "storage")
            .Select(a => a.Key == "storage" ? a.Value[0] : a.Value[0].Split(':')[0])
            .Where(s => call.Cluster.Storages.ContainsKey(s))
            .Distinct();
}
