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
        Assert.True(approvals.Find(waiting.Id) is { IsWithdrawn: true, IsReplaced: false });
        var entry = _rig.Kernel.Audit.Read(limit: 1)[0];
        Assert.Equal(("DENIED", waiting.Id), (entry.Verdict, entry.Approval));
        Assert.Contains(_rig.Cluster.Notices, n => n.Kind == NoticeKind.ApprovalDecided && n.Id == waiting.Id);
        Assert.False(approvals.WithdrawOwn(waiting.Id, Rig.Model));
        Assert.IsType<ToolOutcome.Refused>(await _rig.Approve(waiting));

        Assert.NotEqual(waiting.Id, (await _rig.RequestApproval("stop_vm", Arguments, Rig.Model)).Id);
    }

    [Fact]
    public async Task C01_a_model_withdraws_only_its_own_requests_of_its_conversation()
    {
        var approvals = _rig.Kernel.Approvals;
        var own = await _rig.RequestApproval("stop_vm", Arguments, Rig.Model);
        var elsewhere = await _rig.RequestApproval("stop_vm", Arguments, Rig.Model, new("test", "c2"));
        var ofUser = await _rig.RequestApproval("stop_vm", Arguments, Rig.Otto);

        Assert.Empty(approvals.WithdrawForReplacement(Rig.Model with { User = "anna" }, _rig.Turn));
        Assert.Empty(approvals.WithdrawForReplacement(Rig.Otto, _rig.Turn));
        Assert.Empty(approvals.WithdrawForReplacement(Rig.Model, new("test", "c1") { IsQuestion = true }));
        Assert.Equal(own.Id, Assert.Single(approvals.WithdrawForReplacement(Rig.Model, _rig.Turn)).Id);

        Assert.True(approvals.Find(own.Id) is { IsWithdrawn: true, IsReplaced: true });
        Assert.Equal(ApprovalState.Requested, approvals.Find(elsewhere.Id)!.State);
        Assert.Equal(ApprovalState.Requested, approvals.Find(ofUser.Id)!.State);
    }

    [Fact]
    public async Task C01_a_replacement_needs_its_own_approval_and_the_withdrawn_request_cannot_be_used()
    {
        var first = await _rig.RequestApproval("stop_vm", Arguments, Rig.Model);

        _rig.Kernel.Approvals.WithdrawForReplacement(Rig.Model, _rig.Turn);
        var second = await _rig.RequestApproval("stop_vm", Arguments, Rig.Model);

        Assert.NotEqual(first.Id, second.Id);
        Assert.IsType<ToolOutcome.Refused>(await _rig.Approve(first));
        Assert.IsType<ToolOutcome.Refused>(await _rig.Redeem(first, Arguments, Rig.Model));
        Assert.Equal(ApprovalState.Requested, _rig.Kernel.Approvals.Find(second.Id)!.State);
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task C28_a_model_cannot_withdraw_a_decision()
    {
        const string Other = """{"guest":102}""";
        var approvals = _rig.Kernel.Approvals;
        var approved = await _rig.RequestApproval("stop_vm", Arguments, Rig.Model);
        await _rig.Approve(approved, run: false);
        await _rig.Deny(await _rig.RequestApproval("stop_vm", Other, Rig.Model));

        Assert.Empty(approvals.WithdrawForReplacement(Rig.Model, _rig.Turn));

        Assert.Equal(ApprovalState.Approved, approvals.Find(approved.Id)!.State);
        Assert.IsType<ToolOutcome.Refused>(await _rig.Invoke("stop_vm", Other, Rig.Model));
    }

    [Fact]
    public async Task A_denial_with_the_words_of_a_withdrawal_is_not_one()
    {
        var waiting = await _rig.RequestApproval("stop_vm", Arguments, Rig.Model);

        await _rig.Deny(waiting, Safety.Approvals.WithdrawnReason);

        Assert.False(_rig.Kernel.Approvals.Find(waiting.Id)!.IsWithdrawn);
        Assert.False(Assert.Single(_rig.Kernel.Audit.ReadActions()).IsWithdrawn);
    }
}
