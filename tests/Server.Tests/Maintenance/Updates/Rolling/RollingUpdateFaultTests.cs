using Jarvis.Maintenance.Updates;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>Five Ceph nodes, with a fault at each stage of the second node.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class RollingUpdateFaultTests
{
    [Fact]
    public async Task Unhealthy_Ceph_stops_the_update_before_the_next_node_is_touched()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        await rig.ApproveAsync();
        await rig.WaitForStepAsync("node001", RollingUpdateStep.Return);

        var fault = await rig.Tools.FaultAsync("ceph-warn", "cluster", ("health", "HEALTH_ERR"));

        await AssertFailedAsync(rig, RollingUpdateStep.Check, "HEALTH_ERR", wasRebooted: false);
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
        await rig.Tools.AssertRefusedAsync("resume_rolling_update", new { }, "HEALTH_ERR");
        await rig.ClearFaultAsync(fault);
        await AssertResumesAsync(rig, before);
    }

    [Fact]
    public async Task A_failed_migration_stops_the_update_before_the_reboot()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        await rig.ApproveAsync();

        var fault = await rig.Tools.FaultAsync(
            "errors",
            "*",
            ("path", "/nodes/node002/qemu/101/migrate"),
            ("status", "403")
        );

        await AssertFailedAsync(rig, RollingUpdateStep.Drain, "Migrate guests away", wasRebooted: false);
        await rig.ClearFaultAsync(fault);
        await AssertResumesAsync(rig, before);
    }

    [Fact]
    public async Task A_failed_upgrade_stops_the_update_and_reports_where_the_guests_are()
    {
        await using var rig = await RollingUpdateRig.StartAsync(withSsh: true);
        var before = await rig.Tools.GetGuestStatesAsync();
        await File.WriteAllTextAsync(rig.GetAptFile("node002", "broken"), "", ToolRig.Cancellation);
        await rig.ApproveAsync();

        var update = await AssertFailedAsync(rig, RollingUpdateStep.Upgrade, "E: dpkg failed", wasRebooted: false);

        Assert.Matches(@"Guests on other nodes: \S+ \(101\) on node00[145]\.", update.Message);
        File.Delete(rig.GetAptFile("node002", "broken"));
        await AssertResumesAsync(rig, before);
        Assert.All(RollingUpdateRig.NodeNames, node => Assert.True(File.Exists(rig.GetAptFile(node, "upgraded"))));
    }

    [Fact]
    public async Task A_node_is_not_rebooted_after_another_node_has_failed()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        await rig.ApproveAsync();
        await rig.WaitForStepAsync("node002", RollingUpdateStep.Drain);

        await rig.Tools.FaultAsync("node-off", "node003");

        await AssertFailedAsync(rig, RollingUpdateStep.Reboot, "node003 went offline", wasRebooted: false);
        rig.AssertQuorumHeld();
    }

    [Fact]
    public async Task A_refused_reboot_clears_noout()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        await rig.ApproveAsync();
        await rig.WaitForStepAsync("node002", RollingUpdateStep.Drain);

        var fault = await rig.Tools.FaultAsync("errors", "*", ("path", "/nodes/node002/status"), ("status", "403"));

        await AssertFailedAsync(rig, RollingUpdateStep.Reboot, "\"Reboot\"", wasRebooted: false);
        await rig.ClearFaultAsync(fault);
        await AssertResumesAsync(rig, before);
    }

    [Fact]
    public async Task Ceph_that_does_not_recover_stops_the_update_and_clears_noout()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        await rig.ApproveAsync();
        await rig.WaitForRebootAsync("node002");

        var slowRecovery = await rig.Tools.FaultAsync("ceph", "cluster", ("seconds", "86400"));
        await rig.ClearFaultAsync(rig.CephFault);

        await AssertFailedAsync(rig, RollingUpdateStep.Reboot, "Ceph has not recovered", wasRebooted: true);
        await rig.Tools.AssertRefusedAsync("resume_rolling_update", new { }, "is not safe");
        await rig.Tools.FaultAsync("ceph", "cluster");
        await rig.ClearFaultAsync(slowRecovery);
        await AssertResumesAsync(rig, before);
    }

    [Fact]
    public async Task A_noout_flag_that_cannot_be_cleared_is_reported_and_cleared_on_resume()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        await rig.ApproveAsync();
        await rig.WaitForRebootAsync("node002");

        var fault = await rig.Tools.FaultAsync("errors", "*", ("path", "/cluster/ceph/flags"), ("status", "403"));
        var update = await rig.WaitForEndAsync();
        await rig.ClearFaultAsync(fault);

        Assert.Equal(RollingUpdateState.Failed, update.State);
        Assert.True(await rig.IsNooutSetAsync());
        Assert.StartsWith("Ceph's noout flag may still be set.", update.Message, StringComparison.Ordinal);
        Assert.Contains("ceph osd unset noout", update.Message, StringComparison.Ordinal);
        Assert.Contains(
            "This update left Ceph's noout flag set",
            await rig.Tools.PlanTextAsync("resume_rolling_update", new { }),
            StringComparison.Ordinal
        );
        await AssertResumesAsync(rig, before);
    }

    [Fact]
    public async Task A_guest_that_cannot_return_stops_the_update()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        var before = await rig.Tools.GetGuestStatesAsync();
        await rig.ApproveAsync();
        await rig.WaitForRebootAsync("node002");

        var fault = await rig.Tools.FaultAsync("storage-offline", "local-zfs", ("node", "node002"));

        await AssertFailedAsync(rig, RollingUpdateStep.Return, "Guests on other nodes:", wasRebooted: true);
        await rig.ClearFaultAsync(fault);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1));
        await AssertResumesAsync(rig, before);
    }

    private static async Task<RollingUpdate> AssertFailedAsync(
        RollingUpdateRig rig,
        RollingUpdateStep step,
        string reason,
        bool wasRebooted
    )
    {
        var update = await rig.WaitForEndAsync();
        var current = update.FindCurrentNode();
        Assert.True(
            update.State is RollingUpdateState.Failed && current?.Name == "node002" && current.Step == step,
            update.Message
        );
        Assert.Contains(reason, update.Message, StringComparison.Ordinal);
        Assert.Contains("Not started: node003, node004, node005.", update.Message, StringComparison.Ordinal);
        Assert.Equal(RollingUpdateRig.NodeNames.Take(wasRebooted ? 2 : 1), await rig.GetRebootedNodesAsync());
        Assert.False(await rig.IsNooutSetAsync());
        return update;
    }

    private static async Task AssertResumesAsync(RollingUpdateRig rig, Dictionary<int, string> guests)
    {
        await rig.ApproveAsync("resume_rolling_update");
        var update = await rig.WaitForEndAsync();

        Assert.True(update.State is RollingUpdateState.Completed, update.Message);
        Assert.All(update.Nodes, node => Assert.Equal(RollingUpdateNodeState.Done, node.State));
        Assert.Equal(RollingUpdateRig.NodeNames, await rig.GetRebootedNodesAsync());
        Assert.Equal(guests, await rig.Tools.GetGuestStatesAsync());
        Assert.False(await rig.IsNooutSetAsync());
        rig.AssertQuorumHeld();
    }
}
