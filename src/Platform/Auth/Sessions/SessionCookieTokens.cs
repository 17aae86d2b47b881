using System.Buffers.Binary;
using System.Buffers.Text;
using System.Security.Cryptography;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Creates and verifies the values of the two session cookies. They are HMACs that cannot be derived from the signing
/// key or the database alone.
/// </summary>
public sealed class SessionCookieTokens(SigningKey key)
{
    private const int MacSize = 32;
    private const int RefreshSize = 16 + 4 + MacSize;
    private const int HubSize = 16 + MacSize;

    internal string CreateHubToken(StoredSession session)
    {
        var bytes = new byte[HubSize];
        session.Id.TryWriteBytes(bytes, bigEndian: true, out _);
        HubMac(session).CopyTo(bytes, 16);
        return Base64Url.EncodeToString(bytes);
    }

    internal string CreateRefreshToken(StoredSession session)
    {
        var bytes = new byte[RefreshSize];
        session.Id.TryWriteBytes(bytes, bigEndian: true, out _);
        BinaryPrimitives.WriteInt32BigEndian(bytes.AsSpan(16), session.Generation);
        RefreshMac(session, session.Generation).CopyTo(bytes, 20);
        return Base64Url.EncodeToString(bytes);
    }

    internal static UnverifiedSessionToken? ParseHubToken(string token) =>
        Decode(token, HubSize) is { } bytes ? new(new(bytes.AsSpan(0, 16), bigEndian: true), 0, bytes[16..]) : null;

    internal static UnverifiedSessionToken? ParseRefreshToken(string token) =>
        Decode(token, RefreshSize) is { } bytes
            ? new(
                new(bytes.AsSpan(0, 16), bigEndian: true),
                BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(16)),
                bytes[20..]
            )
            : null;

    internal bool VerifyHubToken(StoredSession session, UnverifiedSessionToken token) =>
        CryptographicOperations.FixedTimeEquals(HubMac(session), token.Mac);

    internal bool VerifyRefreshToken(StoredSession session, UnverifiedSessionToken token) =>
        CryptographicOperations.FixedTimeEquals(RefreshMac(session, token.Generation), token.Mac);

    private byte[] HubMac(StoredSession session) => key.Mac("hub", [.. session.Id.ToByteArray(), .. session.Seed]);

    private byte[] RefreshMac(StoredSession session, int generation)
    {
        Span<byte> number = stackalloc byte[4];
        BinaryPrimitives.WriteInt32BigEndian(number, generation);
        return key.Mac("refresh", [.. session.Id.ToByteArray(), .. number, .. session.Seed]);
    }

    private static byte[]? Decode(string token, int size)
    {
        var bytes = new byte[size];
        return
            token.Length == Base64Url.GetEncodedLength(size)
            && Base64Url.IsValid(token, out var length)
            && length == size
            && Base64Url.TryDecodeFromChars(token, bytes, out _)
            ? bytes
            : null;
    }
}

/// <summary>The parsed content of a session cookie before it is verified.</summary>
internal sealed record UnverifiedSessionToken(Guid Session, int Generation, byte[] Mac);
