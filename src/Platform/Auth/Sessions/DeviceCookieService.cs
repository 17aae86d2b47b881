using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Recognizes a browser in which an account has signed in before, by a cookie with a random ID and an HMAC over the ID
/// and the account. The cookie grants no access. It only exempts the browser from lockouts caused by failed attempts
/// elsewhere.
/// </summary>
public sealed class DeviceCookieService(SigningKey key)
{
    private const int IdSize = 16;
    private const int Size = IdSize + 32;

    /// <summary>
    /// Creates the cookie value for the browser identified by <paramref name="deviceId"/>, or for a new browser.
    /// </summary>
    internal string Create(ActiveSession session, string? deviceId)
    {
        var id = deviceId is null ? RandomNumberGenerator.GetBytes(IdSize) : Convert.FromHexString(deviceId);
        return Base64Url.EncodeToString([.. id, .. Mac(id, session.User, session.AccountId)]);
    }

    /// <summary>Returns the device ID if this server issued the cookie for this account.</summary>
    internal string? Read(string? cookie, string account, Guid? accountId)
    {
        var bytes = new byte[Size];
        if (
            cookie is null
            || cookie.Length != Base64Url.GetEncodedLength(Size)
            || !Base64Url.IsValid(cookie, out var length)
            || length != Size
            || !Base64Url.TryDecodeFromChars(cookie, bytes, out _)
        )
        {
            return null;
        }

        // Earlier releases and the emergency sign-in issue cookies without the account's ID.
        return IsSignedFor(accountId) || IsSignedFor(null) ? Convert.ToHexString(bytes, 0, IdSize) : null;

        bool IsSignedFor(Guid? signedId) =>
            CryptographicOperations.FixedTimeEquals(Mac(bytes[..IdSize], account, signedId), bytes.AsSpan(IdSize));
    }

    private byte[] Mac(byte[] id, string account, Guid? accountId) =>
        accountId is { } permanentId
            ? key.Mac("account-device", [.. id, .. permanentId.ToByteArray()])
            : key.Mac("device", [.. id, .. Encoding.UTF8.GetBytes(account)]);
}
