using Jarvis.Server.Platform.Inputs;
using Jarvis.Server.Platform.Secrets;

namespace Jarvis.Server.Platform.Editing;

/// <summary>The API key to save with a connection, or the reason why the input is refused. Both are null for no key.</summary>
internal readonly record struct EnteredApiKey(string? Key, string? Error)
{
    /// <param name="entered">The new key. Null keeps the stored key, and an empty text deletes it.</param>
    /// <param name="address">The address to save.</param>
    /// <param name="storedKey">The stored key, or null.</param>
    /// <param name="storedAddress">The address for which the stored key was entered.</param>
    public static EnteredApiKey Resolve(string? entered, Uri address, string? storedKey, Uri? storedAddress)
    {
        if (entered is null && storedKey is not null && !ExternalAddress.HasSameOrigin(storedAddress, address))
        {
            return new(null, $"The saved API key belongs to another address. Enter the key for {address.Authority}.");
        }

        var text = entered ?? storedKey;
        if (string.IsNullOrWhiteSpace(text))
        {
            return default;
        }

        if (!ApiKeySource.IsSecureAddress(address))
        {
            return new(null, "The address must begin with https://, because the API key is never sent unencrypted.");
        }

        return ApiKeySource.FromValue(text).TryRead(out var key, out var error)
            ? new(key, null)
            : new(null, $"The API key is not valid: {error}.");
    }
}
