using System.Text;

namespace Jarvis.Safety.Tests.Execution;

/// <summary>
/// What happens after a call is made: using approvals, and cancelling, reconciling and repeating runs.
/// </summary>
public sealed class CallLifecycleTests : IDisposable
{
    private const string Guest101 = """{"guest":101}""";
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    private AuditRow GetAuditRow(ToolOutcome outcome) => Assert.Single(_rig.Kernel.Audit.Of(outcome.AuditId));

    [Fact]
    public async Task Call_rejected_by_its_channel_is_refused_and_audited()
    {
        var outcome = _rig.Kernel.Invoker.Malformed("stop_vm", "The body is invalid.", Rig.Model, _rig.Turn);
        Assert.Equal(
            ("DENY_ARGS", Tier.Red, "stop_vm"),
            (GetAuditRow(outcome).Verdict, GetAuditRow(outcome).Tier, GetAuditRow(outcome).Tool)
        );
        Assert.Equal("""{"why":"The body is invalid.","person":"otto"}""", GetAuditRow(outcome).Text);
        Assert.Equal(
            Tier.Black,
            GetAuditRow(_rig.Kernel.Invoker.Malformed("vm_nuke", "The body is invalid.", Rig.Model, _rig.Turn)).Tier
        );
        await _rig.Kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation);
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task Waiting_for_a_run_is_limited_by_the_response_timeout()
    {
        var call = _rig.Invoke("migrate_guest", Guest101, Rig.Otto with { Confirmed = true });
        await _rig.Cluster.Entered.Task;
        _rig.Time.Advance(TimeSpan.FromSeconds(15));
        var id = Assert.IsType<ToolOutcome.Running>(await call).AuditId;
        var stillRunning = _rig.Kernel.Invoker.EndOfAsync(id, Rig.Cancellation);
        _rig.Time.Advance(TimeSpan.FromSeconds(15));
        Assert.Equal(id, Assert.IsType<ToolOutcome.Running>(await stillRunning).AuditId);
        var end = _rig.Kernel.Invoker.EndOfAsync(id, Rig.Cancellation);
        _rig.Cluster.Release.SetResult();
        Assert.Equal("did migrate 101", Assert.IsType<ToolOutcome.Completed>(await end).Output.Text);
        Assert.IsType<ToolOutcome.Completed>(await _rig.Kernel.Invoker.EndOfAsync(id, Rig.Cancellation));
        Assert.Null(await _rig.Kernel.Invoker.EndOfAsync("none", Rig.Cancellation));
    }

    [Fact]
    public async Task Caller_can_cancel_a_run_that_was_reported_as_running()
    {
        var call = _rig.Invoke("migrate_guest", Guest101, Rig.Otto with { Confirmed = true });
        await _rig.Cluster.Entered.Task;
        _rig.Time.Advance(TimeSpan.FromSeconds(15));
        var id = Assert.IsType<ToolOutcome.Running>(await call).AuditId;
        Assert.False(_rig.Kernel.Invoker.Cancel(id, Rig.Vera));
        Assert.True(_rig.Kernel.Invoker.Cancel(id, Rig.Otto));
        Assert.IsType<ToolOutcome.Unknown>(await _rig.Kernel.Invoker.EndOfAsync(id, Rig.Cancellation));
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task Kill_switch_and_keyword_changes_report_their_result()
    {
        var (kill, keyword) = (_rig.Kernel.KillSwitch, _rig.Kernel.Keyword);
        Assert.Equal(
            "Only a signed-in operator can turn on the kill switch.",
            (await kill.SetAsync(true, Rig.Vera, Rig.Cancellation)).Why
        );
        Assert.Equal(
            "Only a signed-in administrator can turn off the kill switch.",
            (await kill.SetAsync(false, Rig.Otto, Rig.Cancellation)).Why
        );
        Assert.Equal("All changes are now blocked.", (await kill.SetAsync(true, Rig.Otto, Rig.Cancellation)).Why);
        Assert.Equal("Changes are allowed again.", (await kill.SetAsync(false, Rig.Anna, Rig.Cancellation)).Why);
        Assert.Equal(
            "The approval passphrase was set.",
            (await keyword.SetAsync(Rig.Keyword, Rig.Anna, Rig.Cancellation)).Why
        );
        Assert.Equal(
            "The approval passphrase was cleared. ORANGE calls are refused until a new one is set.",
            (await keyword.SetAsync(null, Rig.Anna, Rig.Cancellation)).Why
        );
    }

    [Fact]
    public async Task Approved_run_can_be_cancelled_like_any_other()
    {
        var (firstApproval, secondApproval) = (
            await _rig.RequestApproval("migrate_guest", Guest101, Rig.Model),
            await _rig.RequestApproval("migrate_guest", """{"guest":102}""", Rig.Model)
        );
        var first = _rig.Approve(firstApproval);
        await _rig.Cluster.Entered.Task;
        _rig.Time.Advance(TimeSpan.FromSeconds(15));
        var running = Assert.IsType<ToolOutcome.Running>(await first);
        Assert.True(_rig.Kernel.Invoker.Cancel(running.AuditId, Rig.Otto));
        while (_rig.Kernel.Invoker.Find(running.AuditId) is ToolOutcome.Running)
        {
            await Task.Yield();
        }

        Assert.Contains(
            "person:otto cancelled it",
            Assert.IsType<ToolOutcome.Unknown>(_rig.Kernel.Invoker.Find(running.AuditId)).Why,
            StringComparison.Ordinal
        );
        var stored = _rig.Kernel.Invoker.Find(running.AuditId)!;
        Assert.Equal((CauseCode.Cancelled, "person:otto"), (stored.Cause, stored.CancelledBy));
        _rig.Cluster.Entered = new(TaskCreationOptions.RunContinuationsAsynchronously);
        var second = _rig.Approve(secondApproval);
        await _rig.Cluster.Entered.Task;
        await _rig.Kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation);
        Assert.Contains(
            "the kill switch was turned on",
            Assert.IsType<ToolOutcome.Unknown>(await second).Why,
            StringComparison.Ordinal
        );
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task I12_exception_while_deciding_or_using_an_approval_has_no_effect()
    {
        foreach (var faultPoint in new[] { FaultPoint.Judge, FaultPoint.Record, FaultPoint.Redeem })
        {
            var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Otto);
            await _rig.Approve(approval, run: false);
            Throw(faultPoint);
            Assert.Equal("DENY_STATE", Rig.Code(await _rig.Redeem(approval, Guest101, Rig.Otto)));
            _rig.Kernel.InjectFault = _ => { };
        }

        var pending = await _rig.RequestApproval("stop_vm", Guest101, Rig.Otto);
        Throw(FaultPoint.Decide);
        await Assert.ThrowsAsync<InvalidOperationException>(() => _rig.Approve(pending));
        Assert.Equal(ApprovalState.Requested, _rig.Kernel.Approvals.Find(pending.Id)!.State);
        Assert.Empty(_rig.Cluster.Effects);

        void Throw(FaultPoint at) =>
            _rig.Kernel.InjectFault = faultPoint =>
            {
                if (faultPoint == at)
                {
                    throw new InvalidOperationException("a bug");
                }
            };
    }

    [Fact]
    public async Task C16_approval_by_a_deleted_account_is_invalid()
    {
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        await _rig.Approve(approval, Rig.Otto with { User = "paul" }, run: false);
        _rig.Cluster.Roles.TryRemove("paul", out _);
        Assert.Equal("DENY_ROLE", Rig.Code(await _rig.Redeem(approval, Guest101)));
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task Run_stored_as_running_but_not_active_is_reconciled()
    {
        var completed = await _rig.Invoke("start_vm", Guest101, Rig.Model);
        _rig.Tamper("UPDATE runs SET state = 0");
        _rig.Cluster.ReconcileResult = new Reconciled(RunState.Running, "still at it");
        Assert.Equal(0, await _rig.Kernel.ReconcileAsync(Rig.Cancellation));
        Assert.IsType<ToolOutcome.Unknown>(_rig.Kernel.Invoker.Find(completed.AuditId));
        _rig.Cluster.ReconcileResult = new Reconciled(RunState.Failed, "no, token=abcdef123456");
        Assert.Equal(1, await _rig.Kernel.ReconcileAsync(Rig.Cancellation));
        Assert.Equal(
            "no, token=[redacted]",
            Assert.IsType<ToolOutcome.Failed>(_rig.Kernel.Invoker.Find(completed.AuditId)).Why
        );
        Assert.Equal(
            """{"outcome":"Failed","text":"no, token=[redacted]"}""",
            _rig.Kernel.Audit.Of(completed.AuditId)[^1].Text
        );
    }

    [Fact]
    public async Task Stored_outcome_matches_the_original_outcome()
    {
        var completed = await _rig.Invoke("start_vm", Guest101, Rig.Model);
        Assert.Equal(
            new ToolOutput("did start 101 in lab", IsJson: false, 20, null),
            Assert.IsType<ToolOutcome.Completed>(_rig.Kernel.Invoker.Find(completed.AuditId)).Output
        );
        var failed = await _rig.Invoke("break", Guest101, Rig.Model);
        Assert.Equal(
            Assert.IsType<ToolOutcome.Failed>(failed).Why,
            Assert.IsType<ToolOutcome.Failed>(_rig.Kernel.Invoker.Find(failed.AuditId)).Why
        );
        _rig.Tamper("DROP TABLE runs");
        Assert.Null(_rig.Kernel.Invoker.Find(completed.AuditId));
    }

    [Fact]
    public async Task Denied_call_is_not_repeated_under_its_idempotency_key()
    {
        var turn = new Turn("rest", "c1") { IdempotencyKey = "click-3" };
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Otto, turn);
        await _rig.Approve(approval, run: false);
        Assert.Equal(approval.Id, (await _rig.RequestApproval("stop_vm", Guest101, Rig.Otto, turn)).Id);
        var other = new Turn("rest", "c1") { IdempotencyKey = "click-4" };
        await _rig.Deny(await _rig.RequestApproval("stop_vm", """{"guest":102}""", Rig.Otto, other));
        Assert.Equal("DENY_REPLAY", Rig.Code(await _rig.Invoke("stop_vm", """{"guest":102}""", Rig.Otto, other)));
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task Preview_returns_the_same_verdict_as_the_real_call()
    {
        async Task<Verdict> Preview(string tool, string json) =>
            (
                await _rig.Kernel.Invoker.PreviewAsync(
                    tool,
                    Encoding.UTF8.GetBytes(json),
                    Rig.Otto,
                    _rig.Turn,
                    Rig.Cancellation
                )
            ).Verdict;
        Assert.Equal("DENY_BLACK", (await Preview("vm_nuke", "{}")).Name);
        Assert.Equal("DENY_ARGS", (await Preview("stop_vm", "{}")).Name);
        Assert.Equal("NEEDS_FACTOR", (await Preview("reboot_node", """{"node":"pve2"}""")).Name);
        Assert.Equal("DENY_PROTECTED", (await Preview("stop_vm", """{"guest":100}""")).Name);
        _rig.Tamper("UPDATE kill SET active = 1");
        Assert.Equal("DENY_KILL", (await Preview("stop_vm", Guest101)).Name);
    }

    [Fact]
    public async Task Call_cancelled_before_authorization_has_no_effect()
    {
        using var cancellation = new CancellationTokenSource();
        _rig.Cluster.LookupError = _ =>
        {
            cancellation.Cancel();
            return new OperationCanceledException(cancellation.Token);
        };
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            _rig.Kernel.Invoker.InvokeAsync(
                "start_vm",
                Encoding.UTF8.GetBytes(Guest101),
                Rig.Otto,
                _rig.Turn,
                cancellation.Token
            )
        );
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task Approval_has_no_effect_while_the_cluster_is_unreachable()
    {
        var (firstApproval, secondApproval) = (
            await _rig.RequestApproval("stop_vm", Guest101, Rig.Model),
            await _rig.RequestApproval("stop_vm", """{"guest":102}""", Rig.Model)
        );
        await _rig.Approve(firstApproval, run: false);
        _rig.Cluster.LookupError = _ => new HttpRequestException("connection refused, token=abcdef123456");
        var refused = Assert.IsType<ToolOutcome.Refused>(await _rig.Redeem(firstApproval, Guest101));
        Assert.Equal(
            ("DENY_STATE", "Cannot check the target's current state: connection refused, token=[redacted]"),
            (refused.Verdict.Name, refused.Why)
        );
        Assert.Equal(("DENY_STATE", Tier.Red), (GetAuditRow(refused).Verdict, GetAuditRow(refused).Tier));
        Assert.Equal("DENY_STATE", Rig.Code(await _rig.Approve(secondApproval)));
        _rig.Cluster.LookupError = _ => null;
        Assert.Equal("DENY_REPLAY", Rig.Code(await _rig.Redeem(secondApproval, """{"guest":102}""")));
        Assert.Equal("gate", _rig.Kernel.Approvals.Find(secondApproval.Id)!.DecidedBy);
        Assert.IsType<ToolOutcome.Completed>(await _rig.Redeem(firstApproval, Guest101));
        Assert.Equal(["stop 101"], _rig.Cluster.Effects);
    }

    [Fact]
    public async Task Invalidated_approval_is_audited_and_stays_invalid()
    {
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        await _rig.Approve(approval, run: false);
        _rig.Cluster.Guests[101] = _rig.Cluster.Guests[101] with { Tags = ["jarvis-protected"] };
        var refused = await _rig.Redeem(approval, Guest101);
        Assert.Equal(
            ("DENY_PROTECTED", approval.Id, AuditPart.Whole),
            (GetAuditRow(refused).Verdict, GetAuditRow(refused).Approval, GetAuditRow(refused).Part)
        );
        Assert.False(_rig.Kernel.Invoker.Cancel(refused.AuditId, Rig.Otto));
        _rig.Cluster.Guests[101] = _rig.Cluster.Guests[101] with { Tags = ["prod"] };
        Assert.Equal("DENY_REPLAY", Rig.Code(await _rig.Redeem(approval, Guest101)));
        Assert.Equal(ApprovalState.Denied, _rig.Kernel.Approvals.Find(approval.Id)!.State);
        Assert.Empty(_rig.Cluster.Effects);
    }
}
