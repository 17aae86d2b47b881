using Dapper;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Clusters;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Guests and nodes that stop while the server is down.</summary>
public sealed class LastKnownStateTests
{
    private static readonly DateTimeOffset LongAgo = Readings.Start.AddDays(-9);

    [Fact]
    public async Task A_crash_during_the_downtime_is_found_in_the_old_journal_and_requested_stops_are_not_reported()
    {
        await using var rig = await RemediationRig.StartAsync();
        await rig.AdvanceAsync(TimeSpan.FromSeconds(15));
        var clock = rig.Cluster.Server.Time;
        await rig.Cluster.RestartAsync(async () =>
        {
            await rig.FaultAsync("guest-crash", "102");
            await rig.Tools.PostToProxmoxAsync("/nodes/pve1/lxc/101/status/stop");
            await rig.Tools.PostToProxmoxAsync("/nodes/pve2/lxc/103/status/stop");
            clock.Advance(TimeSpan.FromMinutes(1));
            await rig.Tools.PostToProxmoxAsync("/nodes/pve2/lxc/103/migrate", ("target", "pve3"));
            // Enough tasks to push the stop out of the cluster's task list.
            for (var i = 0; i < 35; i++)
            {
                await rig.Tools.PostToProxmoxAsync("/nodes/pve1/lxc/101/snapshot", ("snapname", $"later{i}"));
                clock.Advance(TimeSpan.FromSeconds(30));
            }

            // Enough lines to push the crash out of the journal's latest lines.
            for (var i = 0; i < 310; i++)
            {
                await rig.FaultAsync("service-fail", "pve2");
            }

            rig.Simulator.RepairNode("pve2");
            clock.Advance(TimeSpan.FromHours(2));
        });

        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1), 2);

        Assert.Equal(AlertSeverity.Critical, incident.Severity);
        Assert.Single(await rig.GetToolCallersAsync());
        Assert.DoesNotContain(rig.Snapshot.View.Tasks, t => t is { Type: "vzstop", Target: "101" });
        Assert.Equal(("pve3", GuestStatus.Stopped), (rig.Snapshot.Guest(103)!.Node, rig.Snapshot.Guest(103)!.Status));
        Assert.Equal(["guest/102"], rig.ListIncidents().Select(i => i.Target));
    }

    [Fact]
    public async Task States_are_written_only_on_change_and_are_deleted_with_their_cluster()
    {
        await using var rig = await RemediationRig.StartAsync();
        var db = rig.Cluster.Server.Services.GetRequiredService<AppDb>();
        await rig.Cluster.AddAsync("extra", await rig.Cluster.SimulateAsync(9));
        await rig.AdvanceAsync(TimeSpan.FromSeconds(15));
        Assert.Equal(
            "guest/100 guest/101 guest/102 guest/103 guest/104 node/pve1 node/pve2 node/pve3",
            await ReadTargetsAsync("extra")
        );

        // A row that is deleted behind the store's back stays away, because nothing has changed.
        await db.WriteAsync(
            connection =>
                connection.Run("DELETE FROM last_known_states WHERE cluster = 'extra' AND target = 'guest/100'"),
            RemediationRig.Cancellation
        );
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1), 2);
        Assert.StartsWith("guest/101", await ReadTargetsAsync("extra"), StringComparison.Ordinal);

        await rig.SendAsync(HttpMethod.Delete, "/api/clusters/extra", null, System.Net.HttpStatusCode.NoContent);
        Assert.Equal("", await ReadTargetsAsync("extra"));
        Assert.NotEqual("", await ReadTargetsAsync(rig.Lab));

        Task<string> ReadTargetsAsync(string cluster) =>
            db.ReadAsync(
                connection =>
                    string.Join(
                        ' ',
                        connection.Query<string>(
                            "SELECT target FROM last_known_states WHERE cluster = @cluster ORDER BY target",
                            new { cluster }
                        )
                    ),
                RemediationRig.Cancellation
            );
    }

    [Fact]
    public void Only_a_guest_that_was_running_before_the_restart_is_probed()
    {
        var harness = Start();
        harness.EndTask(harness.BeginTask("qmstop", "102"));
        harness.Set(102, GuestStatus.Stopped);
        harness.Evaluate();

        harness.Restart();
        harness.Set(101, GuestStatus.Stopped);
        harness.Evaluate();

        var probe = Assert.Single(harness.ProbeRequests);
        Assert.Equal((101, new GuestSighting("pve1", LongAgo, LongAgo)), (probe.Guest.Vmid, probe.LastRunning));
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("stopall", false)]
    [InlineData("stopall vzdump", true)]
    public void A_node_that_went_down_meanwhile_is_alerted_unless_it_was_shut_down(string? tasks, bool isAlerted)
    {
        var harness = Start();
        foreach (var type in tasks?.Split(' ') ?? [])
        {
            harness.EndTask(harness.BeginTask(type, "", "pve2"));
            harness.Evaluate();
        }

        harness.Restart();
        harness.Set("pve2", NodeStatus.Offline);

        string[] expected = isAlerted ? ["guest-unreachable guest/103", "node-offline node/pve2"] : [];
        Assert.Equal(expected, harness.Evaluate());
    }

    [Theory]
    [InlineData(GuestStopCause.Requested, true, false, "guest-103 (103) did not restart after the boot of pve2.")]
    [InlineData(GuestStopCause.Requested, true, true, null)]
    [InlineData(GuestStopCause.Unknown, false, false, null)]
    [InlineData(GuestStopCause.Crashed, false, true, "guest-103 (103) stopped unexpectedly.")]
    public void After_a_node_rebooted_meanwhile_its_guests_get_time_to_start(
        GuestStopCause cause,
        bool startsOnBoot,
        bool ranSinceBoot,
        string? summary
    )
    {
        var harness = Start();
        harness.Restart();
        harness.Set("pve2", n => n with { StartedAt = Readings.Start });
        harness.Set(103, GuestStatus.Stopped);
        Assert.Empty(harness.Evaluate());
        Assert.Empty(harness.Evaluate(280));
        Assert.Empty(harness.ProbeRequests);
        harness.Evaluate(30);
        var analysis = new GuestStopAnalysis(cause, "line", startsOnBoot) { RanSinceNodeBoot = ranSinceBoot };
        harness.Tracker.CompleteProbe(103, analysis);
        Assert.Equal(summary, harness.EvaluateConditions().SingleOrDefault()?.Summary);

        // The alert survives another restart unchanged.
        harness.Restart();
        harness.Evaluate();
        harness.Tracker.CompleteProbe(103, analysis);
        Assert.Equal(summary, harness.EvaluateConditions().SingleOrDefault()?.Summary);
    }

    private static TrackerHarness Start()
    {
        var harness = new TrackerHarness();
        harness.View = harness.View with
        {
            Nodes = [.. harness.View.Nodes.Select(n => n with { StartedAt = LongAgo.AddMinutes(-1) })],
            Guests = [.. harness.View.Guests.Select(g => g with { StartedAt = LongAgo })],
        };
        harness.Evaluate();
        return harness;
    }
}
