using System.Text.Json;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Clusters;

/// <summary>The data of a <c>task.*</c> event. It is stored, so its properties must not be renamed.</summary>
/// <param name="TaskName">The task and its target, in words.</param>
/// <param name="GuestName">The name that the task's guest had at the time, or null.</param>
/// <param name="WasAlreadyRunning">Whether Proxmox refused to start a guest that was running.</param>
internal sealed record TaskEventData(string TaskName, string? GuestName, bool WasAlreadyRunning)
{
    /// <summary>Returns null for any other event.</summary>
    public static TaskEventData? Read(NewEvent change) =>
        change.Type.StartsWith("task.", StringComparison.Ordinal)
            ? change.Data?.Deserialize<TaskEventData>(JsonSerializerOptions.Web)
            : null;

    public string DescribeStart(string type, string node, string? user) =>
        TaskNames.DescribeState(type, TaskName, node, "started") + (user is null ? "." : $" by {user}.");

    public JsonElement ToData() => JsonSerializer.SerializeToElement(this, JsonSerializerOptions.Web);
}
