using System.Text.Json.Serialization;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Claude, or any other provider.</summary>
public enum ModelKind
{
    Claude,
    OpenAi,
}

/// <summary>The settings of a model from the dashboard or the configuration, without its API key.</summary>
internal sealed record ModelSettings
{
    [Limit("Default context size of a model at a public address that needs an API key, in tokens")]
    private const int PublicContextTokens = 128_000;

    public required string Name { get; init; }
    public required ModelKind Kind { get; init; }

    /// <summary>The ID of the chosen preset, if any.</summary>
    public string? Provider { get; init; }

    /// <summary>Null for a stored Claude model, whose address comes from the configuration.</summary>
    public Uri? Address { get; init; }
    public string? WorkspaceId { get; init; }
    public required string Model { get; init; }
    public int ContextTokens { get; init; }
    public int MaxOutputTokens { get; init; }
    public bool CallsTools { get; init; } = true;

    /// <summary>US dollars per million tokens. Null if no price was entered.</summary>
    public decimal? InputPerMillion { get; init; }
    public decimal? OutputPerMillion { get; init; }
    public decimal? CacheReadPerMillion { get; init; }

    /// <summary>Whether names are replaced with aliases in requests. Null decides by the address.</summary>
    public bool? HideNames { get; init; }
    public bool AllowBackground { get; init; }
    public ThinkingMode Thinking { get; init; }
    public int? DailyTokens { get; init; }

    [JsonIgnore]
    public ProviderPreset Preset => ProviderPreset.Resolve(Kind, Provider, Address);

    /// <summary>Sets the context size and the output limit, with defaults for those that were not entered.</summary>
    /// <param name="context">The entered context size.</param>
    /// <param name="output">The entered output limit.</param>
    /// <param name="hasKey">Whether the model has an API key.</param>
    /// <param name="reportedContext">The context size that the server reports.</param>
    public ModelSettings WithSizes(int? context, int? output, bool hasKey, int? reportedContext = null)
    {
        var isPublic = hasKey && Address is not null && !ExternalAddress.IsPrivateHost(Address.Host);
        var defaultContext = isPublic ? Math.Max(PublicContextTokens, Preset.ContextTokens) : Preset.ContextTokens;
        var isService = Preset.IsHosted || isPublic;
        var maxContext = isService ? defaultContext : int.MaxValue;
        var contextTokens = context ?? Math.Min(reportedContext ?? defaultContext, maxContext);
        var outputTokens = output ?? Math.Clamp(contextTokens / 4, 1_024, isService ? 8_192 : 4_096);
        var usesReported = context is null && reportedContext is not null;
        return this with
        {
            ContextTokens = contextTokens,
            MaxOutputTokens = usesReported ? Math.Min(outputTokens, contextTokens / 2) : outputTokens,
        };
    }
}
