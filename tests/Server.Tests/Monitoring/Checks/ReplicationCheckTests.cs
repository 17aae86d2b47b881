using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Checks;
using Jarvis.Server.Monitoring.Detection;

namespace Jarvis.Server.Tests.Monitoring.Checks;

public sealed class ReplicationCheckTests
{
    [Fact]
    public async Task A_failing_job_is_explained_by_its_current_error()
    {
        await using var lab = await CheckHarness.StartAsync();

        var noBase = await FailAsync(lab, "No common base snapshot on volume(s) local-zfs:vm-102-disk-0");
        Assert.Equal("Replication job 102-0 is failing: No common replication snapshot.", noBase.Summary);
        Assert.Contains("snapshot in common", Evidence.FindCause(noBase.Evidence), StringComparison.Ordinal);
        Assert.Null(noBase.GetFacts<KnownErrorFacts>());

        var locked = await FailAsync(lab, "CT is locked (snapshot)");
        var offer = locked.GetFacts<KnownErrorFacts>()?.Offer;
        Assert.Equal(("unlock_guest", """{"guest":102}"""), (offer?.Tool, offer?.Arguments));

        var unknown = await FailAsync(lab, "cannot calibrate gyro");
        Assert.Equal("Replication job 102-0 is failing.", unknown.Summary);
        Assert.Null(Evidence.FindCause(unknown.Evidence));
        Assert.Contains(new Evidence("error", "cannot calibrate gyro"), unknown.Evidence);
    }

    private static async Task<AlertCondition> FailAsync(CheckHarness lab, string error)
    {
        var fault = await lab.FaultAsync("replication-fail", "102", ("error", error));
        await lab.AdvanceAsync(TimeSpan.FromMinutes(15));
        await lab.Simulator.RemoveFaultAsync(fault, CheckHarness.Cancellation);
        return (await lab.RunRoutineAsync()).Single(alert => alert.Kind == ReplicationCheck.Kind);
    }
}
