using Jarvis.Maintenance.Updates;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>Where VM 101 goes while its node, node002, is updated.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class RollingUpdatePlacementTests
{
    private static readonly string[] SecondNode = ["node002"];

    [Fact]
    public async Task A_guest_moves_only_to_a_node_that_its_HA_rule_allows()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        await rig.Tools.PostToProxmoxAsync("/cluster/ha/resources", ("sid", "vm:101"));
        await rig.Tools.PostToProxmoxAsync(
            "/cluster/ha/rules",
            ("rule", "pin"),
            ("type", "node-affinity"),
            ("resources", "vm:101"),
            ("nodes", "node002,node003"),
            ("strict", "1")
        );
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1));

        // The only other node that the rule allows is updated next, and takes the guest until then.
        Assert.DoesNotContain(
            "will be skipped",
            await rig.Tools.PlanTextAsync("rolling_update", new { }),
            StringComparison.Ordinal
        );

        await rig.ApproveAsync(args: new { nodes = SecondNode });
        var update = await rig.WaitForEndAsync();

        Assert.True(update.State is RollingUpdateState.Completed, update.Message);
        Assert.Equal(["node002", "node003"], GetHosts(rig));
        Assert.Equal("node002", rig.Cluster.Current.Guest(101)!.Node);
    }

    [Fact]
    public async Task Without_free_memory_the_node_is_skipped_or_its_guest_is_shut_down_and_started_again()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        await rig.Tools.PutToProxmoxAsync("/nodes/node002/qemu/101/config", ("onboot", "0"));
        var before = await rig.Tools.GetGuestStatesAsync();
        await FillOtherNodesAsync(rig);

        await rig.Tools.AssertRefusedAsync("rolling_update", new { nodes = SecondNode }, "enough free memory");
        await rig.ApproveAsync(args: new { nodes = SecondNode, allow_shutdown = true });
        var update = await rig.WaitForEndAsync();

        Assert.True(update.State is RollingUpdateState.Completed, update.Message);
        Assert.Equal(SecondNode, await rig.GetRebootedNodesAsync());
        Assert.Equal(SecondNode, GetHosts(rig));
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    [Fact]
    public async Task Memory_that_fills_up_after_the_approval_stops_the_update_before_the_drain()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        await rig.ApproveAsync(args: new { nodes = new[] { "node005", "node002" } });
        await rig.WaitForStepAsync("node005", RollingUpdateStep.Return);
        // The return of this guest, which has the largest disk, outlasts the change in memory.
        await rig.AdvanceUntilAsync(() => Task.FromResult(rig.Cluster.Current.Guest(104)!.Lock is not null));

        await FillOtherNodesAsync(rig);
        var update = await rig.WaitForEndAsync();

        Assert.Equal(RollingUpdateState.Failed, update.State);
        Assert.Contains("enough free memory", update.Message, StringComparison.Ordinal);
        Assert.Equal(["node005"], await rig.GetRebootedNodesAsync());
        Assert.Equal(SecondNode, GetHosts(rig));
    }

    private static async Task FillOtherNodesAsync(RollingUpdateRig rig)
    {
        foreach (var node in RollingUpdateRig.NodeNames.Except(SecondNode))
        {
            await rig.Tools.FaultAsync("node-load", node, ("memory", "100"), ("arc", "0"));
        }

        await rig.AdvanceAsync(TimeSpan.FromMinutes(2));
    }

    private static List<string> GetHosts(RollingUpdateRig rig) =>
        [.. rig.Views.SelectMany(v => v.Guests).Where(g => g.Vmid == 101).Select(g => g.Node).Distinct()];
}
