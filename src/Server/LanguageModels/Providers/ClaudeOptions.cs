using System.ComponentModel.DataAnnotations;
using Jarvis.Server.Platform.Secrets;

namespace Jarvis.Server.LanguageModels.Providers;

/// <summary>Settings for Claude, through Anthropic's Messages API. Claude is skipped if there is no API key.</summary>
public sealed class ClaudeOptions : IValidatableObject
{
    internal const string Section = "Agent:Claude";

    /// <summary>Path of a file that contains only the API key, on one line. It is read for every request.</summary>
    public string KeyFile { get; set; } = "";

    /// <summary>Environment variable that contains the API key if <c>KeyFile</c> is not set. Empty for none.</summary>
    public string KeyVariable { get; set; } = "ANTHROPIC_API_KEY";

    /// <summary>Base URL of the API. Must use HTTPS unless it points to this machine.</summary>
    [Required(ErrorMessage = "{0} must be an https address, such as https://api.anthropic.com.")]
    public Uri BaseUrl { get; set; } = new("https://api.anthropic.com");

    /// <summary>The model id.</summary>
    [Required(ErrorMessage = "{0} must be a model id, such as claude-sonnet-5-5.")]
    public string Model { get; set; } = ClaudeModels.Default;

    /// <summary>The model's context window in tokens.</summary>
    [Range(8_000, 2_000_000)]
    public int ContextTokens { get; set; } = 200_000;

    /// <summary>Maximum output tokens, including thinking. Their cost is reserved before each request.</summary>
    [Range(256, 128_000)]
    public int MaxOutputTokens { get; set; } = 8_192;

    /// <summary>
    /// Replaces cluster, node, guest, app and storage names and network addresses with aliases in requests, and restores
    /// them in answers. By default, names are hidden if the address is outside the private network.
    /// </summary>
    public bool? HideNames { get; set; }

    /// <summary>
    /// Lets a hosted model receive cluster data for automatic investigations, summaries and standing requests.
    /// </summary>
    public bool AllowBackground { get; set; }

    /// <summary>
    /// US dollars per million input tokens, for a model without a built-in price. <c>Agent:Prices</c> takes precedence.
    /// </summary>
    [Range(0.0, 10_000.0)]
    public decimal? InputPerMillion { get; set; }

    /// <summary>US dollars per million output tokens, including thinking.</summary>
    [Range(0.0, 10_000.0)]
    public decimal? OutputPerMillion { get; set; }

    /// <summary>Whether the model may think before it answers in the chat. Background jobs and voice always ask it not to.</summary>
    public ThinkingMode Thinking { get; set; }

    /// <summary>Maximum input and output tokens per day (UTC). With this cap, a model needs no price.</summary>
    [Range(1_000, 1_000_000_000)]
    public int? DailyTokens { get; set; }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (!BaseUrl.IsAbsoluteUri || !ApiKeySource.IsSecureAddress(BaseUrl) || BaseUrl.UserInfo.Length > 0)
        {
            yield return new(
                "it must be an https address (http only for this machine) without a user name, such as "
                    + "https://api.anthropic.com.",
                [nameof(BaseUrl)]
            );
        }

        if (ApiKeySource.ValidateFile(KeyFile) is { } error)
        {
            yield return new(error, [nameof(KeyFile)]);
        }
    }
}
