using System.Text;

namespace Jarvis.Safety.Tests.Audit;

/// <summary>The audit log records every call and detects tampering.</summary>
public sealed class AuditTests : IDisposable
{
    private const string SimulateFullDisk =
        "CREATE TRIGGER broken BEFORE INSERT ON audit BEGIN SELECT RAISE(ABORT, 'the disk is full'); END";
    private const string DropAppendOnlyTriggers =
        "DROP TRIGGER audit_stays; DROP TRIGGER audit_remains; DROP TRIGGER payloads_stay; ";
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    private async Task AddCalls(int rows = 6)
    {
        for (var i = 0; i < rows; i++)
        {
            await _rig.Invoke("start_vm", """{"guest":101}""", Rig.Otto);
        }
    }

    private AuditVerification Verify() => _rig.Kernel.Audit.Verify(Rig.Cancellation);

    [Fact]
    public async Task Each_call_has_one_audit_id_with_one_or_two_rows()
    {
        var completed = await _rig.Invoke("start_vm", """{"guest":101}""", Rig.Model);
        var rows = _rig.Kernel.Audit.Of(completed.AuditId);
        Assert.Equal([AuditPart.Intent, AuditPart.Outcome], rows.Select(r => r.Part));
        Assert.All(rows, row =>
            Assert.Equal(
                ("model", "model:otto", "test", "start_vm", Tier.Yellow, "ALLOW_LOGGED"),
                (row.Kind, row.Actor, row.Channel, row.Tool, row.Tier, row.Verdict)
            )
        );
        Assert.Equal(
            """{"why":"The call is not destructive.","person":"otto","arguments":{"cluster":"lab","guest":101},"targets":["guest 101 (web) in lab"],"targetDetails":[{"cluster":"lab","kind":"Guest","id":"101","name":"web","node":"pve1"}]}""",
            rows[0].Text
        );
        var read = await _rig.Invoke("get_status", "{}", Rig.Model);
        Assert.Equal([AuditPart.Intent, AuditPart.Outcome], _rig.Kernel.Audit.Of(read.AuditId).Select(r => r.Part));
        Assert.Equal(
            _rig.Kernel.Audit.Read().Select(r => r.Seq).OrderDescending(),
            _rig.Kernel.Audit.Read().Select(r => r.Seq)
        );
        Assert.True(Verify().Whole);
    }

    [Fact]
    public async Task Batched_reads_are_flushed_on_clean_shutdown()
    {
        for (var i = 0; i < 100; i++)
        {
            await _rig.Invoke("get_status", "{}", Rig.Model);
        }

        _rig.Reopen();
        Assert.Equal(200, Verify().Rows);
    }

    [Fact]
    public async Task I01_only_reads_and_user_start_and_stop_run_while_the_audit_log_is_unwritable()
    {
        _rig.Tamper(SimulateFullDisk);
        foreach (var caller in new Caller[] { Rig.Model, Rig.Mcp, Rig.Key, Rig.Runbook })
        {
            Assert.Equal("DENY_STATE", Rig.Code(await _rig.Invoke("start_vm", """{"guest":101}""", caller)));
        }

        Assert.Equal(
            "DENY_STATE",
            Rig.Code(await _rig.Invoke("update_guest", """{"guest":101}""", Rig.Otto with { Confirmed = true }))
        );
        Assert.Equal("DENY_STATE", Rig.Code(await _rig.Invoke("stop_vm", """{"guest":101}""", Rig.Otto)));
        Assert.Empty(_rig.Cluster.Effects);
        Assert.IsType<ToolOutcome.Completed>(await _rig.Invoke("get_status", "{}", Rig.Model));
        Assert.IsType<ToolOutcome.Completed>(await _rig.Invoke("start_vm", """{"guest":101}""", Rig.Otto));
        Assert.IsType<ToolOutcome.Completed>(
            await _rig.Invoke("stop_vm", """{"guest":101}""", Rig.Otto with { Confirmed = true })
        );
        Assert.Equal(
            "DENY_PROTECTED",
            Rig.Code(await _rig.Invoke("stop_vm", """{"guest":100}""", Rig.Otto with { Confirmed = true }))
        );
        Assert.Equal("DENY_ROLE", Rig.Code(await _rig.Invoke("start_vm", """{"guest":101}""", Rig.Vera)));
        Assert.Equal(["start 101", "stop 101"], _rig.Cluster.Effects);
        Assert.Equal(
            [
                "start_vm on guest 101 of lab by person:otto is running without an audit record.",
                "start_vm on guest 101 of lab by person:otto ended as Completed, but could not be recorded.",
                "stop_vm on guest 101 of lab by person:otto is running without an audit record.",
                "stop_vm on guest 101 of lab by person:otto ended as Completed, but could not be recorded.",
            ],
            _rig.Cluster.Notices.Where(n => n.Kind == NoticeKind.Unrecorded).Select(n => n.Text)
        );
        Assert.Single(_rig.Cluster.Notices, n => n.Kind == NoticeKind.StoreLost);
        _rig.Time.Advance(TimeSpan.FromSeconds(1));
        Assert.True(_rig.Kernel.Audit.Unrecorded > 0);
        Assert.NotNull(_rig.Kernel.Audit.Trouble);
        _rig.Tamper("DROP TRIGGER broken");
        Assert.Equal("ALLOW_LOGGED", Rig.Code(await _rig.Invoke("start_vm", """{"guest":101}""", Rig.Model)));
        Assert.Null(_rig.Kernel.Audit.Trouble);
        Assert.True(Verify().Whole);
    }

    [Fact]
    public async Task I01_corrupt_database_blocks_writes_but_not_reads()
    {
        _rig.Kernel.Dispose();
        foreach (var file in Directory.EnumerateFiles(_rig.Folder, "safety.db*"))
        {
            File.WriteAllText(file, new string('x', 8192));
        }

        using var kernel = _rig.Open();
        Assert.True(kernel.KillSwitch.State.Active);
        Assert.IsType<ToolOutcome.Refused>(
            await kernel.Invoker.InvokeAsync(
                "start_vm",
                """{"guest":101}"""u8.ToArray(),
                Rig.Otto,
                _rig.Turn,
                Rig.Cancellation
            )
        );
        Assert.IsType<ToolOutcome.Completed>(
            await kernel.Invoker.InvokeAsync("get_status", "{}"u8.ToArray(), Rig.Otto, _rig.Turn, Rig.Cancellation)
        );
        // An unreadable list of runs must not be reported as empty.
        Assert.Throws<StoreUnavailableException>(() => kernel.Invoker.Running(Rig.Anna));
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Theory]
    [InlineData("UPDATE audit SET tool = 'start_container' WHERE seq = 4", 4)]
    [InlineData("UPDATE audit SET at = at + 1 WHERE seq = 4", 4)]
    [InlineData("UPDATE audit SET verdict = 'ALLOW' WHERE seq = 4", 4)]
    [InlineData("UPDATE audit SET tier = 0 WHERE seq = 4", 4)]
    [InlineData("UPDATE audit SET tier = tier + (1 << 32) WHERE seq = 4", 4)]
    [InlineData("UPDATE audit SET at = 'noon' WHERE seq = 1", 1)]
    [InlineData("UPDATE audit SET hash = 7 WHERE seq = 1", 1)]
    [InlineData("UPDATE payloads SET text = replace(text, '101', '102') WHERE seq = 3", 3)]
    [InlineData("DELETE FROM audit WHERE seq = 5", 5)]
    [InlineData("DELETE FROM audit WHERE seq = 1", 1)]
    [InlineData(
        "UPDATE audit SET seq = 100 WHERE seq = 5; UPDATE audit SET seq = 5 WHERE seq = 6; UPDATE audit SET seq = 6 WHERE seq = 100",
        5
    )]
    [InlineData(
        "INSERT INTO audit SELECT 13, id, part, at, kind, actor, channel, tool, tier, verdict, approval, digest, payload, hash FROM audit WHERE seq = 12",
        13
    )]
    [InlineData("DELETE FROM audit WHERE seq > 9", 10)]
    [InlineData("DELETE FROM audit", 1)]
    [InlineData(
        "DELETE FROM audit WHERE seq > 9; UPDATE head SET seq = 9, hash = (SELECT hash FROM audit WHERE seq = 9)",
        9
    )]
    [InlineData("DELETE FROM head", 12)]
    public async Task I02_verification_reports_the_first_tampered_row(string sql, int row)
    {
        await AddCalls();
        Assert.Equal((true, 12L), (Verify().Whole, Verify().Rows));
        _rig.Tamper(DropAppendOnlyTriggers + sql);
        Assert.Equal((false, (long?)row), (Verify().Whole, Verify().FirstBad));
    }

    [Theory]
    [InlineData("")]
    [InlineData("DELETE FROM payloads WHERE seq > 9; ")]
    public async Task I02_new_rows_do_not_hide_a_truncated_log(string extraSql)
    {
        await AddCalls();
        _rig.Tamper(
            DropAppendOnlyTriggers
                + extraSql
                + "DELETE FROM audit WHERE seq > 9; UPDATE head SET seq = 9, hash = (SELECT hash FROM audit WHERE seq = 9)"
        );
        _rig.Reopen();
        Assert.NotNull(_rig.Kernel.Audit.Damage);
        await AddCalls();
        Assert.Equal(10, Verify().FirstBad);
    }

    [Fact]
    public async Task I02_checkpoint_reveals_a_truncated_log()
    {
        await AddCalls(2);
        _rig.Time.Advance(TimeSpan.FromHours(1));
        await AddCalls(1);
        _rig.Tamper(DropAppendOnlyTriggers + "DELETE FROM audit WHERE seq > 3");
        Assert.Equal(
            (4L, true),
            (Verify().FirstBad!.Value, Verify().Why!.Contains("checkpoint", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task Audit_log_can_be_verified_without_a_server()
    {
        await AddCalls();
        Verify();
        Assert.Equal(12, AuditTrail.VerifyFolder(_rig.Folder, Rig.Cancellation).Rows);
        var empty = Path.Combine(_rig.Folder, "empty");
        Directory.CreateDirectory(empty);
        Assert.Throws<StoreUnavailableException>(() => AuditTrail.VerifyFolder(empty, Rig.Cancellation));
        Assert.Empty(Directory.EnumerateFiles(empty));
    }

    [Fact]
    public async Task I02_verification_fails_with_a_different_key()
    {
        await AddCalls();
        _rig.Kernel.Dispose();
        File.Delete(Path.Combine(_rig.Folder, "safety.key"));
        using var kernel = _rig.Open();
        Assert.NotNull(kernel.Audit.Damage);
        Assert.False(kernel.Audit.Verify(Rig.Cancellation).Whole);
    }

    [Fact]
    public async Task Rows_cannot_be_updated_or_deleted_with_sql()
    {
        await AddCalls(1);
        Assert.ThrowsAny<Exception>(() => _rig.Tamper("UPDATE audit SET tool = 'x'"));
        Assert.ThrowsAny<Exception>(() => _rig.Tamper("DELETE FROM audit"));
        Assert.ThrowsAny<Exception>(() => _rig.Tamper("UPDATE payloads SET text = 'x'"));
    }

    [Fact]
    public async Task Payloads_can_be_deleted_without_breaking_the_chain()
    {
        await AddCalls();
        _rig.Time.Advance(TimeSpan.FromDays(1));
        Assert.Equal(12, _rig.Kernel.Audit.DeleteTextsBefore(_rig.Time.GetUtcNow()));
        await AddCalls(1);
        Assert.Equal(new AuditVerification(true, 14, null, null, 12), Verify());
        Assert.Null(_rig.Kernel.Audit.Read(before: 3)[0].Text);
    }

    [Fact]
    public async Task I04_secrets_in_arguments_are_redacted_but_covered_by_the_digest()
    {
        using var rig = new Rig(new SafetyOptions { Secrets = ["s3cr3t-of-the-house"] });
        async Task<ToolOutcome> Notify(string text) =>
            await rig.Invoke("notify", $$"""{"text":"{{text}}"}""", Rig.Otto);
        string[] secrets =
        [
            "s3cr3t-of-the-house",
            "https://u:hunter2hunter2@nas/x",
            "password=hunter2hunter2",
            "https://x/?token=hunter2hunter2",
            "Authorization: Bearer hunter2hunter2",
        ];
        var digests = new HashSet<string>();
        foreach (var secret in secrets)
        {
            digests.Add(rig.Kernel.Audit.Of((await Notify($"see {secret} there")).AuditId)[0].Digest);
        }

        Assert.Equal(secrets.Length, digests.Count);
        Assert.Equal($"notify see {secrets[0]} there", rig.Cluster.Effects[0]);
        await rig.SetKeyword();
        var approval = await rig.RequestApproval(
            "execute_command",
            """{"node":"pve2","command":"curl -u x password=hunter2hunter2"}""",
            Rig.Model
        );
        Assert.DoesNotContain("hunter2", approval.Plan.Arguments, StringComparison.Ordinal);
        Assert.IsType<ToolOutcome.Completed>(await rig.Approve(approval, keyword: Rig.Keyword));
        Assert.Contains("hunter2hunter2", rig.Cluster.Effects[^1], StringComparison.Ordinal);
        Assert.DoesNotContain(
            "hunter2",
            string.Join('\n', rig.Kernel.Audit.Read(limit: 1000).Select(r => r.ToString())),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("hunter2", rig.Kernel.Approvals.Find(approval.Id)!.Arguments, StringComparison.Ordinal);
    }

    [Fact]
    public async Task I05_control_characters_cannot_forge_or_hide_audit_rows()
    {
        var turn = new Turn("rest\r\nadmin", "c1");
        var outcome = await _rig.Invoke(
            "start_vm\r\n2026-01-01 ALLOW \u001b[2K\u202e",
            "{}",
            Rig.Otto with
            {
                User = "otto\nroot",
            },
            turn
        );
        var row = Assert.Single(_rig.Kernel.Audit.Of(outcome.AuditId));
        Assert.Equal(
            ("start_vm\\r\\n2026-01-01 ALLOW \\u{1B}[2K\\u{202E}", "rest\\r\\nadmin", "person:otto\\nroot"),
            (row.Tool, row.Channel, row.Actor)
        );
        Assert.DoesNotContain(row.ToString(), character => char.IsControl(character) || character == '\u202e');
    }

    [Fact]
    public async Task I12_exception_before_execution_refuses_the_call()
    {
        await _rig.SetKeyword();
        var approval = await _rig.RequestApproval("stop_vm", """{"guest":101}""", Rig.Model);
        await _rig.Approve(approval, run: false);
        foreach (var faultPoint in new[] { FaultPoint.Prepare, FaultPoint.Judge, FaultPoint.Record, FaultPoint.Redeem })
        {
            _rig.Kernel.InjectFault = at =>
            {
                if (at == faultPoint)
                {
                    throw new InvalidOperationException("a bug");
                }
            };
            if (faultPoint != FaultPoint.Redeem)
            {
                foreach (var tool in new[] { "start_vm", "stop_vm", "get_notes" })
                {
                    Assert.Equal(
                        "DENY_STATE",
                        Rig.Code(await _rig.Invoke(tool, """{"guest":101}""", Rig.Otto with { Confirmed = true }))
                    );
                }
            }
            else
            {
                Assert.Equal("DENY_STATE", Rig.Code(await _rig.Redeem(approval, """{"guest":101}""")));
            }
        }

        Assert.Empty(_rig.Cluster.Effects);
        Assert.Equal(0, _rig.Cluster.Reads);
        _rig.Kernel.InjectFault = _ => { };
        Assert.True(Verify().Whole);
    }

    [Fact]
    public async Task Older_database_is_migrated_with_its_data()
    {
        await _rig.Kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation);
        _rig.Tamper(
            "ALTER TABLE runs DROP COLUMN snapshot; ALTER TABLE runs DROP COLUMN json; "
                + "ALTER TABLE runs DROP COLUMN trusted; ALTER TABLE runs DROP COLUMN verification; DROP TABLE taints; "
                + "ALTER TABLE runs DROP COLUMN undo; ALTER TABLE runs DROP COLUMN undone_by; "
                + "DROP TABLE jobs; ALTER TABLE runs DROP COLUMN job; "
                + "ALTER TABLE budget DROP COLUMN approval; DROP TABLE policy; PRAGMA user_version = 1"
        );
        _rig.Kernel.Dispose();
        using var kernel = _rig.Open();
        Assert.Null(kernel.Audit.Trouble);
        Assert.True(kernel.KillSwitch.State.Active);
        await kernel.KillSwitch.SetAsync(false, Rig.Anna, Rig.Cancellation);
        var completed = Assert.IsType<ToolOutcome.Completed>(
            await kernel.Invoker.InvokeAsync(
                "start_vm",
                Encoding.UTF8.GetBytes("""{"guest":101}"""),
                Rig.Otto,
                _rig.Turn,
                Rig.Cancellation
            )
        );
        Assert.Equal(
            completed.Output.Text,
            Assert.IsType<ToolOutcome.Completed>(kernel.Invoker.Find(completed.AuditId)).Output.Text
        );
    }

    [Fact]
    public void Newer_database_is_not_opened()
    {
        _rig.Tamper("PRAGMA user_version = 99");
        _rig.Kernel.Dispose();
        using var kernel = _rig.Open();
        Assert.Contains("start the newer server", kernel.Audit.Trouble, StringComparison.Ordinal);
        Assert.True(kernel.KillSwitch.State.Active);
    }
}
