using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace Jarvis.Gate.Hosting;

/// <summary>Creates and verifies codes, tokens and client secrets: 256 random bits each, stored as a hash.</summary>
internal static partial class OAuthSecrets
{
    // The prefixes make leaked tokens recognizable. An API key never contains a dot.
    public const string AccessTokenPrefix = "jarvis_at.";
    private const string RefreshTokenPrefix = "jarvis_rt.";

    public static string Create() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(32));

    public static string CreateAccessToken() => AccessTokenPrefix + Create();

    public static string CreateRefreshToken(string family) => $"{RefreshTokenPrefix}{family}.{Create()}";

    /// <summary>Returns the part that all refresh tokens of a grant share, or null for any other text.</summary>
    public static string? GetRefreshFamily(string token) =>
        token.StartsWith(RefreshTokenPrefix, StringComparison.Ordinal) && token.Split('.') is [_, var family, _]
            ? family
            : null;

    public static byte[] Hash(string secret) => SHA256.HashData(Encoding.UTF8.GetBytes(secret));

    public static bool Matches(string? secret, byte[] hash) =>
        secret is not null && CryptographicOperations.FixedTimeEquals(Hash(secret), hash);

    public static bool IsCodeChallenge(string challenge) => CodeChallenge().IsMatch(challenge);

    /// <summary>Verifies PKCE with S256 (RFC 7636). A verifier without a challenge is a downgrade attack.</summary>
    public static bool VerifyPkce(string? challenge, string? verifier)
    {
        if (challenge is null || verifier is null)
        {
            return challenge is null && verifier is null;
        }

        return CodeVerifier().IsMatch(verifier) && Base64Url.EncodeToString(Hash(verifier)) == challenge;
    }

    [GeneratedRegex(@"\A[A-Za-z0-9_-]{43}\z")]
    private static partial Regex CodeChallenge();

    [GeneratedRegex(@"\A[A-Za-z0-9._~-]{43,128}\z")]
    private static partial Regex CodeVerifier();
}
