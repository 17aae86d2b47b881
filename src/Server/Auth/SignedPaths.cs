using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Server.Auth;

/// <summary>Addresses that open one path for reading without a token, for what a browser fetches by itself, as pictures and films. Each is good for
/// five minutes at most, and only as long as the session lives that it was made for.</summary>
public sealed class SignedPaths(SigningKey key, Sessions sessions, TimeProvider time)
{
    internal const string Signature = "signature";
    private const string Until = "until";
    private const string By = "by";
    private const int Life = 300;

    /// <summary>For a minute it is the same address, which a browser need not fetch again.</summary>
    private const int Step = 60;

    /// <param name="path">What is opened.</param>
    /// <param name="session">For whom.</param>
    /// <param name="like">A request by such an address, if the new one is to be good as long as that: who asks again for the same is told the same.</param>
    public string Sign(string path, Guid session, HttpRequest? like = null)
    {
        var now = time.GetUtcNow().ToUnixTimeSeconds();
        var until =
            like is not null && IsSigned(like)
                ? like.Query[Until].ToString()
                : (now - (now % Step) + Life).ToString(CultureInfo.InvariantCulture);
        return $"{path}?{Until}={until}&{By}={session:N}&{Signature}={SignatureOf(path, until, $"{session:N}")}";
    }

    /// <summary>The session that a request was signed for; null when it was not, was altered, is too late or the session is over.</summary>
    internal async ValueTask<LiveSession?> FindAsync(HttpRequest request, CancellationToken cancellationToken)
    {
        if (!HttpMethods.IsGet(request.Method) && !HttpMethods.IsHead(request.Method))
        {
            return null;
        }

        return
            IsSigned(request)
            && long.TryParse(request.Query[Until], NumberStyles.None, CultureInfo.InvariantCulture, out var end)
            && end > time.GetUtcNow().ToUnixTimeSeconds()
            && Guid.TryParseExact(request.Query[By], "N", out var session)
            ? await sessions.FindAsync(session, cancellationToken)
            : null;
    }

    // What is there twice is text that nobody signed.
    private bool IsSigned(HttpRequest request) =>
        CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(
                SignatureOf(
                    $"{request.PathBase}{request.Path}",
                    request.Query[Until].ToString(),
                    request.Query[By].ToString()
                )
            ),
            Encoding.UTF8.GetBytes(request.Query[Signature].ToString())
        );

    // A line end stands in none of them, so nothing can move from one to the next.
    private string SignatureOf(string path, string until, string by) =>
        Base64Url.EncodeToString(key.Mac("path", Encoding.UTF8.GetBytes($"{path}\n{until}\n{by}")));
}
