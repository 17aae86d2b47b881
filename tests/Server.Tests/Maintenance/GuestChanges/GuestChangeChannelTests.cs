using System.Text.Json;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Server.Mcp;
using static Jarvis.Server.Tests.Maintenance.GuestChanges.GuestChangeSupport;
using static Jarvis.Server.Tests.Maintenance.Updates.GuestUpdateRig;

namespace Jarvis.Server.Tests.Maintenance.GuestChanges;

/// <summary>Changes that a model requests, in the chat and over MCP.</summary>
[WithWorkers(WorkerGroups.Assistant | WorkerGroups.Automation)]
public sealed class GuestChangeChannelTests
{
    private const int Web = 100;
    private const string Site = "/etc/nginx/conf.d/shop.conf";

    private static object Change =>
        new
        {
            guest = "web",
            title = "Raise the upload limit",
            files = new[] { Edit(Site, "1m", "9m") },
            script = "echo login {{generate:admin}}",
            checks = new[] { Check("url", "http://127.0.0.1/") },
            compare = false,
        };

    [Fact]
    public async Task The_outcome_of_a_job_has_the_title_of_a_change()
    {
        await using var rig = await LlmRig.StartAsync(("Auth:AccessMinutes", "60"));
        await rig.Tools.SetKeywordAsync();
        object[] steps =
        [
            new { tool = "wait_for_network", args = new { guest = "web" } },
            new { tool = ChangeTool, args = Change },
        ];
        rig.Llm.Add(
            new LlmReply(
                new LlmBlock.ToolCall("c1", "run_job", JsonSerializer.Serialize(new { title = "Shop", steps }))
            ),
            new LlmReply(new LlmBlock.Output("Done."))
        );

        var answer = await rig.AskAsync("raise the upload limit of the shop in web to 9 MB", provider: "Claude");
        var approval = await rig.Tools.Cluster.RequestAsync($"/api/approvals/{answer.GetProperty("approvals")[0]}");
        await DecideAsync(rig.Tools, approval);
        var lines = await rig.WaitForLinesAsync(answer, all => all.Exists(IsOutcome));

        AssertContainsAll($"{lines.Find(IsOutcome).GetProperty("text")}", "“Raise the upload limit”");

        static bool IsOutcome(JsonElement line) => $"{line.GetProperty("role")}" is "outcome";
    }

    [Fact]
    public async Task A_model_reads_and_changes_a_file_with_one_approval_and_never_gets_the_password()
    {
        await using var rig = await LlmRig.StartAsync(("Auth:AccessMinutes", "60"));
        await rig.Tools.SetKeywordAsync();
        await rig.AllowFilesAsync();
        rig.Llm.Add(
            Call("read_file", new { guest = "web", path = Site }),
            Call(ChangeTool, Change),
            Call("list_guest_changes", new { guest = "web" }),
            new LlmReply(new LlmBlock.Output("I raised the upload limit."))
        );

        var answer = await rig.AskAsync("raise the upload limit of the shop in web to 9 MB", provider: "Claude");
        await ApproveAsync(rig.Tools, $"{Assert.Single(answer.GetProperty("approvals").EnumerateArray())}");
        await rig.WaitForLinesAsync(answer, lines => lines.Exists(line => $"{line.GetProperty("role")}" is "outcome"));
        var last = (await rig.SettleAsync(answer))[^1];

        Assert.Equal("I raised the upload limit.", $"{last.GetProperty("text")}");
        Assert.Equal(JsonValueKind.Null, last.GetProperty("details").GetProperty("unproven").ValueKind);
        var requests = string.Concat(rig.Llm.Requests.Select(request => request.PromptText));
        AssertContainsAll(requests, "client_max_body_size 1m", "login [redacted]", "http://10.0.0.100/");
        Assert.DoesNotContain("jvp_", requests, StringComparison.Ordinal);

        var undo = await rig.AskAsync("undo that", answer, provider: "built-in");
        Assert.True(undo.GetProperty("approvals").GetArrayLength() == 1, $"{undo}");
        await ApproveAsync(rig.Tools, $"{undo.GetProperty("approvals")[0]}");
        AssertEnded(await rig.Tools.GetLatestChangeAsync(Web), GuestChangeState.Verified, "Restored 1 file");

        static LlmReply Call(string tool, object args) =>
            new(new LlmBlock.ToolCall(tool, tool, JsonSerializer.Serialize(args)));
    }

    [Fact]
    public async Task An_MCP_client_requests_a_change_that_a_user_approves()
    {
        await using var rig = await StartAsync();
        var client = await McpTestClient.CreateAsync(rig);

        var call = await client.CallAsync(ChangeTool, Change);
        await ApproveAsync(rig, $"{call["structuredContent"]!["approval"]!["id"]}");
        var result = await client.WaitForEndAsync(call, McpTestClient.AllTools);

        AssertContainsAll(McpTestClient.GetText(result), "1 check passed", UndoTool);
        var history = await client.CallAsync("list_guest_changes", new { guest = Web });
        AssertContainsAll(McpTestClient.GetText(history), "login [redacted]");
        Assert.DoesNotContain("jvp_", $"{call}{result}{history}", StringComparison.Ordinal);
    }

    private static async Task ApproveAsync(ToolRig rig, string id)
    {
        var approval = await rig.Cluster.RequestAsync($"/api/approvals/{id}");
        Assert.Contains(approval.GetProperty("plan").ListBlockLines(), line =>
            line.EndsWith(" 9m;", StringComparison.Ordinal)
        );
        await DecideAsync(rig, approval);
    }

    private static async Task DecideAsync(ToolRig rig, JsonElement approval)
    {
        var decision = new
        {
            decision = "approve",
            keyword = HostRig.Keyword,
            seen = approval.GetProperty("seen"),
        };
        await rig.WaitForSuccessAsync((await rig.DecideAsync(approval, decision)).Answer);
    }
}
