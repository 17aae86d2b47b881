using Jarvis.Maintenance.Capacity;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Server.Tests.Maintenance.Capacity;

public sealed class ReplicationCheckTests
{
    [Fact]
    public async Task A_failing_job_is_explained_by_its_current_error()
    {
        await using var lab = await CheckHarness.StartAsync();

        var noBase = await FailAsync(lab, "No common base snapshot on volume(s) local-zfs:vm-102-disk-0");
        Assert.Equal("Replication of db (102) to pve3 is failing: No common replication snapshot.", noBase.Summary);
        Assert.Contains("snapshot in common", Evidence.FindCause(noBase.Evidence), StringComparison.Ordinal);
        Assert.Null(noBase.GetFacts<KnownErrorFacts>()?.Offer);
        Assert.Equal(new("pve2", "pvesr status --guest 102"), noBase.GetFacts<KnownErrorFacts>()?.Command);

        var locked = await FailAsync(lab, "CT is locked (snapshot)");
        var offer = locked.GetFacts<KnownErrorFacts>()?.Offer;
        Assert.Equal(("unlock_guest", """{"guest":102}"""), (offer?.Tool, offer?.Arguments));

        var unknown = await FailAsync(lab, "cannot calibrate gyro");
        Assert.Equal("Replication of db (102) to pve3 is failing.", unknown.Summary);
        Assert.Null(Evidence.FindCause(unknown.Evidence));
        Assert.Contains(new Evidence("error", "cannot calibrate gyro"), unknown.Evidence);
        var retry = unknown.GetFacts<KnownErrorFacts>()?.Offer;
        Assert.Equal(("run_replication", """{"guest":102,"target_node":"pve3"}"""), (retry?.Tool, retry?.Arguments));

        var unreachable = await FailAsync(lab, "ssh: connect to host 10.0.0.13 port 22: No route to host");
        Assert.Equal("run_replication", unreachable.GetFacts<KnownErrorFacts>()?.Offer?.Tool);
        var full = await FailAsync(lab, "cannot receive new filesystem stream: out of space");
        Assert.Null(full.GetFacts<KnownErrorFacts>()?.Offer);
    }

    private static async Task<AlertCondition> FailAsync(CheckHarness lab, string error)
    {
        var fault = await lab.FaultAsync("replication-fail", "102", ("error", error));
        await lab.AdvanceAsync(TimeSpan.FromMinutes(15));
        await lab.Simulator.RemoveFaultAsync(fault, CheckHarness.Cancellation);
        return (await lab.RunRoutineAsync()).Single(alert => alert.Kind == ReplicationCheck.Kind);
    }
}
