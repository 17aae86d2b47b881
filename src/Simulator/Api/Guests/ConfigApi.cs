using System.Globalization;
using System.Text.Json;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>Reads and updates a guest's configuration, and resizes and moves its disks.</summary>
internal static class ConfigApi
{
    private static readonly string[] ControlParameters =
    [
        "digest",
        "delete",
        "revert",
        "skiplock",
        "force",
        "background_delay",
        "import-working-storage",
    ];

    public static void Read(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        if (call.GetOptional("snapshot") is { } name)
        {
            SnapshotsApi.WriteConfig(guest.GetSnapshot(name), guest.Kind, json);
            return;
        }

        json.WriteStartObject();
        foreach (var (key, value) in call.GetFlag("current") ? guest.Config.Values : guest.Config.Effective())
        {
            WriteValue(json, guest.Kind, key, value);
        }

        if (guest.Lock is not null && guest.Config["lock"] is null)
        {
            json.WriteString("lock"u8, guest.Lock);
        }

        if (guest.SnapshotParent is not null && guest.Config["parent"] is null)
        {
            json.WriteString("parent"u8, guest.SnapshotParent);
        }

        json.WriteString("digest"u8, guest.Config.Digest);
        json.WriteEndObject();
    }

    public static void Update(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        call.Cluster.Configs.Update(
            guest,
            ReadSettings(call),
            call.GetList("delete"),
            call.GetOptional("digest"),
            SimulatedPowerApi.SkipLock(call),
            call.GetList("revert")
        );
        call.Context.ClusterLog.AddConfigUpdate(call);
    }

    public static void UpdateInTask(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        json.WriteStringValue(
            call.Cluster.Configs.UpdateInTask(
                guest,
                ReadSettings(call),
                call.User,
                call.GetList("delete"),
                call.GetOptional("digest"),
                SimulatedPowerApi.SkipLock(call),
                call.GetList("revert")
            )
        );
        call.Context.ClusterLog.AddConfigUpdate(call);
    }

    public static void Pending(ApiCall call, Utf8JsonWriter json)
    {
        var config = call.Guest.Config;
        json.WriteObjectArray(config.Values.Keys.Union(config.Pending.Keys), key =>
        {
            json.WriteString("key"u8, key);
            json.WriteOptionalString("value"u8, LoginParameters.Mask(key, config[key]));
            if (!config.Pending.TryGetValue(key, out var next))
            {
                return;
            }

            if (next is null)
            {
                json.WriteNumber("delete"u8, 1);
            }
            else
            {
                json.WriteString("pending"u8, LoginParameters.Mask(key, next));
            }
        });
    }

    /// <summary>Returns null on version 7 for a VM, whose disk is resized without a task.</summary>
    public static void Resize(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(
            call.Cluster.Configs.Resize(
                call.Guest,
                call.GetRequired("disk"),
                call.GetRequired("size"),
                call.User,
                call.GetOptional("digest"),
                SimulatedPowerApi.SkipLock(call)
            )
        );

    public static void MoveDisk(ApiCall call, Utf8JsonWriter json)
    {
        var guest = call.Guest;
        var slot = call.GetOptional("disk") ?? call.GetRequired("volume");
        if (call.Arguments.ContainsKey("target-vmid"))
        {
            throw PveException.Failed("moving a disk to another guest is not simulated");
        }

        var storage = call.GetRequired("storage");
        call.Permissions.Require("/storage/" + storage, "Datastore.AllocateSpace");
        json.WriteStringValue(
            call.Cluster.Configs.MoveDisk(
                guest,
                slot,
                storage,
                call.User,
                call.GetFlag("delete"),
                call.GetOptional("format"),
                call.GetOptional("digest")
            )
        );
    }

    /// <summary>Writes integers and Booleans as numbers. A VM's memory has been a property string since 8.0.</summary>
    public static void WriteValue(Utf8JsonWriter json, GuestKind kind, string key, string value)
    {
        var parameter = EndpointTable.ConfigParameter(kind, key);
        if (parameter?.Type == PveParameterType.Boolean && EndpointParameter.AsBoolean(value) is { } flag)
        {
            json.WriteNumber(key, flag ? 1 : 0);
        }
        else if (
            parameter?.Type is PveParameterType.Integer
            && decimal.TryParse(value, NumberStyles.Number, CultureInfo.InvariantCulture, out var number)
        )
        {
            json.WriteNumber(key, number);
        }
        else
        {
            json.WriteString(key, LoginParameters.Mask(key, value));
        }
    }

    private static Dictionary<string, string> ReadSettings(ApiCall call)
    {
        foreach (var name in call.GetList("delete"))
        {
            if (call.Endpoint.FindParameter(name) is null)
            {
                throw PveException.InvalidParameter("delete", $"unknown option '{name}'");
            }

            if (call.Arguments.ContainsKey(name))
            {
                throw PveException.InvalidParameter(
                    "delete",
                    $"you can't use '-{name}' and -delete {name}' at the same time"
                );
            }
        }

        // A container's revert is checked like a removal.
        var reverted = call.Kind == GuestKind.Lxc ? call.GetList("revert") : [];
        foreach (var name in call.Arguments.Keys.Concat(call.GetList("delete")).Concat(reverted))
        {
            RequireSettingPrivilege(call, name);
        }

        LoginParameters.Validate(call);
        var settings = call
            .Arguments.Where(a => !ControlParameters.Contains(a.Key))
            .ToDictionary(a => a.Key, a => a.Value[0], StringComparer.Ordinal);
        DeviceAccess.Require(call.Context.Access, call.Permissions, settings);
        foreach (var disk in settings.Select(s => VirtualGuestDisk.Parse(s.Key, s.Value)).OfType<VirtualGuestDisk>())
        {
            // STORAGE:SIZE allocates a volume.
            if (disk.Volume.Split(':') is [var storage, var size] && size.All(char.IsAsciiDigit))
            {
                call.Permissions.Require("/storage/" + storage, "Datastore.AllocateSpace");
            }
        }

        if (settings.TryGetValue("vmstatestorage", out var stateStorage))
        {
            call.Permissions.Require("/storage/" + stateStorage, "Datastore.AllocateSpace");
        }

        if (settings.TryGetValue("cipassword", out var password))
        {
            settings["cipassword"] = LoginParameters.Hash(password);
        }

        return settings;
    }

    private static void RequireSettingPrivilege(ApiCall call, string name)
    {
        RootOnlySettings.RequireForChange(
            call.Permissions.Principal,
            call.Kind,
            call.Guest.Config.Values,
            name,
            call.GetOptional(name)
        );
        var baseName = name.TrimEnd('0', '1', '2', '3', '4', '5', '6', '7', '8', '9');
        var drive = VirtualGuestDisk.Parse(name, call.GetOptional(name) ?? call.Guest.Config[name] ?? "");
        var privilege = baseName switch
        {
            _ when drive is { IsCdrom: true, IsCloudInit: false } => "VM.Config.CDROM",
            "features" => "VM.Allocate",
            "freeze" => "VM.PowerMgmt",
            "boot" or "tpmstate" or "vmstatestorage" or "virtiofs" => "VM.Config.Disk",
            "cores" or "sockets" or "cpu" or "cpulimit" or "cpuunits" or "numa" or "vcpus" or "smp" or "affinity" =>
                "VM.Config.CPU",
            "memory" or "balloon" or "shares" or "swap" or "hugepages" => "VM.Config.Memory",
            "net" => "VM.Config.Network",
            "nameserver" or "searchdomain" or "hostname" when call.Kind == GuestKind.Lxc => "VM.Config.Network",
            "scsi" or "virtio" or "sata" or "ide" or "efidisk" or "rootfs" or "mp" or "unused" => "VM.Config.Disk",
            "usb" or "hostpci" or "serial" or "scsihw" or "vga" or "machine" or "rng" or "kvm" => "VM.Config.HWType",
            "acpi" or "hotplug" or "tablet" or "watchdog" or "audio" or "smbios" => "VM.Config.HWType",
            "ipconfig" or "sshkeys" or "nameserver" or "searchdomain" => "VM.Config.Cloudinit",
            "ciuser" or "cipassword" or "citype" or "ciupgrade" or "cicustom" => "VM.Config.Cloudinit",
            _ => "VM.Config.Options",
        };
        if (privilege == "VM.Config.Cloudinit")
        {
            call.Permissions.RequireAny($"/vms/{call.Path["vmid"]}", privilege, "VM.Config.Network");
        }
        else if (!ControlParameters.Contains(name))
        {
            call.Permissions.Require($"/vms/{call.Path["vmid"]}", privilege);
        }

        // A VM's start order affects the node.
        if (name == "startup" && call.Kind == GuestKind.Qemu)
        {
            call.Permissions.Require("/", "Sys.Modify");
        }
    }
}
