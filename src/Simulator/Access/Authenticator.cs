using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Access;

/// <summary>Authenticates a request by token header, ticket cookie or ticket header. Every failure is a 401.</summary>
internal sealed class Authenticator(
    AccessControl access,
    TicketService ticketService,
    TimeProvider clock,
    VirtualCluster cluster
)
{
    private const string Cookie = "PVEAuthCookie";
    private const string TokenScheme = "PVEAPIToken";

    public EffectivePermissions Authenticate(HttpRequest request, bool requireCsrfToken)
    {
        var header = request.Headers.Authorization.ToString();
        if (GetSchemeValue(header, TokenScheme) is { } token)
        {
            return AuthenticateToken(token);
        }

        var ticket = GetSchemeValue(header, Cookie) ?? ReadTicketCookie(request.Headers.Cookie.ToString());
        if (string.IsNullOrEmpty(ticket))
        {
            throw new PveException(401, "No ticket");
        }

        var user = ticketService.Verify(Uri.UnescapeDataString(ticket))
            ?? throw new PveException(401, "permission denied - invalid PVE ticket");
        if (
            requireCsrfToken
            && !HttpMethods.IsGet(request.Method)
            && !ticketService.VerifyCsrf(request.Headers["CSRFPreventionToken"].ToString(), user)
        )
        {
            throw new PveException(401, "Permission denied - invalid csrf token");
        }

        return GetPermissions(new Principal(user)) ?? throw new PveException(401, $"no such user ('{user}')");
    }

    /// <summary>
    /// Returns the account if the password is correct. A ticket that is still valid also counts as a password.
    /// </summary>
    public VirtualAccount Login(string user, string password)
    {
        var account = access.Find(user);
        var valid =
            account is not null
            && account.IsActive(clock.GetUtcNow())
            && (ticketService.Verify(password) == user || account.Password?.Matches(password) == true);
        return valid ? account! : throw new PveException(401, "authentication failure");
    }

    public EffectivePermissions? GetPermissions(Principal principal)
    {
        var account = access.Find(principal.User);
        if (account is null || !account.IsActive(clock.GetUtcNow()))
        {
            return null;
        }

        var token = principal.TokenId is null
            ? null
            : access.Read(() => account.Tokens.GetValueOrDefault(principal.TokenId));
        return principal.IsToken && token is null
            ? null
            : new EffectivePermissions(
                principal,
                account,
                token,
                access.Acls,
                id => access.Read(() => access.Roles.FirstOrDefault(r => r.Id == id)),
                FindPool,
                access.AllPrivileges
            );
    }

    private EffectivePermissions AuthenticateToken(string text)
    {
        var separator = text.LastIndexOf('=');
        var principal = Principal.Parse(separator < 0 ? text : text[..separator]);
        var account = access.Find(principal.User);
        var token =
            account is null || principal.TokenId is null
                ? null
                : access.Read(() => account.Tokens.GetValueOrDefault(principal.TokenId));
        if (
            token is null
            || !account!.IsActive(clock.GetUtcNow())
            || cluster.Read(c => c.Faults.IsTokenRevoked(principal.Name))
            || (token.Expire != 0 && token.Expire <= clock.GetUtcNow().ToUnixTimeSeconds())
            || !token.Secret.Matches(text[(separator + 1)..])
        )
        {
            throw new PveException(401, "Authentication failed!");
        }

        return GetPermissions(principal)!;
    }

    private string? FindPool(string path)
    {
        if (path.StartsWith("/vms/", StringComparison.Ordinal) && int.TryParse(path.AsSpan(5), null, out var vmid))
        {
            return cluster.FindGuest(vmid)?.Pool;
        }

        return path.StartsWith("/storage/", StringComparison.Ordinal)
            ? cluster.Pools.Values.FirstOrDefault(p => p.Storages.Contains(path[9..]))?.Id
            : null;
    }

    private static string? GetSchemeValue(string header, string scheme)
    {
        var start = header.IndexOf(scheme, StringComparison.Ordinal);
        var end = start + scheme.Length;
        return
            start >= 0 && (start == 0 || header[start - 1] == ' ') && end < header.Length && header[end] is '=' or ' '
            ? Uri.UnescapeDataString(header[(end + 1)..].Split(';')[0])
            : null;
    }

    // Parsed manually because some clients do not escape the + / = of the base64 signature in the cookie.
    private static string? ReadTicketCookie(string header)
    {
        foreach (var pair in header.Split(';', StringSplitOptions.TrimEntries))
        {
            if (pair.StartsWith(Cookie + "=", StringComparison.Ordinal))
            {
                return pair[(Cookie.Length + 1)..];
            }
        }

        return null;
    }
}
