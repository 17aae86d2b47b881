namespace Jarvis.Safety.Tests.Approvals;

public sealed class WithdrawalTests : IDisposable
{
    private const string Arguments = """{"guest":101}""";
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Only_the_requester_can_withdraw_a_request_and_can_then_make_it_again()
    {
        var approvals = _rig.Kernel.Approvals;
        var waiting = await _rig.RequestApproval("stop_vm", Arguments, Rig.Model);

        Assert.False(approvals.WithdrawOwn(waiting.Id, Rig.Mcp));
        Assert.False(approvals.WithdrawOwn("unknown", Rig.Model));
        Assert.Equal(ApprovalState.Requested, approvals.Find(waiting.Id)!.State);

        Assert.True(approvals.WithdrawOwn(waiting.Id, Rig.Model));
        Assert.True(approvals.Find(waiting.Id)!.IsWithdrawn);
        var entry = _rig.Kernel.Audit.Read(limit: 1)[0];
        Assert.Equal(("DENIED", waiting.Id), (entry.Verdict, entry.Approval));
        Assert.Contains(_rig.Cluster.Notices, n => n.Kind == NoticeKind.ApprovalDecided && n.Id == waiting.Id);
        Assert.False(approvals.WithdrawOwn(waiting.Id, Rig.Model));
        Assert.IsType<ToolOutcome.Refused>(await _rig.Approve(waiting));

        Assert.NotEqual(waiting.Id, (await _rig.RequestApproval("stop_vm", Arguments, Rig.Model)).Id);
    }

    [Fact]
    public async Task A_denial_with_the_words_of_a_withdrawal_is_not_one()
    {
        var waiting = await _rig.RequestApproval("stop_vm", Arguments, Rig.Model);

        await _rig.Deny(waiting, Safety.Approvals.WithdrawnReason);

        Assert.False(_rig.Kernel.Approvals.Find(waiting.Id)!.IsWithdrawn);
    }
}
