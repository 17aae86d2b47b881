using System.ComponentModel.DataAnnotations;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.WebAccess;

/// <summary>
/// Restricts the HTTP requests of tools and image checks. Public hosts are allowed on ports 80 and 443. Hosts in your own networks are
/// blocked unless listed here.
/// </summary>
public sealed partial class EgressOptions : IValidatableObject
{
    internal const string Section = "Egress";

    /// <summary>Allowed hosts in your own networks, each with its port, such as <c>nas.lan:5000</c>.</summary>
    public List<string> Internal { get; set; } = [];

    /// <summary>The maximum download size, in MiB.</summary>
    [Range(1, 1_048_576)]
    public int MostMib { get; set; } = 16_384;

    /// <summary>
    /// The URL of a SearXNG instance for web search, such as <c>https://searx.example</c>. An instance in your own
    /// networks must also be listed in <see cref="Internal"/>. If empty, an administrator can choose a search engine under
    /// Settings → Web search.
    /// </summary>
    public string SearXng { get; set; } = "";

    /// <summary>
    /// The URL of the Brave Search API or a compatible one. Used for web search if a key is set and no SearXNG instance
    /// is.
    /// </summary>
    public string Brave { get; set; } = "https://api.search.brave.com/res/v1/web/search";

    /// <summary>A file that contains only the API key for <see cref="Brave"/>. Empty for none.</summary>
    public string BraveKeyFile { get; set; } = "";

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        foreach (var host in Internal.Where(h => !HostAndPortPattern().IsMatch(h)))
        {
            yield return new(
                $"'{host}' is invalid: use a host name or IP address with a port, such as nas.lan:5000 or [fd00::5]:80.",
                [nameof(Internal)]
            );
        }

        if (
            SearXng.Length > 0
            && (
                !Uri.TryCreate(SearXng, UriKind.Absolute, out var search)
                || search.Scheme is not ("https" or "http")
                || search.UserInfo.Length > 0
                || search.Query.Length > 0
            )
        )
        {
            yield return new(
                $"'{SearXng}' is invalid: use the URL of a SearXNG instance, such as https://searx.example.",
                [nameof(SearXng)]
            );
        }

        if (
            !Uri.TryCreate(Brave, UriKind.Absolute, out var brave)
            || !ApiKeySource.IsSecureAddress(brave)
            || brave.UserInfo.Length > 0
            || brave.Query.Length > 0
        )
        {
            yield return new(
                $"'{Brave}' is invalid: use an https:// URL without a query, because the API key is never sent unencrypted.",
                [nameof(Brave)]
            );
        }

        if (ApiKeySource.ValidateFile(BraveKeyFile) is { } error)
        {
            yield return new(error, [nameof(BraveKeyFile)]);
        }
    }

    [GeneratedRegex(@"\A([A-Za-z0-9.\-]{1,253}|\[[0-9A-Fa-f:.]{2,45}\]):[1-9][0-9]{0,4}\z")]
    private static partial Regex HostAndPortPattern();
}
