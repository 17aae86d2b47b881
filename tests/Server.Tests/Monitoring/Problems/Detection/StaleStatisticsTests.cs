using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class StaleStatisticsTests
{
    private const string Stale = "node-silent node/pve2";

    [Fact]
    public async Task A_stalled_pvestatd_raises_one_alert_within_a_minute_and_a_restart_of_the_service_ends_it()
    {
        await using var rig = await RemediationRig.StartAsync();
        await rig.FaultAsync("pvestatd-stalled", "pve3");
        var stalledAt = rig.Now;

        await rig.WaitUntilAsync(() => rig.Alerts.Active.Count > 0, "an alert");

        var alert = Assert.Single(rig.Alerts.Active);
        Assert.StartsWith("The statistics of pve3 are stale", alert.Summary, StringComparison.Ordinal);
        Assert.InRange(alert.RaisedAt - stalledAt, TimeSpan.Zero, TimeSpan.FromMinutes(1));
        Assert.Equal((NodeStatus.Unknown, null), (rig.Snapshot.Node("pve3")!.Status, rig.Snapshot.Node("pve3")!.Cpu));
        Assert.Equal(GuestStatus.Unknown, rig.Snapshot.Guest(104)!.Status);
        var health = rig.Cluster.Server.Services.GetRequiredService<HealthSource>();
        Assert.Equal(HealthLevel.Warning, health.GetHealth(rig.Cluster.Clusters.Only!).State.Level);

        // Proxmox drops the statistics after five minutes.
        await rig.AdvanceAsync(TimeSpan.FromMinutes(5), 5);
        Assert.Equal(alert, Assert.Single(rig.Alerts.Active));

        await rig.Tools.PostToProxmoxAsync("/nodes/pve3/services/pvestatd/restart");
        await rig.WaitUntilAsync(() => rig.Alerts.Active.Count == 0, "the alert to clear", 2);
        Assert.Equal(GuestStatus.Running, rig.Snapshot.Guest(104)!.Status);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_stall_does_not_clear_the_other_alerts_of_the_node()
    {
        await using var rig = await RemediationRig.StartAsync();
        await rig.FaultAsync("node-load", "pve3", ("root", "97"));
        await rig.WaitUntilAsync(() => rig.Alerts.Active.Count > 0, "the disk alert");
        var disk = Assert.Single(rig.Alerts.Active);

        await rig.FaultAsync("pvestatd-stalled", "pve3");
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2), 5);
        Assert.Equal([AlertKinds.Disk, AlertKinds.NodeNotReporting], rig.Alerts.Active.Select(a => a.Kind).Order());

        await rig.Tools.PostToProxmoxAsync("/nodes/pve3/services/pvestatd/restart");
        await rig.WaitUntilAsync(() => rig.Alerts.Active.Count == 1, "the stale statistics alert to clear", 2);
        Assert.Equal(disk.Id, Assert.Single(rig.Alerts.Active).Id);
    }

    [Fact]
    public void The_alert_lasts_through_a_short_recovery_and_a_server_restart()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        SetStale(harness, true);
        Assert.Equal([Stale], harness.Evaluate());
        SetStale(harness, false);
        Assert.Equal([Stale], harness.Evaluate());
        harness.Restart();
        Assert.Equal([Stale], harness.Evaluate());
        Assert.Equal([Stale], harness.Evaluate(50));
        Assert.Empty(harness.Evaluate(20));
    }

    [Fact]
    public void A_slow_container_start_explains_a_stall_for_three_minutes()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.BeginTask("vzstart", "103", "pve2");
        SetStale(harness, true);
        Assert.Empty(harness.Evaluate());
        Assert.Empty(harness.Evaluate(170));
        Assert.Equal([Stale], harness.Evaluate(20));
    }

    [Fact]
    public void A_crash_alert_stays_while_the_statistics_are_stale()
    {
        var harness = new TrackerHarness();
        harness.Evaluate();
        harness.Set(103, GuestStatus.Stopped);
        harness.Evaluate();
        harness.Evaluate(20);
        SetStale(harness, true);
        Assert.Equal([$"{AlertKinds.GuestCrashed} guest/103", Stale], harness.Evaluate());
    }

    private static void SetStale(TrackerHarness harness, bool isStale)
    {
        harness.Set("pve2", isStale ? NodeStatus.Unknown : NodeStatus.Online);
        harness.Set("pve2", n => n with { StaleSince = isStale ? Readings.Start : null });
        harness.Set(103, isStale ? GuestStatus.Unknown : GuestStatus.Running);
    }
}
