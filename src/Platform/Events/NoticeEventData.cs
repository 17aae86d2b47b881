using System.Text.Json;

namespace Jarvis.Platform.Events;

/// <summary>The data of a safety gate's event whose summary leaves something out. Only operators receive it.</summary>
/// <param name="FullSummary">The summary with the name of the API key, or with the error of the run.</param>
internal sealed record NoticeEventData(string FullSummary)
{
    /// <summary>Returns null for an event without this data.</summary>
    public static NoticeEventData? Read(NewEvent notice) =>
        notice.Data is { ValueKind: JsonValueKind.Object } data
        && data.TryGetProperty("fullSummary", out var summary)
        && summary.GetString() is { } text
            ? new(text)
            : null;

    /// <summary>Returns the most detailed summary that the event's reader may see.</summary>
    public static string GetSummary(NewEvent notice) => Read(notice)?.FullSummary ?? notice.Summary;

    public JsonElement ToData() => JsonSerializer.SerializeToElement(this, JsonSerializerOptions.Web);
}
