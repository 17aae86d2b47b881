namespace Jarvis.Safety.Tests.Approvals;

public sealed class SnapshotNoticeTests : IDisposable
{
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData("update_guest", true)]
    [InlineData("stop_vm", false)]
    public async Task A_plan_says_when_a_safety_snapshot_is_taken(string tool, bool expected)
    {
        var approval = await _rig.RequestApproval(tool, """{"guest":101}""", Rig.Model);

        Assert.Equal(
            expected,
            approval.Plan.Warnings.Contains(
                "A safety snapshot (jarvis-…) is taken first, if the guest's storage supports snapshots."
            )
        );
    }
}
