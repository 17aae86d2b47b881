using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>A failed step of a flow. The message contains no token or secret, so it can be shown and logged.</summary>
internal sealed class OidcException(ApiError error) : Exception(error.Detail)
{
    public ApiError Error { get; } = error;

    // Never 401: the web UI would treat it as the end of the current session.
    public static OidcException Refused(string code, string detail) => new(ApiError.Forbidden(code, detail));

    public static OidcException InvalidToken(string reason) =>
        Refused("OIDC_TOKEN", $"The provider's ID token was rejected: {reason}.");

    public static OidcException ProviderFailed(string detail) =>
        new(new(StatusCodes.Status502BadGateway, "OIDC_PROVIDER", detail));

    /// <summary>Returns an OAuth error code if it looks like one, so that arbitrary text is not echoed.</summary>
    public static string SanitizeErrorCode(string? code) =>
        code is { Length: > 0 and <= 64 } && code.All(c => char.IsAsciiLetterLower(c) || c == '_')
            ? code
            : "unknown error";
}
