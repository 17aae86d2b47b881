using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>Finds what a log line is about, whether or not the catalog knows what it reports.</summary>
internal static partial class LogSubjects
{
    /// <summary>Returns the first physical disk, such as <c>sda</c> or <c>nvme0n1</c>. A controller stands for its first disk.</summary>
    public static string? FindDisk(string text)
    {
        var match = Disk().Match(text);
        if (!match.Success)
        {
            return null;
        }

        return match.Groups["controller"].Success ? $"{match.Value}n1" : match.Value;
    }

    public static string? FindZfsPool(string text) =>
        ZfsPool().Match(text) is { Success: true } match ? match.Groups["pool"].Value : null;

    public static bool NamesNetworkDevice(string text) => NetworkDevice().IsMatch(text);

    public static bool NamesBlockDevice(string text) => BlockDevice().IsMatch(text);

    /// <summary>Whether the text names a service without which a node is unreachable or drops out of its cluster.</summary>
    public static bool NamesNodeService(string text) => NodeService().IsMatch(text);

    public static bool NamesPathOnRoot(string text) => PathOnRoot().IsMatch(text);

    public static bool NamesPathOnOtherFileSystem(string text) => PathOnOtherFileSystem().IsMatch(text);

    [GeneratedRegex(@"\bsd[a-z]{1,2}(?![a-z])|\bnvme\d+n\d+|\b(?<controller>nvme\d+)")]
    private static partial Regex Disk();

    [GeneratedRegex(@"(?:pool='?|Pool ')(?<pool>[\w.:-]+)")]
    private static partial Regex ZfsPool();

    [GeneratedRegex(
        @"\b(?:(?:eth|eno|nic|vmbr|bond)\d|en[psx]\w*\d)|\bNIC\b|NETDEV|\b(?:e1000e|igc|igb|ixgbe|r8169)\b"
    )]
    private static partial Regex NetworkDevice();

    [GeneratedRegex(
        @"\b(?:sd[a-z]+|nvme|ata\d|md\d|dm-\d|zd\d)|device-mapper|multipath|pool|file ?system|EXT4|XFS|BTRFS|sas|raid|uas_",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex BlockDevice();

    [GeneratedRegex(@"corosync|pmxcfs|pve-cluster|pveproxy|pvestatd|networking|ifup")]
    private static partial Regex NodeService();

    [GeneratedRegex(@"[\s'""](?:/var/tmp|/tmp|/var/log|/etc/pve|/var/lib/(?:lxc|pve))")]
    private static partial Regex PathOnRoot();

    [GeneratedRegex(@"[\s'""]/(?:boot|run|dev|sys|mnt|media|srv|etc/pve)\b")]
    private static partial Regex PathOnOtherFileSystem();
}
