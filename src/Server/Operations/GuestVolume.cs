using System.Text.RegularExpressions;
using Jarvis.Proxmox;

namespace Jarvis.Server.Operations;

/// <summary>A drive or mount point in a guest's configuration.</summary>
internal sealed partial record GuestVolume(string Slot, PropertyString Options)
{
    /// <summary>A volume ID, a host path, <c>cdrom</c> or <c>none</c>.</summary>
    public string Source => Options["file"] ?? Options["volume"] ?? "";

    /// <summary>A bind mount, or a device or file of the node. Such paths can contain colons.</summary>
    public bool IsHostPath => Source.StartsWith('/');

    public string? Storage => !IsHostPath && Source.Split(':') is [var storage, _, ..] ? storage : null;

    public bool IsCdrom => Options["media"] == "cdrom";

    public bool IsCloudInit => CloudInitName().IsMatch(Source);

    public bool IsUnused => Slot.StartsWith("unused", StringComparison.Ordinal);

    public bool IsQcow2 => Options["format"] == "qcow2" || Source.EndsWith(".qcow2", StringComparison.Ordinal);

    /// <summary>The volume ID names a template's base image. LVM-thin clones do not, and are independent of it.</summary>
    public bool IsLinkedClone => BaseImagePrefix().IsMatch(Source);

    public static IReadOnlyList<GuestVolume> From(GuestConfig config) =>
        [.. config.Disks.OrderBy(d => d.Key, StringComparer.Ordinal).Select(d => new GuestVolume(d.Key, d.Value))];

    /// <summary>Reads a boolean option in any of Proxmox's spellings; null if it is absent.</summary>
    public bool? GetFlag(string name) =>
        Options[name] is { } value ? value.ToUpperInvariant() is "1" or "ON" or "YES" or "TRUE" : null;

    [GeneratedRegex(@"vm-\d+-cloudinit")]
    private static partial Regex CloudInitName();

    [GeneratedRegex(@"[:/]base(vol)?-\d+-[^/]+/")]
    private static partial Regex BaseImagePrefix();
}
