using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Power;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.Engine;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Power;

public sealed class ClusterPowerToolsTests
{
    [Fact]
    [CoversTools("shutdown_cluster", "start_cluster")]
    public Task A_cluster_shuts_down_in_order_and_comes_back_as_it_was() => AssertRoundTripAsync(null, "HA disarmed");

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task Without_disarming_the_HA_resources_are_ignored() => AssertRoundTripAsync("8", "vm:100 ignored");

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_requested_shutdown_gives_a_guest_as_long_as_Proxmox_does()
    {
        await using var rig = await PowerRig.StartAsync();
        await rig.Tools.FaultAsync("guest-hang", "104");

        await rig.RunAsync("shutdown_node", new { node = "pve3" });

        Assert.Contains(
            "ci (104) did not shut down within 180 s and was forced off.",
            (await rig.FindSequenceAsync())!.ShutdownProblems
        );
    }

    [Fact]
    [CoversTools("shutdown_node")]
    public async Task One_node_shuts_down_and_HA_does_not_move_its_guest()
    {
        await using var rig = await PowerRig.StartAsync();

        await rig.CompleteAsync("shutdown_node", new { node = "pve1" });
        await rig.AdvanceAsync(TimeSpan.FromMinutes(3));

        Assert.Equal(
            ["100", "101", "pve1"],
            SimulatedState.List(rig.Simulator, PowerChange.GuestStopped, PowerChange.NodeShutDown)
        );
        Assert.Contains("HA armed", SimulatedState.Describe(rig.Simulator));
        await rig.Tools.AssertRefusedAsync("shutdown_node", new { node = "pve1" }, "pve1 is not online");

        await rig.CompleteAsync("start_cluster", new { node = "pve1" });
        await rig.AssertAllComesBackAsync();
        await rig.Tools.AssertRefusedAsync("start_cluster", new { }, "lab1 is already running");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_stopped_guest_with_start_at_boot_stays_stopped_when_its_node_returns()
    {
        await using var rig = await PowerRig.StartAsync();

        await rig.CompleteAsync("shutdown_node", new { node = "pve3" });
        await rig.CompleteAsync("start_cluster", new { node = "pve3" });

        await rig.AssertAllComesBackAsync();
        Assert.Equal(["104"], SimulatedState.List(rig.Simulator, PowerChange.GuestStarted));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Waking_a_node_that_Jarvis_shut_down_says_that_the_start_is_still_needed()
    {
        await using var rig = await PowerRig.StartAsync();
        await rig.CompleteAsync("shutdown_node", new { node = "pve3" });
        await rig.AdvanceAsync(TimeSpan.FromMinutes(3));

        var answer = await rig.Tools.RunAsync("wake_node", new { node = "pve3" });

        Assert.Contains("click Start on the Power page", answer.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_shutdown_that_costs_the_other_nodes_their_quorum_is_refused()
    {
        await using var rig = await PowerRig.StartAsync();
        await rig.CompleteAsync("shutdown_node", new { node = "pve3" });
        await rig.AdvanceAsync(TimeSpan.FromSeconds(30));

        await rig.Tools.AssertRefusedAsync("shutdown_node", new { node = "pve2" }, "HA would reset the other nodes");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_protected_guest_is_listed_and_shut_down_only_when_it_is_included()
    {
        await using var rig = await PowerRig.StartAsync();
        SimulatedState.Configure(rig.Simulator, 102, "tags", "jarvis-protected");
        await rig.AdvanceAsync(TimeSpan.FromSeconds(30));
        var included = new { include_protected = (string[])["guest/102"] };

        await rig.Tools.AssertDeniedAsync(
            HttpStatusCode.Forbidden,
            "DENY_PROTECTED",
            """{"tool":"shutdown_cluster","args":{}}"""
        );
        Assert.Contains(
            "db (102) is protected",
            await rig.Tools.PlanTextAsync("shutdown_cluster", included),
            StringComparison.Ordinal
        );
        await rig.CompleteAsync("shutdown_cluster", included);

        var order = SimulatedState.List(rig.Simulator, PowerChange.GuestStopped, PowerChange.NodeShutDown);
        Assert.Equal(["100", "103", "104"], order.Take(3).Order(StringComparer.Ordinal));
        Assert.Equal(["101", "102"], order[3..5]);
        Assert.Equal(["pve1", "pve2", "pve3"], order.Skip(5).Order(StringComparer.Ordinal));
        SimulatedState.AssertNothingWasLost(rig.Simulator);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_saved_order_is_used_and_a_bad_one_is_refused()
    {
        await using var rig = await PowerRig.StartAsync();
        int[][][] invalid =
        [
            [
                [100],
                [100],
            ],
            [
                [100],
                [],
            ],
            [
                [999],
            ],
        ];
        foreach (var stages in invalid)
        {
            await rig.SendAsync(HttpMethod.Put, "/api/power/order", new { stages }, HttpStatusCode.BadRequest);
        }

        await rig.SendAsync(HttpMethod.Put, "/api/power/order", new { timeoutSeconds = 0 }, HttpStatusCode.BadRequest);
        await rig.SendAsync(
            HttpMethod.Put,
            "/api/power/order",
            new
            {
                stages = (int[][])
                    [
                        [104],
                        [101],
                        [100],
                        [103],
                        [102],
                    ],
            },
            HttpStatusCode.NoContent
        );
        await rig.CompleteAsync("shutdown_cluster");

        Assert.Equal(["104", "101", "100", "103", "102"], SimulatedState.List(rig.Simulator, PowerChange.GuestStopped));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_noout_flag_that_an_administrator_set_stays_set()
    {
        await using var rig = await PowerRig.StartAsync();
        await rig.Tools.PutToProxmoxAsync("/cluster/ceph/flags/noout", ("value", "1"));

        await rig.CompleteAsync("shutdown_cluster");
        await rig.CompleteAsync("start_cluster");

        Assert.Contains("Ceph flags: noout", SimulatedState.Describe(rig.Simulator));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_cluster_that_a_user_powers_on_again_raises_an_alert_until_it_is_started()
    {
        await using var rig = await PowerRig.StartAsync(withMonitor: true);
        await rig.CompleteAsync("shutdown_cluster");
        await rig.Tools.Cluster.RestartAsync();
        var alerts = rig.Tools.Cluster.Server.Services.GetRequiredService<AlertStore>();

        SimulatedState.Boot(rig.Simulator, "pve1", "pve2", "pve3");
        await rig.AdvanceUntilAsync(() =>
            Task.FromResult(alerts.Active.Any(a => a.Kind == UnfinishedShutdownCheck.Kind))
        );
        await rig.CompleteAsync("start_cluster");

        await rig.AssertAllComesBackAsync();
        Assert.DoesNotContain(alerts.Active, alert => alert.Kind == UnfinishedShutdownCheck.Kind);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_shutdown_opens_no_problem_but_does_not_hide_a_later_outage()
    {
        await using var rig = await PowerRig.StartAsync(withMonitor: true);
        var alerts = rig.Services.GetRequiredService<AlertStore>();
        var cluster = rig.Tools.Cluster.Clusters.Find(PowerRig.Key)!;
        var uncheckedItems = rig.Services.GetRequiredService<UncheckedItems>();
        await rig.CompleteAsync("shutdown_cluster");
        uncheckedItems.Add(cluster, ResourceRef.Cluster, "backup jobs", "Connection refused.", isError: true);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(6));

        Assert.DoesNotContain(uncheckedItems.List(cluster), item => item.IsError);
        Assert.Contains(uncheckedItems.List(cluster), item => item.Check == "backup jobs");
        Assert.DoesNotContain(alerts.Active, alert => alert.Kind == AlertKinds.ClusterUnreachable);

        SimulatedState.Boot(rig.Simulator, "pve1", "pve2", "pve3");
        await WaitForAlertAsync(UnfinishedShutdownCheck.Kind);
        foreach (var node in (string[])["pve1", "pve2", "pve3"])
        {
            await rig.Tools.FaultAsync("node-off", node);
        }

        await WaitForAlertAsync(AlertKinds.ClusterUnreachable);

        Task WaitForAlertAsync(string kind) =>
            rig.AdvanceUntilAsync(() => Task.FromResult(alerts.Active.Any(alert => alert.Kind == kind)));
    }

    [Fact]
    public async Task A_cluster_is_not_healthy_from_the_shutdown_until_the_start_has_completed()
    {
        await using var rig = await PowerRig.StartAsync(withMonitor: true);
        var cluster = rig.Tools.Cluster.Clusters.Find(PowerRig.Key)!;
        var health = rig.Services.GetRequiredService<HealthSource>();

        var run = await rig.Tools.ApproveAsync("shutdown_cluster", new { });
        await rig.WaitForStepAsync(PowerSequenceStep.StopGuests);

        var state = health.GetHealth(cluster).State;
        Assert.Equal((HealthLevel.Unknown, "The cluster is shutting down."), (state.Level, state.Summary));

        await rig.Tools.WaitForRunAsync(run, TimeSpan.FromSeconds(2));
        Assert.Equal(
            "The cluster was shut down, and its guests have not been started again.",
            cluster.PlannedDowntime.OpenShutdown?.Summary
        );

        await rig.CompleteAsync("start_cluster");
        Assert.Null(cluster.PlannedDowntime.OpenShutdown);
    }

    private static async Task AssertRoundTripAsync(string? version, string suspendedHa)
    {
        await using var rig = await PowerRig.StartAsync(version: version);
        var (_, preview) = await rig.Tools.PreviewAsync("shutdown_cluster", new { });
        var plan = preview.GetProperty("plan");
        Assert.StartsWith("about 3 minutes", plan.GetProperty("duration").GetString(), StringComparison.Ordinal);
        Assert.Contains(plan.GetProperty("changes").EnumerateArray(), change =>
            change.GetProperty("after").GetString() == "shut down dns (101)"
        );

        await rig.CompleteAsync("shutdown_cluster");

        SimulatedState.AssertShutDownInOrder(rig.Simulator);
        Assert.Contains(suspendedHa, SimulatedState.Describe(rig.Simulator));

        // A node that returns long after the quorum is what HA would fence.
        SimulatedState.Boot(rig.Simulator, "pve2", "pve3");
        await rig.AdvanceAsync(TimeSpan.FromMinutes(4));
        var (_, start) = await rig.Tools.PreviewAsync("start_cluster", new { });
        Assert.Contains(start.GetProperty("plan").GetProperty("changes").EnumerateArray(), change =>
            (change.GetProperty("what").GetString(), change.GetProperty("after").GetString())
            == ("Stage 2", "start dns (101)")
        );
        await rig.CompleteAsync("start_cluster");

        await rig.AssertAllComesBackAsync();
        var started = SimulatedState.List(rig.Simulator, PowerChange.GuestStarted);
        Assert.Equal("101", started[0]);
        Assert.Equal(["100", "102", "103", "104"], started.Skip(1).Order(StringComparer.Ordinal));
    }
}
