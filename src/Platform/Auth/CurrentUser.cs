using System.Security.Claims;
using Jarvis.Platform.Core;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Platform.Auth;

/// <summary>The authenticated user of a request.</summary>
/// <param name="Name">The account name, or <c>wall:NAME</c>.</param>
/// <param name="Role">The account's role.</param>
/// <param name="Session">The session ID.</param>
/// <param name="Wall">Whether this is a read-only wall display.</param>
public sealed record CurrentUser(string Name, AccountRole Role, Guid Session, bool Wall)
{
    internal const string NameClaim = "sub";
    internal const string RoleClaim = "role";
    internal const string SessionClaim = "sid";
    internal const string WallClaim = "wall";
    private const string ScopeClaim = "access_scope";

    /// <summary>The part of the infrastructure that the user can access, or null for all of it.</summary>
    public AccessScope? Scope { get; init; }

    /// <inheritdoc cref="ActiveSession.AccountId"/>
    public Guid? AccountId { get; init; }

    /// <inheritdoc cref="ActiveSession.AccountCreatedAt"/>
    public DateTimeOffset? AccountCreatedAt { get; init; }

    /// <summary>
    /// Reads a principal created by <see cref="SessionAuthenticationHandler"/>. Returns null for any other principal.
    /// </summary>
    public static CurrentUser? From(ClaimsPrincipal? principal) =>
        principal?.FindFirst(NameClaim)?.Value is { } name
        && Enum.TryParse<AccountRole>(principal.FindFirst(RoleClaim)?.Value, ignoreCase: true, out var role)
        && Guid.TryParse(principal.FindFirst(SessionClaim)?.Value, out var session)
            ? new(name, role, session, principal.HasClaim(c => c.Type == WallClaim))
            {
                Scope = AccessScope.FromJson(principal.FindFirst(ScopeClaim)?.Value),
                AccountId = AccountClaims.GetId(principal),
                AccountCreatedAt = AccountClaims.GetCreatedAt(principal),
            }
            : null;

    internal ClaimsPrincipal ToPrincipal() =>
        new(
            new ClaimsIdentity(
                [
                    new(NameClaim, Name),
                    new(RoleClaim, Policies.ForRole(Role)),
                    new(SessionClaim, Session.ToString("N")),
                    .. Wall ? (Claim[])[new(WallClaim, "true")] : [],
                    .. Scope is null ? [] : (Claim[])[new(ScopeClaim, Scope.ToJson())],
                    .. AccountClaims.Create(AccountId, AccountCreatedAt),
                ],
                SessionAuthenticationHandler.Scheme,
                NameClaim,
                RoleClaim
            )
        );
}
