namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class ReplicatedMigrationTests
{
    [Fact]
    public async Task A_running_replicated_VM_without_snapshots_migrates_only_to_its_replica()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunAsync("delete_snapshot", new { guest = 102, name = "before-upgrade" }, confirmed: true);
        await rig.AdvanceOneMinuteAsync();

        await rig.AssertRefusedAsync(
            "migrate_guest",
            new { guest = 102, target_node = "pve1" },
            "it is replicated only to pve3"
        );
        Assert.Contains(
            "Migrate db (102) from pve2 to pve3",
            await rig.PlanTextAsync("migrate_guest", new { guest = 102, target_node = "pve3" }),
            StringComparison.Ordinal
        );
    }
}
