using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>Merges the parameters of a restore request into the configuration from a backup.</summary>
internal static class RestoredConfig
{
    public static VirtualGuestConfig Merge(
        VirtualCluster cluster,
        GuestKind kind,
        VirtualGuestConfig saved,
        IReadOnlyDictionary<string, string>? parameters
    )
    {
        var config = saved.Copy();
        if (parameters is null)
        {
            return config;
        }

        // With an explicit rootfs, a container gets only the mount points in the request.
        if (kind == GuestKind.Lxc && parameters.ContainsKey("rootfs"))
        {
            foreach (var disk in saved.Disks())
            {
                config[disk.Slot] = null;
            }
        }

        foreach (var (key, value) in parameters.Where(p => !GuestLifecycleService.CreateOnlyOptions.Contains(p.Key)))
        {
            config[key] = VirtualGuestDisk.Parse(key, value) is { } disk ? WithRequestedSize(kind, disk) : value;
        }

        foreach (var (key, value) in parameters.Where(p => GuestConfigService.IsNet(p.Key)))
        {
            config[key] = cluster.Configs.WithMac(kind, value);
        }

        if (parameters.GetValueOrDefault("unique") is "1")
        {
            // A VM's interface in the request wins, and a container's is ignored.
            var renewed = saved.Values.Where(v =>
                GuestConfigService.IsNet(v.Key) && (kind == GuestKind.Lxc || !parameters.ContainsKey(v.Key))
            );
            foreach (var (key, value) in renewed)
            {
                config[key] = cluster.Configs.WithMac(kind, GuestLifecycleService.WithoutMac(kind, value));
            }

            if (config["smbios1"] is not null)
            {
                config["smbios1"] =
                    $"uuid={Guid.ParseExact(cluster.Random.NextHex(16) + cluster.Random.NextHex(16), "N")}";
            }
        }

        return config;
    }

    private static string WithRequestedSize(GuestKind kind, VirtualGuestDisk disk)
    {
        if (kind == GuestKind.Qemu)
        {
            throw PveException.InvalidParameter(disk.Slot, "option conflicts with option 'archive'");
        }

        return double.TryParse(disk.Volume.Split(':')[^1], CultureInfo.InvariantCulture, out var gib)
            ? (disk with { Size = (long)(gib * ByteSizes.GiB) }).PropertyString
            : disk.PropertyString;
    }
}
