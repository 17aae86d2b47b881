using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Alerts for VMs that are halted while their process is still running.</summary>
public sealed class HaltAlertTests
{
    [Theory]
    [InlineData("io-error", AlertKinds.GuestDiskError)]
    [InlineData("internal-error", AlertKinds.GuestInternalError)]
    [InlineData("guest-panicked", AlertKinds.GuestInternalError)]
    public void A_VM_fault_is_reported_immediately_even_during_a_task(string halt, string kind)
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.BeginTask("vzdump", "101");
        harness.Halt(101, halt);
        Assert.Equal([$"{kind} guest/101"], harness.Evaluate());
        Assert.Empty(harness.ProbeRequests);
        harness.Halt(101, null);
        Assert.Empty(harness.Evaluate());
    }

    [Fact]
    public void A_paused_VM_is_reported_only_after_a_probe_finds_the_pause_unintended()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        foreach (var vmid in (int[])[101, 102])
        {
            harness.Halt(vmid, "paused");
        }

        Assert.Empty(harness.Evaluate());
        Assert.All(harness.ProbeRequests, q => Assert.True(q.IsHalted));
        foreach (var request in harness.ProbeRequests)
        {
            harness.Tracker.BeginProbe(request.Guest.Vmid);
        }

        Assert.Empty(harness.Evaluate(60));
        harness.Tracker.CompleteProbe(101, isIntentional: true);
        harness.Tracker.CompleteProbe(102, isIntentional: false);
        Assert.Equal(["guest-paused guest/102"], harness.Evaluate());

        // A resumed VM can fail before any poll sees it running.
        harness.Halt(101, "io-error");
        Assert.Equal(["guest-io-error guest/101", "guest-paused guest/102"], harness.Evaluate());
    }

    [Fact]
    public void A_VM_that_suspended_itself_raises_no_alert()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.Halt(101, "suspended");
        Assert.Empty(harness.Evaluate());
        Assert.Empty(harness.ProbeRequests);
    }

    [Fact]
    public void After_a_server_restart_a_halted_VM_keeps_its_alert_only_if_it_is_still_halted()
    {
        var (before, after) = (new TrackerHarness(), new List<string>());
        before.Evaluate();
        foreach (var vmid in (int[])[101, 102, 103])
        {
            before.Halt(vmid, "io-error");
        }

        var harness = new TrackerHarness(null, [.. before.EvaluateConditions().Select(ToAlert)]);
        harness.Halt(101, "io-error");
        Assert.Equal(["guest-io-error guest/101"], harness.Evaluate());
        Assert.Equal(["guest-io-error guest/101"], harness.Evaluate(200));
    }

    private static Alert ToAlert(AlertCondition condition) =>
        new()
        {
            Id = condition.Target,
            Kind = condition.Kind,
            Cluster = "lab",
            Target = condition.Target,
            Name = condition.Name,
            Severity = condition.Severity,
            Summary = condition.Summary,
            Evidence = condition.Evidence,
            RaisedAt = default,
        };
}
