using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>Resolves the kernel's names of a node's block devices. They are valid only until the node boots again.</summary>
/// <param name="Disks">The physical disks.</param>
/// <param name="Volumes">The logical volumes and ZFS volumes, such as <c>pve/vm-100-disk-0</c>, by names such as <c>dm-7</c>.</param>
internal sealed partial record DeviceNames(IReadOnlyList<DiskRow> Disks, IReadOnlyDictionary<string, string> Volumes)
{
    public static DeviceNames Empty { get; } = new([], new Dictionary<string, string>());

    public static bool NamesDisk(string text) => KernelName().Matches(text).Any(match => match.Groups["disk"].Success);

    public static bool NamesVolume(string text) =>
        KernelName().Matches(text).Any(match => match.Groups["volume"].Success);

    /// <summary>Returns the guest whose volume the text names.</summary>
    public int? FindGuest(string text) =>
        Volumes.Count == 0
            ? null
            : KernelName()
                .Matches(text)
                .Select(match => ParseVmid(Volumes.GetValueOrDefault(match.Groups["volume"].Value)))
                .FirstOrDefault(vmid => vmid is not null);

    /// <summary>Adds what each device is after its first mention.</summary>
    public string Annotate(string text, Func<int, string> describeGuest)
    {
        HashSet<string> seen = [];
        return KernelName()
            .Replace(text, match =>
                Describe(match, describeGuest) is { Length: > 0 } description
                && !text.Contains(description, StringComparison.Ordinal)
                && seen.Add(description)
                    ? $"{match.Value} ({description})"
                    : match.Value
            );
    }

    private string? Describe(Match match, Func<int, string> describeGuest)
    {
        if (Volumes.GetValueOrDefault(match.Groups["volume"].Value) is { } volume)
        {
            return ParseVmid(volume) is { } vmid ? $"{volume} of {describeGuest(vmid)}" : volume;
        }

        return match.Groups["disk"].Success && DiskNames.Find(match.Groups["disk"].Value, Disks) is { } disk
            ? DiskNames.DescribeIdentity(DiskNames.GetModel(disk), DiskNames.GetSerial(disk))
            : null;
    }

    private static int? ParseVmid(string? volume) =>
        GuestVolumeName().Match(volume ?? "") is { Success: true } match
            ? int.Parse(match.Groups["vmid"].Value, CultureInfo.InvariantCulture)
            : null;

    [GeneratedRegex(@"\b(?:(?<volume>dm-\d+|zd\d+)(?:-8|p\d+)?|(?<disk>sd[a-z]{1,2}\d*|nvme\d+(?:n\d+(?:p\d+)?)?))\b")]
    private static partial Regex KernelName();

    [GeneratedRegex(@"/(?:vm|base)-(?<vmid>[0-9]{3,9})-")]
    private static partial Regex GuestVolumeName();
}
