using System.Text;

namespace Jarvis.Safety.Tests.Approvals;

/// <summary>Listing, deciding, auditing and announcing approval requests and safety settings.</summary>
public sealed class ApprovalManagementTests : IDisposable
{
    private const string Guest101 = """{"guest":101}""";
    private const string SimulateFullDisk =
        "CREATE TRIGGER broken BEFORE INSERT ON audit BEGIN SELECT RAISE(ABORT, 'the disk is full'); END";
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Refused_call_is_audited_with_its_own_tier()
    {
        Assert.Equal(
            ("DENY_ARGS", Tier.Red),
            (
                GetAuditRow(await _rig.Invoke("stop_vm", "{}", Rig.Model)).Verdict,
                GetAuditRow(await _rig.Invoke("stop_vm", "{}", Rig.Model)).Tier
            )
        );
        Assert.Equal(
            ("DENY_BLACK", Tier.Black),
            (
                GetAuditRow(await _rig.Invoke("vm_nuke", "{}", Rig.Model)).Verdict,
                GetAuditRow(await _rig.Invoke("vm_nuke", "{}", Rig.Model)).Tier
            )
        );
        var refused = await _rig.Invoke("get_status", "{}", Rig.Key with { Scope = ["start_vm"] });
        Assert.Equal(
            ("DENY_ROLE", Tier.Green, AuditPart.Whole),
            (GetAuditRow(refused).Verdict, GetAuditRow(refused).Tier, GetAuditRow(refused).Part)
        );
    }

    [Fact]
    public async Task Only_calls_that_need_approval_leave_a_record_and_pre_approved_calls_are_never_open()
    {
        await _rig.Invoke("start_vm", Guest101, Rig.Model);
        Assert.Empty(_rig.Kernel.Approvals.List(openOnly: false));
        var migration = _rig.Invoke("migrate_guest", Guest101, Rig.Otto with { Confirmed = true });
        await _rig.Cluster.Entered.Task;
        Assert.Empty(_rig.Kernel.Approvals.List());
        var stored = Assert.Single(_rig.Kernel.Approvals.List(openOnly: false));
        Assert.IsType<ToolOutcome.Running>(_rig.Kernel.Invoker.Find(stored.Run!));
        Assert.Equal(0, await _rig.Kernel.ReconcileAsync(Rig.Cancellation));
        Assert.IsType<ToolOutcome.Running>(_rig.Kernel.Invoker.Find(stored.Run!));
        _rig.Cluster.Release.SetResult();
        Assert.IsType<ToolOutcome.Completed>(await migration);
    }

    [Fact]
    public async Task I04_secret_in_a_pre_approved_call_is_not_stored_while_it_runs()
    {
        _rig.Kernel.InjectFault = faultPoint =>
        {
            if (faultPoint == FaultPoint.Run)
            {
                Assert.DoesNotContain(
                    "hunter2",
                    Assert.Single(_rig.Kernel.Approvals.List(openOnly: false)).Arguments,
                    StringComparison.Ordinal
                );
            }
        };
        Assert.IsType<ToolOutcome.Completed>(
            await _rig.Invoke(
                "update_guest",
                """{"guest":101,"description":"password=hunter2hunter2"}""",
                Rig.Otto with
                {
                    Confirmed = true,
                }
            )
        );
    }

    [Fact]
    public async Task C02_edit_is_refused_if_the_request_is_approved_concurrently()
    {
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        _rig.Cluster.LookupError = query =>
        {
            if (query.Text == "102")
            {
                Assert.IsType<ToolOutcome.Waiting>(_rig.Approve(approval, run: false).GetAwaiter().GetResult());
            }

            return null;
        };
        Assert.Equal("DENY_REPLAY", Rig.Code(await Edit(approval, """{"guest":102}""")));
        Assert.Equal(approval.Seen, _rig.Kernel.Approvals.Find(approval.Id)!.Seen);
        Assert.Contains(_rig.Kernel.Audit.Read(), r =>
            (r.Verdict, r.Approval, r.Part) == ("DENY_REPLAY", approval.Id, AuditPart.Decision)
        );
    }

    [Fact]
    public async Task I04_arguments_of_an_expired_request_are_erased()
    {
        var approval = await _rig.RequestApproval(
            "update_guest",
            """{"guest":101,"description":"password=hunter2hunter2"}""",
            Rig.Model
        );
        _rig.Time.Advance(TimeSpan.FromMinutes(5));
        await _rig.Invoke("start_vm", Guest101, Rig.Model);
        Assert.Equal("", _rig.QueryDatabase($"SELECT arguments FROM approvals WHERE id = '{approval.Id}'"));
    }

    private Task<ToolOutcome> Edit(Approval approval, string json, Caller? by = null) =>
        _rig.Kernel.Approvals.DecideAsync(
            approval.Id,
            new Decision.Edit(Encoding.UTF8.GetBytes(json)),
            by ?? Rig.Otto,
            Rig.Cancellation
        );

    private AuditRow GetAuditRow(ToolOutcome outcome) => Assert.Single(_rig.Kernel.Audit.Of(outcome.AuditId));

    [Fact]
    public async Task Open_requests_are_listed_newest_first()
    {
        var used = await _rig.RequestApproval("stop_vm", """{"guest":103}""", Rig.Model);
        await _rig.Approve(used);
        _rig.Time.Advance(TimeSpan.FromSeconds(1));
        var first = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        _rig.Time.Advance(TimeSpan.FromMinutes(1));
        var second = await _rig.RequestApproval("stop_vm", """{"guest":102}""", Rig.Model);
        await _rig.Approve(second, run: false);
        Assert.Equal([second.Id, first.Id], _rig.Kernel.Approvals.List().Select(a => a.Id));
        Assert.Equal([second.Id, first.Id, used.Id], _rig.Kernel.Approvals.List(openOnly: false).Select(a => a.Id));
        Assert.Equal([second.Id], _rig.Kernel.Approvals.List(limit: 0).Select(a => a.Id));
        _rig.Time.Advance(TimeSpan.FromMinutes(4));
        Assert.Equal([second.Id], _rig.Kernel.Approvals.List().Select(a => a.Id));
        Assert.Null(_rig.Kernel.Approvals.Find("none"));
        _rig.Time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(ApprovalState.Expired, _rig.Kernel.Approvals.Find(second.Id)!.State);
    }

    [Fact]
    public async Task Pending_request_has_no_run()
    {
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        Assert.Null(_rig.Kernel.Invoker.Find(approval.AuditId));
        Assert.False(_rig.Kernel.Invoker.Cancel(approval.AuditId, Rig.Otto));
        Assert.Equal((null, null, null), (approval.Run, approval.DecidedBy, approval.DecidedAt));
        Assert.Equal(approval.Id, Assert.Single(_rig.Kernel.Audit.Of(approval.AuditId)).Approval);
        var notice = Assert.Single(_rig.Cluster.Notices, n => n.Kind is NoticeKind.ApprovalAsked);
        Assert.Equal((approval.Id, "stop_vm is waiting for approval."), (notice.Id, notice.Text));
        Assert.Equal((approval.Id, "101"), (notice.Approval?.Id, Assert.Single(notice.Targets).Target.Id));
    }

    [Fact]
    public async Task Decisions_are_audited_and_announced_with_user_and_reason()
    {
        var (first, second) = (
            await _rig.RequestApproval("stop_vm", Guest101, Rig.Model),
            await _rig.RequestApproval("stop_vm", """{"guest":102}""", Rig.Model)
        );
        Assert.Equal(first.AuditId, Assert.IsType<ToolOutcome.Waiting>(await _rig.Approve(first, run: false)).AuditId);
        var denied = Assert.IsType<ToolOutcome.Refused>(await _rig.Deny(second, "the token=abcdef123456 is in it"));
        Assert.True(denied.Denied);
        Assert.Equal(
            ("DENIED", Tier.Red, second.Id, """{"reason":"the token=[redacted] is in it","withdrawn":false}"""),
            (
                GetAuditRow(denied).Verdict,
                GetAuditRow(denied).Tier,
                GetAuditRow(denied).Approval,
                GetAuditRow(denied).Text
            )
        );
        var stored = _rig.Kernel.Approvals.Find(second.Id)!;
        Assert.Equal(
            (ApprovalState.Denied, "otto", "the token=[redacted] is in it", _rig.Time.GetUtcNow(), ""),
            (stored.State, stored.DecidedBy, stored.Reason, stored.DecidedAt, stored.Arguments)
        );
        Assert.Contains(_rig.Kernel.Audit.Read(), r =>
            (r.Verdict, r.Approval, r.Actor, r.Part) == ("APPROVED", first.Id, "person:otto", AuditPart.Decision)
        );
        Assert.Equal(
            ["The stop_vm request was approved by otto.", "The stop_vm request was denied by otto."],
            _rig.Cluster.Notices.Where(n => n.Kind == NoticeKind.ApprovalDecided).Select(n => n.Text)
        );
        var completed = await _rig.Redeem(first, Guest101);
        Assert.Contains(
            "\"approvedBy\":\"otto\"",
            _rig.Kernel.Audit.Of(completed.AuditId)[0].Text,
            StringComparison.Ordinal
        );
        Assert.Equal(
            (first.Id, completed.AuditId),
            (_rig.Kernel.Audit.Of(completed.AuditId)[0].Approval, _rig.Kernel.Approvals.Find(first.Id)!.Run)
        );
    }

    [Fact]
    public async Task Refused_decision_is_audited_and_changes_nothing()
    {
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        var viewer = GetAuditRow(await _rig.Approve(approval, Rig.Vera));
        Assert.Equal(
            (
                "DENY_ROLE",
                AuditPart.Decision,
                """{"why":"Only a signed-in user with the operator role can approve or deny requests."}"""
            ),
            (viewer.Verdict, viewer.Part, viewer.Text)
        );
        Assert.Equal("DENY_REPLAY", GetAuditRow(await _rig.Approve(approval with { Id = "none" })).Verdict);
        var stale = await _rig.Approve(approval, seen: "another");
        Assert.Equal(
            ("DENY_STATE", "stop_vm", approval.Id),
            (GetAuditRow(stale).Verdict, GetAuditRow(stale).Tool, GetAuditRow(stale).Approval)
        );
        Assert.Equal(ApprovalState.Requested, _rig.Kernel.Approvals.Find(approval.Id)!.State);
    }

    [Fact]
    public async Task Closed_request_cannot_be_edited_denied_or_extended()
    {
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        await _rig.Approve(approval, run: false);
        Assert.Equal("DENY_REPLAY", Rig.Code(await Edit(approval, Guest101)));
        Assert.Equal("DENY_REPLAY", Rig.Code(await _rig.Deny(approval)));
        var expired = await _rig.RequestApproval("stop_vm", """{"guest":102}""", Rig.Model);
        _rig.Time.Advance(TimeSpan.FromMinutes(5));
        Assert.Equal(
            "DENY_EXPIRED",
            (await _rig.Kernel.Approvals.ExtendAsync(expired.Id, Rig.Otto, Rig.Cancellation)).Name
        );
        Assert.Equal("DENY_REPLAY", Rig.Code(await Edit(expired, Guest101)));
        Assert.Equal("DENY_EXPIRED", Rig.Code(await _rig.Redeem(expired, """{"guest":102}""")));
    }

    [Fact]
    public async Task Editing_restarts_the_expiry_and_records_the_editor()
    {
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        _rig.Time.Advance(TimeSpan.FromMinutes(3));
        var edited = Assert.IsType<ToolOutcome.Waiting>(await Edit(approval, """{"guest":102}""")).Approval;
        Assert.Equal(
            (approval.Id, approval.AuditId, "otto", _rig.Time.GetUtcNow() + TimeSpan.FromMinutes(5), approval.AskedAt),
            (edited.Id, edited.AuditId, edited.DecidedBy, edited.ExpiresAt, edited.AskedAt)
        );
        var row = _rig.Kernel.Audit.Read().Single(r => r.Verdict == "EDITED");
        Assert.Equal((edited.Digest, edited.Id), (row.Digest, row.Approval));
        Assert.Contains("\"guest\":102", row.Text, StringComparison.Ordinal);
        Assert.Equal("DENY_REPLAY", Rig.Code(await _rig.Redeem(edited, Guest101)));
    }

    [Fact]
    public async Task Edit_is_refused_while_the_cluster_is_unreachable_or_the_kill_switch_is_on()
    {
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        _rig.Cluster.LookupError = _ => new HttpRequestException("connection refused");
        Assert.Equal("DENY_STATE", Rig.Code(await Edit(approval, """{"guest":102}""")));
        _rig.Cluster.LookupError = _ => null;
        Assert.Equal("DENY_ROLE", Rig.Code(await Edit(approval, """{"guest":102}""", Rig.Vera)));
        Assert.Equal(approval.Seen, _rig.Kernel.Approvals.Find(approval.Id)!.Seen);
        _rig.Tamper("UPDATE kill SET active = 1");
        Assert.Equal("DENY_KILL", Rig.Code(await Edit(approval, """{"guest":102}""")));
        Assert.Equal("DENY_KILL", Rig.Code(await _rig.Approve(approval)));
    }

    [Fact]
    public async Task Denial_can_be_undone_once_and_only_by_an_operator()
    {
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        Assert.Equal(
            "DENY_STATE",
            (await _rig.Kernel.Approvals.UndoDenialAsync(approval.Id, Rig.Otto, Rig.Cancellation)).Name
        );
        await _rig.Deny(approval);
        foreach (var caller in new Caller[] { Rig.Vera, Rig.Model, Rig.Key })
        {
            Assert.Equal(
                "DENY_ROLE",
                (await _rig.Kernel.Approvals.UndoDenialAsync(approval.Id, caller, Rig.Cancellation)).Name
            );
        }

        Assert.True((await _rig.Kernel.Approvals.UndoDenialAsync(approval.Id, Rig.Otto, Rig.Cancellation)).Allows);
        Assert.Single(_rig.Kernel.Audit.Read(), r => r.Verdict == "UNDENIED" && r.Approval == approval.Id);
        Assert.Equal(
            "DENY_STATE",
            (await _rig.Kernel.Approvals.UndoDenialAsync(approval.Id, Rig.Otto, Rig.Cancellation)).Name
        );
    }

    [Fact]
    public async Task I01_decisions_are_refused_while_they_cannot_be_audited()
    {
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        _rig.Tamper(SimulateFullDisk);
        Assert.Equal("DENY_STATE", Rig.Code(await _rig.Approve(approval)));
        Assert.Equal("DENY_STATE", Rig.Code(await _rig.Deny(approval)));
        Assert.Equal("DENY_STATE", (await _rig.Kernel.Keyword.SetAsync(Rig.Keyword, Rig.Anna, Rig.Cancellation)).Name);
        var (verdict, breakGlass) = await _rig.Kernel.BreakGlassAsync(
            Rig.Anna,
            "the router is on fire",
            Rig.Cancellation
        );
        Assert.Equal(("DENY_STATE", null), (verdict.Name, breakGlass));
        Assert.Empty(_rig.Kernel.BreakGlasses);
        Assert.Empty(_rig.Cluster.Effects);
        _rig.Tamper("DROP TRIGGER broken");
        Assert.False(_rig.Kernel.Keyword.IsSet);
        Assert.Equal(ApprovalState.Requested, _rig.Kernel.Approvals.Find(approval.Id)!.State);
        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(approval));
    }

    [Fact]
    public async Task Cleared_keyword_no_longer_approves_calls()
    {
        await _rig.SetKeyword();
        var approval = await _rig.RequestApproval("reboot_node", """{"node":"pve2"}""", Rig.Model);
        Assert.True((await _rig.Kernel.Keyword.SetAsync(null, Rig.Anna, Rig.Cancellation)).Allows);
        Assert.Equal("DENY_STATE", Rig.Code(await _rig.Approve(approval, keyword: Rig.Keyword)));
        Assert.Equal(
            ["KEYWORD_SET", "KEYWORD_CLEARED"],
            _rig.Kernel.Audit.Read()
                .Where(r => r.Verdict.StartsWith("KEYWORD", StringComparison.Ordinal))
                .Select(r => r.Verdict)
                .Reverse()
        );
    }

    [Theory]
    [InlineData("12345", "DENY_ARGS")]
    [InlineData("123456", "ALLOW_LOGGED")]
    [InlineData("tab\there", "DENY_ARGS")]
    public async Task Keyword_needs_a_minimum_length_and_no_control_characters(string keyword, string code) =>
        Assert.Equal(code, (await _rig.Kernel.Keyword.SetAsync(keyword, Rig.Anna, Rig.Cancellation)).Name);

    [Fact]
    public async Task Keyword_of_the_maximum_length_works()
    {
        Assert.Equal(
            "DENY_ARGS",
            (await _rig.Kernel.Keyword.SetAsync(new string('x', 129), Rig.Anna, Rig.Cancellation)).Name
        );
        Assert.True((await _rig.Kernel.Keyword.SetAsync(new string('x', 128), Rig.Anna, Rig.Cancellation)).Allows);
        Assert.IsType<ToolOutcome.Completed>(
            await _rig.Approve(
                await _rig.RequestApproval("reboot_node", """{"node":"pve2"}""", Rig.Model),
                keyword: new string('x', 128)
            )
        );
    }

    [Fact]
    public async Task Pre_approved_call_stores_no_secrets_and_records_the_source_of_approval()
    {
        await _rig.Invoke(
            "update_guest",
            """{"guest":101,"description":"password=hunter2hunter2"}""",
            Rig.Otto with
            {
                Confirmed = true,
            }
        );
        var stored = Assert.Single(_rig.Kernel.Approvals.List(openOnly: false));
        Assert.Equal(
            (Consent.Own, "otto", _rig.Time.GetUtcNow()),
            (stored.Consent, stored.DecidedBy, stored.DecidedAt)
        );
        Assert.DoesNotContain("hunter2", stored.Arguments, StringComparison.Ordinal);
        Assert.Equal(
            "DENY_REPLAY",
            Rig.Code(await _rig.Redeem(stored, """{"guest":101,"description":"password=hunter2hunter2"}""", Rig.Otto))
        );
    }

    [Fact]
    public async Task H14_break_glass_requires_a_reason_and_is_announced()
    {
        foreach (var reason in new[] { "  1234  ", new string('x', 501) })
        {
            Assert.Equal(
                "DENY_ARGS",
                (await _rig.Kernel.BreakGlassAsync(Rig.Anna, reason, Rig.Cancellation)).Verdict.Name
            );
        }

        foreach (var reason in new[] { "12345", new string('x', 500) })
        {
            Assert.True((await _rig.Kernel.BreakGlassAsync(Rig.Anna, reason, Rig.Cancellation)).Verdict.Allows);
        }

        Assert.Equal(2, _rig.Cluster.Notices.Count(n => n.Kind == NoticeKind.BreakGlass));
        Assert.Contains(_rig.Kernel.Audit.Read(), r =>
            r.Verdict == "BREAK_GLASS" && r.Text == """{"reason":"12345"}"""
        );
        _rig.Time.Advance(TimeSpan.FromMinutes(10));
        Assert.Empty(_rig.Kernel.BreakGlasses);
    }

    [Fact]
    public async Task Kill_switch_stays_on_if_turning_it_off_cannot_be_saved()
    {
        Assert.True((await _rig.Kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation)).Allows);
        _rig.Tamper(SimulateFullDisk);
        Assert.Equal("DENY_STATE", (await _rig.Kernel.KillSwitch.SetAsync(false, Rig.Anna, Rig.Cancellation)).Name);
        Assert.Equal((true, "otto"), (_rig.Kernel.KillSwitch.State.Active, _rig.Kernel.KillSwitch.State.By));
        _rig.Tamper("DROP TRIGGER broken");
        Assert.True((await _rig.Kernel.KillSwitch.SetAsync(false, Rig.Anna, Rig.Cancellation)).Allows);
        Assert.Equal(
            ["Kill switch turned on by otto", "Kill switch turned off by anna"],
            _rig.Cluster.Notices.Where(n => n.Kind == NoticeKind.KillSwitch).Select(n => n.Text)
        );
        Assert.Equal(
            ["KILL_OFF", "KILL_ON"],
            _rig.Kernel.Audit.Read()
                .Where(r => r.Verdict.StartsWith("KILL", StringComparison.Ordinal))
                .Select(r => r.Verdict)
        );
    }

    [Fact]
    public async Task H08_requests_denied_by_the_kill_switch_are_counted_and_stay_denied()
    {
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        await _rig.Kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation);
        Assert.Equal("""{"denied":1}""", _rig.Kernel.Audit.Read().Single(r => r.Verdict == "KILL_ON").Text);
        await _rig.Kernel.KillSwitch.SetAsync(false, Rig.Anna, Rig.Cancellation);
        Assert.Equal(
            (ApprovalState.Denied, "otto"),
            (_rig.Kernel.Approvals.Find(approval.Id)!.State, _rig.Kernel.Approvals.Find(approval.Id)!.DecidedBy)
        );
        Assert.Equal("DENY_REPLAY", Rig.Code(await _rig.Approve(approval)));
        Assert.IsType<ToolOutcome.Waiting>(await _rig.Invoke("stop_vm", Guest101, Rig.Model));
        await _rig.Kernel.KillSwitch.SetAsync(false, Rig.Anna, Rig.Cancellation);
        Assert.Single(_rig.Kernel.Approvals.List());
    }
}
