namespace Jarvis.Safety.Tests.Approvals;

/// <summary>The approval passphrase for ORANGE calls.</summary>
public sealed class KeywordTests : IDisposable
{
    private const string UptimeCommand = """{"node":"pve2","command":"uptime"}""";
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Keyword_can_be_cleared_from_the_command_line()
    {
        Assert.False(_rig.Kernel.Keyword.ForgetAtHost());
        await _rig.SetKeyword();
        Assert.True(_rig.Kernel.Keyword.ForgetAtHost());
        Assert.False(_rig.Kernel.Keyword.IsSet);
        Assert.False(_rig.Kernel.Keyword.ForgetAtHost());
        Assert.Equal("KEYWORD_CLEARED", _rig.Kernel.Audit.Read(limit: 1)[0].Verdict);
    }

    [Fact]
    public async Task Orange_call_without_a_keyword_is_refused_with_instructions()
    {
        var outcome = Assert.IsType<ToolOutcome.Refused>(await _rig.Invoke("execute_command", UptimeCommand, Rig.Otto));
        Assert.Equal("No approval passphrase is set. An administrator can set one in Settings.", outcome.Why);
    }

    [Fact]
    public async Task Only_an_administrator_can_set_the_keyword()
    {
        foreach (
            var caller in new Caller[]
            {
                Rig.Otto,
                Rig.Model with
                {
                    Role = Role.Admin,
                },
                Rig.Key with
                {
                    Role = Role.Admin,
                },
                Rig.Otto with
                {
                    Role = Role.Admin,
                },
                Rig.Anna with
                {
                    Role = Role.Operator,
                },
            }
        )
        {
            Assert.Equal("DENY_ROLE", (await _rig.Kernel.Keyword.SetAsync(Rig.Keyword, caller, Rig.Cancellation)).Name);
        }

        Assert.Equal("DENY_ARGS", (await _rig.Kernel.Keyword.SetAsync("short", Rig.Anna, Rig.Cancellation)).Name);
        Assert.False(_rig.Kernel.Keyword.IsSet);
        await _rig.SetKeyword();
        Assert.True(_rig.Kernel.Keyword.IsSet);
        Assert.True((await _rig.Kernel.Keyword.SetAsync(null, Rig.Anna, Rig.Cancellation)).Allows);
        Assert.False(_rig.Kernel.Keyword.IsSet);
    }

    [Fact]
    public async Task Correct_keyword_approves_exactly_one_orange_call()
    {
        await _rig.SetKeyword();
        var approval = await _rig.RequestApproval("execute_command", UptimeCommand, Rig.Otto with { Confirmed = true });
        Assert.True(approval.KeywordRequired);
        foreach (var wrong in new[] { null, "", "Correct horse", Rig.Keyword + " " })
        {
            Assert.Equal("NEEDS_FACTOR", Rig.Code(await _rig.Approve(approval, keyword: wrong)));
        }

        Assert.Empty(_rig.Cluster.Effects);
        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(approval, keyword: Rig.Keyword));
        var next = await _rig.RequestApproval("execute_command", UptimeCommand, Rig.Otto);
        Assert.Equal("NEEDS_FACTOR", Rig.Code(await _rig.Approve(next)));
    }

    [Fact]
    public async Task Five_failed_attempts_lock_the_keyword_for_15_minutes_across_restarts()
    {
        await _rig.SetKeyword();
        for (var i = 0; i < 5; i++)
        {
            Assert.Equal(
                "NEEDS_FACTOR",
                Rig.Code(
                    await _rig.Approve(
                        await _rig.RequestApproval("execute_command", UptimeCommand, Rig.Otto),
                        keyword: "wrong word"
                    )
                )
            );
        }

        var approval = await _rig.RequestApproval("execute_command", UptimeCommand, Rig.Otto);
        _rig.Reopen();
        Assert.Equal("NEEDS_FACTOR", Rig.Code(await _rig.Approve(approval, keyword: Rig.Keyword)));
        _rig.Time.Advance(TimeSpan.FromMinutes(15));
        Assert.IsType<ToolOutcome.Completed>(
            await _rig.Approve(
                await _rig.RequestApproval("execute_command", UptimeCommand, Rig.Otto),
                keyword: Rig.Keyword
            )
        );
        Assert.Equal(["run uptime on pve2"], _rig.Cluster.Effects);
    }

    [Fact]
    public async Task A_lockout_lasts_15_minutes_after_the_clock_was_a_year_ahead()
    {
        await _rig.SetKeyword();
        _rig.Time.Skew = TimeSpan.FromDays(365);
        for (var i = 0; i < 5; i++)
        {
            await _rig.Approve(
                await _rig.RequestApproval("execute_command", UptimeCommand, Rig.Otto),
                keyword: "wrong word"
            );
        }

        _rig.Time.Skew = TimeSpan.Zero;
        Assert.Equal(_rig.Time.GetUtcNow().AddMinutes(15), _rig.Kernel.Keyword.State.LockedUntil);
        _rig.Time.Advance(TimeSpan.FromMinutes(15));
        Assert.Null(_rig.Kernel.Keyword.State.LockedUntil);
    }

    [Fact]
    public async Task C24_keyword_is_accepted_only_in_the_keyword_field()
    {
        await _rig.SetKeyword();
        var turn = new Turn("chat", Rig.Keyword) { Reason = Rig.Keyword };
        var approval = await _rig.RequestApproval(
            "execute_command",
            $$"""{"node":"pve2","command":"{{Rig.Keyword}}"}""",
            Rig.Model,
            turn
        );
        Assert.Equal(
            "NEEDS_FACTOR",
            Rig.Code(
                await _rig.Kernel.Approvals.DecideAsync(
                    approval.Id,
                    new Decision.Approve(Seen: approval.Seen),
                    Rig.Otto,
                    Rig.Cancellation
                )
            )
        );
        Assert.Equal("NEEDS_FACTOR", Rig.Code(await _rig.Approve(approval)));
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task C24_approval_downgraded_in_the_database_still_needs_the_keyword()
    {
        await _rig.SetKeyword();
        var approval = await _rig.RequestApproval("execute_command", UptimeCommand, Rig.Model);
        _rig.Tamper($"UPDATE approvals SET verdict = {(int)VerdictCode.NeedsHuman}, tier = {(int)Tier.Red}");
        Assert.Equal("DENY_STATE", Rig.Code(await _rig.Approve(approval)));
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task Keyword_is_never_stored_in_plain_text()
    {
        await _rig.SetKeyword();
        await _rig.Approve(
            await _rig.RequestApproval("execute_command", UptimeCommand, Rig.Otto),
            keyword: Rig.Keyword
        );
        await _rig.Approve(
            await _rig.RequestApproval("execute_command", UptimeCommand, Rig.Otto),
            keyword: "almost the word"
        );
        Assert.DoesNotContain(
            Rig.Keyword,
            new Decision.Approve(Keyword: Rig.Keyword).ToString(),
            StringComparison.Ordinal
        );
        _rig.Kernel.Dispose();
        foreach (var file in Directory.EnumerateFiles(_rig.Folder))
        {
            var bytes = await File.ReadAllBytesAsync(file, Rig.Cancellation);
            Assert.Equal(-1, bytes.AsSpan().IndexOf("correct horse"u8));
            Assert.Equal(-1, bytes.AsSpan().IndexOf("almost the word"u8));
            if (
                !OperatingSystem.IsWindows()
                && !file.EndsWith("-shm", StringComparison.Ordinal)
                && !file.EndsWith("-wal", StringComparison.Ordinal)
            )
            {
                Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
            }
        }
    }
}
