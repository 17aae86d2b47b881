using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Auth.Sessions;

/// <summary>
/// Authenticates a request as an active session by its bearer token, by the <c>jarvis_access_…</c> cookie under
/// <c>/hubs</c>, or by a signed URL.
/// </summary>
public sealed class SessionAuthenticationHandler(
    SessionService sessionService,
    AuthCookies cookies,
    SignedUrlService signedUrls,
    TimeProvider time,
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    ILoggerFactory logger,
    UrlEncoder encoder
) : AuthenticationHandler<AuthenticationSchemeOptions>(options, logger, encoder)
{
    public new const string Scheme = "Session";

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var cancellationToken = Context.RequestAborted;
        var header = Request.Headers.Authorization.ToString();
        ActiveSession? session;
        if (header.StartsWith("Bearer ", StringComparison.OrdinalIgnoreCase))
        {
            session = await sessionService.FindByAccessTokenAsync(header["Bearer ".Length..].Trim(), cancellationToken);
        }
        else if (Request.Path.StartsWithSegments(AuthCookies.HubPath) && Request.Cookies[cookies.HubName] is { } cookie)
        {
            session = await sessionService.FindByHubTokenAsync(cookie, cancellationToken);
        }
        else if (Request.Query.ContainsKey(SignedUrlService.SignatureParameter))
        {
            session = await signedUrls.FindAsync(Request, cancellationToken);
        }
        else
        {
            return AuthenticateResult.NoResult();
        }

        if (session is null)
        {
            return AuthenticateResult.Fail("The token is invalid or expired, or its session has ended.");
        }

        session.MarkSeen(time.GetUtcNow());
        return AuthenticateResult.Success(new(session.ToCurrentUser().ToPrincipal(), Scheme));
    }

    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        Response.StatusCode = StatusCodes.Status401Unauthorized;
        Response.Headers.WWWAuthenticate = "Bearer";
        return Task.CompletedTask;
    }
}
