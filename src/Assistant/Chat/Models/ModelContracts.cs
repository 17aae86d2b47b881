using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>The configured models in fallback order, and the spending caps.</summary>
/// <param name="Models">The models. The built-in assistant is the last fallback and is not listed.</param>
/// <param name="Caps">The spending caps.</param>
/// <param name="Providers">The providers to choose from.</param>
public sealed record ModelsView(
    IReadOnlyList<ModelView> Models,
    CapsView Caps,
    IReadOnlyList<ProviderPresetView> Providers
);

/// <summary>
/// A configured model. The API key is never returned. <c>error</c> is the reason why the model is unavailable, or
/// null if it is available. <c>hideNamesByAddress</c> says that <c>hideNames</c> is the default for the address. A
/// <c>hosted</c> model does background work only with <c>allowBackground</c>. <c>hasCustomPrice</c> says that the price is saved with the
/// model instead of built in.
/// </summary>
public sealed record ModelView(
    string Name,
    ModelKind Kind,
    bool Configured,
    string Address,
    string? Model,
    int? ContextTokens,
    int? MaxOutputTokens,
    bool CallsTools,
    decimal? InputPerMillion,
    decimal? OutputPerMillion,
    bool HasKey,
    bool HideNames,
    string? Error,
    ThinkingMode Thinking,
    int? DailyTokens,
    int? ReportedContextTokens,
    bool HideNamesByAddress,
    bool Hosted,
    bool AllowBackground,
    string Provider,
    string? WorkspaceId,
    bool HasCustomPrice,
    decimal? CacheReadPerMillion,
    long Version
)
{
    /// <summary>Whether the model reads file content without asking. A local model always does.</summary>
    public bool ReadsFiles { get; init; }
}

/// <summary>
/// A provider with its defaults. Only a hosted one has a <c>keyPage</c>, where a user creates an API key. <c>models</c> are its current
/// models with a built-in price, the default first.
/// </summary>
public sealed record ProviderPresetView(
    string Id,
    string Label,
    ModelKind Kind,
    string? Name,
    string? Address,
    string? KeyPage,
    IReadOnlyList<AvailableModel> Models
);

/// <summary>
/// Spending caps in US dollars. A fixed cap is set in the configuration and can only be changed there.
/// </summary>
public sealed record CapsView(decimal DailyUsd, decimal MonthlyUsd, bool DailyFixed, bool MonthlyFixed, long Version);

/// <summary>The result of a successful test conversation. Warnings name settings that probably need a change.</summary>
public sealed record ModelTestResult(string Name, string Model, long Milliseconds, IReadOnlyList<string> Warnings);

/// <summary>The models that a provider offers.</summary>
public sealed record AvailableModels(IReadOnlyList<AvailableModel> Models);

/// <summary>The provider to list. Without a key, the key of the saved model with this name is used if its host is the same.</summary>
public record AvailableModelsRequest
{
    [Required]
    public required ModelKind? Kind { get; init; }

    /// <summary>The ID of one of the <c>providers</c>, which supplies the default name and address.</summary>
    [MaxLength(32, ErrorMessage = "The provider must be at most {1} characters.")]
    public string? Provider { get; init; }

    /// <summary>The display name. Claude is always named Claude.</summary>
    [Pattern(
        OpenAiCompatibleOptions.NamePattern,
        ErrorMessage = "The name must be at most 32 letters, digits, spaces, dots or dashes."
    )]
    public string? Name { get; init; }

    /// <summary>The base URL of the API, such as <c>http://127.0.0.1:11434/v1</c>. Omit for Claude.</summary>
    [MaxLength(300, ErrorMessage = "The address must be at most {1} characters.")]
    public string? Address { get; init; }

    [MaxLength(1_000, ErrorMessage = "The API key must be at most {1} characters.")]
    public string? Key { get; init; }

    /// <summary>The Anthropic workspace to use, if the key can reach several.</summary>
    [Pattern(ClaudeOptions.WorkspacePattern, ErrorMessage = "The workspace ID must look like wrkspc_01AbC.")]
    public string? WorkspaceId { get; init; }
}

/// <summary>
/// The settings of a model. In an update, a null key keeps the saved key and an empty key removes it.
/// </summary>
public sealed record ModelRequest : AvailableModelsRequest
{
    [
        Required,
        Pattern(
            @"^[^\s\p{C}]{1,200}$",
            ErrorMessage = "The model must be an id that the server lists, without spaces and at most 200 characters."
        )
    ]
    public required string Model { get; init; }

    [Range(1_024, 2_000_000, ErrorMessage = "The context window must be between {1} and {2} tokens.")]
    public int? ContextTokens { get; init; }

    [Range(64, 128_000, ErrorMessage = "The output limit must be between {1} and {2} tokens.")]
    public int? MaxOutputTokens { get; init; }

    public bool CallsTools { get; init; } = true;

    /// <summary>
    /// US dollars per million input tokens. Omit to use the built-in or listed price. Without one, a hosted model gets a daily
    /// token cap.
    /// </summary>
    [Range(0.0, 10_000.0, ErrorMessage = "The input price must be between {1} and {2} US dollars.")]
    public decimal? InputPerMillion { get; init; }

    [Range(0.0, 10_000.0, ErrorMessage = "The output price must be between {1} and {2} US dollars.")]
    public decimal? OutputPerMillion { get; init; }

    /// <summary>US dollars per million input tokens that the provider reads from its cache.</summary>
    [Range(0.0, 10_000.0, ErrorMessage = "The price of cached input must be between {1} and {2} US dollars.")]
    public decimal? CacheReadPerMillion { get; init; }

    /// <summary>
    /// Replaces resource names and network addresses with aliases in everything sent to the model. By default, names are
    /// hidden if the address is outside the private network.
    /// </summary>
    public bool? HideNames { get; init; }

    /// <summary>Lets a hosted model receive cluster data for automatic investigations, summaries and standing requests.</summary>
    public bool AllowBackground { get; init; }

    /// <summary>Whether the model may think before it answers in the chat.</summary>
    [EnumDataType(typeof(ThinkingMode))]
    public ThinkingMode Thinking { get; init; }

    /// <summary>
    /// The maximum input and output tokens per day (UTC). With this cap, a paid model needs no price.
    /// </summary>
    [Range(1_000, 1_000_000_000, ErrorMessage = "The daily token cap must be between {1} and {2}.")]
    public int? DailyTokens { get; init; }

    /// <summary>Saves the model without testing it.</summary>
    public bool SkipTest { get; init; }
}

/// <summary>New spending caps in US dollars. Null leaves a cap unchanged.</summary>
public sealed record CapsRequest
{
    [Range(0.0, 10_000.0, ErrorMessage = "The daily cap must be between {1} and {2} US dollars.")]
    public decimal? DailyUsd { get; init; }

    [Range(0.0, 100_000.0, ErrorMessage = "The monthly cap must be between {1} and {2} US dollars.")]
    public decimal? MonthlyUsd { get; init; }
}
