using System.Text.Json;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Data that code needs from an alert, such as the task that failed. It is stored with the alert as JSON, so its
/// properties must not be renamed. Evidence is only for display.
/// </summary>
internal static class AlertFacts
{
    public static JsonElement Write<TFacts>(TFacts facts)
        where TFacts : class => JsonSerializer.SerializeToElement(facts, JsonSerializerOptions.Web);

    public static TFacts? Read<TFacts>(JsonElement? facts)
        where TFacts : class => facts?.Deserialize<TFacts>(JsonSerializerOptions.Web);
}
