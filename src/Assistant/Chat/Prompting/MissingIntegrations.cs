using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>The integrations that are not set up. Their tools are not listed for a model. The gate still decides on a call.</summary>
internal sealed class MissingIntegrations(params IReadOnlyList<Integration> integrations)
{
    /// <summary>The names, separated by commas. Equal for equal sets.</summary>
    public string Names => string.Join(", ", integrations.Order().Select(GetName));

    public static MissingIntegrations Read(CapabilityFilter filter) =>
        new([.. Enum.GetValues<Integration>().Where(integration => !filter.IsConfigured(integration))]);

    public static string GetName(Integration integration) =>
        integration switch
        {
            Integration.Home => "smart home",
            Integration.Cameras => "cameras",
            Integration.Ssh => "SSH",
            Integration.Ha => "HA and replication",
            Integration.Apps => "app discovery",
            Integration.Ups => "UPS",
            Integration.WebSearch => "web search",
            _ => integration.ToString(),
        };

    /// <summary>Returns the name of the missing integration that the tool needs, or null if the tool can be used.</summary>
    public string? FindNeededBy(Tool tool) =>
        CapabilitySource.GetIntegration(tool) is { } needed && integrations.Contains(needed) ? GetName(needed) : null;

    /// <summary>Returns a sentence for the prompt, or null if nothing is missing.</summary>
    public string? Describe() => integrations.Count == 0 ? null : $"Not set up, so you have no tools for: {Names}.";
}
