using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Assistant.Chat;
using Jarvis.Maintenance.Updates;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class ActionFormatterTests
{
    [Theory]
    [InlineData(true, " It needs a reboot.")]
    [InlineData(false, "")]
    [InlineData(null, " It is unknown whether a reboot is needed.")]
    public void An_upgrade_reports_package_counts_and_whether_a_restart_is_needed(
        bool? needsRestart,
        string expectedSuffix
    ) =>
        Assert.Equal(
            $"Installed updates on pve2. 3 packages changed, 1 kept back.{expectedSuffix}",
            FormatAnswer(
                "upgrade pve2",
                new UpgradeReport(
                    "lab",
                    "pve2",
                    [new("zfs", "1", "2", false)],
                    2,
                    ["ceph"],
                    null,
                    null,
                    needsRestart,
                    ""
                )
            )
        );

    [Theory]
    [InlineData(VerdictCode.DenyState, "Not run. The reason.")]
    [InlineData(VerdictCode.DenyRole, "I was not allowed to start plex")]
    public void A_wrong_state_is_not_reported_as_a_missing_permission(VerdictCode code, string expectedPrefix)
    {
        var calls = Assert.IsType<Intent.ToolCalls>(
            IntentParser.Parse(new("start plex", Lab.Clusters), DialogueContext.Empty, Lab.Now)
        );
        var refusal = new ToolOutcome.Refused { AuditId = "", Verdict = new Verdict(code, "The reason.") };

        var text = new ActionFormatter(calls, Lab.Clusters).DescribeOutcomes([
            ToolAnswer.FromOutcome(refusal, calls.Requests[0].Tool, null),
        ]);

        Assert.StartsWith(expectedPrefix, text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("shutdown_node", null, true)]
    [InlineData("shutdown_cluster", null, true)]
    [InlineData("shutdown_node", CauseCode.SideEffect, false)]
    [InlineData("reboot_node", null, false)]
    public void A_shutdown_that_a_protected_target_blocks_refers_to_the_Power_page(
        string tool,
        CauseCode? cause,
        bool hasHint
    )
    {
        var call = new ToolCallRequest(tool, new JsonObject { ["node"] = "pve1" });
        var formatter = new ActionFormatter(new([call], true), Lab.Clusters);
        var verdict = new Verdict(VerdictCode.DenyProtected, "Refused.") { Cause = cause };
        var refusal = new ToolOutcome.Refused { AuditId = "", Verdict = verdict };

        var text = formatter.DescribeOutcome(ToolAnswer.FromOutcome(refusal, tool, null), call);

        Assert.Equal(hasHint, text.EndsWith("on the Power page.", StringComparison.Ordinal));
    }

    [Fact]
    public void A_refusal_that_names_the_action_is_not_introduced_again()
    {
        const string Reason = "Cannot start plex (101): its storage is offline.";
        var calls = Assert.IsType<Intent.ToolCalls>(
            IntentParser.Parse(new("start plex", Lab.Clusters), DialogueContext.Empty, Lab.Now)
        );
        var refusal = new ToolOutcome.Refused { AuditId = "", Verdict = new Verdict(VerdictCode.DenyState, Reason) };

        var text = new ActionFormatter(calls, Lab.Clusters).DescribeOutcomes([
            ToolAnswer.FromOutcome(refusal, calls.Requests[0].Tool, null),
        ]);

        Assert.Equal($"Not run. {Reason}", text);
    }

    [Fact]
    public void A_refusal_among_several_actions_names_its_action()
    {
        var calls = Assert.IsType<Intent.ToolCalls>(
            IntentParser.Parse(new("restart web and db", Lab.Clusters), DialogueContext.Empty, Lab.Now)
        );
        var refusal = new ToolOutcome.Refused { AuditId = "", Verdict = new(VerdictCode.DenyState, "The reason.") };

        var text = new ActionFormatter(calls, Lab.Clusters).DescribeOutcomes([
            .. calls.Requests.Select(call => ToolAnswer.FromOutcome(refusal, call.Tool, null)),
        ]);

        Assert.Equal("Not run: reboot web (100). The reason. Not run: reboot db (101). The reason.", text);
    }

    [Theory]
    [InlineData("start_container", """{"guest":104}""", "Start jellyfin (104)?", "Started jellyfin (104).")]
    [InlineData("stop_vm", """{"guest":"web"}""", "Stop web (100)?", "Stopped web (100).")]
    [InlineData("shutdown_vm", """{"guest":"web"}""", "Shut down web (100)?", "Shut down web (100).")]
    [InlineData(
        "migrate_guest",
        """{"guest":"db","target_node":"pve2"}""",
        "Migrate db (101) to pve2?",
        "Migrated db (101) to pve2."
    )]
    [InlineData(
        "bulk_guests",
        """{"action":"backup","selector":{"tag":"prod"}}""",
        "Back up all guests tagged prod?",
        "Backed up all guests tagged prod."
    )]
    [InlineData(
        "update_guest",
        """{"guest":"web","memory_mib":12288}""",
        "Change web's memory from 8 to 12 GiB?",
        "Changed web's memory to 12 GiB."
    )]
    [InlineData(
        "update_guest",
        """{"guest":"web","memory_mib":1500,"onboot":true}""",
        "Change web's memory from 8 GiB to 1500 MiB and its “Start at boot” setting to on?",
        "Changed web's memory to 1500 MiB and its “Start at boot” setting to on."
    )]
    public void A_proposal_is_a_question_and_a_result_is_in_the_past_tense(
        string tool,
        string arguments,
        string expectedProposal,
        string expectedResult
    )
    {
        var lab = Lab.Clusters[0] with
        {
            Guests = [.. Lab.Clusters[0].Guests.Select(g => g with { MaxMemory = 8L << 30 })],
        };
        var call = new ToolCallRequest(tool, JsonNode.Parse(arguments)!.AsObject());
        var formatter = new ActionFormatter(new([call], true), [lab]);
        var answer = new ToolAnswer
        {
            Tool = tool,
            Status = ToolStatus.Completed,
            Verdict = "ALLOW",
            AuditId = "",
        };

        Assert.Equal(expectedProposal, formatter.DescribeProposal());
        Assert.Equal(expectedResult, formatter.DescribeOutcome(answer, call));
    }

    private static string FormatAnswer<T>(string message, T result) =>
        Format(IntentParser.Parse(new(message, Lab.Clusters), DialogueContext.Empty, Lab.Now), result);

    private static string Format<T>(Intent intent, T result)
    {
        var calls = Assert.IsType<Intent.ToolCalls>(intent);
        var answer = new ToolAnswer
        {
            Tool = calls.Requests[0].Tool,
            Status = ToolStatus.Completed,
            Verdict = "ALLOW",
            AuditId = "",
            Tier = Tier.Green,
            Result = JsonSerializer.SerializeToElement(result, JsonSerializerOptions.Web),
        };
        return new ActionFormatter(calls, Lab.Clusters).DescribeOutcomes([answer]);
    }
}
