using System.Globalization;
using System.Text.Json;
using Jarvis.Platform.Core;
using static Jarvis.Integrations.LanguageModels.ProviderJson;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>A model that a provider offers. Prices are US dollars per million tokens. Null means not reported.</summary>
public sealed record AvailableModel(
    string Id,
    int? ContextTokens,
    decimal? InputPerMillion,
    decimal? OutputPerMillion,
    DateTimeOffset? RetiresAt
)
{
    public decimal? CacheReadPerMillion { get; init; }

    internal AvailableModel WithPrice(Price price) =>
        this with
        {
            InputPerMillion = price.Input,
            OutputPerMillion = price.Output,
            CacheReadPerMillion = price.CacheRead,
        };

    /// <summary>Also matches the other forms that servers accept: an undated alias, no Ollama tag, Gemini's prefix.</summary>
    internal bool Matches(string id) =>
        Id == id || Id == $"{id}:latest" || id == $"models/{Id}" || Id.StartsWith($"{id}-20", StringComparison.Ordinal);
}

/// <summary>Reads model lists, including the fields that each server adds to them.</summary>
internal static class ModelListing
{
    public const int MaxModels = 1_000;
    private const int MaxIdLength = 200;
    private const int MinContextTokens = 1_024;
    private const int MaxContextTokens = 2_000_000;
    private const decimal MaxPricePerToken = 0.01m;

    public static TimeSpan Timeout { get; } = TimeSpan.FromSeconds(10);

    public static Uri Resolve(Uri root, string path) =>
        new UriBuilder(root) { Path = $"{root.AbsolutePath.TrimEnd('/')}/{path}" }.Uri;

    /// <exception cref="ProviderException">The server did not respond in time.</exception>
    public static async Task<JsonElement> ReadAsync(
        string provider,
        Func<CancellationToken, Task<HttpResponseMessage>> send,
        TimeSpan timeout,
        TimeProvider clock,
        CancellationToken cancellationToken
    )
    {
        using var limit = new TimeoutSource(timeout, clock, cancellationToken);
        try
        {
            using var response = await send(limit.Token);
            return TryParse(await response.Content.ReadAsStringAsync(limit.Token));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ProviderException(
                provider,
                ProviderErrorKind.TimedOut,
                $"{provider} did not list its models within {Durations.FormatSeconds(timeout)}."
            );
        }
    }

    /// <exception cref="ProviderException">The response is not a model list.</exception>
    public static IReadOnlyList<AvailableModel> Parse(string provider, JsonElement root)
    {
        var items = new[] { GetField(root, "data"u8), GetField(root, "models"u8), root }.FirstOrDefault(candidate =>
            candidate.ValueKind is JsonValueKind.Array
        );
        return items.ValueKind is JsonValueKind.Array
            ? [.. items.EnumerateArray().Select(ParseModel).OfType<AvailableModel>().Take(MaxModels)]
            : throw new ProviderException(
                provider,
                ProviderErrorKind.Refused,
                $"{provider} did not return a model list. Check the address."
            );
    }

    private static AvailableModel? ParseModel(JsonElement item)
    {
        var id = GetText(item, "id"u8) ?? GetText(item, "name"u8);
        // Gemini lists resource names, also of models that cannot chat.
        if (GetField(item, "supportedGenerationMethods"u8) is { ValueKind: JsonValueKind.Array } methods)
        {
            id = methods.EnumerateArray().Any(method => $"{method}" is "generateContent") ? id?.Split('/')[^1] : null;
        }

        if (
            id is not { Length: > 0 and <= MaxIdLength }
            || id.Any(c => char.IsWhiteSpace(c) || char.IsControl(c))
            || GetText(item, "lifecycle"u8) is "retired"
        )
        {
            return null;
        }

        // Anthropic, Gemini, OpenRouter and Ollama, vLLM, llama.cpp. The trained size (n_ctx_train) is not what a server runs with.
        long[] sizes =
        [
            GetNumber(item, "max_input_tokens"u8),
            GetNumber(item, "inputTokenLimit"u8),
            GetNumber(item, "context_length"u8),
            GetNumber(item, "max_model_len"u8),
            GetNumber(GetField(item, "meta"u8), "n_ctx"u8),
        ];
        var context = sizes.FirstOrDefault(size => size > 0);
        var pricing = GetField(item, "pricing"u8);
        var retirement = GetText(item, "retires_at"u8) ?? GetText(item, "shutdown_date"u8);
        return new(
            id,
            context > 0 ? (int)Math.Clamp(context, MinContextTokens, MaxContextTokens) : null,
            PerMillion(GetText(pricing, "prompt"u8)),
            PerMillion(GetText(pricing, "completion"u8)),
            DateTimeOffset.TryParse(
                retirement,
                CultureInfo.InvariantCulture,
                DateTimeStyles.AssumeUniversal,
                out var at
            )
                ? at
                : null
        )
        {
            CacheReadPerMillion = PerMillion(GetText(pricing, "input_cache_read"u8)),
        };
    }

    // OpenRouter lists dollars per token as text, and a negative number where the price varies.
    private static decimal? PerMillion(string? perToken) =>
        decimal.TryParse(perToken, NumberStyles.Float, CultureInfo.InvariantCulture, out var price)
        && price is >= 0 and <= MaxPricePerToken
            ? price * 1_000_000
            : null;
}
