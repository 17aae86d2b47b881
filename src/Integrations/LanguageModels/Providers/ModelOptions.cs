using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>The settings that every model in the configuration has.</summary>
public abstract class ModelOptions : IValidatableObject
{
    /// <summary>The model id.</summary>
    [Required(ErrorMessage = "{0} must be a model id that the provider lists.")]
    public string Model { get; set; } = "";

    /// <summary>Path of a file that contains only the API key, on one line. It is read for every request.</summary>
    public string KeyFile { get; set; } = "";

    /// <summary>Environment variable that contains the API key if <c>KeyFile</c> is not set. Empty for none.</summary>
    public string KeyVariable { get; set; } = "";

    /// <summary>
    /// The context window in tokens. Default: 200000 for Claude, 128000 for another public service with an API key, otherwise 8192.
    /// </summary>
    [Range(1_024, 2_000_000)]
    public int? ContextTokens { get; set; }

    /// <summary>
    /// Maximum output tokens, including thinking. Default: a quarter of the context, from 1024 to 4096, or to 8192 for a service.
    /// </summary>
    [Range(64, 128_000)]
    public int? MaxOutputTokens { get; set; }

    /// <summary>
    /// US dollars per million input tokens, instead of the built-in price. <c>Agent:Prices</c> takes precedence.
    /// </summary>
    [Range(0.0, 10_000.0)]
    public decimal? InputPerMillion { get; set; }

    /// <summary>US dollars per million output tokens, including thinking.</summary>
    [Range(0.0, 10_000.0)]
    public decimal? OutputPerMillion { get; set; }

    /// <summary>
    /// Maximum input and output tokens per day (UTC). Default: 500000 for a hosted model without a price. With this cap, prices of 0
    /// mean unknown instead of free.
    /// </summary>
    [Range(1_000, 1_000_000_000)]
    public int? DailyTokens { get; set; }

    /// <summary>
    /// Replaces cluster, node, guest, app and storage names and network addresses with aliases in requests, and restores
    /// them in answers. By default, names are hidden if the address is outside the private network.
    /// </summary>
    public bool? HideNames { get; set; }

    /// <summary>
    /// Lets a hosted model receive cluster data for automatic investigations, summaries and standing requests.
    /// </summary>
    public bool AllowBackground { get; set; }

    /// <summary>Whether the model may think before it answers in the chat. Background jobs and voice always ask it not to.</summary>
    public ThinkingMode Thinking { get; set; }

    private protected bool HasKey => KeyFile.Length + KeyVariable.Length > 0;

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (ApiKeySource.ValidateFile(KeyFile) is { } error)
        {
            yield return new(error, [nameof(KeyFile)]);
        }

        if (ValidateProvider() is { } providerError)
        {
            yield return providerError;
        }
        else if (ToSettings() is var settings && settings.MaxOutputTokens >= settings.ContextTokens)
        {
            yield return new("it must be less than ContextTokens.", [nameof(MaxOutputTokens)]);
        }
    }

    internal abstract ModelSettings ToSettings();

    private protected abstract ValidationResult? ValidateProvider();

    private protected ModelSettings CreateSettings(string name, ModelKind kind, string? provider, Uri? address) =>
        new ModelSettings
        {
            Name = name,
            Kind = kind,
            Provider = provider,
            Address = address,
            Model = Model,
            InputPerMillion = InputPerMillion,
            OutputPerMillion = OutputPerMillion,
            DailyTokens = DailyTokens,
            HideNames = HideNames,
            AllowBackground = AllowBackground,
            Thinking = Thinking,
        }.WithSizes(ContextTokens, MaxOutputTokens, HasKey);
}
