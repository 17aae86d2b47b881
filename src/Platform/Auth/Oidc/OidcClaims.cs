using System.Text.Json;

namespace Jarvis.Platform.Auth;

/// <summary>Reads values from the JSON objects that a provider returns.</summary>
internal static class OidcClaims
{
    [Limit("Groups of a single sign-on user")]
    private const int MaxGroups = 1000;
    private const int MaxListClaims = 20;
    private static readonly string[] ProtocolLists = ["aud", "amr"];

    public static string? GetString(JsonElement claims, string name) =>
        claims.TryGetProperty(name, out var value) && value.ValueKind is JsonValueKind.String
            ? value.GetString()
            : null;

    /// <summary>Returns null if the claim is absent. Some providers send a single group as a string.</summary>
    public static IReadOnlyList<string>? GetGroups(JsonElement claims, string name)
    {
        if (Find(claims, name) is not { } value)
        {
            return null;
        }

        return value.ValueKind switch
        {
            JsonValueKind.String => [value.GetString()!],
            JsonValueKind.Array when value.GetArrayLength() > MaxGroups => throw OidcException.Refused(
                "OIDC_GROUPS",
                $"The provider sent more than {MaxGroups} groups. Configure it to send only the mapped groups."
            ),
            JsonValueKind.Array =>
            [
                .. value.EnumerateArray().Where(g => g.ValueKind is JsonValueKind.String).Select(g => g.GetString()!),
            ],
            _ => [],
        };
    }

    /// <summary>Returns the paths of the claims that are lists of text, and so could hold the groups.</summary>
    public static IEnumerable<string> GetListPaths(JsonElement claims) =>
        claims
            .EnumerateObject()
            .Where(claim => !ProtocolLists.Contains(claim.Name, StringComparer.Ordinal))
            .SelectMany(claim =>
                claim.Value.ValueKind switch
                {
                    JsonValueKind.Object => GetListPaths(claim.Value).Select(path => $"{claim.Name}.{path}"),
                    JsonValueKind.Array
                        when claim.Value.EnumerateArray().Any(v => v.ValueKind is JsonValueKind.String) => [claim.Name],
                    _ => [],
                }
            )
            .Take(MaxListClaims);

    /// <summary>Whether the claim was replaced by a reference, as Entra ID does for more than 200 groups.</summary>
    public static bool IsDistributed(JsonElement claims, string name) =>
        claims.TryGetProperty("_claim_names", out var names)
        && names.ValueKind is JsonValueKind.Object
        && names.TryGetProperty(name, out _);

    public static DateTimeOffset? GetAuthenticationTime(JsonElement claims) =>
        claims.TryGetProperty("auth_time", out var value)
        && value.ValueKind is JsonValueKind.Number
        && value.TryGetDouble(out var seconds)
        && seconds is > 0 and <= uint.MaxValue
            ? DateTimeOffset.FromUnixTimeSeconds((long)seconds)
            : null;

    // A name can itself contain dots, as a URL or a client ID does, so the path is not simply split.
    private static JsonElement? Find(JsonElement claims, string path)
    {
        if (claims.ValueKind is not JsonValueKind.Object)
        {
            return null;
        }

        if (claims.TryGetProperty(path, out var value))
        {
            return value;
        }

        return claims
            .EnumerateObject()
            .Where(claim => path.StartsWith($"{claim.Name}.", StringComparison.Ordinal))
            .Select(claim => Find(claim.Value, path[(claim.Name.Length + 1)..]))
            .FirstOrDefault(nested => nested is not null);
    }
}
