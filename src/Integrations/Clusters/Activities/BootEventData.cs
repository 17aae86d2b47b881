using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Integrations.Clusters;

/// <summary>The data of the event that explains a node's boot, which can be recorded minutes after that boot.</summary>
internal static class BootEventData
{
    private const string TimeField = "bootedAt";

    public static JsonElement Create(DateTimeOffset bootedAt) =>
        JsonElement.Parse(new JsonObject { [TimeField] = bootedAt }.ToJsonString());

    /// <summary>Returns null for any other event, and for one of an earlier release.</summary>
    public static DateTimeOffset? ReadTime(JsonElement? data) =>
        data is { ValueKind: JsonValueKind.Object } json && json.TryGetProperty(TimeField, out var time)
            ? time.GetDateTimeOffset()
            : null;
}
