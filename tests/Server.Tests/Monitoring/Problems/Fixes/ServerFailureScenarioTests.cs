using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Events;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>
/// Scenarios in which remediation is disrupted by a server restart, a clock jump, a storage failure or the kill switch.
/// </summary>
public sealed class ServerFailureScenarioTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Theory]
    [InlineData("incident.acting", 1)]
    [InlineData("incident.verifying", 2)]
    public async Task After_a_restart_at_any_stage_remediation_continues_and_the_fix_runs_once(
        string stage,
        int clusterCount
    )
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        var restart = RestartAtAsync(rig, stage);
        await rig.FaultAsync("guest-crash", "102");
        await rig.WaitUntilAsync(() => restart.IsCompleted, stage);
        await restart;

        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
        // Allow time for a duplicate fix to show up.
        await rig.AdvanceAsync(Minute);

        Assert.Equal([incident.Id], rig.ListIncidents().Select(i => i.Id));
        // A call that was interrupted before it reached the cluster may be repeated. One that reached it never is.
        Assert.Single((await rig.Tools.GetFromProxmoxAsync("/cluster/tasks")).EnumerateArray(), t =>
            t.GetProperty("type").GetString() == "qmstart" && t.GetProperty("id").GetString() == "102"
        );
        Assert.InRange(incident.Attempts.Count, 1, 2);
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("incident.opened", 1)]
    [InlineData("incident.diagnosed", 2)]
    [InlineData("incident.acting", 2)]
    [InlineData("incident.changed", 1)]
    [InlineData("incident.resolved", 1)]
    public Task Remediation_also_continues_after_a_restart_at_the_other_stages(string stage, int clusterCount) =>
        After_a_restart_at_any_stage_remediation_continues_and_the_fix_runs_once(stage, clusterCount);

    [Theory]
    [MemberData(nameof(IncidentScenarioTests.ClusterCounts), MemberType = typeof(IncidentScenarioTests))]
    public async Task A_pending_approval_survives_a_restart_and_the_fix_runs_once(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(level: 2, clusterCount: clusterCount);
        await rig.FaultAsync("guest-crash", "102");
        var proposed = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Proposed);
        await rig.RestartAsync();
        Assert.Equal(IncidentState.Proposed, rig.LatestIncident("guest/102")!.State);
        var approval = await rig.PlanAsync(proposed.Id);
        await rig.RestartAsync();
        await rig.DecideAsync(approval);

        var incident = await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);

        Assert.Equal([proposed.Id], rig.ListIncidents().Select(i => i.Id));
        Assert.Single(incident.Attempts);
        Assert.Single(await rig.GetToolCallersAsync());
    }

    [Theory]
    [MemberData(nameof(IncidentScenarioTests.ClusterCounts), MemberType = typeof(IncidentScenarioTests))]
    public async Task An_escalated_incident_survives_a_restart_without_new_events(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        var fault = await rig.FaultAsync("quorum-lost", "cluster");
        var lost = await rig.WaitForIncidentAsync("cluster", i => i.State is IncidentState.Escalated);
        await rig.RestartAsync();
        await rig.AdvanceAsync(Minute, 2);
        Assert.Equal(["opened", "diagnosed", "escalated"], await rig.GetEventTypesAsync(lost.Id));

        await rig.RemoveFaultAsync(fault);
        await rig.WaitForIncidentAsync("cluster", i => i.Id == lost.Id && i.State is IncidentState.Resolved);
    }

    [Fact]
    public async Task A_crashed_guest_that_a_user_shut_down_while_the_server_was_down_stays_off()
    {
        await using var rig = await RemediationRig.StartAsync();
        await rig.SendAsync(HttpMethod.Put, "/api/monitor/killswitch", new { active = true });
        await rig.FaultAsync("guest-crash", "102");
        var blocked = await rig.WaitForIncidentAsync("guest/102", i => i.Blocked is not null);
        await rig.Cluster.RestartAsync(async () =>
        {
            await rig.Tools.PostToProxmoxAsync("/nodes/pve2/qemu/102/status/start");
            rig.Cluster.Server.Time.Advance(Minute);
            await rig.Tools.PostToProxmoxAsync("/nodes/pve2/qemu/102/status/shutdown");
            rig.Cluster.Server.Time.Advance(Minute);
        });
        await rig.SendAsync(HttpMethod.Put, "/api/monitor/killswitch", new { active = false });

        await rig.WaitForIncidentAsync("guest/102", i => i.Id == blocked.Id && i.State is IncidentState.Resolved);
        await rig.AdvanceAsync(Minute);

        Assert.Empty(await rig.GetToolCallersAsync());
        Assert.Equal(GuestStatus.Stopped, rig.Snapshot.Guest(102)!.Status);
    }

    [Theory]
    [MemberData(nameof(IncidentScenarioTests.ClusterCounts), MemberType = typeof(IncidentScenarioTests))]
    public async Task The_kill_switch_during_a_fix_blocks_all_fixes_until_it_is_turned_off(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        await rig.FaultAsync("guest-crash", "102");
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Acting);
        await rig.SendAsync(HttpMethod.Put, "/api/monitor/killswitch", new { active = true });
        await rig.FaultAsync("guest-crash", "103");
        var blocked = await rig.WaitForIncidentAsync("guest/103", i => i.Blocked is not null);
        Assert.Contains("kill switch", blocked.Blocked, StringComparison.Ordinal);
        await rig.AdvanceAsync(Minute * 3, 2);
        Assert.True((await rig.GetToolCallersAsync()).Count <= 1);
        Assert.Empty(await rig.GetToolCallersAsync("start_container"));

        await rig.SendAsync(HttpMethod.Put, "/api/monitor/killswitch", new { active = false });
        await rig.WaitForIncidentAsync("guest/103", i => i.State is IncidentState.Resolved);
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
    }

    [Theory]
    [MemberData(nameof(IncidentScenarioTests.ClusterCounts), MemberType = typeof(IncidentScenarioTests))]
    public async Task No_fix_runs_while_the_event_log_is_not_writable(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        using (
            var other = new SqliteConnection($"Data Source={rig.Cluster.Folder.File("data/events.db")};Pooling=false")
        )
        {
            other.Open();
            ExecuteSql(other, "BEGIN IMMEDIATE");
            await rig.FaultAsync("guest-crash", "102");
            await rig.WaitUntilAsync(() => rig.Incidents.Error is not null, "trouble");
            await rig.AdvanceAsync(Minute);
            Assert.Empty(await rig.GetToolCallersAsync());
        }

        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
        Assert.Single(await rig.GetToolCallersAsync());
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [MemberData(nameof(IncidentScenarioTests.ClusterCounts), MemberType = typeof(IncidentScenarioTests))]
    public async Task Incidents_are_opened_but_blocked_while_only_the_event_log_is_writable(int clusterCount)
    {
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount);
        using (
            var full = new SqliteConnection($"Data Source={rig.Cluster.Folder.File("data/jarvis.db")};Pooling=false")
        )
        {
            full.Open();
            // Simulates a full disk, except for the tables that sign-in needs.
            string[] tables =
            [
                "monitor_entries",
                "monitor_followed",
                "notification_cursor",
                "notification_deliveries",
                "notification_threads",
                "cluster_snapshots",
            ];
            ExecuteSql(
                full,
                string.Concat(
                    tables.SelectMany(t =>
                        ((string[])["INSERT", "UPDATE"]).Select(w =>
                            $"CREATE TRIGGER full_{t}_{w} BEFORE {w} ON {t} BEGIN SELECT RAISE(FAIL, 'database or disk is full'); END;"
                        )
                    )
                )
            );
            await rig.FaultAsync("guest-crash", "102");
            await rig.WaitUntilAsync(
                () =>
                    rig.Incidents.Open is [{ Blocked: { } reason }]
                    && reason.Contains("cannot be saved", StringComparison.Ordinal),
                "a blocked incident"
            );
            await rig.AdvanceAsync(Minute);
            Assert.Empty(await rig.GetToolCallersAsync());
            ExecuteSql(
                full,
                string.Concat(
                    tables.SelectMany(t => ((string[])["INSERT", "UPDATE"]).Select(w => $"DROP TRIGGER full_{t}_{w};"))
                )
            );
        }

        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
        Assert.Single(await rig.GetToolCallersAsync());
        Assert.Single(rig.ListIncidents());
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(-1, 2)]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_clock_jump_of_an_hour_neither_triggers_nor_blocks_a_fix(int hours, int clusterCount)
    {
        var clock = new OffsetTimeProvider();
        await using var rig = await RemediationRig.StartAsync(clusterCount: clusterCount, adjust: builder =>
        {
            clock.Inner =
                builder.Services.Last(s => s.ServiceType == typeof(TimeProvider)).ImplementationInstance
                as TimeProvider;
            builder.Services.Replace(ServiceDescriptor.Singleton<TimeProvider>(clock));
        });
        await rig.AdvanceAsync(Minute);
        clock.Offset = TimeSpan.FromHours(hours);
        await rig.AdvanceAsync(Minute);
        Assert.Empty(rig.ListIncidents());
        await rig.FaultAsync("guest-crash", "102");
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Acting or IncidentState.Verifying);
        clock.Offset = TimeSpan.Zero;
        await rig.WaitForIncidentAsync("guest/102", i => i.State is IncidentState.Resolved);
        Assert.Single(await rig.GetToolCallersAsync());
        Assert.Single(rig.ListIncidents());
    }

    private static void ExecuteSql(SqliteConnection connection, string sql)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    /// <summary>Restarts the server as soon as an event of the given type is stored.</summary>
    private static async Task RestartAtAsync(RemediationRig rig, string stage)
    {
        await foreach (
            var row in rig
                .Cluster.Server.Services.GetRequiredService<EventLog>()
                .SubscribeAsync(RemediationRig.Cancellation)
        )
        {
            if (row.Event.Type == stage)
            {
                break;
            }
        }

        await rig.Cluster.RestartAsync();
    }
}
