using System.ComponentModel.DataAnnotations;
using Jarvis.Server.LanguageModels.Providers;
using Jarvis.Server.LanguageModels.Registry;
using Jarvis.Server.Platform.Configuration;

namespace Jarvis.Server.Assistant.Models;

/// <summary>The configured models in fallback order, and the spending caps.</summary>
/// <param name="Models">The models. The built-in assistant is the last fallback and is not listed.</param>
/// <param name="Caps">The spending caps.</param>
/// <param name="Known">The current Claude models with their prices, the default first.</param>
public sealed record ModelsView(IReadOnlyList<ModelView> Models, CapsView Caps, IReadOnlyList<KnownModel> Known);

/// <summary>
/// A configured model. The API key is never returned. <c>error</c> is the reason why the model is unavailable, or
/// null if it is available. <c>hideNamesByAddress</c> says that <c>hideNames</c> is the default for the address. A
/// <c>hosted</c> model does background work only with <c>allowBackground</c>.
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
    bool AllowBackground
);

/// <summary>A model with its prices in US dollars per million tokens.</summary>
public sealed record KnownModel(string Id, decimal InputPerMillion, decimal OutputPerMillion);

/// <summary>
/// Spending caps in US dollars. A fixed cap is set in the configuration and can only be changed there.
/// </summary>
public sealed record CapsView(decimal DailyUsd, decimal MonthlyUsd, bool DailyFixed, bool MonthlyFixed);

/// <summary>The result of a successful test conversation. Warnings name settings that probably need a change.</summary>
public sealed record ModelTestResult(string Name, string Model, long Milliseconds, IReadOnlyList<string> Warnings);

/// <summary>The models that a provider offers.</summary>
public sealed record AvailableModels(IReadOnlyList<AvailableModel> Models);

/// <summary>The provider to list. Without a key, the key of the saved model with this name is used if its host is the same.</summary>
public sealed record AvailableModelsRequest
{
    [Required]
    public required ModelKind? Kind { get; init; }

    [MaxLength(32, ErrorMessage = "The name must be at most {1} characters.")]
    public string? Name { get; init; }

    [MaxLength(300, ErrorMessage = "The address must be at most {1} characters.")]
    public string? Address { get; init; }

    [MaxLength(1_000, ErrorMessage = "The API key must be at most {1} characters.")]
    public string? Key { get; init; }
}

/// <summary>
/// The settings of a model. In an update, a null key keeps the saved key and an empty key removes it.
/// </summary>
public sealed record ModelRequest
{
    [Required]
    public required ModelKind? Kind { get; init; }

    /// <summary>The display name. Claude is always named Claude.</summary>
    [Pattern(
        OpenAiCompatibleOptions.NamePattern,
        ErrorMessage = "The name must be at most 32 letters, digits, spaces, dots or dashes."
    )]
    public string? Name { get; init; }

    /// <summary>The base URL of the API, such as <c>http://127.0.0.1:11434/v1</c>. Omit for Claude.</summary>
    [MaxLength(300, ErrorMessage = "The address must be at most {1} characters.")]
    public string? Address { get; init; }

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
    /// US dollars per million input tokens. Omit for a free model, or for a Claude model with a known price.
    /// </summary>
    [Range(0.0, 10_000.0, ErrorMessage = "The input price must be between {1} and {2} US dollars.")]
    public decimal? InputPerMillion { get; init; }

    [Range(0.0, 10_000.0, ErrorMessage = "The output price must be between {1} and {2} US dollars.")]
    public decimal? OutputPerMillion { get; init; }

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

    [MaxLength(1_000, ErrorMessage = "The API key must be at most {1} characters.")]
    public string? Key { get; init; }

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
