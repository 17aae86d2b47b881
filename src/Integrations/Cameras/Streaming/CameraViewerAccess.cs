using System.Security.Claims;
using Jarvis.Platform.Auth;

namespace Jarvis.Integrations.Cameras;

/// <summary>Ties camera URLs and streams to the viewer's session.</summary>
internal sealed class CameraViewerAccess(SignedUrlService signedUrls, SessionService sessions)
{
    /// <summary>
    /// Turns a local path into a signed URL that a browser can fetch without a token for a few minutes.
    /// </summary>
    public string Sign(ClaimsPrincipal principal, string path) =>
        CurrentUser.From(principal) is { } user ? signedUrls.Sign(path, user.Session) : path;

    /// <summary>Signs a path with the same expiry as the current request's URL.</summary>
    public string SignWithSameExpiry(HttpContext http, string path) =>
        CurrentUser.From(http.User) is { } user ? signedUrls.Sign(path, user.Session, http.Request) : path;

    /// <summary>
    /// Returns a token that is cancelled when the user's session ends, which also ends the session's streams.
    /// </summary>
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
