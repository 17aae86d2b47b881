using System.Text.Json;
using Jarvis.Automation.Schedules;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Maintenance.Updates;
using Jarvis.Server.Tests.Automation.Schedules;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Updates;

[WithWorkers(WorkerGroups.Notifications)]
public sealed class RollingUpdatePackageTests
{
    private static readonly string[] Nodes = ["node002", "node003"];

    [Fact]
    public void The_choices_of_an_earlier_release_still_reboot()
    {
        const string stored = """{"upgrade":true,"onlyIfNeeded":false,"allowShutdown":false}""";

        Assert.True(JsonSerializer.Deserialize(stored, RollingUpdatesJson.Default.RollingUpdateChoices)!.Reboot);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Fresh_lists_decide_which_nodes_are_updated_and_no_guest_moves_without_a_reboot()
    {
        await using var rig = await RollingUpdateRig.StartAsync(withSsh: true);
        await File.WriteAllTextAsync(rig.GetAptFile("node002", "upgraded"), "", ToolRig.Cancellation);
        await File.WriteAllTextAsync(rig.GetAptFile("node003", "stale"), "", ToolRig.Cancellation);

        await rig.ApproveAsync(
            args: new
            {
                nodes = Nodes,
                only_if_needed = true,
                reboot = false,
            }
        );
        var update = await rig.WaitForEndAsync();

        Assert.StartsWith("The update has finished. Updated: node003.", update.Message, StringComparison.Ordinal);
        Assert.EndsWith("Skipped: node002.", update.Message, StringComparison.Ordinal);
        Assert.All(update.Nodes, node => Assert.Empty(node.MigratedGuests));
        Assert.Empty(await rig.GetRebootedNodesAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_scheduled_update_of_nodes_without_a_repository_is_incomplete()
    {
        await using var rig = await RollingUpdateRig.StartAsync(withSsh: true);
        await File.WriteAllTextAsync(rig.GetAptFile("node002", "upgraded"), "", ToolRig.Cancellation);
        var simulated = rig.Tools.Cluster.Simulators[0].Cluster;
        using (simulated.Enter())
        {
            Array.ForEach(Nodes, node => simulated.GetNode(node).Repositories.Clear());
        }

        await rig.Tools.AssertRefusedAsync("upgrade_node", new { node = "node002" }, "No Proxmox VE repository");
        var args = new
        {
            nodes = Nodes,
            only_if_needed = true,
            reboot = false,
        };
        var request = ScheduleTestSupport.Request("rolling_update", args, rig.Tools.InSeconds(60));
        await rig.Tools.WaitForSuccessAsync(await rig.Tools.ApproveAsync("create_schedule", request));
        var run = Assert.Single(await rig.Tools.FinishRunsAsync(1));

        var update = (await rig.FindAsync())!;
        Assert.StartsWith(
            "The update is incomplete. Enable a Proxmox VE repository on node002, node003, and update again. Updated: node003.",
            update.Message,
            StringComparison.Ordinal
        );
        Assert.StartsWith("node002 may not get the updates", update.Nodes[0].Notes[0], StringComparison.Ordinal);
        Assert.Equal(ScheduleRunStatus.PartlyDone, run.Status);
        Assert.Contains("node003 may not get the updates", run.Warning, StringComparison.Ordinal);
        Assert.Contains("node002 may not get the updates", run.Message, StringComparison.Ordinal);
        var reported = Assert.Single(await rig.Tools.WaitForEventsAsync("rolling-update.completed", 1));
        Assert.NotNull(NotificationFactory.FromEvent(reported));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_scheduled_update_that_skips_a_node_is_incomplete()
    {
        await using var rig = await RollingUpdateRig.StartAsync(withSsh: true);
        var cluster = rig.Tools.Cluster.Clusters.Only!;
        var guest = cluster.Current.View.Guests.First(g => g is { Node: "node002", Status: GuestStatus.Running });
        var type = guest.Type is GuestType.Vm ? "qemu" : "lxc";
        await rig.Tools.PutToProxmoxAsync($"/nodes/node002/{type}/{guest.Vmid}/config", ("tags", "jarvis-protected"));
        var args = new { nodes = Nodes, reboot = false };
        var request = ScheduleTestSupport.Request("rolling_update", args, rig.Tools.InSeconds(60));
        await rig.Tools.WaitForSuccessAsync(await rig.Tools.ApproveAsync("create_schedule", request));

        var run = Assert.Single(await rig.Tools.FinishRunsAsync(1));

        Assert.StartsWith("node002 will be skipped.", run.Warning, StringComparison.Ordinal);
        var reported = Assert.Single(await rig.Tools.WaitForEventsAsync("schedule.succeeded", 1));
        Assert.NotNull(NotificationFactory.FromEvent(reported));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_node_is_not_drained_after_a_failed_refresh_or_with_half_configured_packages()
    {
        await using var rig = await RollingUpdateRig.StartAsync(withSsh: true);
        await File.WriteAllTextAsync(rig.GetAptFile("node002", "offline"), "", ToolRig.Cancellation);

        await rig.ApproveAsync(args: new { nodes = Nodes });
        var update = await rig.WaitForEndAsync();

        Assert.Equal((RollingUpdateState.Failed, RollingUpdateStep.Check), (update.State, update.Nodes[0].Step));
        Assert.Contains("Cannot refresh the package lists of node002", update.Message, StringComparison.Ordinal);
        await File.WriteAllTextAsync(rig.GetAptFile("node003", "unfinished"), "", ToolRig.Cancellation);
        await rig.Tools.AssertRefusedAsync("rolling_update", new { }, "node003 has half-configured packages: alpha");
    }
}
