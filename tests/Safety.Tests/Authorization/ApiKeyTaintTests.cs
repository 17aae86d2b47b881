using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Safety.Tests.Authorization;

/// <summary>Untrusted text that an API key reads taints its calls for 15 minutes.</summary>
public sealed class ApiKeyTaintTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly KeyTurns _turns;
    private readonly ToolCatalogue _tools;

    public ApiKeyTaintTests()
    {
        _turns = new(_time);
        _tools = ToolCatalogue.Of(new RigTools(new FakeCluster()));
    }

    [Fact]
    public void Taint_applies_only_to_the_same_key_for_15_minutes()
    {
        var turn = NewTurn();
        turn.Mark("a journal");
        _turns.End("k1", turn, fresh: true);

        Assert.Equal(["a journal"], _turns.Begin("k1", NewTurn()).Taints);
        Assert.False(_turns.Begin("k2", NewTurn()).Tainted);
        _time.Advance(TimeSpan.FromMinutes(15) - TimeSpan.FromTicks(1));
        Assert.True(_turns.Begin("k1", NewTurn()).Tainted);
        _time.Advance(TimeSpan.FromTicks(1));
        Assert.False(_turns.Begin("k1", NewTurn()).Tainted);
    }

    [Fact]
    public void Inherited_taint_does_not_extend_its_own_lifetime()
    {
        var turn = NewTurn();
        turn.Mark("a journal");
        _turns.End("k1", turn, fresh: true);
        _time.Advance(TimeSpan.FromMinutes(10));
        _turns.End("k1", _turns.Begin("k1", NewTurn()), fresh: false);
        _time.Advance(TimeSpan.FromMinutes(10));
        Assert.False(_turns.Begin("k1", NewTurn()).Tainted);
        _turns.End("k2", NewTurn(), fresh: true);
        Assert.False(_turns.Begin("k2", NewTurn()).Tainted);
    }

    [Fact]
    public void The_newest_eight_sources_are_kept()
    {
        var turn = NewTurn();
        for (var i = 1; i <= 10; i++)
        {
            turn.Mark($"source {i}");
        }

        _turns.End("k1", turn, fresh: true);
        Assert.Equal(Enumerable.Range(3, 8).Select(i => $"source {i}"), _turns.Begin("k1", NewTurn()).Taints);
    }

    [Fact]
    public void Tool_with_untrusted_output_taints_the_key_if_its_result_was_returned()
    {
        var untrusted = _tools.Tools.First(t => t.Outside);
        var trusted = _tools.Tools.First(t => !t.Outside);
        var verdict = new Verdict(VerdictCode.Allow, "");
        ToolOutcome completed = new ToolOutcome.Completed(new ToolOutput("x", false, 1, null), null, null)
        {
            AuditId = "1",
            Verdict = verdict,
        };
        ToolOutcome failed = new ToolOutcome.Failed("x", null, null) { AuditId = "1", Verdict = verdict };
        ToolOutcome refused = new ToolOutcome.Refused { AuditId = "1", Verdict = verdict };

        Assert.Equal([untrusted.Name], TaintsAfter(untrusted, completed));
        Assert.Equal([untrusted.Name], TaintsAfter(untrusted, failed));
        Assert.Empty(TaintsAfter(untrusted, refused));
        Assert.Empty(TaintsAfter(trusted, completed));
        Assert.Empty(TaintsAfter(null, completed));
        Assert.Equal(["read"], TaintsAfter(trusted, completed, mark: "read"));
        Assert.Equal(["read"], TaintsAfter(untrusted, completed, mark: "read"));
        Assert.Equal(["read"], TaintsAfter(untrusted, completed, mark: "read", before: 1));
        Assert.Empty(TaintsAfter(trusted, completed, mark: "read", before: 1));
        Assert.Empty(TaintsAfter(untrusted, refused, mark: "read", before: 1));
    }

    private IReadOnlyList<string> TaintsAfter(Tool? tool, ToolOutcome outcome, string? mark = null, int before = 0)
    {
        var turns = new KeyTurns(_time);
        var turn = NewTurn();
        if (mark is not null)
        {
            turn.Mark(mark);
        }

        turns.End("k", turn, before, tool, outcome);
        return turns.Begin("k", NewTurn()).Taints;
    }

    [Fact]
    public void A_source_counts_once()
    {
        var turn = NewTurn();
        turn.Mark("a journal");
        turn.Mark("a journal");
        Assert.Equal(["a journal"], turn.Taints);
    }

    [Theory]
    [InlineData(Tier.Green, Tier.Green)]
    [InlineData(Tier.Yellow, Tier.Yellow)]
    [InlineData(Tier.Red, Tier.Yellow)]
    [InlineData(Tier.Black, Tier.Yellow)]
    public void Key_ceiling_is_at_most_yellow(Tier limit, Tier ceiling)
    {
        Assert.Equal(ceiling, (Rig.Mcp with { Limit = limit }).Ceiling);
        Assert.Equal(ceiling, (Rig.Key with { Limit = limit }).Ceiling);
    }

    [Fact]
    public void Output_cache_keeps_the_newest_32_results_of_up_to_four_million_characters()
    {
        var cache = new ToolOutputCache(_time);
        var handles = Enumerable.Range(1, 32).Select(i => cache.Add($"text {i}", "a")).ToList();
        Assert.Equal("text 1", cache.Read(handles[0], "a", 0, 100));
        var longHandle = cache.Add(new string('x', (4 * 1024 * 1024) + 1), "a");
        Assert.Null(cache.Read(handles[0], "a", 0, 100));
        Assert.Equal("text 2", cache.Read(handles[1], "a", 0, 100));
        Assert.Equal(4 * 1024 * 1024, cache.Read(longHandle, "a", 0, int.MaxValue)!.Length);
        Assert.Matches("^[0-9a-f]{24}$", longHandle);
    }

    private static Turn NewTurn() => new("mcp", "c");
}
