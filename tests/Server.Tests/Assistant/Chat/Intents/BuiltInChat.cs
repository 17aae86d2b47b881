using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Chats with a server that has no language model.</summary>
internal static class BuiltInChat
{
    /// <summary>Starts one cluster for each name, with the keys lab1, lab2, … and the same nodes and guests.</summary>
    public static async Task<ToolRig> StartAsync(params string[] names) =>
        new()
        {
            Cluster = await ClusterRig.StartAsync(
                [.. Enumerable.Range(1, names.Length)],
                [.. names.Select((name, index) => ($"Clusters:{index}:Name", name))],
                workers: WorkerGroups.Assistant
            ),
        };

    /// <summary>Sends the messages of a new conversation, separated by <c>&gt;&gt;</c>, and returns the last answer.</summary>
    public static async Task<BuiltInAnswer> ChatAsync(this ToolRig rig, string conversation)
    {
        JsonElement? last = null;
        foreach (var message in conversation.Split(" >> "))
        {
            var body = JsonSerializer.Serialize(new { message, sessionId = last?.GetProperty("sessionId") });
            var (status, answer) = await rig.SendAsync(body, path: "/api/chat");
            Assert.True(status is HttpStatusCode.OK, $"{status} {answer}");
            last = answer;
        }

        return new(last!.Value);
    }
}

internal sealed record BuiltInAnswer(JsonElement Json)
{
    public string Text => Json.GetProperty("text").GetString()!;

    public IReadOnlyList<JsonElement> Tools => [.. Json.GetProperty("tools").EnumerateArray()];

    public IReadOnlyList<JsonElement> Proposals => [.. Json.GetProperty("proposals").EnumerateArray()];
}
