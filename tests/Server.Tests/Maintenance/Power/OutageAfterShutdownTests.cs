using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Power;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Power;

/// <summary>A shutdown explains the nodes that it powered off, and nothing that fails later.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class OutageAfterShutdownTests
{
    private static readonly TimeSpan DetectionTime = TimeSpan.FromMinutes(3);

    [Fact]
    public async Task A_restart_of_the_server_does_not_turn_a_later_outage_into_the_shutdown()
    {
        await using var rig = await PowerRig.StartAsync(withMonitor: true);
        await rig.CompleteAsync("shutdown_cluster");
        await rig.Tools.Cluster.RestartAsync();
        await rig.AdvanceAsync(TimeSpan.FromMinutes(6));
        Assert.Empty(ListAlerts(rig));
        Assert.StartsWith("The cluster was shut down", GetHealth(rig).Summary, StringComparison.Ordinal);

        await PowerOnAsync(rig);
        await rig.Tools.Cluster.RestartAsync(() => FailAsync(rig, "pve1", "pve2", "pve3"));
        await rig.AdvanceAsync(DetectionTime);

        Assert.Contains(AlertKinds.ClusterUnreachable, ListAlerts(rig));
        Assert.StartsWith("The cluster has been unreachable", GetHealth(rig).Summary, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_shutdown_of_one_node_explains_that_node_but_not_the_cluster()
    {
        await using var rig = await PowerRig.StartAsync(withMonitor: true);
        await rig.CompleteAsync("shutdown_node", new { node = "pve3" });
        await rig.AdvanceAsync(DetectionTime);
        var problems = await rig.SendAsync(HttpMethod.Get, "/api/problems", null, HttpStatusCode.OK);
        Assert.DoesNotContain(problems.GetProperty("items").EnumerateArray(), p =>
            p.GetText("kind") == AlertKinds.NodeOffline
        );

        await rig.Tools.Cluster.RestartAsync(() => FailAsync(rig, "pve1", "pve2"));
        await rig.AdvanceAsync(DetectionTime);

        Assert.Contains(AlertKinds.ClusterUnreachable, ListAlerts(rig));
        var power = await rig.SendAsync(HttpMethod.Get, "/api/power", null, HttpStatusCode.OK);
        Assert.Null(power.GetText("powerOffId"));
    }

    [Fact]
    public async Task A_node_that_was_powered_on_and_fails_raises_an_alert()
    {
        await using var rig = await PowerRig.StartAsync(withMonitor: true);
        await rig.CompleteAsync("shutdown_cluster");
        await PowerOnAsync(rig);

        await FailAsync(rig, "pve3");
        await rig.AdvanceAsync(DetectionTime);
        Assert.Contains(AlertKinds.NodeOffline, ListAlerts(rig));

        await FailAsync(rig, "pve2");
        await rig.AdvanceAsync(DetectionTime);
        Assert.Contains(AlertKinds.QuorumLost, ListAlerts(rig));
    }

    [Fact]
    public async Task An_attempt_to_start_the_cluster_does_not_end_its_outage()
    {
        await using var rig = await PowerRig.StartAsync(withMonitor: true);
        await rig.CompleteAsync("shutdown_cluster");
        await PowerOnAsync(rig);
        await rig.Tools.FaultAsync("errors", "*", ("status", "595"));
        await rig.AdvanceAsync(DetectionTime);
        Assert.Contains(AlertKinds.ClusterUnreachable, ListAlerts(rig));

        await rig.Tools.ApproveAsync("start_cluster", new { });
        await rig.WaitForStepAsync(PowerSequenceStep.Wake);
        await rig.AdvanceAsync(DetectionTime);

        Assert.Contains(AlertKinds.ClusterUnreachable, ListAlerts(rig));
    }

    [Fact]
    public async Task Neither_a_shutdown_nor_its_start_records_a_critical_event()
    {
        await using var rig = await PowerRig.StartAsync(withMonitor: true);

        await rig.CompleteAsync("shutdown_cluster");
        await rig.AdvanceAsync(DetectionTime);
        await rig.CompleteAsync("start_cluster");
        await rig.AdvanceAsync(DetectionTime);

        var page = await rig.SendAsync(HttpMethod.Get, "/api/events?limit=1000", null, HttpStatusCode.OK);
        var events = page.GetProperty("items").EnumerateArray().ToList();
        Assert.Contains(events, row => row.GetText("summary") == "lab1 is off after its shutdown.");
        Assert.Empty(
            events.Where(row => row.GetText("severity") is "critical" or "error").Select(row => row.GetText("summary"))
        );
    }

    [Fact]
    public async Task Nodes_that_fail_while_the_guests_start_record_critical_events()
    {
        await using var rig = await PowerRig.StartAsync(withMonitor: true);
        await rig.CompleteAsync("shutdown_cluster");
        await rig.AdvanceAsync(DetectionTime);
        await rig.Tools.ApproveAsync("start_cluster", new { });
        await rig.WaitForStepAsync(PowerSequenceStep.StartGuests);

        await FailAsync(rig, "pve2", "pve3");
        await rig.AdvanceAsync(DetectionTime);

        var page = await rig.SendAsync(HttpMethod.Get, "/api/events?limit=1000", null, HttpStatusCode.OK);
        var critical = page.GetProperty("items")
            .EnumerateArray()
            .Where(row => row.GetText("severity") is "critical")
            .ToList();
        Assert.Contains(critical, row => row.GetText("summary") == "Node pve2 is offline.");
        Assert.Contains(critical, row => row.GetText("type") == "quorum.lost");
    }

    private static async Task PowerOnAsync(PowerRig rig)
    {
        await rig.AdvanceAsync(DetectionTime);
        SimulatedState.Boot(rig.Simulator, "pve1", "pve2", "pve3");
        await rig.AdvanceAsync(DetectionTime);
        Assert.Contains(UnfinishedShutdownCheck.Kind, ListAlerts(rig));
    }

    private static async Task FailAsync(PowerRig rig, params string[] nodes)
    {
        foreach (var node in nodes)
        {
            await rig.Tools.FaultAsync("node-off", node);
        }
    }

    private static List<string> ListAlerts(PowerRig rig) =>
        [.. rig.Services.GetRequiredService<AlertStore>().Active.Select(alert => alert.Kind)];

    private static HealthState GetHealth(PowerRig rig) =>
        rig.Services.GetRequiredService<HealthSource>().GetHealth(rig.Tools.Cluster.Clusters.Find(PowerRig.Key)!).State;
}
