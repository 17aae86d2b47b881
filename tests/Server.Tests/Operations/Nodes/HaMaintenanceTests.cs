using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Updates;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Simulator;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations.Nodes;

/// <summary>Maintenance of pve1, whose HA guest web (100) prefers that node and fails back.</summary>
[WithWorkers(WorkerGroups.Automation)]
public sealed class HaMaintenanceTests
{
    private const string EndOfMode =
        "Jarvis has ended the HA maintenance mode of pve1, so HA can move guests back to it.";
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(5);
    private static readonly object Maintenance = new { node = "pve1", upgrade = false };
    private static readonly object RollingUpdate = new { nodes = new[] { "pve1" }, upgrade = false };
    private readonly SimulatedCommand _command = new();

    [Fact]
    public async Task A_guest_with_failback_is_drained_and_the_verification_describes_the_end()
    {
        await using var rig = await StartAsync();
        var before = await rig.GetGuestStatesAsync();
        var plan = await rig.PlanTextAsync("maintain_node", Maintenance);
        Assert.StartsWith(
            "Run maintenance on pve1: migrate 2 guests away, then reboot, then",
            plan,
            StringComparison.Ordinal
        );
        Assert.Contains("dns (101) will be down twice for up to 1 minute,", plan, StringComparison.Ordinal);
        Assert.DoesNotContain("shutdown policy", plan, StringComparison.Ordinal);

        var run = await StartRebootAsync(rig, "maintain_node", Maintenance);
        Assert.Equal("pve2", FindNode(rig, 100));
        run = await rig.WaitForRunAsync(run, Step);

        Assert.True(run.GetProperty("outcome").GetString() == "completed", run.ToString());
        Assert.Equal(
            "pve1 was rebooted; its 2 guests are back",
            run.GetProperty("verification").GetProperty("detail").GetString()
        );
        Assert.Equal([true, false], _command.Requests);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_rolling_update_uses_the_mode_and_the_next_node_if_no_other_can_take_a_guest()
    {
        await using var rig = await StartAsync();
        var before = await rig.GetGuestStatesAsync();
        Assert.DoesNotContain(
            "pve1 will be skipped",
            await rig.PlanTextAsync("rolling_update", new { upgrade = false }),
            StringComparison.Ordinal
        );

        var run = await rig.WaitForRunAsync(await StartRebootAsync(rig, "rolling_update", RollingUpdate), Step);

        Assert.True(run.GetProperty("outcome").GetString() == "completed", run.ToString());
        Assert.Equal("Rebooted 1 node", run.GetProperty("summary").GetProperty("headline").GetString());
        Assert.Equal([true, false], _command.Requests);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Theory]
    [InlineData("maintain_node", RunResult.PartlyDone)]
    [InlineData("rolling_update", RunResult.Failed)]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_failed_reboot_ends_the_mode_and_no_surface_claims_success(string tool, RunResult expected)
    {
        await using var rig = await StartAsync();
        var run = await rig.ApproveAsync(tool, GetArguments(tool));
        await rig.FaultAsync("errors", "*", ("status", "403"), ("path", "/nodes/pve1/status"));

        run = await rig.WaitForRunAsync(run, Step);

        var auditId = run.GetProperty("auditId").GetString()!;
        await OutcomeAssert.NoSurfaceClaimsSuccessAsync(rig.Cluster.Server.Services, auditId, expected);
        Assert.Equal([true, false], _command.Requests);
        Assert.Contains(EndOfMode, run.GetProperty("why").GetString(), StringComparison.Ordinal);
        await WaitUntilAsync(rig, () => FindNode(rig, 100) == "pve1");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_paused_update_says_that_the_mode_has_ended()
    {
        await using var rig = await StartAsync();
        var run = await StartRebootAsync(rig, "rolling_update", RollingUpdate);

        await rig.RunAsync("pause_rolling_update", new { });
        await rig.WaitForRunAsync(run, Step);

        var store = rig.Cluster.Server.Services.GetRequiredService<RollingUpdateStore>();
        var update = await store.FindLatestAsync("lab1", ToolRig.Cancellation);
        Assert.StartsWith($"The update is paused. {EndOfMode}", update!.Message, StringComparison.Ordinal);
        Assert.Equal([true, false], _command.Requests);
    }

    [Fact]
    public async Task A_guest_whose_node_HA_chooses_counts_on_each_possible_node()
    {
        await using var rig = await StartAsync(nodes: "pve1:2,pve2:1,pve3:1");
        var snapshot = rig.Cluster.Clusters.Only!.Current;

        var plan = await rig.PlanTextAsync("maintain_node", Maintenance);

        Assert.Contains("HA will choose the node for web (100).", plan, StringComparison.Ordinal);
        Assert.All(["pve2", "pve3"], name =>
        {
            var left = snapshot.Node(name)!.AvailableMemory() - snapshot.Guest(100)!.MaxMemory;
            string[] figures = [Sizes.FormatGib(left), Sizes.FormatGib(left - snapshot.Guest(101)!.MaxMemory)];
            Assert.Contains(figures, figure =>
                plan.Contains($"{name} will have at least {figure} of memory", StringComparison.Ordinal)
            );
        });
    }

    [Theory]
    [InlineData("pve1", "pve2")]
    [InlineData("pve2", "pve1")]
    public async Task Jarvis_chooses_no_node_in_maintenance_mode_and_warns_if_a_user_does(string node, string other)
    {
        await using var rig = await ToolRig.StartAsync();
        rig.Cluster.Simulators[0].SetHaMaintenance(node, isOn: true);
        await rig.AdvanceOneMinuteAsync();
        var warning = $"{node} is in HA maintenance mode";

        foreach (var tool in new[] { "evacuate_node", "maintain_node" })
        {
            var (_, preview) = await rig.PreviewAsync(tool, new { node = "pve3" });
            var changes = preview.GetProperty("plan").GetProperty("changes").ToString();
            Assert.Contains(other, changes, StringComparison.Ordinal);
            Assert.DoesNotContain(node, changes, StringComparison.Ordinal);
            var named = await rig.PlanTextAsync(tool, new { node = "pve3", target_nodes = new[] { node } });
            Assert.Contains(warning, named, StringComparison.Ordinal);
        }

        (string Tool, object Args)[] calls =
        [
            ("migrate_guest", new { guest = 104, target_node = node }),
            (
                "clone_guest",
                new
                {
                    guest = 106,
                    name = "copy",
                    target_node = node,
                }
            ),
        ];
        foreach (var (tool, args) in calls)
        {
            var plan = await rig.PlanTextAsync(tool, args);
            Assert.Contains(warning, plan, StringComparison.Ordinal);
        }

        var placement = await rig.ReadAsync("find_guest_placement", new { memory_mib = 512 });
        var unfit = Assert.Single(placement.GetProperty("items").EnumerateArray(), fit =>
            !fit.GetProperty("fits").GetBoolean()
        );
        Assert.Equal(
            (node, "in HA maintenance mode"),
            (unfit.GetProperty("node").GetString(), unfit.GetProperty("problems")[0].GetString())
        );

        rig.Cluster.Simulators[0].SetHaMaintenance(other, isOn: true);
        await rig.AdvanceOneMinuteAsync();
        await rig.AssertRefusedAsync(
            "evacuate_node",
            new { node = "pve3" },
            "HA maintenance mode is on for pve1, pve2."
        );
    }

    [Theory]
    [InlineData("maintain_node", false)]
    [InlineData("maintain_node", true)]
    [InlineData("rolling_update", false)]
    [InlineData("rolling_update", true)]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_mode_ends_after_a_cancellation_or_a_crash(string tool, bool crashes)
    {
        await using var rig = await StartAsync();
        var run = await StartRebootAsync(rig, tool, GetArguments(tool));

        if (crashes)
        {
            await rig.Cluster.RestartAsync();
            Assert.Equal([true], _command.Requests);
        }
        else
        {
            await rig.SendAsync("", path: $"/api/tools/runs/{run.GetProperty("auditId").GetString()}/cancel");
        }

        await WaitUntilAsync(rig, () => FindNode(rig, 100) == "pve1");
        Assert.Equal([true, false], _command.Requests);

        // A mode that is started later belongs to someone else.
        rig.Cluster.Simulators[0].SetHaMaintenance("pve1", isOn: true);
        await rig.Cluster.RestartAsync();
        await rig.AdvanceOneMinuteAsync();
        Assert.Equal([true, false], _command.Requests);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_mode_that_cannot_be_ended_fails_the_run_and_is_ended_later()
    {
        await using var rig = await StartAsync();
        var run = await StartRebootAsync(rig, "maintain_node", Maintenance);
        _command.IsBroken = true;

        run = await rig.WaitForRunAsync(run, Step);

        Assert.Contains(
            "pve1 may still be in HA maintenance mode",
            run.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
        var log = rig.Cluster.Server.Services.GetRequiredService<MaintenanceFlagLog>();
        Assert.Single(
            await log.FindAbandonedAsync(MaintenanceFlag.HaMode, rig.Cluster.Clusters.Only!, ToolRig.Cancellation)
        );
        _command.IsBroken = false;
        await WaitUntilAsync(rig, () => FindNode(rig, 100) == "pve1");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_mode_that_someone_else_started_stays_on()
    {
        await using var rig = await StartAsync();
        rig.Cluster.Simulators[0].SetHaMaintenance("pve1", isOn: true);
        await WaitUntilAsync(rig, () => FindNode(rig, 100) == "pve2");
        Assert.Contains(
            "will stay in it",
            await rig.PlanTextAsync("maintain_node", Maintenance),
            StringComparison.Ordinal
        );

        var run = await rig.WaitForRunAsync(await rig.ApproveAsync("maintain_node", Maintenance), Step);

        Assert.True(run.GetProperty("outcome").GetString() == "completed", run.ToString());
        Assert.Empty(_command.Requests);
        Assert.Equal(("pve2", "pve1"), (FindNode(rig, 100), FindNode(rig, 101)));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_mode_is_not_used_if_HA_could_choose_a_node_that_cannot_run_the_guest()
    {
        await using var rig = await StartAsync(nodes: "pve1:2,pve2:1,pve3:1");
        await rig.FaultAsync("storage-offline", "nfs", ("node", "pve3"));
        await rig.AdvanceOneMinuteAsync();

        var plan = await rig.PlanTextAsync("maintain_node", Maintenance);

        Assert.Matches(
            @"web \(100\) will shut down with pve1 .* HA could move it to any of pve2, pve3\. .*not available",
            plan
        );
        Assert.DoesNotContain("will use HA maintenance mode", plan, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Without_SSH_the_plan_warns_only_of_the_load_balancer_and_of_guests_that_need_the_mode()
    {
        await using var rig = await ToolRig.StartAsync();
        Assert.DoesNotContain(
            "maintenance mode",
            await rig.PlanTextAsync("maintain_node", Maintenance),
            StringComparison.Ordinal
        );

        await rig.PutToProxmoxAsync("/cluster/options", ("crs", "ha=dynamic,ha-auto-rebalance=1"));
        await AddRuleAsync(rig, "pve1:2,pve2:1");
        var plan = await rig.PlanTextAsync("maintain_node", Maintenance);

        Assert.Matches("automatic rebalancing is on, and can move guests onto pve1 .* SSH is not set up", plan);
        Assert.Matches(@"web \(100\) will shut down .* Only HA maintenance mode can move it.* SSH is not set up", plan);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_node_with_stalled_statistics_still_votes_and_a_live_migration_interrupts_no_dependent()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.MakeNas(104);
        await rig.AdvanceOneMinuteAsync();
        Assert.Contains(
            "can hang",
            await rig.PlanTextAsync("reboot_node", new { node = "pve3" }),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "can hang",
            await rig.PlanTextAsync("maintain_node", new { node = "pve3" }),
            StringComparison.Ordinal
        );
        var rolling = await rig.PlanTextAsync("rolling_update", new { nodes = new[] { "pve3" }, upgrade = false });
        Assert.DoesNotContain("can hang", rolling, StringComparison.Ordinal);

        await rig.FaultAsync("pvestatd-stalled", "pve2");
        await WaitUntilAsync(rig, () => rig.Cluster.Clusters.Only!.Current.Node("pve2")!.Status is NodeStatus.Unknown);

        Assert.DoesNotContain(
            "quorum",
            await rig.PlanTextAsync("maintain_node", Maintenance),
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_guest_that_stays_interrupts_its_dependents_only_if_the_node_reboots()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.MakeNas(104);
        rig.AccessGuest(104, guest => guest.Config["hostpci0"] = "0000:01:00.0");
        await rig.AdvanceOneMinuteAsync();

        var withReboot = await rig.PlanTextAsync("maintain_node", new { node = "pve3" });
        var withoutReboot = await rig.PlanTextAsync("maintain_node", new { node = "pve3", restart = false });

        Assert.Contains("can hang", withReboot, StringComparison.Ordinal);
        Assert.Contains("will stay on pve3", withoutReboot, StringComparison.Ordinal);
        Assert.DoesNotContain("can hang", withoutReboot, StringComparison.Ordinal);
    }

    private static object GetArguments(string tool) => tool is "maintain_node" ? Maintenance : RollingUpdate;

    private static string? FindNode(ToolRig rig, int vmid) => rig.Cluster.Clusters.Only!.Current.Guest(vmid)?.Node;

    private static Task WaitUntilAsync(ToolRig rig, Func<bool> condition) =>
        rig.Cluster.Server.Time.RunUntilAsync(condition, Step);

    /// <summary>Approves the call, and waits until pve1 is down.</summary>
    private static async Task<JsonElement> StartRebootAsync(ToolRig rig, string tool, object args)
    {
        var run = await rig.ApproveAsync(tool, args);
        await WaitUntilAsync(rig, () => rig.Cluster.Clusters.Only!.Current.Node("pve1")!.Status is NodeStatus.Offline);
        return run;
    }

    private static async Task AddRuleAsync(ToolRig rig, string nodes)
    {
        await rig.PostToProxmoxAsync(
            "/cluster/ha/rules",
            ("rule", "home"),
            ("type", "node-affinity"),
            ("resources", "vm:100"),
            ("nodes", nodes)
        );
        await rig.AdvanceOneMinuteAsync();
    }

    private async Task<ToolRig> StartAsync(string nodes = "pve1:2,pve2:1")
    {
        var cluster = await ClusterRig.StartAsync([1], [("Auth:AccessMinutes", "60")], builder =>
            builder.Services.AddSingleton<IHaManagerCommand>(_command)
        );
        _command.Simulator = cluster.Simulators[0];
        var rig = new ToolRig { Cluster = cluster };
        await rig.SetKeywordAsync();
        await AddRuleAsync(rig, nodes);
        return rig;
    }

    internal sealed class SimulatedCommand : IHaManagerCommand
    {
        public SimulatorHost? Simulator { get; set; }

        public bool IsBroken { get; set; }

        public List<bool> Requests { get; } = [];

        public Task<PlanWarning?> FindObstacleAsync(
            LiveCluster cluster,
            string node,
            CancellationToken cancellationToken
        ) => Task.FromResult<PlanWarning?>(null);

        public Task SetMaintenanceAsync(
            LiveCluster cluster,
            string node,
            bool isOn,
            CancellationToken cancellationToken
        )
        {
            if (IsBroken)
            {
                throw new ShellFailedException("Connection refused.");
            }

            Requests.Add(isOn);
            Simulator!.SetHaMaintenance(node, isOn);
            return Task.CompletedTask;
        }
    }
}
