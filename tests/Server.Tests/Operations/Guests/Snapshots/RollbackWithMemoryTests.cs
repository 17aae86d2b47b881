namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class RollbackWithMemoryTests
{
    [Fact]
    public async Task The_plan_says_that_a_snapshot_with_RAM_starts_a_stopped_VM()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunInProxmoxAsync("/nodes/pve3/qemu/104/snapshot", ("snapname", "disk"));
        await rig.RunInProxmoxAsync("/nodes/pve3/qemu/104/snapshot", ("snapname", "ram"), ("vmstate", "1"));
        await rig.RunInProxmoxAsync("/nodes/pve3/qemu/104/status/stop");

        var withMemory = await rig.PlanTextAsync("rollback_snapshot", new { guest = 104, name = "ram" });
        var diskOnly = await rig.PlanTextAsync("rollback_snapshot", new { guest = 104, name = "disk" });

        Assert.Contains("will start the VM", withMemory, StringComparison.Ordinal);
        Assert.DoesNotContain("will start the VM", diskOnly, StringComparison.Ordinal);

        // The VM is stopped, so a new snapshot has no RAM to save.
        var stopped = await rig.PlanTextAsync(
            "create_snapshot",
            new
            {
                guest = 104,
                name = "off",
                with_memory = true,
            }
        );
        Assert.Contains("Create snapshot off", stopped, StringComparison.Ordinal);
        Assert.DoesNotContain("including RAM", stopped, StringComparison.Ordinal);
    }
}
