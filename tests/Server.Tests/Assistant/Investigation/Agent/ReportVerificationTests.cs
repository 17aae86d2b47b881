using System.Text.Json;
using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.LanguageModels;

namespace Jarvis.Server.Tests.Assistant.Investigation;

public sealed class ReportVerificationTests
{
    private const string Line = "kernel: disk sda is not failing";

    [Theory]
    [InlineData("S1", "disk sda is", ClaimStatus.Verified)]
    [InlineData("s1", " disk  sda\tis ", ClaimStatus.Verified)]
    [InlineData("S1", "disk sda is\nOK", ClaimStatus.Verified)]
    [InlineData("S1", "disk sda is\ndisk sdb is failing", ClaimStatus.QuoteNotFound)]
    [InlineData("S1", "disk sda is failing", ClaimStatus.QuoteNotFound)]
    [InlineData("S1", "disk", ClaimStatus.QuoteNotFound)]
    [InlineData("S2", "disk sda is", ClaimStatus.QuoteNotFound)]
    [InlineData("S9", "disk sda is", ClaimStatus.NoSource)]
    [InlineData(null, "disk sda is", ClaimStatus.NoSource)]
    [InlineData("S1", " ", ClaimStatus.NoSource)]
    [InlineData("S1", null, ClaimStatus.NoSource)]
    public void Each_quoted_line_must_occur_in_the_cited_source(string? source, string? quote, ClaimStatus expected) =>
        Assert.Equal(expected, Verify(source, quote).Status);

    [Fact]
    public void A_verified_claim_shows_the_whole_line() => Assert.Equal(Line, Verify("S1", "disk sda is").Quote);

    [Theory]
    [InlineData(0, 0, InvestigationConfidence.Low)]
    [InlineData(0, 1, InvestigationConfidence.Low)]
    [InlineData(1, 1, InvestigationConfidence.Medium)]
    [InlineData(2, 0, InvestigationConfidence.High)]
    public void Unverified_claims_lower_the_confidence(int verified, int invented, InvestigationConfidence expected) =>
        Assert.Equal(
            expected,
            ClaimVerifier.LimitConfidence(
                InvestigationConfidence.High,
                [
                    .. Enumerable.Repeat(Verify("S1", Line), verified),
                    .. Enumerable.Repeat(Verify("S1", "an invented line"), invented),
                ]
            )
        );

    [Theory]
    [InlineData("")]
    [InlineData("It crashed.")]
    [InlineData("""{"cause": "It""")]
    [InlineData("""{"cause": "a", "cause": "b"}""")]
    [InlineData("""{"tool": "stop_vm"}""")]
    public void An_answer_without_a_report_is_rejected(string answer) => Assert.Null(ReportDraft.Parse(answer));

    [Fact]
    public void A_report_may_have_surrounding_text_and_fields_of_the_wrong_type()
    {
        var draft = ReportDraft.Parse(
            """Here: {"cause": "Full.", "confidence": 9, "claims": ["Bare.", 3, {"quote": "x"}], "fixes": {}} Done."""
        )!;

        Assert.Equal(("Full.", InvestigationConfidence.Low), (draft.Cause, draft.Confidence));
        Assert.Equal(new DraftClaim("Bare.", null, null), Assert.Single(draft.Claims));
        Assert.Empty(draft.Fixes);
    }

    [Fact]
    public void A_tool_result_becomes_unescaped_lines() =>
        Assert.Equal(
            "node: pve1, notShown: 0\nlines:\n  <root> said \"no\"\nunread: none",
            SourceText.FromJson(
                JsonElement.Parse(
                    """{"node":"pve1","unit":null,"lines":["\u003Croot> said \"no\""],"notShown":0,"unread":[]}"""
                )
            )
        );

    [Fact]
    public void A_problem_in_the_middle_of_a_cut_result_can_still_be_quoted()
    {
        var items = Enumerable
            .Range(0, 200)
            .Select(i => new { name = $"unit-{i}", state = i == 100 ? "failed" : "running" });

        var source = SourceText.FromJson(JsonSerializer.SerializeToElement(new { items }), 1_000);

        var claim = new DraftClaim("The unit has failed.", "S1", "state=failed: unit-100");
        var sources = new Dictionary<string, string> { ["S1"] = source };
        Assert.Equal(ClaimStatus.Verified, ClaimVerifier.Verify(claim, sources).Status);
        Assert.InRange(source.Length, 1, 1_100);
    }

    [Theory]
    [InlineData(11, 107, 0, 1_000, null)]
    [InlineData(12, 0, 0, 1_000, "tool call limit")]
    [InlineData(0, 109, 0, 1_000, "time limit")]
    [InlineData(0, 0, 497_000, 1_000, "cost limit")]
    [InlineData(0, 0, 0, 7_000, "model's context limit")]
    public void Reading_stops_while_a_report_is_still_possible(
        int calls,
        int seconds,
        long spentMicros,
        long inputTokens,
        string? expected
    )
    {
        var budget = new InvestigationBudget(new(), new ModelCard("test", 10_000, 1_000, new(1, 1, 1, 1), true), 1_000);
        budget.Spend(spentMicros);
        for (var i = 0; i < calls; i++)
        {
            budget.CountToolCall();
        }

        Assert.Equal(expected, budget.FindReachedLimit(inputTokens, TimeSpan.FromSeconds(seconds)));
        Assert.True(budget.CanAfford(inputTokens));
    }

    private static InvestigationClaim Verify(string? source, string? quote) =>
        ClaimVerifier.Verify(
            new("A claim.", source, quote),
            new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase)
            {
                ["S1"] = $"{Line}\nOK",
                ["S2"] = "No earlier incidents.",
            }
        );
}
