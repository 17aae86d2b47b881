using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>Requests in the chat, which must reach the guest and the cluster that the user means.</summary>
internal static class ChatSteps
{
    /// <summary>Adds a cluster with the same guests and removes it again, because the checks expect one cluster.</summary>
    public static async Task<string?> StartGuestInOneOfTwoClustersAsync(ConsistencyWorld world)
    {
        var rig = world.Rig;
        var name = rig.Snapshot.View.Header.Name;
        var other = await rig.Cluster.AddAsync("branch", await rig.Cluster.SimulateAsync(9));
        var runningInOther = rig.RunningGuests(other.Key);

        var storages = await ChatAsync(world, "list the storage in branch");
        Assert.Equal(["branch"], ListClusters(storages));

        Assert.Empty(ListClusters(await ChatAsync(world, "start spare")));
        var answer = await ChatAsync(world, "start spare", $"the one in {rig.Lab}");
        await rig.AdvanceAsync(TimeSpan.FromSeconds(30), 3);

        Assert.Equal([rig.Lab], ListClusters(answer));
        Assert.Equal("running", rig.Snapshot.Guest(105)!.Status.ToString(), ignoreCase: true);
        Assert.Equal(runningInOther, rig.RunningGuests(other.Key));
        await rig.SendAsync(HttpMethod.Delete, "/api/clusters/branch", null, HttpStatusCode.NoContent);
        return $"a user starts spare (105) of {name} in the chat, while a second cluster has such a guest";
    }

    public static async Task<string?> NameUnknownGuestAsync(ConsistencyWorld world)
    {
        var actions = (await world.ListAsync("/api/audit/actions")).Count;
        foreach (var request in (string[])["update 99999", "restart 99999", "clone foobar", "back up foobar"])
        {
            var answer = await ChatAsync(world, "how is db", request);

            Assert.DoesNotContain("db", answer.GetProperty("proposals").ListStrings());
            Assert.DoesNotContain("102", answer.GetText("text"), StringComparison.Ordinal);
        }

        Assert.Equal(actions, (await world.ListAsync("/api/audit/actions")).Count);
        return "a user asks about db (102), and then for actions on guests that do not exist";
    }

    /// <summary>The user approves the first step in the dashboard, and confirms the second in the chat.</summary>
    public static async Task<string?> HandJobToModelAsync(ConsistencyWorld world, FakeLlm llm)
    {
        var chat = new LlmRig { Tools = world.Rig.Tools, Llm = llm };
        llm.Add(
            new LlmReply(new LlmBlock.ToolCall("c1", "stop_vm", """{"guest":104}""")),
            new LlmReply(new LlmBlock.ToolCall("c2", "start_vm", """{"guest":105}""")),
            new LlmReply(new LlmBlock.Output("Both are verified."))
        );

        var answer = await chat.AskAsync("free up pve3 a bit and get the spare one going", provider: "Claude");
        await chat.DecideAsync(answer, "approve");
        await chat.SettleAsync(answer);
        await chat.AskAsync("yes", answer);
        var lines = await chat.SettleAsync(answer);

        Assert.Equal("Both are verified.", lines[^1].GetText("text"));
        Assert.Equal(GuestStatus.Stopped, world.Rig.Snapshot.Guest(104)!.Status);
        Assert.Equal(GuestStatus.Running, world.Rig.Snapshot.Guest(105)!.Status);
        return "a model stops ci (104) and starts spare (105) for a user";
    }

    /// <summary>Sends the messages of a new conversation, and returns the last answer.</summary>
    private static async Task<JsonElement> ChatAsync(ConsistencyWorld world, params string[] messages)
    {
        JsonElement? last = null;
        foreach (var message in messages)
        {
            var body = new { message, sessionId = last?.GetText("sessionId") };
            last = await world.SendAsync(HttpMethod.Post, "/api/chat", body);
        }

        return last!.Value;
    }

    private static List<string?> ListClusters(JsonElement answer) =>
        [
            .. answer
                .GetProperty("tools")
                .EnumerateArray()
                .Select(call => call.GetProperty("args").GetText("cluster"))
                .Distinct(),
        ];
}
