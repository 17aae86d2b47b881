using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Settings for Claude, through Anthropic's Messages API. Claude is skipped if there is no API key.</summary>
public sealed class ClaudeOptions : ModelOptions
{
    internal const string Section = "Agent:Claude";
    internal const string Name = "Claude";
    internal const string WorkspacePattern = "^[A-Za-z0-9_-]{0,100}$";

    public ClaudeOptions()
    {
        Model = ProviderPreset.Anthropic.CurrentModels.First().Id;
        KeyVariable = "ANTHROPIC_API_KEY";
    }

    /// <summary>Base URL of the API. Must use HTTPS unless it points to this machine.</summary>
    [Required(ErrorMessage = "{0} must be an https address, such as https://api.anthropic.com.")]
    public Uri BaseUrl { get; set; } = ProviderPreset.Anthropic.Address!;

    /// <summary>The workspace to use, if the API key can reach several.</summary>
    [Pattern(WorkspacePattern, ErrorMessage = "a workspace ID, such as wrkspc_01AbC")]
    public string WorkspaceId { get; set; } = "";

    internal override ModelSettings ToSettings() =>
        CreateSettings(Name, ModelKind.Claude, null, BaseUrl) with
        {
            WorkspaceId = WorkspaceId,
        };

    private protected override ValidationResult? ValidateProvider() =>
        BaseUrl.IsAbsoluteUri && ApiKeySource.IsSecureAddress(BaseUrl) && BaseUrl.UserInfo.Length == 0
            ? null
            : new(
                "it must be an https address (http only for this machine) without a user name, such as "
                    + "https://api.anthropic.com.",
                [nameof(BaseUrl)]
            );
}
