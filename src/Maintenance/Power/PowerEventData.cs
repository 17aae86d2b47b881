using System.Text.Json;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Power;

/// <summary>The data of a <c>power.*</c> event that is notified. It is stored, so its properties must not be renamed.</summary>
/// <param name="Title">What happened, in one sentence.</param>
/// <param name="Text">The details and the next step. Can be empty.</param>
internal sealed record PowerEventData(string Title, string Text)
{
    /// <summary>Returns null for an event without this data.</summary>
    public static PowerEventData? Read(NewEvent change) =>
        change.Data?.Deserialize<PowerEventData>(JsonSerializerOptions.Web);

    public JsonElement ToData() => JsonSerializer.SerializeToElement(this, JsonSerializerOptions.Web);
}
