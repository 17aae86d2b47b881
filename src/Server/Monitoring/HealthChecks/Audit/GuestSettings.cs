using System.Text.RegularExpressions;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Monitoring.HealthChecks.Audit;

/// <summary>A disk, CD-ROM drive or mount point of a guest, such as <c>scsi0</c>.</summary>
internal sealed record GuestDrive(string Key, ApiValue Options)
{
    /// <summary><c>STORAGE:NAME</c>, or a path on the node.</summary>
    public string Volume =>
        Options.GetOption("file") is { Length: > 0 } file ? file : Options.GetOption("volume", isDefaultKey: true);

    public bool IsHostPath => Volume.StartsWith('/');

    /// <summary>Empty if the drive is not on a storage.</summary>
    public string Storage => !IsHostPath && Volume.Split(':') is [var storage, _, ..] ? storage : "";

    public bool IsCdRom => Options.GetOption("media") is "cdrom";
}

/// <summary>A guest with its configuration.</summary>
internal sealed partial class GuestSettings(GuestView guest, ApiValue config)
{
    public GuestView Guest => guest;

    public IEnumerable<GuestDrive> Drives =>
        config.Properties.Where(p => DriveKey().IsMatch(p.Key)).Select(p => new GuestDrive(p.Key, p.Value));

    public IEnumerable<GuestDrive> Disks => Drives.Where(drive => !drive.IsCdRom);

    public IEnumerable<(string Key, ApiValue Value)> Networks => GetNumbered("net");

    public ApiValue this[string key] => config[key];

    /// <summary>Returns the settings with a prefix and a number, such as <c>net0</c> and <c>net1</c>.</summary>
    public IEnumerable<(string Key, ApiValue Value)> GetNumbered(string prefix) =>
        config.Properties.Where(p =>
            p.Key.StartsWith(prefix, StringComparison.Ordinal)
            && char.IsAsciiDigit(p.Key.ElementAtOrDefault(prefix.Length))
        );

    [GeneratedRegex(@"^(rootfs|(scsi|virtio|sata|ide|mp)\d+)$")]
    private static partial Regex DriveKey();
}
