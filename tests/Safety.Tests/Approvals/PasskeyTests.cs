namespace Jarvis.Safety.Tests.Approvals;

/// <summary>A passkey in place of the approval passphrase.</summary>
public sealed class PasskeyTests : IDisposable
{
    private const string UptimeCommand = """{"node":"pve2","command":"uptime"}""";
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Passkey_approves_only_for_its_own_user_request_and_plan()
    {
        await _rig.SetKeyword();
        var approval = await _rig.RequestApproval("execute_command", UptimeCommand, Rig.Otto);
        var proof = new PasskeyProof("otto", approval.Id, approval.Seen);
        PasskeyProof[] others =
        [
            proof with
            {
                User = "anna",
            },
            proof with
            {
                ApprovalId = "another request",
            },
            proof with
            {
                Seen = "another plan",
            },
        ];
        foreach (var other in others)
        {
            Assert.Equal("NEEDS_FACTOR", Rig.Code(await ApproveAsync(approval, other)));
        }

        Assert.Empty(_rig.Cluster.Effects);
        Assert.IsType<ToolOutcome.Completed>(await ApproveAsync(approval, proof));
        Assert.Equal("DENY_REPLAY", Rig.Code(await ApproveAsync(approval, proof)));
        Assert.Equal(["run uptime on pve2"], _rig.Cluster.Effects);
    }

    [Fact]
    public async Task Passkey_is_refused_after_the_keyword_was_cleared()
    {
        await _rig.SetKeyword();
        var approval = await _rig.RequestApproval("execute_command", UptimeCommand, Rig.Otto);
        _rig.Kernel.Keyword.ForgetAtHost();

        Assert.Equal("DENY_STATE", Rig.Code(await ApproveAsync(approval, new("otto", approval.Id, approval.Seen))));
        Assert.Empty(_rig.Cluster.Effects);
    }

    private Task<ToolOutcome> ApproveAsync(Approval approval, PasskeyProof proof) =>
        _rig.Kernel.Approvals.DecideAsync(
            approval.Id,
            new Decision.Approve(approval.Seen) { Passkey = proof },
            Rig.Otto,
            Rig.Cancellation
        );
}
