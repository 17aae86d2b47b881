using Jarvis.Maintenance.Updates;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>Snapshots of Jarvis on the local disk of the running VM 101, whose node is node002.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class RollingUpdateSnapshotTests
{
    private static readonly string[] SecondNode = ["node002"];

    [Fact]
    public async Task Each_approval_deletes_only_the_snapshots_that_its_plan_lists()
    {
        await using var rig = await RollingUpdateRig.StartAsync();
        await rig.Tools.CreateSafetySnapshotAsync(101, "jarvis-00000001");

        await rig.ApproveAsync(args: new { nodes = SecondNode });
        await rig.WaitForRebootAsync("node002");
        var snapshots = $"/nodes/{rig.Cluster.Current.Guest(101)!.Node}/qemu/101/snapshot";
        await rig.Tools.CreateSafetySnapshotAsync(101, "jarvis-00000002");
        var update = await rig.WaitForEndAsync();

        Assert.Equal(RollingUpdateState.Failed, update.State);
        Assert.Contains("only the snapshots that the approved plan lists", update.Message, StringComparison.Ordinal);
        Assert.Contains(update.Nodes[0].Notes, n =>
            n.Contains("Deleted 1 snapshot: jarvis-00000001", StringComparison.Ordinal)
        );
        Assert.Equal(["jarvis-00000002"], await rig.Tools.GetSnapshotNamesAsync(snapshots));
        Assert.Contains(
            "Delete 1 restore point",
            await rig.Tools.PlanTextAsync("resume_rolling_update", new { }),
            StringComparison.Ordinal
        );

        await rig.ApproveAsync("resume_rolling_update");
        update = await rig.WaitForEndAsync();

        Assert.True(update.State is RollingUpdateState.Completed, update.Message);
        Assert.Empty(await rig.Tools.GetSnapshotNamesAsync("/nodes/node002/qemu/101/snapshot"));
    }
}
