using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Authenticates a request as an active session by its bearer token, by the <c>jarvis_access_…</c> cookie under
/// <c>/hubs</c>, or by a signed URL.
/// </summary>
internal sealed class SessionAuthenticationHandler(
    SessionService sessionService,
    AuthCookies cookies,
    SignedUrlService signedUrls,
    EnrollmentRequirement enrollment,
    TimeProvider time,
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    ILoggerFactory logger,
    UrlEncoder encoder
) : AuthenticationHandler<AuthenticationSchemeOptions>(options, logger, encoder)
{
    public new const string Scheme = "Session";

    // The response for a valid session that cannot use this endpoint. Each request has its own handler.
    private ProblemHttpResult? _refusal;

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var cancellationToken = Context.RequestAborted;
        ActiveSession? session;
        if (AccessTokenService.Read(Request) is { } token)
        {
            session = await sessionService.FindByAccessTokenAsync(token, cancellationToken);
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
        // A session that must enroll gets no principal, so it has no rights on anonymous endpoints either.
        if (
            Context.GetEndpoint()?.Metadata.GetMetadata<AllowBeforeEnrollmentMetadata>() is null
            && await enrollment.EvaluateAsync(session, cancellationToken) is var mustEnroll and not false
        )
        {
            _refusal = mustEnroll is null ? DatabaseErrorFilter.Problem() : SecondFactorProblems.EnrollmentRequired();
            return AuthenticateResult.NoResult();
        }

        return AuthenticateResult.Success(new(session.ToCurrentUser().ToPrincipal(), Scheme));
    }

    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        if (_refusal is not null)
        {
            return _refusal.ExecuteAsync(Context);
        }

        Response.StatusCode = StatusCodes.Status401Unauthorized;
        Response.Headers.WWWAuthenticate = "Bearer";
        return Task.CompletedTask;
    }
}
