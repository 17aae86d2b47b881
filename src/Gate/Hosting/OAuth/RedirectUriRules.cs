using System.Text.RegularExpressions;

namespace Jarvis.Gate.Hosting;

/// <summary>Validates and matches redirect URIs as text, without normalization.</summary>
internal static partial class RedirectUriRules
{
    [Limit("Redirect URIs of an OAuth client")]
    public const int MaxCount = 10;

    [Limit("Characters in a redirect URI")]
    public const int MaxLength = 500;

    /// <summary>Returns the problem with a client's redirect URIs, or null.</summary>
    public static string? Validate(IReadOnlyList<string?>? uris)
    {
        if (uris is not { Count: > 0 and <= MaxCount })
        {
            return $"A client must have 1 to {MaxCount} redirect URIs.";
        }

        return uris.All(IsAllowed)
            ? null
            : "A redirect URI must use https, or http with localhost, 127.0.0.1 or [::1]. It can have at most "
                + $"{MaxLength} ASCII characters, and no user name or fragment.";
    }

    /// <summary>
    /// Whether the URI is exactly one of the registered URIs. Only the port of a loopback IP address may differ,
    /// because native applications listen on a free port (RFC 8252, section 7.3).
    /// </summary>
    public static bool IsRegistered(string uri, IEnumerable<string> registered) =>
        IsAllowed(uri) && registered.Any(other => RemoveLoopbackPort(other) == RemoveLoopbackPort(uri));

    private static bool IsAllowed(string? uri) =>
        uri is { Length: <= MaxLength } && AllowedUri().IsMatch(uri) && Uri.TryCreate(uri, UriKind.Absolute, out _);

    private static string RemoveLoopbackPort(string uri) => LoopbackPort().Replace(uri, "${origin}");

    // Stricter than RFC 3986, so that browsers and the consent page cannot disagree about the host.
    [GeneratedRegex(
        @"\A(?:https://(?:[A-Za-z0-9._-]+|\[[0-9A-Fa-f:]+\])|http://(?:localhost|127\.0\.0\.1|\[::1\]))"
            + @"(?::[0-9]{1,5})?(?:[/?][A-Za-z0-9._~!$&'()*+,;=:@%/?-]*)?\z"
    )]
    private static partial Regex AllowedUri();

    [GeneratedRegex(@"\A(?<origin>http://(?:127\.0\.0\.1|\[::1\])):[0-9]+")]
    private static partial Regex LoopbackPort();
}
