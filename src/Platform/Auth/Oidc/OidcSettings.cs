using System.Text.Json.Serialization;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Platform.Auth;

/// <summary>The OpenID Connect provider and its group mappings, without the client secret.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record OidcSettings
{
    internal const string SecretName = "client-secret";
    internal const string SecretBasic = "client_secret_basic";
    internal const string SecretPost = "client_secret_post";

    [Limit("Mappings from groups to roles")]
    internal const int MaxMappings = 100;
    internal const int MaxTextLength = 512;
    internal const int MaxNameLength = 40;

    [Limit("Longest session that you can set for single sign-on")]
    internal const int MaxSessionHours = 720;

    internal static readonly ConnectionKind<OidcSettings> Kind = new(
        new("oidc-provider", OidcJson.Default.OidcSettings)
        {
            Validate = settings =>
                settings.GetError() is { } error ? ApiError.BadRequest("OIDC_SETTINGS", error) : null,
            LinkedFields = ["enabled", "issuer", "clientId", "groupsClaim", "mappings"],
        },
        "Settings → Single sign-on"
    )
    {
        // The whole URL counts, because one server can host the issuers of several tenants.
        Secrets = settings => [new(SecretName, "the client secret for single sign-on", settings.Issuer)],
    };

    /// <summary>Whether users can sign in. A disabled provider can still be tested.</summary>
    public required bool Enabled { get; init; }

    /// <summary>The provider's name on the sign-in button.</summary>
    public required string Name { get; init; }

    /// <summary>The issuer URL, exactly as in the provider's discovery document.</summary>
    public required string Issuer { get; init; }
    public required string ClientId { get; init; }

    /// <summary>
    /// How the client secret is sent: <c>client_secret_basic</c> or <c>client_secret_post</c>. Null selects Basic, unless
    /// the provider lists only the other method.
    /// </summary>
    public string? ClientAuthentication { get; init; }

    /// <summary>The OAuth scopes to request, separated by spaces. Must include <c>openid</c>.</summary>
    public required string Scopes { get; init; }

    /// <summary>The claim that lists the user's groups. Dots select a nested claim: <c>realm_access.roles</c>.</summary>
    public required string GroupsClaim { get; init; }

    /// <summary>Hours after which a session ends, so that the provider is asked for the groups again.</summary>
    public required int SessionHours { get; init; }

    /// <summary>The first mapping that names one of the user's groups applies.</summary>
    public required IReadOnlyList<OidcGroupMapping> Mappings { get; init; }

    /// <summary>Plain HTTP would let anyone on the network replace the signing keys.</summary>
    internal static bool IsSecureUrl(string? text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url is { UserInfo: "", Fragment: "" } and ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true });

    internal OidcGroupMapping? FindMapping(IReadOnlyList<string> groups) =>
        Mappings.FirstOrDefault(mapping => groups.Contains(mapping.Group, StringComparer.Ordinal));

    /// <summary>Returns the first validation error, or null.</summary>
    internal string? GetError()
    {
        var textError = GetTextError("name", Name, MaxNameLength)
            ?? GetTextError("issuer URL", Issuer, MaxTextLength)
            ?? GetTextError("client ID", ClientId, MaxTextLength)
            ?? GetTextError("list of scopes", Scopes, MaxTextLength)
            ?? GetTextError("groups claim", GroupsClaim, MaxTextLength)
            ?? NumericHost.GetError(Issuer);
        if (textError is not null)
        {
            return textError;
        }

        if (!IsSecureUrl(Issuer) || Issuer.Contains('?', StringComparison.Ordinal))
        {
            return "The issuer URL must begin with https:// and must not contain a user name, query or fragment.";
        }

        if (Issuer.Contains("/.well-known/", StringComparison.Ordinal))
        {
            return "Enter the issuer URL without /.well-known/openid-configuration.";
        }

        if (!Scopes.Split(' ').Contains("openid", StringComparer.Ordinal))
        {
            return "The scopes must include openid and be separated by spaces.";
        }

        if (ClientAuthentication is not (null or SecretBasic or SecretPost))
        {
            return $"The client authentication must be {SecretBasic}, {SecretPost}, or null to choose automatically.";
        }

        if (SessionHours is < 1 or > MaxSessionHours)
        {
            return $"The session length must be 1 to {MaxSessionHours} hours.";
        }

        return GetMappingsError();
    }

    private static string? GetTextError(string field, string? text, int maxLength) =>
        string.IsNullOrWhiteSpace(text)
        || text.Length > maxLength
        || text.Any(char.IsControl)
        || text.Trim().Length != text.Length
            ? $"The {field} must be 1 to {maxLength} characters, without control characters or surrounding spaces."
            : null;

    private static string? GetMappingError(OidcGroupMapping? mapping) =>
        GetTextError("group", mapping?.Group, MaxTextLength)
        ?? mapping switch
        {
            { Role: not ("viewer" or "operator" or "admin") } =>
                $"The role of the group {mapping.Group} must be viewer, operator or admin.",
            { Role: "admin", Scope: not null } =>
                $"The group {mapping.Group} has the admin role, which cannot have a scope.",
            _ => mapping?.Scope?.Validate(),
        };

    private string? GetMappingsError()
    {
        if (Mappings is not { Count: <= MaxMappings })
        {
            return $"The mappings must be a list of at most {MaxMappings} groups.";
        }

        if (Enabled && Mappings.Count == 0)
        {
            return "Map at least one group to a role before you enable single sign-on.";
        }

        return Mappings.Select(GetMappingError).FirstOrDefault(error => error is not null)
            ?? Mappings
                .GroupBy(mapping => mapping.Group, StringComparer.Ordinal)
                .Where(group => group.Count() > 1)
                .Select(group => $"The group {group.Key} is mapped more than once.")
                .FirstOrDefault();
    }
}

/// <summary>The access that the members of a group receive.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record OidcGroupMapping
{
    /// <summary>A value of the groups claim. Case-sensitive.</summary>
    public required string Group { get; init; }

    /// <summary><c>viewer</c>, <c>operator</c> or <c>admin</c>.</summary>
    public required string Role { get; init; }

    /// <summary>The part of the infrastructure that members can access, or null for all of it.</summary>
    public AccessScope? Scope { get; init; }

    internal AccountRole ParseRole() => Enum.Parse<AccountRole>(Role, ignoreCase: true);
}
