namespace Jarvis.Server.Tests.Operations.Guests;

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
        Assert.Contains("kills cache (103) if it has not shut down after 60 s", bulk, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_job_shows_no_reboot_as_irreversible_and_warns_of_data_loss_only_for_containers()
    {
        await using var rig = await ToolRig.StartAsync();
        object[] steps =
        [
            new { tool = "restart_container", args = new { guest = 103 } },
            new { tool = "restart_vm", args = new { guest = 104 } },
            new { tool = "bulk_guests", args = new { action = "restart", selector = new { node = "pve1" } } },
        ];

        var plan = await rig.PreviewPlanAsync("run_job", new { title = "Reboot", steps });

        Assert.Equal(
            [false, false, false],
            plan.GetProperty("steps").EnumerateArray().Select(step => step.GetProperty("isIrreversible").GetBoolean())
        );
        Assert.Equal(
            [true, false, true],
            plan.GetProperty("steps")
                .EnumerateArray()
                .Select(step => step.GetProperty("warnings").ToString().Contains("dataLoss", StringComparison.Ordinal))
        );
    }
}
