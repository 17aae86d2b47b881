using System.Text.RegularExpressions;
using Jarvis.Server.Operations.Packages;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>The package manager of a guest, and the shares that it has mounted.</summary>
internal sealed partial record GuestSystem(bool UsesApt, IReadOnlyList<string> SharedMounts)
{
    public const string UnsupportedReason = "It does not run Debian, Ubuntu, Alpine, Fedora, RHEL or a derivative.";

    public string OsRelease { get; init; } = "";

    /// <summary>apk or dnf.</summary>
    public GuestPackageProgram? OtherManager => UsesApt ? null : GuestPackageProgram.Find(OsRelease);

    /// <summary>Parses <c>/etc/os-release</c> followed by <c>/proc/mounts</c>.</summary>
    public static GuestSystem Parse(string output) =>
        new(
            AptDistribution().IsMatch(output),
            [
                .. SharedMount()
                    .Matches(output)
                    .Select(m => $"{Sanitize(m.Groups["path"].Value)} ({m.Groups["type"].Value})")
                    .Distinct(StringComparer.Ordinal),
            ]
        )
        {
            OsRelease = output,
        };

    // The guest controls this text, and it appears in the plan.
    private static string Sanitize(string path) => PlainPath().IsMatch(path) ? path : "a mount point";

    [GeneratedRegex(@"^ID(?:_LIKE)?=[""']?(?:[a-z]+ )*(?:debian|ubuntu)\b", RegexOptions.Multiline)]
    private static partial Regex AptDistribution();

    [GeneratedRegex(
        @"^\S+ (?<path>/\S*) (?<type>nfs4?|cifs|smb3|ceph|9p|virtiofs|fuse\.(?:sshfs|rclone|glusterfs|s3fs|ceph-fuse)) ",
        RegexOptions.Multiline
    )]
    private static partial Regex SharedMount();

    [GeneratedRegex(@"\A[A-Za-z0-9/._-]{1,80}\z")]
    private static partial Regex PlainPath();
}
