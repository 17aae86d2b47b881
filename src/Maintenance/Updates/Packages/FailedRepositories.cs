using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;

namespace Jarvis.Maintenance.Updates;

/// <summary>Finds the repositories that a refresh could not read, and decides whether an upgrade can do without them.</summary>
internal static partial class FailedRepositories
{
    private static readonly string[] OfficialDomains = ["debian.org", "ubuntu.com", "proxmox.com"];

    /// <summary>Older versions of apt exit with 0 and only warn.</summary>
    public static bool IsFailure(CommandResult refresh) =>
        refresh.ExitCode is not 0
        || (refresh.Output + refresh.Errors).Contains("Failed to fetch", StringComparison.Ordinal);

    /// <summary>Returns no repository if the refresh also failed for another reason, such as a full disk.</summary>
    public static IReadOnlyList<AptSource> Parse(string output)
    {
        var messages = MessagePattern().Matches(output).Select(m => m.Value).ToList();
        var failed = SourcePattern()
            .Matches(output)
            .Select(AptSource.Create)
            .Distinct()
            .Where(source => messages.Exists(message => Mentions(message, source)))
            .ToList();
        var hasOtherError = messages.Exists(message =>
            message.StartsWith("E:", StringComparison.Ordinal)
            && !message.StartsWith("E: Some index files", StringComparison.Ordinal)
            && !failed.Exists(source => Mentions(message, source))
        );
        return hasOtherError ? [] : failed;
    }

    /// <summary>
    /// A new node has the enterprise repositories on. Without a subscription they never supplied a package, so they do
    /// not matter while another Proxmox repository is in use.
    /// </summary>
    public static bool IsUnusedEnterprise(AptSource source, IReadOnlyList<AptRepository> repositories) =>
        ProxmoxRepository.IsOnEnterpriseHost(source.Url)
        && repositories.All(r => r.Source != source)
        && repositories.Any(r =>
            r.Origin is "Proxmox" && ProxmoxRepository.FindProduct(r.Source.Url) is ProxmoxRepository.Pve
        );

    /// <summary>A mirror is recognized by the origin of its last package list.</summary>
    public static bool IsThirdParty(AptSource source, IReadOnlyList<AptRepository> repositories) =>
        !OfficialDomains.Any(domain =>
            $".{ProxmoxRepository.GetHost(source.Url)}".EndsWith($".{domain}", StringComparison.Ordinal)
        )
        && !repositories.Any(r => r.IsOfficial && r.Source.Url == source.Url)
        && repositories.Any(r => r.IsOfficial);

    public static string Describe(IEnumerable<AptSource> sources) =>
        string.Join(", ", sources.Select(s => s.Url).Distinct(StringComparer.Ordinal));

    private static bool Mentions(string message, AptSource source) =>
        message.Contains(source.Url, StringComparison.Ordinal);

    [GeneratedRegex(@"^(?:Err:[0-9]+ |E: Repository ')(?<url>\S{1,300}) (?<suite>\S*) ", RegexOptions.Multiline)]
    private static partial Regex SourcePattern();

    [GeneratedRegex("^[EW]: .*", RegexOptions.Multiline)]
    private static partial Regex MessagePattern();
}
