using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// The attached disks that a deletion destroys, but that backups leave out. Proxmox has no option for a single backup,
/// so their Backup option is turned on for as long as the final backup runs.
/// </summary>
internal static class ExcludedDisks
{
    public static List<string> ListSlots(GuestConfig config, int vmid) =>
        [
            .. from volume in GuestVolume.From(config)
            where volume.IsOwnedBy(vmid) && volume is { CanBeBackedUp: true, IsBackedUp: false }
            select volume.Slot,
        ];

    /// <summary>Sets the Backup option of these disks. Writes nothing if it already has that value.</summary>
    /// <exception cref="ProxmoxException">The guest cannot be read or changed.</exception>
    public static async Task SetBackupAsync(
        GuestHandle handle,
        IReadOnlyList<string> slots,
        bool isIncluded,
        CancellationToken cancellationToken
    )
    {
        var config = await handle.ReadConfigAsync(cancellationToken);
        var settings = GuestVolume
            .From(config)
            .Where(volume => slots.Contains(volume.Slot) && volume.IsBackedUp != isIncluded)
            .ToDictionary(
                volume => volume.Slot,
                volume => PropertyText.With(config[volume.Slot], "backup", GetOption(volume, isIncluded))
            );
        if (settings.Count > 0)
        {
            var change = new GuestConfigChange { Other = settings, Digest = config.Digest };
            await handle.Client.ChangeGuestAsync(
                handle.Guest.Node,
                handle.Type,
                handle.Vmid,
                change,
                cancellationToken
            );
        }
    }

    /// <summary>Returns a disk's setting in a form that turning its Backup option on and off again does not change.</summary>
    public static string Normalize(string slot, string value)
    {
        var volume = GuestVolume.From([new(slot, value)])[0];
        var options = PropertyText.With(value, "backup", volume.IsBackedUp ? "1" : "0").Split(',');
        return string.Join(',', options.Order(StringComparer.Ordinal));
    }

    private static string? GetOption(GuestVolume volume, bool isIncluded) =>
        (isIncluded, volume.IsMountPoint) switch
        {
            (true, _) => "1",
            (false, true) => null,
            (false, false) => "0",
        };
}
