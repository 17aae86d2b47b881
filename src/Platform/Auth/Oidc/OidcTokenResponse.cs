using System.Net;
using System.Text.Json;
using PlainText = Jarvis.Safety.PlainText;

namespace Jarvis.Platform.Auth;

/// <summary>The response of the token endpoint. Providers differ in the status and the error code that they use.</summary>
/// <param name="Status">The HTTP status.</param>
/// <param name="Body">The JSON object, which is empty if an error response has none.</param>
internal sealed record OidcTokenResponse(HttpStatusCode Status, JsonElement Body)
{
    private const int MaxQuoteLength = 300;

    public string? Error => OidcClaims.GetString(Body, "error");

    /// <summary>Whether the provider refused the request, as opposed to a failure of the provider or of a proxy.</summary>
    public bool IsRefusal =>
        Error is not null
        && Status is HttpStatusCode.BadRequest or HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden;

    /// <summary>Whether only the code was refused. Some providers send a sentence in place of an error code.</summary>
    public bool RejectsCode =>
        IsRefusal && (Error is "invalid_grant" || Error!.Contains("code", StringComparison.OrdinalIgnoreCase));

    public bool RejectsClient =>
        !RejectsCode
        && (
            Status is HttpStatusCode.Unauthorized
            || (IsRefusal && Error!.Contains("client", StringComparison.OrdinalIgnoreCase))
        );

    /// <summary>Returns the status and the error code. It quotes no free text, so any user can see it.</summary>
    public string Summarize() =>
        Error is null ? $"HTTP {(int)Status}" : $"HTTP {(int)Status}, {OidcException.SanitizeErrorCode(Error)}";

    /// <summary>Returns the status and the provider's own words, for administrators.</summary>
    public string Quote(OidcCodeGrant grant)
    {
        string?[] parts = [Error, OidcClaims.GetString(Body, "error_description")];
        var text = string.Join(": ", parts.Where(part => !string.IsNullOrWhiteSpace(part)));
        if (grant.ClientSecret is { } secret)
        {
            // A provider can repeat the request in its error.
            string[] forms =
            [
                grant.GetBasicCredentials(),
                Uri.EscapeDataString(secret),
                WebUtility.UrlEncode(secret),
                secret,
            ];
            text = forms.Aggregate(text, (rest, form) => rest.Replace(form, "[redacted]", StringComparison.Ordinal));
        }

        return text.Length == 0
            ? Summarize()
            : $"HTTP {(int)Status}, {PlainText.Shown(text, MaxQuoteLength).TrimEnd('.')}";
    }

    // Records print their members by default, and tokens must never be logged.
    public override string ToString() => Summarize();
}
