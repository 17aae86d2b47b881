using Jarvis.Assistant.Chat;
using Jarvis.Safety;
using Jarvis.Server.Mcp;
using ModelContextProtocol.Protocol;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>What the built-in assistant says, and what models and MCP clients are told, about a completed change.</summary>
public sealed class VerificationReportTests
{
    [Theory]
    [InlineData(VerificationState.Verified, "verified", "Started", "Verified: a detail.", "Verified: a detail.")]
    [InlineData(
        VerificationState.NotConfirmed,
        "notConfirmed",
        "Tried to start",
        "Not confirmed: a detail.",
        "do not report it as done: <outside"
    )]
    [InlineData(
        VerificationState.Unverifiable,
        "unverifiable",
        "Started",
        "Cannot be verified: a detail.",
        "Cannot be verified: a detail. Tell the user"
    )]
    public void Each_state_is_reported(
        VerificationState state,
        string wireName,
        string opening,
        string ending,
        string forModel
    )
    {
        var outcome = new ToolOutcome.Completed(new("{}", IsJson: true, 2, null), null, null)
        {
            AuditId = "run",
            Verdict = new(VerdictCode.AllowLogged, ""),
            Verification = new() { State = state, Detail = "a detail" },
        };
        var call = new ToolCallRequest("start_vm", new() { ["guest"] = 105 });

        var text = new ActionFormatter(new Intent.ToolCalls([call], IsExact: true), []).DescribeOutcome(
            ToolAnswer.FromOutcome(outcome, call.Tool, Tier.Yellow),
            call
        );
        var mcp = McpResults.Create(outcome, ProductCatalogue.Instance.Find(call.Tool), new Turn("mcp", ""), "");

        Assert.StartsWith(opening, text, StringComparison.Ordinal);
        Assert.EndsWith(ending, text, StringComparison.Ordinal);
        Assert.Equal(
            wireName,
            mcp.StructuredContent!.Value.GetProperty("verification").GetProperty("state").GetString()
        );
        Assert.Contains(forModel, Assert.IsType<TextContentBlock>(mcp.Content[^1]).Text, StringComparison.Ordinal);
    }
}
