using System.Net;
using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Chat;

[WithWorkers(WorkerGroups.Assistant)]
public sealed class ChatTests(SharedServers shared) : IClassFixture<SharedServers>
{
    [Fact]
    public async Task A_question_is_answered_from_cluster_state_and_changes_nothing()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        var answer = await AskAsync(rig, "is vm 104 running?");

        Assert.StartsWith("ci (104) is running on ", answer.GetProperty("text").GetString(), StringComparison.Ordinal);
        Assert.Equal("get_guest_status", GetSingleTool(answer).GetProperty("name").GetString());
        Assert.Equal("built-in", answer.GetProperty("provider").GetString());
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Theory]
    [InlineData("network traffic of web today", "web (100): incoming traffic averaged ")]
    [InlineData("when will tank be full?", "- tank on pve1: used ")]
    [InlineData("which guests use more than 20 gb of memory?", "db (102) has the highest memory usage: ")]
    [InlineData("which guests use more than 20 gb of memory?", "20 gb”")]
    [InlineData("what is the IP address of web?", "- IP addresses: 10.0.0.100/24 on ens18\n")]
    [InlineData("is dns a VM or a container?", "- Type: container")]
    [InlineData("kernel of pve3", "- Kernel: ")]
    [InlineData("does pve1 have a subscription?", "- Subscription: none")]
    [InlineData("what happened today?", "Signed in: admin.")]
    [InlineData("which isos do I have?", "local:iso/debian-13")]
    [InlineData("add 10 GB to the disk of web", "Grow scsi0 of web (100) on pve1 by 10 GiB")]
    [InlineData("restart nginx on web", "whole guests and nodes, not “nginx”")]
    public async Task The_answer_addresses_the_question(string question, string expected)
    {
        var rig = await shared.GetToolRigAsync();

        Assert.Contains(
            expected,
            (await AskAsync(rig, question)).GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_requested_action_runs_and_can_be_undone()
    {
        await using var rig = await ToolRig.StartAsync();

        var answer = await AskAsync(rig, "please start vm 105");
        Assert.Equal("completed", GetSingleTool(answer).GetProperty("status").GetString());
        Assert.Contains(" running ", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);
        Assert.Equal(
            ["intent ALLOW_LOGGED", "outcome ALLOW_LOGGED"],
            await rig.GetAuditRowsAsync(GetSingleTool(answer))
        );

        // Undoing a start is a shutdown, which needs approval.
        var undo = await AskAsync(rig, "undo that", answer.GetProperty("sessionId").GetString());
        Assert.Equal("shutdown_vm", GetSingleTool(undo).GetProperty("name").GetString());
        Assert.Equal("awaitingApproval", GetSingleTool(undo).GetProperty("status").GetString());
        Assert.Contains(" running ", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_dangerous_action_waits_for_approval_and_then_runs()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        var answer = await AskAsync(rig, "could you shut down vm 104?");

        var approval = Assert.Single(answer.GetProperty("approvals").EnumerateArray()).GetString();
        Assert.Contains("approval", answer.GetProperty("text").GetString(), StringComparison.Ordinal);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        var shown = await rig.Cluster.RequestAsync($"/api/approvals/{approval}");
        var (status, decided) = await rig.DecideAsync(
            shown,
            new { decision = "approve", seen = shown.GetProperty("seen").GetString() }
        );
        Assert.Equal(HttpStatusCode.OK, status);
        await rig.WaitForSuccessAsync(decided);
        Assert.Contains(" stopped ", (await rig.GetGuestStatesAsync())[104], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("can I stop vm 104?")]
    [InlineData("what if I stopped vm 104?")]
    [InlineData("start vm 105?")]
    public async Task An_action_phrased_as_a_question_is_proposed_and_runs_after_yes(string question)
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        var answer = await AskAsync(rig, question);

        Assert.Empty(answer.GetProperty("tools").EnumerateArray());
        Assert.Single(answer.GetProperty("proposals").EnumerateArray());
        Assert.Equal(before, await rig.GetGuestStatesAsync());
        var done = await AskAsync(rig, "yes", answer.GetProperty("sessionId").GetString());
        Assert.Contains(
            GetSingleTool(done).GetProperty("status").GetString(),
            (string[])["completed", "awaitingApproval"]
        );
    }

    [Fact]
    public async Task A_conversation_keeps_its_context_and_is_visible_only_to_its_owner()
    {
        await using var rig = await ToolRig.StartAsync();
        var first = await AskAsync(rig, "how is vm 104?");
        var session = first.GetProperty("sessionId").GetString();

        var second = await AskAsync(rig, "and its disks?", session);

        Assert.Equal("get_guest_config", GetSingleTool(second).GetProperty("name").GetString());
        Assert.Equal(
            GetSingleTool(first).GetProperty("args").GetProperty("guest").ToString(),
            GetSingleTool(second).GetProperty("args").GetProperty("guest").ToString()
        );
        var lines = await rig.Cluster.RequestAsync($"/api/chat/sessions/{session}");
        Assert.Equal(
            ["user", "assistant", "user", "assistant"],
            lines.GetProperty("lines").EnumerateArray().Select(l => l.GetProperty("role").GetString())
        );
        var other = await SignInViewerAsync(rig);
        Assert.Equal(
            HttpStatusCode.NotFound,
            (
                await rig.SendAsync(
                    JsonSerializer.Serialize(new { message = "hello", sessionId = session }),
                    other.Access,
                    "/api/chat"
                )
            ).Status
        );
        Assert.Equal(
            HttpStatusCode.NotFound,
            (await rig.SendAsync("", other.Access, $"/api/chat/sessions/{session}", method: HttpMethod.Delete)).Status
        );
        Assert.Equal(
            HttpStatusCode.NoContent,
            (await rig.SendAsync("", path: $"/api/chat/sessions/{session}", method: HttpMethod.Delete)).Status
        );
        Assert.Empty((await rig.Cluster.RequestAsync("/api/chat/sessions")).EnumerateArray());
    }

    [Fact]
    public async Task A_viewer_cannot_start_a_guest()
    {
        await using var rig = await ToolRig.StartAsync();
        var viewer = await SignInViewerAsync(rig);
        var before = await rig.GetGuestStatesAsync();

        var (_, answer) = await rig.SendAsync(
            JsonSerializer.Serialize(new { message = "start vm 105" }),
            viewer.Access,
            "/api/chat"
        );

        Assert.Equal("DENY_ROLE", GetSingleTool(answer).GetProperty("verdict").GetString());
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Theory]
    [InlineData("""{"message":""}""", "CHAT_MESSAGE")]
    [InlineData("""{"message":"hello","provider":"nobody"}""", "CHAT_PROVIDER")]
    public async Task Invalid_input_returns_400_with_an_error_code(string body, string code)
    {
        var rig = await shared.GetToolRigAsync();

        var (status, answer) = await rig.SendAsync(body, path: "/api/chat");

        Assert.Equal((HttpStatusCode.BadRequest, code), (status, answer.GetProperty("code").GetString()));
    }

    [Fact]
    public async Task The_answer_is_streamed_when_the_client_accepts_server_sent_events()
    {
        await using var rig = await ToolRig.StartAsync();
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/chat")
        {
            Content = new StringContent(
                """{"message":"how is the cluster?"}""",
                System.Text.Encoding.UTF8,
                "application/json"
            ),
        };
        request.Headers.Authorization = new("Bearer", rig.Cluster.Signed.Access);
        request.Headers.Accept.ParseAdd("text/event-stream");

        using var answer = await rig.WithClockAsync(rig.Cluster.Server.Http.SendAsync(request, ToolRig.Cancellation));

        var text = await answer.Content.ReadAsStringAsync(ToolRig.Cancellation);
        Assert.Equal("text/event-stream", answer.Content.Headers.ContentType!.MediaType);
        var kinds = text.Split('\n')
            .Where(l => l.StartsWith("data: ", StringComparison.Ordinal))
            .Select(l => JsonElement.Parse(l[6..]).GetProperty("happened").GetProperty("$type").GetString())
            .ToList();
        Assert.Equal(
            ["begun", "routed", "toolStarted", "toolFinished", "token", "presented", "suggested", "timing", "finished"],
            kinds
        );
    }

    [Fact]
    public async Task The_conversation_limit_never_deletes_the_new_conversation()
    {
        await using var rig = await ToolRig.StartAsync();
        var conversationStore = rig.Cluster.Server.Services.GetRequiredService<ConversationStore>();
        // All conversations get the same timestamp.
        for (var i = 0; i < ConversationStore.MaxConversationsPerUser + 5; i++)
        {
            var id = await conversationStore.CreateAsync("ann", $"question {i}", ToolRig.Cancellation);
            Assert.Equal("ann", await conversationStore.GetOwnerAsync(id, ToolRig.Cancellation));
        }

        Assert.Equal(
            ConversationStore.MaxConversationsPerUser,
            (await conversationStore.ListAsync("ann", null, ToolRig.Cancellation)).Count
        );
    }

    private static async Task<SignedInUser> SignInViewerAsync(ToolRig rig)
    {
        await rig.Cluster.Server.AddAccountAsync("viewer", AccountRole.Viewer, "some password");
        return await rig.Cluster.Server.SignInAsync("viewer", "some password");
    }

    internal static async Task<JsonElement> AskAsync(ToolRig rig, string message, string? sessionId = null)
    {
        var (status, answer) = await rig.SendAsync(
            JsonSerializer.Serialize(sessionId is null ? (object)new { message } : new { message, sessionId }),
            path: "/api/chat"
        );
        Assert.True(status is HttpStatusCode.OK, $"{status} {answer}");
        return answer;
    }

    private static JsonElement GetSingleTool(JsonElement answer) =>
        Assert.Single(answer.GetProperty("tools").EnumerateArray());
}
