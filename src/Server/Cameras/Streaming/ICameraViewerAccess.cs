using System.Security.Claims;

namespace Jarvis.Server.Cameras.Streaming;

/// <summary>The authentication services that the camera endpoints need.</summary>
internal interface ICameraViewerAccess
{
    /// <summary>
    /// Turns a local path into a signed URL that a browser can fetch without a token for a few minutes.
    /// </summary>
    string Sign(ClaimsPrincipal principal, string path);

    /// <summary>Signs a path with the same expiry as the current request's URL.</summary>
    string SignWithSameExpiry(HttpContext http, string path);

    /// <summary>
    /// Returns a token that is cancelled when the user's session ends, which also ends the session's streams.
    /// </summary>
    Task<CancellationToken> GetSessionEndTokenAsync(ClaimsPrincipal principal, CancellationToken cancellationToken);
}
