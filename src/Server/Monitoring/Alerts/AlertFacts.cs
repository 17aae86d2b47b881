using System.Text.Json;

namespace Jarvis.Server.Monitoring.Alerts;

/// <summary>
/// Data that code needs from an alert, such as the task that failed. It is stored with the alert as JSON, so its
/// properties must not be renamed. Evidence is only for display.
/// </summary>
internal interface IAlertFacts<TSelf>
    where TSelf : class, IAlertFacts<TSelf>
{
    /// <summary>Reads an alert that was stored without facts (data formats 1 and 2), by the labels of those formats.</summary>
    static virtual TSelf? FromLegacyEvidence(IReadOnlyList<Evidence> evidence) => null;
}

internal static class AlertFacts
{
    public static JsonElement Write<TFacts>(TFacts facts)
        where TFacts : class, IAlertFacts<TFacts> =>
        JsonSerializer.SerializeToElement(facts, JsonSerializerOptions.Web);

    public static TFacts? Read<TFacts>(JsonElement? facts, IReadOnlyList<Evidence> evidence)
        where TFacts : class, IAlertFacts<TFacts> =>
        facts is { } json ? json.Deserialize<TFacts>(JsonSerializerOptions.Web) : TFacts.FromLegacyEvidence(evidence);

    /// <summary>Only for records of data formats 1 and 2.</summary>
    public static string? FindLegacyValue(IReadOnlyList<Evidence> evidence, string label) =>
        evidence.FirstOrDefault(item => item.Label == label)?.Value;
}
