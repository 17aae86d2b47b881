using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Reads and checks a VM's boot order.</summary>
internal static class BootOrder
{
    /// <summary>Returns the devices in order; null for the default order and the legacy format, such as <c>cdn</c>.</summary>
    public static List<string>? Read(GuestConfig config)
    {
        // Proxmox stores a space when the last device has left the order.
        if (config.Boot is { } text && string.IsNullOrWhiteSpace(text))
        {
            return [];
        }

        return PropertyString
            .Parse(config.Boot ?? "", "legacy")["order"]
            ?.Split(';', StringSplitOptions.RemoveEmptyEntries)
            .ToList();
    }

    public static string Format(IEnumerable<string> devices) => $"order={string.Join(';', devices)}";

    public static bool StartsBeforeDisks(GuestConfig config, string device) =>
        Read(config)?.TakeWhile(entry => !IsDisk(config, entry)).Contains(device) is true;

    /// <summary>Returns the disk that the VM tries first; null if the order has none.</summary>
    public static string? FindFirstDisk(GuestConfig config, IEnumerable<string> order) =>
        order.FirstOrDefault(device => IsDisk(config, device));

    /// <summary>Returns the warnings for a new order.</summary>
    /// <exception cref="WrongStateException">The order names a device twice, or one that the VM cannot boot from.</exception>
    public static IReadOnlyList<string> Check(EditedGuest guest, IReadOnlyList<string> order)
    {
        var config = guest.Config;
        List<string> bootable =
        [
            .. guest.Volumes.Where(volume => volume.IsDataDisk || volume.IsCdrom).Select(volume => volume.Slot),
            .. config
                .Settings.Keys.Where(key => GuestDevice.GetKind(key) is "net" or "hostpci" or "usb")
                .Order(StringComparer.Ordinal),
        ];
        if (order.FirstOrDefault(device => !bootable.Contains(device)) is { } unknown)
        {
            throw new WrongStateException(
                $"{guest.Name} cannot boot from {unknown}. Available: {PlanText.FormatList(bootable)}.",
                "boot_order"
            );
        }

        if (order.Distinct(StringComparer.Ordinal).Count() < order.Count)
        {
            throw new WrongStateException("The boot order can list each device only once.", "boot_order");
        }

        var before = FindFirstDisk(config, Read(config) ?? []);
        var after = FindFirstDisk(config, order);
        if (after is null && guest.Volumes.Any(volume => volume.IsDataDisk))
        {
            return ["The boot order has no disk, so the VM will not boot its installed system."];
        }

        return before is not null && after != before
            ? [$"The VM will boot from {after} instead of {before}, and may not start if {after} has no system."]
            : [];
    }

    private static bool IsDisk(GuestConfig config, string device) =>
        GuestVolume.From(config).Any(volume => volume.Slot == device && volume.IsDataDisk);
}
