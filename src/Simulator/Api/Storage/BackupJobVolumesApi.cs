using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>The guests of a backup job, and which of their volumes it includes.</summary>
internal static partial class BackupJobVolumesApi
{
    public static void List(ApiCall call, Utf8JsonWriter json)
    {
        var job = call.Cluster.BackupJobs.Get(call.Path["id"]);
        var guests = call.Cluster.Guests.Values.Where(guest =>
            job.Covers(guest) && call.Permissions.HasAnyOnGuest(guest.VmId, Privileges.From("VM.Audit"))
        );
        json.WriteStartObject();
        json.WritePropertyName("children"u8);
        json.WriteObjectArray(guests, guest =>
        {
            json.WriteNumber("id"u8, guest.VmId);
            json.WriteString("type"u8, guest.TypeName);
            json.WriteString("name"u8, guest.Name);
            json.WritePropertyName("children"u8);
            json.WriteObjectArray(
                guest.Config.Values.Where(setting =>
                    VolumeKey().IsMatch(setting.Key) && !setting.Value.Contains("media=cdrom", StringComparison.Ordinal)
                ),
                setting => WriteVolume(guest, setting.Key, setting.Value.Split(','), json)
            );
        });
        json.WriteEndObject();
    }

    private static void WriteVolume(VirtualGuest guest, string key, string[] parts, Utf8JsonWriter json)
    {
        var flag = Array.Find(parts, part => part.StartsWith("backup=", StringComparison.Ordinal));
        var isEnabled = flag is "backup=1" or "backup=yes" or "backup=on" or "backup=true";
        var (included, reason) = guest.Kind switch
        {
            // Proxmox says "backup=no" whenever the option is set, even for an included disk.
            GuestKind.Qemu => (flag is null || isEnabled, flag is null ? "backup=yes" : "backup=no"),
            _ when key == "rootfs" => (true, "rootfs"),
            _ when parts[0].StartsWith('/') => (false, "not a volume"),
            _ => (isEnabled, isEnabled ? "enabled" : "disabled"),
        };
        json.WriteString("id"u8, $"{VirtualGuest.FormatVmId(guest.VmId)}:{key}");
        json.WriteString("name"u8, parts[0]);
        json.WriteFlag("included"u8, included);
        json.WriteString("reason"u8, reason);
    }

    [GeneratedRegex(@"\A(?:rootfs|(?:scsi|virtio|sata|ide|efidisk|tpmstate|mp)[0-9]+)\z")]
    private static partial Regex VolumeKey();
}
