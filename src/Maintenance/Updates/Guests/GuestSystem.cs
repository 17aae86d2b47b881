using System.Text.RegularExpressions;

namespace Jarvis.Maintenance.Updates;

/// <summary>The package manager of a guest, and the shares that it has mounted.</summary>
internal sealed partial record GuestSystem(bool UsesApt, IReadOnlyList<string> SharedMounts)
{
    public const string UnsupportedReason = "It does not run Debian, Ubuntu, Alpine, Fedora, RHEL or a derivative.";

    public string OsRelease { get; init; } = "";

    /// <summary>The writable shares, and the disks that are not the VM's own. No snapshot or backup has their data.</summary>
    public IReadOnlyList<string> ExternalData { get; init; } = [];

    /// <summary>apk or dnf.</summary>
    public GuestPackageProgram? OtherManager => UsesApt ? null : GuestPackageProgram.Find(OsRelease);

    /// <summary>Parses <c>/etc/os-release</c> followed by <c>/proc/mounts</c>.</summary>
    /// <param name="output">The two files.</param>
    /// <param name="diskModels">Lines such as <c>/sys/block/sda/device/model:QEMU HARDDISK</c>. A VirtIO disk has none.</param>
    public static GuestSystem Parse(string output, string diskModels = "")
    {
        var mounts = SharedMount().Matches(output);
        return new(AptDistribution().IsMatch(output), [.. Describe(mounts)])
        {
            OsRelease = output,
            ExternalData =
            [
                .. Describe(mounts.Where(mount => !mount.Groups["readOnly"].Success)),
                .. ForeignDisk()
                    .Matches(diskModels)
                    .Select(disk => $"/dev/{disk.Groups["name"].Value} (iSCSI or passed through)"),
            ],
        };
    }

    private static IEnumerable<string> Describe(IEnumerable<Match> mounts) =>
        mounts
            .Select(mount => $"{Sanitize(mount.Groups["path"].Value)} ({mount.Groups["type"].Value})")
            .Distinct(StringComparer.Ordinal);

    // The guest controls this text, and it appears in the plan.
    private static string Sanitize(string path) => PlainPath().IsMatch(path) ? path : "a mount point";

    [GeneratedRegex(@"^ID(?:_LIKE)?=[""']?(?:[a-z]+ )*(?:debian|ubuntu)\b", RegexOptions.Multiline)]
    private static partial Regex AptDistribution();

    [GeneratedRegex(
        @"^\S+ (?<path>/\S*) (?<type>nfs4?|cifs|smb3|ceph|9p|virtiofs|fuse\.(?:sshfs|rclone|glusterfs|s3fs|ceph-fuse)) (?<readOnly>ro\b)?",
        RegexOptions.Multiline
    )]
    private static partial Regex SharedMount();

    [GeneratedRegex(
        @"^/sys/block/(?<name>sd[a-z]{1,3}|nvme[0-9]{1,3}n[0-9]{1,3})/device/model:(?!QEMU)",
        RegexOptions.Multiline
    )]
    private static partial Regex ForeignDisk();

    [GeneratedRegex(@"\A[A-Za-z0-9/._-]{1,80}\z")]
    private static partial Regex PlainPath();
}
