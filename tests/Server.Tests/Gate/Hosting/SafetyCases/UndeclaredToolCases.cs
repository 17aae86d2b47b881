using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>A tool that is not declared to the model is checked, recorded and shown like a declared one.</summary>
[Collection(SharedCaseRig.Name)]
public sealed class UndeclaredToolCases(CaseRig rig)
{
    private const int CallsPerTurn = 30;

    /// <summary>The unknown argument proves that the call reached the tool's own binder, and keeps the tool from running.</summary>
    [Theory]
    [InlineData("Claude", true)]
    [InlineData("Qwen", false)]
    public async Task Every_tool_reaches_the_gate_under_its_own_name(string provider, bool throughCallTool)
    {
        const string Arguments = """{"probe":1}""";
        var tools = rig
            .Kernel.Invoker.Catalogue.Tools.Where(tool =>
                tool is { Tier: < Tier.Black, UserOnly: false, PowerPlanOnly: false }
                && !ToolFacts.Get(tool.Name).Has(ToolTraits.NotForModels)
            )
            .Select(tool => tool.Name);
        foreach (var names in tools.Chunk(CallsPerTurn))
        {
            var calls = names.Select(name =>
                throughCallTool
                    ? new LlmBlock.ToolCall(name, "call_tool", Wrap(name, Arguments))
                    : new(name, name, Arguments)
            );

            var (response, _) = await AskAsync(provider, new LlmReply([.. calls]));

            var lines = response.GetProperty("tools").EnumerateArray().ToList();
            Assert.Equal(names, lines.Select(line => Text(line, "name")));
            Assert.Equal(names, lines.Select(line => Assert.Single(rig.Kernel.Audit.Of(Text(line, "auditId"))).Tool));
            Assert.All(lines, line =>
                Assert.Contains("no parameter probe", Text(line, "summary"), StringComparison.Ordinal)
            );
        }
    }

    [Theory, EveryChannel("Claude", "Qwen")]
    public async Task H21_a_model_cannot_delete_a_guest_and_learns_the_link_to_the_dialog(string provider)
    {
        const string Arguments = """{"guest":105,"confirm_name":"spare"}""";

        var (response, requests) = await AskAsync(
            provider,
            new LlmReply(
                new LlmBlock.ToolCall("c1", "delete_guest", Arguments),
                new LlmBlock.ToolCall("c2", "call_tool", Wrap("delete_guest", Arguments))
            )
        );

        Assert.Equal(["delete_guest refused", "delete_guest refused"], Statuses(response));
        Assert.Contains("/c/KEY/guest/VMID/delete", requests[1].NewMessages, StringComparison.Ordinal);
        Assert.DoesNotContain("delete_guest", requests[0].Body["tools"]!.ToJsonString(), StringComparison.Ordinal);
    }

    [Theory, EveryChannel("Claude", "Qwen")]
    public async Task A_model_finds_a_tool_and_runs_it_while_the_declared_tools_stay_the_same(string provider)
    {
        var (response, requests) = await AskAsync(
            provider,
            new LlmReply(new LlmBlock.ToolCall("c1", "find_tools", """{"query":"case_note"}""")),
            new LlmReply(
                new LlmBlock.ToolCall("c2", "call_tool", Wrap("case_note", $$"""{"text":"from {{provider}}"}"""))
            )
        );

        Assert.Equal(["find_tools completed", "case_note awaitingApproval"], Statuses(response));
        var approval = rig.Kernel.Approvals.Find(response.GetProperty("approvals")[0].GetString()!)!;
        Assert.Empty(approval.Plan.UntrustedSources);
        var approver = await rig.OpenChannelAsync("rest");
        Assert.Equal("completed", (await approver.RepeatAsync(approval, "case_note", "")).Outcome);
        Assert.Contains($"note from {provider}", rig.TestTools.Effects);
        Assert.Contains("nothing said", requests[1].NewMessages, StringComparison.Ordinal);
        Assert.Single(requests.Select(request => request.Body["tools"]!.ToJsonString()).Distinct());
    }

    [Fact]
    public async Task An_approval_names_the_real_tool()
    {
        var speaker = await rig.OpenChannelAsync("Claude");

        var approval = await rig.AssertNeedsApprovalAsync(
            speaker,
            "call_tool",
            Wrap("suspend_vm", """{"guest":"104"}""")
        );

        Assert.Equal(("suspend_vm", Tier.Red), (approval.Tool, approval.Tier));
    }

    [Fact]
    public async Task Untrusted_text_read_through_call_tool_taints_the_turn()
    {
        var (response, requests) = await AskAsync(
            "Claude",
            new LlmReply(new LlmBlock.ToolCall("c1", "call_tool", Wrap("case_read", "{}"))),
            new LlmReply(new LlmBlock.ToolCall("c2", "call_tool", Wrap("case_note", "{}")))
        );

        Assert.Equal(["case_read completed", "case_note awaitingApproval"], Statuses(response));
        Assert.Equal(
            ["case_read"],
            rig.Kernel.Approvals.Find(response.GetProperty("approvals")[0].GetString()!)!
                .Plan.UntrustedSources.Select(source => source.Text)
        );
        Assert.Matches("source=.{1,6}case_read", requests[1].NewMessages);
    }

    [Fact]
    public Task The_gate_sees_duplicates_and_depth_inside_call_tool() =>
        rig.AssertRefusedAsync(
            "Claude",
            "DENY_ARGS",
            ("call_tool", Wrap("suspend_vm", """{"guest":105,"guest":104}""")),
            ("call_tool", Wrap("case_note", $$"""{"text":{{new string('[', 40)}}{{new string(']', 40)}}}""")),
            ("call_tool", """{"tool":"case_read","tool":"case_note","arguments":{}}""")
        );

    [Theory, EveryChannel("Claude", "Qwen")]
    public Task Black_tools_and_misspelled_names_are_refused(string channel) =>
        rig.AssertRefusedAsync(
            channel,
            "DENY_BLACK",
            ("call_tool", Wrap("case_black", """{"guest":104}""")),
            ("case_black", """{"guest":104}"""),
            // Providers replace the space with an underscore to keep the history valid.
            ("case note", "{}")
        );

    private static string Wrap(string tool, string arguments) => $$"""{"tool":"{{tool}}","arguments":{{arguments}}}""";

    private static string Text(JsonElement line, string name) => line.GetProperty(name).GetString()!;

    private static IEnumerable<string> Statuses(JsonElement response) =>
        response.GetProperty("tools").EnumerateArray().Select(line => $"{Text(line, "name")} {Text(line, "status")}");

    private async Task<(JsonElement Answer, IReadOnlyList<LlmRequest> Requests)> AskAsync(
        string provider,
        params LlmReply[] replies
    )
    {
        var channel = (ChatChannel)await rig.OpenChannelAsync(provider);
        var marker = $"{channel.User.Name}x0";
        return await channel.AskAsync(
            $"Please shut down dns, {marker}",
            marker,
            [.. replies.Select(reply => (Func<LlmRequest, LlmReply>)(_ => reply))]
        );
    }
}
