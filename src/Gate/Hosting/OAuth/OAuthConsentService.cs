using System.Text.RegularExpressions;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.AspNetCore.WebUtilities;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Validates authorization requests and records a user's consent. An invalid request is reported to the user and never
/// redirected, because anyone can register a redirect URI.
/// </summary>
internal sealed partial class OAuthConsentService(
    OAuthClientService clients,
    OAuthGrantStore grants,
    EventLog events,
    TimeProvider time
)
{
    private const int MaxStateLength = 2000;
    private const int MaxDays = 3650;
    private const int MaxSlugLength = 24;

    [Limit("Lifetime of an OAuth authorization code")]
    private static readonly TimeSpan CodeLifetime = TimeSpan.FromMinutes(5);

    public async Task<Result<OAuthConsentView, ApiError>> DescribeAsync(
        OAuthParameters parameters,
        CancellationToken cancellationToken
    )
    {
        var client = await clients.FindAsync(parameters["client_id"], cancellationToken);
        if (ValidateRequest(parameters, client) is { } error)
        {
            return error;
        }

        var redirect = new Uri(parameters["redirect_uri"]!);
        return new OAuthConsentView(
            client!.Name,
            client.CreatedBy is null,
            redirect.Authority,
            redirect.IsLoopback,
            BuildRedirect(parameters, "error", "access_denied")
        );
    }

    /// <summary>Creates a pending grant and returns the redirect that carries its authorization code.</summary>
    public async Task<Result<OAuthRedirect, ApiError>> ApproveAsync(
        OAuthParameters parameters,
        OAuthConsentRequest consent,
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        var client = await clients.FindAsync(parameters["client_id"], cancellationToken);
        if ((ValidateRequest(parameters, client) ?? ValidateConsent(consent, user)) is { } error)
        {
            return error;
        }

        // Stores the user's scope too, so that the grant does not widen when the user's scope does.
        var permissions = new ApiKeyPermissions(consent.Role, consent.Ceiling, [])
        {
            Scope = AccessScope.Intersect(consent.Scope, user.Scope),
        };
        var id = Guid.NewGuid();
        var code = OAuthSecrets.Create();
        var now = time.GetUtcNow();
        var grant = new OAuthGrantRow
        {
            Id = id,
            ClientId = client!.Id,
            Name = CreateKeyName(client.Name, id),
            Owner = user.Name,
            Rights = ApiKeyCallerFactory.Serialize(permissions),
            CreatedAt = now,
            ExpiresAt = consent.Days is { } days ? now.AddDays(days) : null,
            ValidUntil = now + CodeLifetime,
            RedirectUri = parameters["redirect_uri"]!,
            CodeChallenge = parameters["code_challenge"],
            CodeHash = OAuthSecrets.Hash(code),
        };
        if (!await grants.AddAsync(grant, cancellationToken))
        {
            return ApiError.Conflict(
                "OAUTH_GRANT_LIMIT",
                $"You have reached the limit of {OAuthGrantStore.MaxGrantsPerUser} connected apps. "
                    + "Revoke one in Settings > Connected apps."
            );
        }

        events.PostUserEvent(
            "oauth.granted",
            Severity.Warning,
            user.Name,
            $"{user.Name} connected the app {grant.Name} as {consent.Role.ToString().ToLowerInvariant()}"
        );
        return new OAuthRedirect(BuildRedirect(parameters, "code", code));
    }

    private static ApiError? ValidateRequest(OAuthParameters parameters, OAuthClientRow? client) =>
        (parameters.Validate()?.Description ?? FindRequestProblem(parameters, client)) is { } problem
            ? ApiError.BadRequest("OAUTH_REQUEST_INVALID", problem)
            : null;

    private static string? FindRequestProblem(OAuthParameters parameters, OAuthClientRow? client)
    {
        if (client is null)
        {
            return "The app is not registered. Remove its saved credentials for Jarvis, then connect it again.";
        }

        if (parameters["redirect_uri"] is not { } uri || !RedirectUriRules.IsRegistered(uri, client.GetRedirectUris()))
        {
            return "The redirect_uri is missing or is not exactly one that is registered for this app.";
        }

        if (parameters["response_type"] != "code" || parameters["response_mode"] is not (null or "query"))
        {
            return "The app must use response_type=code, with the response in the query.";
        }

        if (parameters["state"] is { Length: > MaxStateLength })
        {
            return $"The state can have at most {MaxStateLength} characters.";
        }

        if (parameters["code_challenge"] is { } challenge)
        {
            return parameters["code_challenge_method"] == "S256" && OAuthSecrets.IsCodeChallenge(challenge)
                ? null
                : "The app must use PKCE with code_challenge_method=S256 and a code_challenge of 43 characters.";
        }

        if (client.RequirePkce)
        {
            return "The app must use PKCE. If it cannot, an administrator can add a client without PKCE in "
                + "Settings > Connected apps.";
        }

        return parameters["state"] is null ? "An app that does not use PKCE must send a state." : null;
    }

    private static ApiError? ValidateConsent(OAuthConsentRequest consent, CurrentUser user)
    {
        var problem = consent switch
        {
            { Role: not (AccountRole.Viewer or AccountRole.Operator) } =>
                "The role of an app must be viewer or operator.",
            { Ceiling: not (Tier.Green or Tier.Yellow) } => "The ceiling of an app must be green or yellow.",
            { Role: AccountRole.Viewer, Ceiling: not Tier.Green } =>
                "A viewer is read-only: the ceiling must be green.",
            { Days: < 1 or > MaxDays } => $"The expiry must be 1 to {MaxDays} days, or null for none.",
            _ => consent.Scope?.Validate(),
        };
        if (problem is not null)
        {
            return ApiError.BadRequest("OAUTH_CONSENT_INVALID", problem);
        }

        if (consent.Role > user.Role)
        {
            return ApiError.Forbidden("OAUTH_ABOVE_USER", "An app cannot have a higher role than your own.");
        }

        return AccessScope.Nothing.Equals(AccessScope.Intersect(consent.Scope, user.Scope))
            ? ApiError.Forbidden("OAUTH_ABOVE_USER", "This scope includes nothing that you can access.")
            : null;
    }

    // The issuer lets a client detect a response from another authorization server (RFC 9207).
    private static string BuildRedirect(OAuthParameters parameters, string name, string value) =>
        QueryHelpers.AddQueryString(
            parameters["redirect_uri"]!,
            new Dictionary<string, string?>
            {
                [name] = value,
                ["state"] = parameters["state"],
                ["iss"] = parameters.Issuer,
            }
        );

    // The name of an API key cannot contain a slash, so a grant never shares a key's budget, taint or approvals.
    private static string CreateKeyName(string clientName, Guid id)
    {
        var slug = NonAlphanumeric().Replace(clientName.ToLowerInvariant(), "-").Trim('-');
        slug = slug[..Math.Min(slug.Length, MaxSlugLength)].TrimEnd('-');
        return $"oauth/{(slug.Length == 0 ? "app" : slug)}-{id.ToString("N")[..8]}";
    }

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex NonAlphanumeric();
}
