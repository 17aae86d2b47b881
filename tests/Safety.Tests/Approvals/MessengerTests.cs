using System.Text;
using static Jarvis.Safety.Tests.SchedulingTools;

namespace Jarvis.Safety.Tests.Approvals;

/// <summary>Decisions that a user makes with a button in a chat service.</summary>
public sealed class MessengerTests : IDisposable
{
    private const string Web = """{"guest":101}""";
    private const string Command = """{"node":"pve2","command":"uptime"}""";
    private static readonly Caller.Messenger WithoutRed = Rig.Phone with { MayApproveRed = false };

    private readonly Rig _rig = new(extraTools: [new SchedulingTools()]);

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task An_approval_runs_the_call_once_and_the_audit_log_names_the_service()
    {
        var approval = await _rig.RequestApproval("stop_vm", Web, Rig.Model);

        var outcome = Assert.IsType<ToolOutcome.Completed>(await PressAsync(approval, Rig.Phone));

        Assert.Equal("DENY_REPLAY", Rig.Code(await PressAsync(approval, Rig.Phone)));
        Assert.Equal(["stop 101"], _rig.Cluster.Effects);
        var decision = Assert.Single(_rig.Kernel.Audit.Read(), row => row.Verdict == "APPROVED");
        Assert.Equal(("messenger", "messenger:otto", "telegram"), (decision.Kind, decision.Actor, decision.Channel));
        Assert.Contains(
            "\"approvedVia\":\"telegram\"",
            _rig.Kernel.Audit.Of(outcome.AuditId)[0].Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task C29_a_red_call_needs_the_administrators_permission_and_a_yellow_call_does_not()
    {
        var red = await _rig.RequestApproval("stop_vm", Web, Rig.Model);
        var yellow = await _rig.RequestApproval("start_vm", Web, Rig.Runbook with { Autonomy = 2 });

        AssertRefused("DENY_ROLE", red, await PressAsync(red, WithoutRed));
        Assert.IsType<ToolOutcome.Completed>(await PressAsync(yellow, WithoutRed));
    }

    [Theory]
    [InlineData("execute_command", Command)]
    [InlineData("restart_service", """{"node":"pve2","service":"corosync"}""")]
    [InlineData("delete_guest", Web)]
    public async Task C29_an_orange_call_can_be_denied_but_never_approved(string tool, string json)
    {
        await _rig.SetKeyword();
        var approval = await _rig.RequestApproval(tool, json, Rig.Otto, new Turn(Turn.RestChannel, "s2"));

        AssertRefused("DENY_ROLE", approval, await PressAsync(approval, Rig.Phone));
        AssertRefused("DENY_ROLE", approval, await _rig.Approve(approval, Rig.Phone, Rig.Keyword, approval.Seen));
        Assert.True(
            Assert.IsType<ToolOutcome.Refused>(await DecideAsync(approval, new Decision.Deny(), WithoutRed)).Denied
        );
    }

    [Fact]
    public async Task C29_a_schedule_of_an_orange_call_cannot_be_approved()
    {
        await _rig.SetKeyword();
        var approval = await _rig.RequestApproval("create_schedule", Request("execute_command", Command), Rig.Otto);

        AssertRefused("DENY_ROLE", approval, await PressAsync(approval, Rig.Phone));
    }

    [Fact]
    public async Task C30_only_an_unchanged_approval_of_the_reviewed_plan_is_accepted()
    {
        var approval = await _rig.RequestApproval("stop_vm", Web, Rig.Model);
        var approve = new Decision.Approve(approval.Seen);
        (string Code, Decision Decision)[] refused =
        [
            ("DENY_ARGS", approve with { Seen = null }),
            ("DENY_STATE", approve with { Seen = "another plan" }),
            ("DENY_ROLE", approve with { Keyword = Rig.Keyword }),
            ("DENY_ROLE", approve with { Passkey = new("otto", approval.Id, approval.Seen) }),
            ("DENY_ROLE", approve with { Run = false }),
            ("DENY_ROLE", new Decision.Edit(Encoding.UTF8.GetBytes("""{"guest":102}"""))),
        ];

        foreach (var (code, decision) in refused)
        {
            AssertRefused(code, approval, await DecideAsync(approval, decision, Rig.Phone));
        }
    }

    [Fact]
    public async Task C30_a_user_who_lost_the_role_or_the_account_cannot_decide()
    {
        var approval = await _rig.RequestApproval("stop_vm", Web, Rig.Anna);

        AssertRefused("DENY_ROLE", approval, await PressAsync(approval, Rig.Phone with { Role = Role.Viewer }));
        AssertRefused("DENY_ROLE", approval, await PressAsync(approval, Rig.Phone with { AccountId = Guid.NewGuid() }));
        _rig.Cluster.Roles["otto"] = Role.Viewer;
        AssertRefused("DENY_ROLE", approval, await PressAsync(approval, Rig.Phone));
        AssertRefused("DENY_ROLE", approval, await DecideAsync(approval, new Decision.Deny(), Rig.Phone));
    }

    [Theory]
    [InlineData("get_status", "{}")]
    [InlineData("start_vm", Web)]
    [InlineData("stop_vm", Web)]
    public Task C30_a_chat_service_cannot_request_a_call(string tool, string json) =>
        _rig.AssertRefused("DENY_ROLE", tool, json, Rig.Phone);

    [Fact]
    public async Task A_chat_service_has_none_of_the_other_rights_of_a_signed_in_user()
    {
        var admin = Rig.Phone with { User = "anna", Role = Role.Admin };
        var approval = await _rig.RequestApproval("stop_vm", Web, Rig.Model);

        Assert.False((await _rig.Kernel.Approvals.ExtendAsync(approval.Id, admin, Rig.Cancellation)).Allows);
        Assert.False((await _rig.Kernel.Keyword.SetAsync(Rig.Keyword, admin, Rig.Cancellation)).Allows);
        Assert.False((await _rig.Kernel.Policy.SetAsync(_rig.Kernel.Policy.Current, admin, Rig.Cancellation)).Allows);
        await _rig.Deny(approval);
        Assert.False((await _rig.Kernel.Approvals.UndoDenialAsync(approval.Id, admin, Rig.Cancellation)).Allows);
    }

    [Fact]
    public async Task The_scope_and_the_two_person_rule_apply()
    {
        _rig.Kernel.Options = _rig.Options with { TwoPersons = [new TargetRule { Kind = Kind.Guest, Id = "101" }] };
        var approval = await _rig.RequestApproval("stop_vm", Web, Rig.Model);
        var paul = Rig.Phone with { User = "paul" };

        AssertRefused("DENY_ROLE", approval, await PressAsync(approval, Rig.Phone));
        AssertRefused(
            "DENY_REPLAY",
            approval,
            await PressAsync(approval, paul with { Access = new() { Pools = ["core"] } })
        );
        Assert.IsType<ToolOutcome.Completed>(await PressAsync(approval, paul));
    }

    private Task<ToolOutcome> PressAsync(Approval approval, Caller by) =>
        _rig.Approve(approval, by, seen: approval.Seen);

    private Task<ToolOutcome> DecideAsync(Approval approval, Decision decision, Caller by) =>
        _rig.Kernel.Approvals.DecideAsync(approval.Id, decision, by, Rig.Cancellation);

    private void AssertRefused(string code, Approval approval, ToolOutcome outcome)
    {
        Assert.Equal(code, Rig.Code(Assert.IsType<ToolOutcome.Refused>(outcome)));
        var stored = _rig.Kernel.Approvals.Find(approval.Id)!;
        Assert.Equal((ApprovalState.Requested, approval.Seen), (stored.State, stored.Seen));
        Assert.Empty(_rig.Cluster.Effects);
    }
}
