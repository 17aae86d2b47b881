using System.Security.Claims;
using Jarvis.Server.Auth;
using Jarvis.Server.Auth.Sessions;
using Jarvis.Server.Cameras.Streaming;

namespace Jarvis.Server.Composition;

/// <summary>Ties camera URLs and streams to the viewer's session.</summary>
internal sealed class CameraViewerAccess(SignedUrlService signedUrls, SessionService sessions) : ICameraViewerAccess
{
    public string Sign(ClaimsPrincipal principal, string path) =>
        CurrentUser.From(principal) is { } user ? signedUrls.Sign(path, user.Session) : path;

    public string SignWithSameExpiry(HttpContext http, string path) =>
        CurrentUser.From(http.User) is { } user ? signedUrls.Sign(path, user.Session, http.Request) : path;

    public async Task<CancellationToken> GetSessionEndTokenAsync(
        ClaimsPrincipal principal,
        CancellationToken cancellationToken
    )
    {
        if (
            CurrentUser.From(principal) is { } user
            && await sessions.FindAsync(user.Session, cancellationToken) is { } session
        )
        {
            return session.Ended;
        }

        return new(canceled: true);
    }
}
