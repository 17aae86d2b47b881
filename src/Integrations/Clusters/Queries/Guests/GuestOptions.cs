using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>The settings that tell background work whether anything can be read from inside a guest.</summary>
/// <param name="HasAgent">Whether a VM has the QEMU guest agent option.</param>
/// <param name="MountPoints">A container's writable mount points.</param>
/// <param name="RootVolume">A container's root disk.</param>
internal sealed record GuestOptions(bool HasAgent, IReadOnlyList<GuestVolume> MountPoints, GuestVolume? RootVolume)
{
    [Limit("Time after which the options of a VM without a guest agent are read again")]
    public static readonly TimeSpan MaxAge = TimeSpan.FromHours(6);

    public IReadOnlyList<GuestVolume> Disks { get; init; } = [];

    public static GuestOptions From(GuestConfig config)
    {
        var volumes = GuestVolume.From(config);
        return new(
            config.HasAgent,
            [
                .. volumes.Where(volume =>
                    volume.IsMountPoint && volume.MountPath is not null && volume.GetFlag("ro") is not true
                ),
            ],
            volumes.FirstOrDefault(volume => volume.Slot is "rootfs")
        )
        {
            Disks = [.. volumes.Where(volume => volume.IsDataDisk)],
        };
    }
}
