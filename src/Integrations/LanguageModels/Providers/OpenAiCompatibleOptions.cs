using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Models of OpenAI, Gemini, and servers with OpenAI's chat API, such as llama.cpp, Ollama or vLLM (<c>Agent:OpenAiCompatible:0:…</c>).
/// They are tried in this order, after Claude.
/// </summary>
public sealed class OpenAiCompatibleOptions : ModelOptions
{
    internal const string Section = "Agent:OpenAiCompatible:*";
    internal const string NamePattern = "^[A-Za-z0-9](?:[A-Za-z0-9 ._-]{0,30}[A-Za-z0-9])?$";

    /// <summary>A unique display name.</summary>
    [Required, Pattern(NamePattern, ErrorMessage = "letters, digits, spaces, dots and dashes, at most 32 characters")]
    public string Name { get; set; } = "";

    /// <summary>
    /// Base URL of the API, such as <c>http://127.0.0.1:11434/v1</c>. With an API key, it must use HTTPS unless it
    /// points to this machine.
    /// </summary>
    [Required(ErrorMessage = "{0} must be an address, such as http://127.0.0.1:11434/v1.")]
    public Uri? Endpoint { get; set; }

    /// <summary>
    /// The provider behind a gateway, such as <c>openai</c> for the Responses API. A hosted provider's own address is recognized.
    /// </summary>
    public string Provider { get; set; } = "";

    /// <summary>Whether the model supports tool calls. If not, it can only chat.</summary>
    public bool CallsTools { get; set; } = true;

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

    internal override ModelSettings ToSettings() =>
        CreateSettings(Name, ModelKind.OpenAi, Provider, Endpoint) with
        {
            CallsTools = CallsTools,
        };

    private protected override ValidationResult? ValidateProvider()
    {
        if (ValidateEndpoint(Endpoint, HasKey) is { } endpointError)
        {
            return new(endpointError, [nameof(Endpoint)]);
        }

        return ProviderPreset.Validate(ModelKind.OpenAi, Provider) is { } error ? new(error, [nameof(Provider)]) : null;
    }
}
