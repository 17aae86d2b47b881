using System.Collections.Frozen;
using System.Globalization;
using System.Text.Json;
using Jarvis.Platform.Core;
using static Jarvis.Integrations.LanguageModels.ProviderJson;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Turns a provider's error into a message with the provider's own reason and the next step.</summary>
internal sealed class ProviderErrors(string provider, Func<string> getKeyLocation)
{
    public const string ChooseVisionModel = "Choose a model that accepts images for the cameras.";

    private const int MaxTextLength = 300;
    private const string AddCredit = "Add credit to the account at the provider.";
    private const string LowerContext = "Lower the model's context window in Settings → Models.";

    /// <summary>Errors that their status does not identify, by a term in the body.</summary>
    private static readonly (string Term, ProviderErrorKind Kind, string NextStep)[] KnownErrors =
    [
        (
            "anthropic-workspace-id",
            ProviderErrorKind.Key,
            "Enter the workspace ID in the model's settings (Agent:Claude:WorkspaceId), or create a key inside one workspace."
        ),
        ("API_KEY_INVALID", ProviderErrorKind.Key, "Check that the key is complete and still valid."),
        ("Missing scopes", ProviderErrorKind.Key, "Give the key these permissions at the provider."),
        ("credit balance is too low", ProviderErrorKind.Key, AddCredit),
        ("insufficient_quota", ProviderErrorKind.Key, AddCredit),
        ("context_length_exceeded", ProviderErrorKind.Refused, LowerContext),
        ("exceed_context_size_error", ProviderErrorKind.Refused, LowerContext),
        ("does not support tools", ProviderErrorKind.Refused, "Choose another model, or turn tool calling off."),
        // llama.cpp answers with HTTP 500, which must not take the model away from the chat.
        ("image input", ProviderErrorKind.Refused, ChooseVisionModel),
    ];

    /// <summary>OpenAI and Anthropic name the errors within a stream. Other servers give them an HTTP status.</summary>
    private static readonly FrozenDictionary<string, int> StatusByName = new Dictionary<string, int>
    {
        ["invalid_request_error"] = 400,
        ["context_length_exceeded"] = 400,
        ["authentication_error"] = 401,
        ["billing_error"] = 402,
        ["permission_error"] = 403,
        ["insufficient_quota"] = 429,
        ["rate_limit_error"] = 429,
        ["rate_limit_exceeded"] = 429,
        ["api_error"] = 500,
        ["server_error"] = 500,
        ["timeout_error"] = 504,
        ["overloaded_error"] = 529,
    }.ToFrozenDictionary();

    public ProviderException FromResponse(
        HttpRequestMessage request,
        int status,
        JsonElement body,
        TimeSpan? retryAfter = null
    )
    {
        var detail = GetDetail(request, body);
        var (kind, text) = status switch
        {
            401 => (
                ProviderErrorKind.Key,
                $"{provider} rejected the API key (HTTP 401). "
                    + $"Check that the key in {getKeyLocation()} is complete, still valid and allowed to use this model."
            ),
            402 => (ProviderErrorKind.Key, $"{provider} has no credit left for this key (HTTP 402){detail}"),
            // OpenRouter also answers 403 when its moderation flags a message.
            403 => (
                ProviderErrorKind.Key,
                $"{provider} denied access with the key in {getKeyLocation()} (HTTP 403){detail}"
            ),
            503 when detail.Contains("Loading model", StringComparison.OrdinalIgnoreCase) => (
                ProviderErrorKind.Busy,
                $"{provider} is still loading the model (HTTP 503). Try again in a minute."
            ),
            429 => (ProviderErrorKind.Busy, $"{provider} rate-limited the request (HTTP 429){detail}"),
            529 or 503 => (ProviderErrorKind.Busy, $"{provider} is overloaded (HTTP {status}){detail}"),
            408 or >= 500 => (ProviderErrorKind.Down, $"{provider} had a server error (HTTP {status}){detail}"),
            >= 300 and < 400 => (
                ProviderErrorKind.Refused,
                $"{provider} responded with a redirect (HTTP {status}), which is not followed. "
                    + $"Configure the redirect target as the address."
            ),
            404 => (
                ProviderErrorKind.Refused,
                $"{provider} did not find the model or the address, which for most servers ends in /v1 (HTTP 404){detail}"
            ),
            _ => (ProviderErrorKind.Refused, $"{provider} rejected the request (HTTP {status}){detail}"),
        };
        var json = body.ToString();
        var known = Array.Find(KnownErrors, error => json.Contains(error.Term, StringComparison.Ordinal));
        if (known.Term is not null)
        {
            kind = known.Kind;
            text = $"{provider} rejected the request (HTTP {status}){detail.TrimEnd('.')}. {known.NextStep}";
        }

        return new(provider, kind, text, status, retryAfter);
    }

    /// <summary>Returns the error in an event of a response stream, or null if the event is none.</summary>
    public ProviderException? FromEvent(HttpRequestMessage request, string data)
    {
        if (!data.Contains("\"error\"", StringComparison.Ordinal))
        {
            return null;
        }

        var root = JsonElement.Parse(data);
        var body = GetText(root, "type"u8) is "response.failed" ? GetField(root, "response"u8) : root;
        var error = GetField(body, "error"u8);
        if (error.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null)
        {
            if (GetText(body, "type"u8) is not "error")
            {
                return null;
            }

            error = body;
        }

        var code = GetField(error, "code"u8).ToString();
        var hasStatus =
            int.TryParse(code, CultureInfo.InvariantCulture, out var status) && status is >= 400 and < 600
            || StatusByName.TryGetValue(code, out status)
            || StatusByName.TryGetValue(GetText(error, "type"u8) ?? "", out status);
        return hasStatus
            ? FromResponse(request, status, body)
            : new(provider, ProviderErrorKind.Cut, $"{provider}'s response was interrupted{GetDetail(request, body)}");
    }

    /// <summary>Returns the provider's text as a sentence ending: truncated, on one line and without the API key.</summary>
    private static string GetDetail(HttpRequestMessage request, JsonElement body)
    {
        var text = FindText(body);
        if (string.IsNullOrWhiteSpace(text))
        {
            return ".";
        }

        if (ProviderHeaders.GetKey(request) is { Length: > 0 } secret)
        {
            text = text.Replace(secret, "…", StringComparison.Ordinal);
        }

        text = string.Concat(text.Select(c => char.IsControl(c) ? ' ' : c));
        return $": {ShortText.Truncate(text, MaxTextLength)}";
    }

    private static string? FindText(JsonElement body)
    {
        // Gemini can wrap its error in an array.
        if (body.ValueKind is JsonValueKind.Array && body.GetArrayLength() > 0)
        {
            body = body[0];
        }

        var error = GetField(body, "error"u8);
        // OpenRouter passes on the response of the provider behind it, which is text or JSON in a string.
        var metadata = GetField(error, "metadata"u8);
        if (GetField(metadata, "raw"u8).ToString() is { Length: > 0 } raw)
        {
            return $"{GetText(metadata, "provider_name"u8) ?? "The provider"} reports: {FindText(TryParse(raw)) ?? raw}";
        }

        JsonElement[] candidates =
        [
            GetField(error, "message"u8),
            GetField(body, "message"u8),
            GetField(body, "detail"u8),
        ];
        return GetText(body, "error"u8)
            ?? candidates.Select(candidate => candidate.ToString()).FirstOrDefault(text => text.Length > 0);
    }
}
