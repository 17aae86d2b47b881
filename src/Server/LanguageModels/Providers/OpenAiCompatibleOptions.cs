using System.ComponentModel.DataAnnotations;
using Jarvis.Server.Platform.Configuration;
using Jarvis.Server.Platform.Secrets;

namespace Jarvis.Server.LanguageModels.Providers;

/// <summary>
/// Models served through OpenAI's chat API, such as by llama.cpp, Ollama or vLLM (<c>Agent:OpenAiCompatible:0:…</c>).
/// They are tried in this order, after Claude.
/// </summary>
public sealed class OpenAiCompatibleOptions : IValidatableObject
{
    internal const string Section = "Agent:OpenAiCompatible:*";
    internal const string NamePattern = "^[A-Za-z0-9](?:[A-Za-z0-9 ._-]{0,30}[A-Za-z0-9])?$";

    private int? _maxOutputTokens;

    /// <summary>A unique display name.</summary>
    [Required, Pattern(NamePattern, ErrorMessage = "letters, digits, spaces, dots and dashes, at most 32 characters")]
    public string Name { get; set; } = "";

    /// <summary>
    /// Base URL of the API, such as <c>http://127.0.0.1:11434/v1</c>. With an API key, it must use HTTPS unless it
    /// points to this machine.
    /// </summary>
    [Required(ErrorMessage = "{0} must be an address, such as http://127.0.0.1:11434/v1.")]
    public Uri? Endpoint { get; set; }

    /// <summary>The model id.</summary>
    [Required(ErrorMessage = "{0} must be a model id that the server lists.")]
    public string Model { get; set; } = "";

    /// <summary>The context window in tokens, as configured on the model server.</summary>
    [Range(1_024, 2_000_000)]
    public int ContextTokens { get; set; } = 8_192;

    /// <summary>
    /// Maximum output tokens, including thinking. Default: a quarter of the context, from 1024 to 4096.
    /// </summary>
    [Range(64, 128_000)]
    public int MaxOutputTokens
    {
        get => _maxOutputTokens ?? DefaultOutputTokens(ContextTokens);
        set => _maxOutputTokens = value;
    }

    /// <summary>Whether the model supports tool calls. If not, it can only chat.</summary>
    public bool CallsTools { get; set; } = true;

    /// <summary>
    /// US dollars per million input tokens, or 0 for a self-hosted model. <c>Agent:Prices</c> takes precedence.
    /// </summary>
    [Range(0.0, 10_000.0)]
    public decimal InputPerMillion { get; set; }

    /// <summary>US dollars per million output tokens.</summary>
    [Range(0.0, 10_000.0)]
    public decimal OutputPerMillion { get; set; }

    /// <summary>Path of a file that contains only the API key, on one line, if the server needs a key.</summary>
    public string KeyFile { get; set; } = "";

    /// <summary>Environment variable that contains the API key if <c>KeyFile</c> is not set.</summary>
    public string KeyVariable { get; set; } = "";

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

    /// <summary>
    /// Maximum input and output tokens per day (UTC). With this cap, prices of 0 mean unknown instead of free.
    /// </summary>
    [Range(1_000, 1_000_000_000)]
    public int? DailyTokens { get; set; }

    internal static int DefaultOutputTokens(int contextTokens) => Math.Clamp(contextTokens / 4, 1_024, 4_096);

    /// <summary>Returns the problem with the base URL of an API, or null.</summary>
    internal static string? ValidateEndpoint(Uri? endpoint, bool hasKey)
    {
        if (endpoint is not { IsAbsoluteUri: true, Scheme: "http" or "https", UserInfo: "" })
        {
            return "it must be an http or https address without a user name, such as http://127.0.0.1:11434/v1.";
        }

        return hasKey && !ApiKeySource.IsSecureAddress(endpoint)
            ? "an API key is sent to it, so it must be an https address or point to this machine."
            : null;
    }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (ValidateEndpoint(Endpoint, hasKey: KeyFile.Length + KeyVariable.Length > 0) is { } endpointError)
        {
            yield return new(endpointError, [nameof(Endpoint)]);
        }

        if (ApiKeySource.ValidateFile(KeyFile) is { } error)
        {
            yield return new(error, [nameof(KeyFile)]);
        }

        if (MaxOutputTokens >= ContextTokens)
        {
            yield return new("it must be less than ContextTokens.", [nameof(MaxOutputTokens)]);
        }
    }
}
