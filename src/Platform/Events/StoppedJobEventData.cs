using System.Text.Json;

namespace Jarvis.Platform.Events;

/// <summary>
/// The data of a <c>job.stopped</c> event, which only operators receive. The cluster and target are not in the event's
/// own fields, which would show it to every user who can see the target.
/// </summary>
/// <param name="FullSummary">A line with the job's title, and a line with the reason. See <see cref="NoticeEventData"/>.</param>
/// <param name="Cluster">The key of the targets' cluster.</param>
/// <param name="Target">The main target of the step at which the job stopped, or else of the job.</param>
internal sealed record StoppedJobEventData(string FullSummary, string? Cluster, string? Target)
{
    public static StoppedJobEventData? Read(NewEvent stopped) =>
        stopped.Data?.Deserialize<StoppedJobEventData>(JsonSerializerOptions.Web);

    public JsonElement ToData() => JsonSerializer.SerializeToElement(this, JsonSerializerOptions.Web);
}
