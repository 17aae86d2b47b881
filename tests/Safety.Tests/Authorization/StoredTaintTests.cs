namespace Jarvis.Safety.Tests.Authorization;

/// <summary>The taint of an API key survives a restart.</summary>
public sealed class StoredTaintTests : IDisposable
{
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task G02_taint_survives_a_restart_and_then_expires()
    {
        Taint("a journal");
        _rig.Time.Advance(TimeSpan.FromMinutes(14));
        _rig.Reopen();

        Assert.Equal(["a journal"], Begin().Taints);
        Assert.False(Begin("another").Tainted);
        await _rig.RequestApproval("start_vm", """{"guest":101}""", Rig.Key, Begin());

        _rig.Time.Advance(TimeSpan.FromMinutes(2));
        Assert.False(Begin().Tainted);
        _rig.Reopen();
        Assert.False(Begin().Tainted);
    }

    [Theory]
    [InlineData(59)]
    [InlineData(600)]
    public void A_restart_does_not_shorten_the_taint_of_a_later_read(int seconds)
    {
        Taint("a journal");
        _rig.Time.Advance(TimeSpan.FromSeconds(seconds));
        Taint("notes");
        _rig.Reopen();

        _rig.Time.Advance(TimeSpan.FromMinutes(15) - TimeSpan.FromSeconds(1));
        Assert.True(Begin().Tainted);
    }

    [Fact]
    public void Key_counts_as_tainted_while_its_taint_cannot_be_read()
    {
        _rig.Tamper("DROP TABLE taints");

        Assert.Contains("safety.db", Assert.Single(Begin().Taints), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Database_of_version_4_opens_and_its_results_stay_untrusted()
    {
        var run = await _rig.Invoke("start_vm", """{"guest":101}""", Rig.Key);
        _rig.Tamper(
            "DROP TABLE taints; ALTER TABLE runs DROP COLUMN trusted; ALTER TABLE runs DROP COLUMN verification; "
                + "ALTER TABLE runs DROP COLUMN undo; ALTER TABLE runs DROP COLUMN undone_by; "
                + "DROP TABLE jobs; ALTER TABLE runs DROP COLUMN job; PRAGMA user_version = 4"
        );
        _rig.Reopen();

        Assert.Null(_rig.Kernel.Audit.Trouble);
        Assert.False(Assert.IsType<ToolOutcome.Completed>(_rig.Kernel.Invoker.Find(run.AuditId)).Output.IsTrusted);
        Assert.False(Begin().Tainted);
        Taint("a journal");
        _rig.Reopen();
        Assert.Equal(["a journal"], Begin().Taints);
    }

    [Fact]
    public async Task Sources_that_an_earlier_release_stored_keep_their_tools_and_targets()
    {
        Taint("a journal");
        _rig.Tamper(
            "UPDATE taints SET sources = 'get_notes of guest 102 of lab' || char(10) || 'events'; PRAGMA user_version = 8"
        );
        _rig.Reopen();

        var plan = (await _rig.RequestApproval("start_vm", """{"guest":101}""", Rig.Key, Begin())).Plan;

        Assert.Equal(["get_notes of guest 102 of lab", "events"], plan.UntrustedSources.Select(source => source.Text));
        Assert.Equal(["get_notes", null], plan.UntrustedSources.Select(source => source.Tool));
        Assert.Equal([new("lab", Kind.Guest, "102", null)], plan.UntrustedSources[0].Targets);
    }

    [Theory]
    [InlineData("")]
    [InlineData("[]")]
    [InlineData("[{}]")]
    [InlineData("[null]")]
    [InlineData("[{")]
    public void Key_stays_tainted_if_its_sources_are_damaged(string sources)
    {
        Taint("a journal");
        _rig.Tamper($"UPDATE taints SET sources = '{sources}'");
        _rig.Reopen();

        Assert.True(Begin().Tainted);
    }

    private Turn Begin(string? key = null) => _rig.Kernel.KeyTurns.Begin(key ?? Rig.Key.Key, new Turn("rest", "c1"));

    private void Taint(string source)
    {
        var turn = Begin();
        turn.Mark(source);
        _rig.Kernel.KeyTurns.End(Rig.Key.Key, turn, fresh: true);
    }
}
