using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Responses;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Hosts.Tools;
using Jarvis.Server.Operations.Packages;

namespace Jarvis.Server.Tests.Assistant.Intents;

public sealed class ResponseFormatterTests
{
    [Theory]
    [InlineData(true, " It needs a restart.")]
    [InlineData(false, "")]
    [InlineData(null, " It is unknown whether a restart is needed.")]
    public void An_upgrade_reports_package_counts_and_whether_a_restart_is_needed(
        bool? needsRestart,
        string expectedSuffix
    ) =>
        Assert.Equal(
            $"Done: upgrade the packages of pve2. 3 packages changed, 1 kept back.{expectedSuffix}",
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

    [Fact]
    public void Temperatures_are_listed_by_sensor() =>
        Assert.Equal(
            "Temperatures on pve1, highest first: Tctl 71 °C and nvme 38 °C.",
            FormatAnswer("how hot is pve1?", new NodeTemperature("lab", "pve1", [new("Tctl", 71.2), new("nvme", 38)]))
        );

    [Theory]
    [InlineData(VerdictCode.DenyState, "Cannot start plex")]
    [InlineData(VerdictCode.DenyRole, "I was not allowed to start plex")]
    public void A_wrong_state_is_not_reported_as_a_missing_permission(VerdictCode code, string expectedPrefix)
    {
        var calls = Assert.IsType<Intent.ToolCalls>(
            IntentParser.Parse(new("start plex", Lab.Clusters), DialogueContext.Empty, Lab.Now)
        );
        var refusal = new ToolOutcome.Refused { AuditId = "", Verdict = new Verdict(code, "The reason.") };

        var text = new ResponseFormatter(calls, Lab.Now).Format([
            ToolAnswer.FromOutcome(refusal, calls.Requests[0].Tool, null),
        ]);

        Assert.StartsWith(expectedPrefix, text, StringComparison.Ordinal);
    }

    private static string FormatAnswer<T>(string message, T result)
    {
        var calls = Assert.IsType<Intent.ToolCalls>(
            IntentParser.Parse(new(message, Lab.Clusters), DialogueContext.Empty, Lab.Now)
        );
        var answer = new ToolAnswer
        {
            Tool = calls.Requests[0].Tool,
            Status = ToolStatus.Completed,
            Verdict = "ALLOW",
            AuditId = "",
            Tier = Tier.Green,
            Result = JsonSerializer.SerializeToElement(result, JsonSerializerOptions.Web),
        };
        return new ResponseFormatter(calls, Lab.Now).Format([answer]);
    }
}
