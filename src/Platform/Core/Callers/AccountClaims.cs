using System.Globalization;
using System.Security.Claims;

namespace Jarvis.Platform.Core;

/// <summary>The claims that distinguish a signed-in account from earlier accounts with the same name.</summary>
internal static class AccountClaims
{
    private const string IdClaim = "account_id";
    private const string CreatedAtClaim = "account_created_at";

    public static IEnumerable<Claim> Create(Guid? id, DateTimeOffset? createdAt) =>
        id is null || createdAt is null
            ? []
            :
            [
                new(IdClaim, id.Value.ToString("N")),
                new(CreatedAtClaim, createdAt.Value.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture)),
            ];

    public static Guid? GetId(ClaimsPrincipal principal) =>
        Guid.TryParse(principal.FindFirst(IdClaim)?.Value, out var id) ? id : null;

    public static DateTimeOffset? GetCreatedAt(ClaimsPrincipal principal) =>
        long.TryParse(principal.FindFirst(CreatedAtClaim)?.Value, CultureInfo.InvariantCulture, out var milliseconds)
            ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds)
            : null;
}
