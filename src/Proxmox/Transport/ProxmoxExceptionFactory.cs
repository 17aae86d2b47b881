using System.Security.Authentication;
using System.Text;
using System.Text.Json;

namespace Jarvis.Proxmox;

/// <summary>Converts HTTP error responses and connection errors to a <see cref="ProxmoxException"/>.</summary>
internal static class ProxmoxExceptionFactory
{
    private const int ExcerptLength = 500;

    public static ProxmoxFailure GetFailureKind(int status) =>
        status switch
        {
            400 => ProxmoxFailure.BadRequest,
            401 => ProxmoxFailure.Unauthorized,
            403 => ProxmoxFailure.Forbidden,
            501 => ProxmoxFailure.NotSupported,
            >= 595 and <= 599 => ProxmoxFailure.Unreachable,
            >= 500 => ProxmoxFailure.ServerError,
            _ => ProxmoxFailure.BadAnswer,
        };

    /// <summary>Names the cause for a user. The parser's own message belongs in the diagnostic.</summary>
    /// <param name="path">The request's path.</param>
    /// <param name="prefix">The beginning of the response, or null if it is not available.</param>
    public static string DescribeInvalidJson(ApiPath path, string? prefix)
    {
        var cause = prefix?.Trim() switch
        {
            "" => "the response is empty",
            ['<', ..] => "the response is a web page, probably from a proxy or a sign-in portal",
            _ => "the response is incomplete or has an unexpected format",
        };
        // Proxmox passes this program's output on, and reports success even if the program fails.
        return path.Template is "/nodes/{node}/journal" && prefix?.TrimStart() is not ['<', ..]
            ? $"{cause}, probably because the node's journal reader failed. Run mini-journalreader -n 1 on the node to see its error"
            : cause;
    }

    public static ProxmoxException FromStatus(
        RequestContext requestContext,
        int status,
        string? reasonPhrase,
        string body
    )
    {
        var (message, errors) = ParseErrorBody(body);
        var reason = FirstNonBlank(DecodeReasonPhrase(reasonPhrase), message) ?? "no reason given";
        var details =
            errors.Count == 0 ? "" : $" ({string.Join("; ", errors.Select(error => $"{error.Key}: {error.Value}"))})";
        return requestContext.CreateException(
            GetFailureKind(status),
            $"{status} {reason}{details}",
            null,
            status,
            reason,
            body,
            errors,
            description: $"Proxmox reported: {reason}{details}"
        );
    }

    public static ProxmoxException FromConnectionError(
        RequestContext requestContext,
        HttpRequestException failure,
        string? presentedFingerprint
    ) =>
        failure.HttpRequestError == HttpRequestError.SecureConnectionError
        && failure.InnerException is AuthenticationException
            ? requestContext.CreateException(
                ProxmoxFailure.Tls,
                presentedFingerprint is null
                    ? "the TLS handshake failed"
                    : $"the server certificate is not trusted (SHA-256 {presentedFingerprint})",
                failure,
                presentedFingerprint: presentedFingerprint
            )
            : requestContext.CreateException(
                ProxmoxFailure.Unreachable,
                (failure.InnerException ?? failure).Message,
                failure
            );

    public static string Excerpt(string text) =>
        ReplaceControlCharacters(text.Length > ExcerptLength ? text[..ExcerptLength] : text);

    private static string? DecodeReasonPhrase(string? reasonPhrase)
    {
        if (string.IsNullOrWhiteSpace(reasonPhrase))
        {
            return null;
        }

        // Proxmox sends the reason phrase as UTF-8, but HttpClient decodes it as Latin-1.
        try
        {
            return ReplaceControlCharacters(
                    new UTF8Encoding(false, true).GetString(Encoding.Latin1.GetBytes(reasonPhrase))
                )
                .Trim();
        }
        catch (DecoderFallbackException)
        {
            return ReplaceControlCharacters(reasonPhrase).Trim();
        }
    }

    private static (string? Message, IReadOnlyDictionary<string, string> Errors) ParseErrorBody(string body)
    {
        var errors = new Dictionary<string, string>();
        try
        {
            using var document = JsonDocument.Parse(body);
            if (document.RootElement.ValueKind != JsonValueKind.Object)
            {
                return (null, errors);
            }

            if (
                document.RootElement.TryGetProperty("errors", out var errorsElement)
                && errorsElement.ValueKind == JsonValueKind.Object
            )
            {
                foreach (var error in errorsElement.EnumerateObject().Take(100))
                {
                    errors[error.Name] = ReplaceControlCharacters(error.Value.ToString()).Trim();
                }
            }

            return document.RootElement.TryGetProperty("message", out var message)
                ? (ReplaceControlCharacters(message.ToString()).Trim(), errors)
                : (null, errors);
        }
        catch (JsonException)
        {
            return (null, errors);
        }
    }

    private static string? FirstNonBlank(params ReadOnlySpan<string?> texts)
    {
        foreach (var text in texts)
        {
            if (!string.IsNullOrWhiteSpace(text))
            {
                return text;
            }
        }

        return null;
    }

    private static string ReplaceControlCharacters(string text) => string.Create(text.Length, text, (span, source) =>
        {
            for (var index = 0; index < span.Length; index++)
            {
                span[index] = char.IsControl(source[index]) ? ' ' : source[index];
            }
        });
}
