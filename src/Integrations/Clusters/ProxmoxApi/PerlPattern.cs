using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>Matches the Perl patterns of the schema. In any doubt the value passes, because Proxmox checks it again.</summary>
internal static partial class PerlPattern
{
    [Limit("Time to match a value against a pattern of the Proxmox API schema")]
    private static readonly TimeSpan MatchTimeout = TimeSpan.FromMilliseconds(200);

    /// <summary>Matches POSIX classes, <c>\v</c> and a bracket after a hyphen, which .NET compiles with another meaning.</summary>
    [GeneratedRegex(@"\[:\^?[a-z]+:\]|\\v|\[[^\]]*-\[")]
    private static partial Regex Ambiguous { get; }

    /// <summary>Matches an escape, a group with Perl's flags, or a quantifier without a minimum.</summary>
    [GeneratedRegex(@"\\.|\(\?\^(?<flags>[a-z]*):|\{(?=,[0-9]+\})")]
    private static partial Regex Token { get; }

    public static bool Rejects(string pattern, string value)
    {
        if (Ambiguous.IsMatch(pattern))
        {
            return false;
        }

        try
        {
            // Proxmox adds the anchors without a group, so they bind to the first and the last alternative only.
            var translated = $"^{Token.Replace(pattern, Translate)}$";
            return !Regex.IsMatch(value, translated, RegexOptions.CultureInvariant, MatchTimeout);
        }
        catch (Exception exception) when (exception is RegexParseException or RegexMatchTimeoutException)
        {
            return false;
        }
    }

    private static string Translate(Match token) =>
        token.Value switch
        {
            @"\_" => "_",
            "{" => "{0",
            ['\\', _] => token.Value,
            _ =>
                $"(?:(?-imsx){string.Concat(token.Groups["flags"].Value.Intersect("imsx").Select(flag => $"(?{flag})"))}",
        };
}
