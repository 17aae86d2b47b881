using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Platform.Connections;

/// <summary>Validates the API key of a connection.</summary>
internal static class EnteredApiKey
{
    /// <summary>Returns the key without pasted extras, or an error with the given code. Null and empty stay so.</summary>
    public static Result<string?, ApiError> Read(string? entered, string code)
    {
        if (string.IsNullOrWhiteSpace(entered))
        {
            return new(value: entered?.Trim());
        }

        var key = ApiKeySource.FromValue(entered).Read();
        return key.Failed ? ApiError.BadRequest(code, $"The API key is not valid: {key.Error}.") : key.Value;
    }

    /// <summary>Returns an error with the given code if a key would be sent to the address unencrypted.</summary>
    public static ApiError? CheckAddress(Uri address, string code) =>
        ApiKeySource.IsSecureAddress(address)
            ? null
            : ApiError.BadRequest(
                code,
                "The address must begin with https://, because the API key is never sent unencrypted."
            );
}
