using System.ComponentModel.DataAnnotations;
using System.Text.RegularExpressions;
using Jarvis.Server.Agent.Providers;

namespace Jarvis.Server.Tools;

/// <summary>What tools may ask for by HTTP. The hosts of the public internet are asked at ports 80 and 443; nothing within your own
/// networks is, unless it stands here.</summary>
public sealed partial class EgressOptions : IValidatableObject
{
    internal const string Section = "Egress";

    /// <summary>Hosts of your own networks that may be asked, each with its port, as <c>nas.lan:5000</c>.</summary>
    public List<string> Internal { get; set; } = [];

    /// <summary>The largest file that is downloaded, in MiB.</summary>
    [Range(1, 1_048_576)]
    public int MostMib { get; set; } = 16_384;

    /// <summary>A SearXNG by which the web is searched, as <c>https://searx.example</c>; one in your own networks stands in <see cref="Internal"/>, too. Empty for none.</summary>
    public string SearXng { get; set; } = "";

    /// <summary>What answers as the Brave Search API does; the web is searched by it where a key is given and no SearXNG.</summary>
    public string Brave { get; set; } = "https://api.search.brave.com/res/v1/web/search";

    /// <summary>File with the key of <see cref="Brave"/>, and nothing else in it. Empty for none.</summary>
    public string BraveKeyFile { get; set; } = "";

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        foreach (var host in Internal.Where(h => !Form().IsMatch(h)))
        {
            yield return new(
                $"'{host}' is refused: it takes a host's name or address and its port, as nas.lan:5000 or [fd00::5]:80.",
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
                $"'{SearXng}' is refused: it takes the address of a SearXNG, as https://searx.example.",
                [nameof(SearXng)]
            );
        }

        if (
            !Uri.TryCreate(Brave, UriKind.Absolute, out var brave)
            || !KeySource.Carries(brave)
            || brave.UserInfo.Length > 0
            || brave.Query.Length > 0
        )
        {
            yield return new(
                $"'{Brave}' is refused: it takes an address that begins with https://, without a query; a key goes nowhere in clear.",
                [nameof(Brave)]
            );
        }

        if (KeySource.Mistake(BraveKeyFile) is { } wrong)
        {
            yield return new(wrong, [nameof(BraveKeyFile)]);
        }
    }

    [GeneratedRegex(@"\A([A-Za-z0-9.\-]{1,253}|\[[0-9A-Fa-f:.]{2,45}\]):[1-9][0-9]{0,4}\z")]
    private static partial Regex Form();
}
