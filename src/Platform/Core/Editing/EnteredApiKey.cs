using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>Decides which API key is saved with a connection.</summary>
internal static class EnteredApiKey
{
    /// <summary>Returns the key, which is null for none, or the reason why the input is refused.</summary>
    /// <param name="entered">The new key. Null keeps the stored key, and an empty text deletes it.</param>
    /// <param name="address">The address to save.</param>
    /// <param name="storedKey">The stored key, or null.</param>
    /// <param name="storedAddress">The address for which the stored key was entered.</param>
    public static Result<string?, string> Resolve(string? entered, Uri address, string? storedKey, Uri? storedAddress)
    {
        if (entered is null && storedKey is not null && !ExternalAddress.HasSameOrigin(storedAddress, address))
        {
            return new(error: $"The saved API key belongs to another address. Enter the key for {address.Authority}.");
        }

        var text = entered ?? storedKey;
        if (string.IsNullOrWhiteSpace(text))
        {
            return new(value: null);
        }

        if (!ApiKeySource.IsSecureAddress(address))
        {
            return new(error: "The address must begin with https://, because the API key is never sent unencrypted.");
        }

        var key = ApiKeySource.FromValue(text).Read();
        return key.Failed ? new(error: $"The API key is not valid: {key.Error}.") : new(value: key.Value);
    }
}
