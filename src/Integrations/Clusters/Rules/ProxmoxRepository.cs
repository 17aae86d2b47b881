using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>A package repository of Proxmox VE or Ceph, on a server of Proxmox or on a mirror.</summary>
/// <param name="Product"><c>pve</c>, a Ceph release such as <c>ceph-squid</c>, or <see cref="PossiblyCeph"/>.</param>
/// <param name="Channel"><c>enterprise</c>, <c>no-subscription</c> or <c>test</c>.</param>
/// <param name="Release">The Debian release, or null if the suite names none.</param>
/// <param name="Host">The server's name.</param>
internal sealed partial record ProxmoxRepository(string Product, string Channel, string? Release, string Host)
{
    public const string Pve = "pve";
    public const string Enterprise = "enterprise";
    public const string NoSubscription = "no-subscription";
    public const string Test = "test";

    /// <summary>The product of a mirror that has a component of Ceph, but whose address names no release.</summary>
    public const string PossiblyCeph = "ceph";

    private const string EnterpriseHost = "enterprise.proxmox.com";
    private const string PublicHost = "download.proxmox.com";
    private const string CephPrefix = "ceph-";

    /// <summary>The Debian release of each major version of Proxmox VE.</summary>
    private static readonly (int Major, string Name)[] Releases =
    [
        (5, "stretch"),
        (6, "buster"),
        (7, "bullseye"),
        (8, "bookworm"),
        (9, "trixie"),
        (10, "forky"),
        (11, "duke"),
    ];

    /// <summary>The name in Proxmox's API, such as <c>no-subscription</c> or <c>ceph-squid-enterprise</c>.</summary>
    public string Handle => Product is Pve ? Channel : $"{Product}-{Channel}";

    public bool NeedsSubscription => Host is EnterpriseHost;

    public bool IsMirror => !IsProxmoxHost(Host);

    /// <summary>Such a mirror works without a subscription on the node.</summary>
    public bool IsEnterpriseMirror => IsMirror && Channel is Enterprise;

    /// <summary>Proxmox serves the enterprise channel on one host, and the other channels on another.</summary>
    public bool IsOnWrongHost => !IsMirror && NeedsSubscription != (Channel is Enterprise);

    /// <summary>Ceph names its major versions alphabetically: 19 is Squid. Null without a Ceph release.</summary>
    public int? CephVersion => Product is Pve or PossiblyCeph ? null : Product[CephPrefix.Length] - 'a' + 1;

    /// <summary>Returns null for a repository of anything else.</summary>
    public static ProxmoxRepository? Classify(string url, string suite, string component)
    {
        var release = FindMajorVersion(suite) is null ? null : suite;
        // A mirror can have any path, so the component identifies Proxmox VE.
        var channel = component switch
        {
            "pve-enterprise" => Enterprise,
            "pve-no-subscription" => NoSubscription,
            "pve-test" or "pvetest" => Test,
            _ => null,
        };
        if (channel is not null)
        {
            return new(Pve, channel, release, GetHost(url));
        }

        var canBeCeph = component is Enterprise or NoSubscription && !IsProxmoxHost(GetHost(url));
        var product = FindProduct(url) ?? (canBeCeph ? PossiblyCeph : null);
        var cephChannel = component is "main" ? NoSubscription : component;
        return product is not (null or Pve) && cephChannel is Enterprise or NoSubscription or Test
            ? new(product, cephChannel, release, GetHost(url))
            : null;
    }

    /// <summary>Returns the repository that Proxmox adds for a handle.</summary>
    public static ProxmoxRepository? FromHandle(string handle, string? release)
    {
        var match = HandlePattern().Match(handle);
        var product = match.Groups["ceph"].Success ? match.Groups["ceph"].Value : Pve;
        var channel = match.Groups["channel"].Value;
        return match.Success
            ? new(product, channel, release, channel is Enterprise ? EnterpriseHost : PublicHost)
            : null;
    }

    /// <summary>Returns the product that an address names, or null.</summary>
    public static string? FindProduct(string url)
    {
        // On a mirror, "ceph-" can be followed by any word, so only the known releases count there.
        var last = ProductPattern().Match(url).Groups["product"];
        if (last.Success && (last.Value is Pve || IsProxmoxHost(GetHost(url))))
        {
            return last.Value;
        }

        var path = Uri.TryCreate(url, UriKind.Absolute, out var uri) ? uri.AbsolutePath : url;
        var release = CephReleasePattern().Match(path).Groups["name"];
        return release.Success ? CephPrefix + release.Value : null;
    }

    public static bool IsProxmoxHost(string host) => host is EnterpriseHost or PublicHost;

    public static bool IsOnEnterpriseHost(string url) => GetHost(url) is EnterpriseHost;

    public static string GetHost(string url) => Uri.TryCreate(url, UriKind.Absolute, out var uri) ? uri.Host : "";

    /// <summary>Returns the Debian release of a major version of Proxmox VE, or null if it is unknown.</summary>
    public static string? FindRelease(int? major) => Array.Find(Releases, release => release.Major == major).Name;

    /// <summary>Returns the major version of Proxmox VE on a Debian release, or null if the name is no release.</summary>
    public static int? FindMajorVersion(string? name) =>
        Releases.Where(release => release.Name == name).Select(release => (int?)release.Major).FirstOrDefault();

    [GeneratedRegex(@"/(?<product>pve|ceph-[a-z]{1,20})/*\z")]
    private static partial Regex ProductPattern();

    [GeneratedRegex(
        "(?:ceph[-_]|debian-)(?<name>luminous|nautilus|octopus|pacific|quincy|reef|squid|tentacle)(?![a-z])"
    )]
    private static partial Regex CephReleasePattern();

    [GeneratedRegex(@"\A(?:(?<ceph>ceph-[a-z]+)-)?(?<channel>enterprise|no-subscription|test)\z")]
    private static partial Regex HandlePattern();
}
