namespace Jarvis.Safety.Tests.Audit;

/// <summary>
/// Pins the format of row hashes and signatures, so that audit logs written by older versions still verify.
/// </summary>
public sealed class AuditChainTests : IDisposable
{
    private static readonly AuditEntry Entry = new()
    {
        Id = "019e83",
        Part = AuditPart.Intent,
        Kind = "model",
        Actor = "model:otto",
        Channel = "chat",
        Tool = "stop_vm",
        Tier = Tier.Red,
        Verdict = "ALLOW_LOGGED",
        Approval = "a1",
        Digest = "d1",
        Payload = "{}",
    };

    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public void Row_hash_matches_the_known_value()
    {
        var payload = AuditChain.PayloadDigest([1, 2, 3], "žluťoučký");
        Assert.Equal("988796117F1912B9FBFD128B4855EA5E5F3EC87F2DC04C48D5662518F763F35A", Convert.ToHexString(payload));
        Assert.Equal(
            "4FD4320176BCAAF04BC93EE16DD25C8E5001FE0BCAC6EA338EBB51ADDCE2C25E",
            Convert.ToHexString(AuditChain.ComputeHash(AuditChain.InitialHash, 7, 1_780_000_000_000, Entry, payload))
        );
    }

    [Fact]
    public void Signature_covers_purpose_sequence_number_and_hash()
    {
        var path = Path.Combine(_rig.Folder, "known.key");
        File.WriteAllBytes(path, [.. Enumerable.Range(0, 32).Select(i => (byte)i)]);
        var key = AuditKey.Load(path, createIfMissing: false);
        var hash = AuditChain.PayloadDigest([], "x");
        Assert.Equal(
            "7FCFB9A7BCAA965C8C1D3B270ADF56E44F52F540E18D5DD11C8B6B2AE3A942FE",
            Convert.ToHexString(key.Sign('c', 7, hash))
        );
        var signature = key.Sign('c', 7, hash);
        Assert.True(key.Verify('c', 7, hash, signature));
        Assert.False(key.Verify('h', 7, hash, signature));
        Assert.False(key.Verify('c', 8, hash, signature));
        Assert.False(key.Verify('c', 7, AuditChain.PayloadDigest([], "y"), signature));
    }

    [Fact]
    public async Task Payload_changed_together_with_its_digest_is_detected()
    {
        await _rig.Invoke("start_vm", """{"guest":101}""", Rig.Model);
        Assert.True(_rig.Kernel.Audit.Verify(Rig.Cancellation).Whole);
        var salt = new byte[16];
        var digest = Convert.ToHexString(AuditChain.PayloadDigest(salt, "{}"));
        _rig.Tamper(
            $"DROP TRIGGER payloads_stay; DROP TRIGGER audit_stays; "
                + $"UPDATE payloads SET text = '{{}}', salt = x'{Convert.ToHexString(salt)}' WHERE seq = 1; "
                + $"UPDATE audit SET payload = x'{digest}' WHERE seq = 1"
        );
        var verification = _rig.Kernel.Audit.Verify(Rig.Cancellation);
        Assert.False(verification.Whole);
        Assert.Equal(1, verification.FirstBad);
    }

    [Fact]
    public async Task Break_glass_has_one_entry_per_session_ends_for_all_and_is_audited()
    {
        var (_, first) = await _rig.Kernel.BreakGlassAsync(Rig.Anna, "the router is on fire", Rig.Cancellation);
        _rig.Time.Advance(TimeSpan.FromMinutes(1));
        var (_, renewed) = await _rig.Kernel.BreakGlassAsync(Rig.Anna, "and the switch as well", Rig.Cancellation);
        Assert.Equal([renewed!], _rig.Kernel.BreakGlasses);
        var (_, other) = await _rig.Kernel.BreakGlassAsync(
            Rig.Anna with
            {
                Session = "s9",
            },
            "from the phone",
            Rig.Cancellation
        );
        Assert.Equal([renewed!, other!], _rig.Kernel.BreakGlasses);
        Assert.Equal(first!.Until.AddMinutes(1), renewed!.Until);

        Assert.True(_rig.Kernel.EndBreakGlass(Rig.Otto));
        Assert.Empty(_rig.Kernel.BreakGlasses);
        Assert.Contains(_rig.Cluster.Notices, n => n.Text == "otto ended break-glass mode.");
        var row = _rig.Kernel.Audit.Read(limit: 1)[0];
        Assert.Equal(("BREAK_GLASS_ENDED", "{\"of\":\"anna, anna\"}"), (row.Verdict, row.Text));
        Assert.False(_rig.Kernel.EndBreakGlass(Rig.Otto));
        Assert.Equal(row.Seq, _rig.Kernel.Audit.Read(limit: 1)[0].Seq);
    }

    [Fact]
    public async Task Expired_break_glass_is_no_longer_active()
    {
        await _rig.Kernel.BreakGlassAsync(Rig.Anna, "the router is on fire", Rig.Cancellation);
        _rig.Time.Advance(_rig.Options.BreakGlassLives);
        Assert.False(_rig.Kernel.EndBreakGlass(Rig.Otto));
        await _rig.Kernel.BreakGlassAsync(Rig.Anna, "the router is on fire", Rig.Cancellation);
        _rig.Time.Advance(_rig.Options.BreakGlassLives);
        var (_, latest) = await _rig.Kernel.BreakGlassAsync(
            Rig.Anna with
            {
                Session = "s9",
            },
            "again on fire",
            Rig.Cancellation
        );
        Assert.Equal([latest!], _rig.Kernel.BreakGlasses);
    }

    [Fact]
    public async Task Run_is_visible_and_cancellable_only_for_its_caller_and_operators()
    {
        var migration = _rig.Invoke("migrate_guest", """{"guest":101}""", Rig.Otto with { Confirmed = true });
        await _rig.Cluster.Entered.Task;
        var run = Assert.Single(_rig.Kernel.Invoker.Running(Rig.Otto));
        Assert.Equal(
            ("migrate_guest", "guest 101 of lab", Tier.Red, "person:otto"),
            (run.Tool, run.Targets, run.Tier, run.Actor)
        );
        Assert.Single(_rig.Kernel.Invoker.Running(Rig.Anna));
        Assert.NotNull(_rig.Kernel.Invoker.Find(run.AuditId, Rig.Anna));
        Assert.NotNull(_rig.Kernel.Invoker.Find(run.AuditId, Rig.Otto with { User = "paul" }));
        foreach (var unauthorized in new Caller[] { Rig.Vera, Rig.Key, Rig.Mcp })
        {
            Assert.Empty(_rig.Kernel.Invoker.Running(unauthorized));
            Assert.Null(_rig.Kernel.Invoker.Find(run.AuditId, unauthorized));
            Assert.False(_rig.Kernel.Invoker.Cancel(run.AuditId, unauthorized));
        }

        _rig.Cluster.Release.SetResult();
        await migration;
        Assert.Empty(_rig.Kernel.Invoker.Running(Rig.Otto));
    }

    [Fact]
    public async Task Repeating_a_call_by_idempotency_key_taints_the_new_turn()
    {
        const string run = """{"node":"pve2","command":"uptime"}""";
        await _rig.SetKeyword();
        var approval = await _rig.RequestApproval(
            "execute_command",
            run,
            Rig.Otto,
            new Turn("rest", "c1") { IdempotencyKey = "same" }
        );
        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(approval, keyword: Rig.Keyword));
        var renewed = new Turn("rest", "c1") { IdempotencyKey = "same" };
        Assert.IsType<ToolOutcome.Completed>(await _rig.Invoke("execute_command", run, Rig.Otto, renewed));
        Assert.Equal(["execute_command"], renewed.Taints);
        Assert.Single(_rig.Cluster.Effects);
    }
}
