using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Creates signed URLs that allow reading one path without a token, for resources that a browser loads itself, such as
/// images and videos. A URL is valid for at most five minutes, and only while its session is active.
/// </summary>
public sealed class SignedUrlService(SigningKey key, SessionService sessionService, TimeProvider time)
{
    internal const string SignatureParameter = "signature";
    private const string ExpiryParameter = "until";
    private const string SessionParameter = "by";

    [Limit("Lifetime of the URL of a camera image")]
    private const int LifetimeSeconds = 300;

    /// <summary>The URL stays the same for a minute, so that browsers can cache the response.</summary>
    private const int ExpiryRoundingSeconds = 60;

    /// <param name="path">The path to grant access to.</param>
    /// <param name="session">The session that the URL is bound to.</param>
    /// <param name="signedRequest">
    /// A signed request whose expiry the new URL inherits, so that repeating the request returns the same URL.
    /// </param>
    public string Sign(string path, Guid session, HttpRequest? signedRequest = null)
    {
        var now = time.GetUtcNow().ToUnixTimeSeconds();
        var expiry =
            signedRequest is not null && IsSigned(signedRequest)
                ? signedRequest.Query[ExpiryParameter].ToString()
                : (now - (now % ExpiryRoundingSeconds) + LifetimeSeconds).ToString(CultureInfo.InvariantCulture);
        return $"{path}?{ExpiryParameter}={expiry}&{SessionParameter}={session:N}&{SignatureParameter}={ComputeSignature(path, expiry, $"{session:N}")}";
    }

    /// <summary>
    /// Returns the session of a signed request. Null if the request is unsigned, altered or expired, or the session has
    /// ended.
    /// </summary>
    internal async ValueTask<ActiveSession?> FindAsync(HttpRequest request, CancellationToken cancellationToken)
    {
        if (!HttpMethods.IsGet(request.Method) && !HttpMethods.IsHead(request.Method))
        {
            return null;
        }

        return
            IsSigned(request)
            && long.TryParse(
                request.Query[ExpiryParameter],
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var expiresAt
            )
            && expiresAt > time.GetUtcNow().ToUnixTimeSeconds()
            && Guid.TryParseExact(request.Query[SessionParameter], "N", out var session)
            ? await sessionService.FindAsync(session, cancellationToken)
            : null;
    }

    // A repeated query parameter yields a joined value that does not match the signature.
    private bool IsSigned(HttpRequest request) =>
        CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(
                ComputeSignature(
                    $"{request.PathBase}{request.Path}",
                    request.Query[ExpiryParameter].ToString(),
                    request.Query[SessionParameter].ToString()
                )
            ),
            Encoding.UTF8.GetBytes(request.Query[SignatureParameter].ToString())
        );

    // None of the parts contains a line break, so the separators are unambiguous.
    private string ComputeSignature(string path, string expiry, string sessionId) =>
        Base64Url.EncodeToString(key.Mac("path", Encoding.UTF8.GetBytes($"{path}\n{expiry}\n{sessionId}")));
}
