using System.Text.Json;
using Jarvis.Server.Automation.RollingUpdates;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Automation.RollingUpdates;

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
