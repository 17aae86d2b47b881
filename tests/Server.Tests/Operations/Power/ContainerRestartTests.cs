namespace Jarvis.Server.Tests.Operations.Power;

public sealed class ContainerRestartTests
{
    [Fact]
    public async Task Restart_plans_warn_that_containers_are_killed_after_the_timeout()
    {
        await using var rig = await ToolRig.StartAsync();

        var container = await rig.PlanTextAsync("restart_container", new { guest = 103 });
        var vm = await rig.PlanTextAsync("restart_vm", new { guest = 104 });
        var bulk = await rig.PlanTextAsync("bulk_guests", new { action = "restart", selector = new { node = "pve2" } });

        Assert.Contains("after 60 s, Proxmox kills it", container, StringComparison.Ordinal);
        Assert.DoesNotContain("kills", vm, StringComparison.Ordinal);
        Assert.Contains("after 60 s, and their unsaved data is lost: cache (103).", bulk, StringComparison.Ordinal);
    }
}
