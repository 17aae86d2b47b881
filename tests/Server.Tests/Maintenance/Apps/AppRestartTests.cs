using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Apps;

[WithWorkers(WorkerGroups.Apps)]
public sealed class AppRestartTests
{
    [Fact]
    public async Task The_containers_in_its_network_are_restarted_and_verified_with_an_app()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.AccessGuest(100, guest => guest.Apps = [
                new() { Name = "vpn", Image = "example/vpn:3" },
                new()
                {
                    Name = "client",
                    Image = "example/client:1",
                    Network = "vpn",
                },
                new()
                {
                    Name = "idle",
                    Image = "example/client:1",
                    Network = "vpn",
                    Job = true,
                },
                new() { Name = "other", Image = "example/other:1" },
            ]);
        await rig.EnableDiscoveryAsync(new { names = (int[])[100] });
        await rig.RefreshAppsAsync(100);
        var args = new { app = "vpn" };

        Assert.Contains(
            "client would lose the network of vpn",
            await rig.PlanTextAsync("restart_app", args),
            StringComparison.Ordinal
        );
        var run = await rig.RunAsync("restart_app", args);

        Assert.Equal(
            "vpn, client in web (100) have restarted",
            run.GetProperty("verification").GetProperty("detail").GetString()
        );
        Assert.Equal(["vpn done", "client done"], run.ListTargets());
        rig.AccessGuest(100, guest => Assert.Equal(["vpn", "client"], guest.AppRestarts.Keys));
    }

    [Fact]
    public async Task A_service_that_has_hit_its_start_limit_since_the_last_report_is_restarted()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.EnableDiscoveryAsync(new { names = (int[])[104] });
        await rig.RefreshAppsAsync(104);
        await rig.AddAppFaultAsync("app-start-limit", 104, "nginx");
        var args = new { app = "nginx", guest = 104 };

        var row = (await rig.PreviewPlanAsync("restart_app", args)).GetProperty("changes")[0];
        await rig.RunAsync("restart_app", args);

        Assert.DoesNotContain("running", $"{row}", StringComparison.Ordinal);
        rig.AccessGuest(104, guest => Assert.Equal(["nginx"], guest.AppRestarts.Keys));
    }
}
