using Microsoft.Extensions.Primitives;

namespace Jarvis.Gate.Hosting;

/// <summary>The parameters of an OAuth request. An empty parameter counts as absent (RFC 6749, section 3.1).</summary>
internal sealed class OAuthParameters(IEnumerable<KeyValuePair<string, StringValues>> parameters, string issuer)
{
    private readonly Dictionary<string, StringValues> _values = new(parameters, StringComparer.Ordinal);

    /// <summary>The origin at which the client reached this server.</summary>
    public string Issuer => issuer;

    public string? this[string name] => _values.GetValueOrDefault(name) is [{ Length: > 0 } value] ? value : null;

    public static string GetIssuer(HttpRequest request) => $"{request.Scheme}://{request.Host}";

    /// <summary>Returns the error for a repeated parameter or a foreign <c>resource</c> (RFC 8707), or null.</summary>
    public OAuthError? Validate()
    {
        if (_values.Values.Any(values => values.Count > 1))
        {
            return new("invalid_request", "A parameter appears more than once.");
        }

        // Home Assistant sends no resource. Tokens are valid only at /mcp in any case.
        return this["resource"] is not { } resource || IsMcpEndpoint(resource)
            ? null
            : new("invalid_target", $"The resource must be {issuer}/mcp.");
    }

    private bool IsMcpEndpoint(string resource) =>
        Uri.TryCreate(resource, UriKind.Absolute, out var uri)
        && uri is { AbsolutePath: "/mcp" or "/mcp/", Fragment: "", UserInfo: "" }
        && Uri.TryCreate(issuer, UriKind.Absolute, out var origin)
        && uri.GetLeftPart(UriPartial.Authority) == origin.GetLeftPart(UriPartial.Authority);
}
