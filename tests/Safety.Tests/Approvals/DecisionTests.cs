namespace Jarvis.Safety.Tests.Approvals;

/// <summary>Notifications about decisions, and their consequences.</summary>
public sealed class DecisionTests : IDisposable
{
    private const string Guest101 = """{"guest":101}""";
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Revoking_a_key_withdraws_only_its_own_requests()
    {
        var other = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        var waiting = await _rig.RequestApproval("stop_vm", """{"guest":102}""", Rig.Mcp);
        Assert.Equal(1, _rig.Kernel.Approvals.Withdraw(Rig.Mcp.Actor, Rig.Anna));
        Assert.Equal(
            (ApprovalState.Denied, ApprovalState.Requested),
            (_rig.Kernel.Approvals.Find(waiting.Id)!.State, _rig.Kernel.Approvals.Find(other.Id)!.State)
        );
        Assert.Equal(
            ("DENIED", waiting.Id),
            _rig.Kernel.Audit.Read(limit: 1)[0] is var row ? (row.Verdict, row.Approval) : default
        );
        Assert.Contains(_rig.Cluster.Notices, n => n.Kind == NoticeKind.ApprovalDecided && n.Id == waiting.Id);
    }

    [Fact]
    public async Task G02_edited_plan_keeps_the_taint_of_the_original_call()
    {
        var turn = new Turn("chat", "c1") { Reason = "it is idle" };
        turn.Mark("get_notes of guest 102 of lab");
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model, turn);
        var edited = Assert
            .IsType<ToolOutcome.Waiting>(
                await _rig.Kernel.Approvals.DecideAsync(
                    approval.Id,
                    new Decision.Edit("""{"guest":102}"""u8.ToArray()),
                    Rig.Otto,
                    Rig.Cancellation
                )
            )
            .Approval;
        Assert.Equal(turn.Taints, edited.Plan.UntrustedSources.Select(source => source.Text));
        Assert.Equal("it is idle", edited.Plan.ModelSays);
    }

    [Fact]
    public async Task Denial_message_includes_the_reason()
    {
        var approval = await _rig.RequestApproval("stop_vm", Guest101, Rig.Model);
        Assert.Equal(
            ("DENY_REPLAY", "Denied by otto: not now."),
            await _rig.Deny(approval, "not now") is var outcome ? (Rig.Code(outcome), outcome.Verdict.Why) : default
        );
        approval = await _rig.RequestApproval("stop_vm", """{"guest":102}""", Rig.Model);
        Assert.Equal("Denied by otto.", (await _rig.Deny(approval)).Verdict.Why);
    }
}
