using Jarvis.Server.Cluster;
using Jarvis.Server.Events;
using Jarvis.Server.Monitoring;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Server.Tests.Monitoring;

/// <summary>Whole stories in which something befalls the server while it mends: its end, its clock, its files, the kill switch.</summary>
public sealed class ServerStoryTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Theory]
    [InlineData("incident.opened", 1)]
    [InlineData("incident.diagnosed", 2)]
    [InlineData("incident.acting", 1)]
    [InlineData("incident.acting", 2)]
    [InlineData("incident.changed", 1)]
    [InlineData("incident.verifying", 2)]
    [InlineData("incident.resolved", 1)]
    public async Task A_server_that_ends_at_any_stage_goes_on_and_does_nothing_twice(string stage, int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        var ended = EndAtAsync(rig, stage);
        await rig.FaultAsync("guest-crash", "102");
        await rig.UntilAsync(() => ended.IsCompleted, stage);
        await ended;

        var incident = await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved);
        // For whoever would do it once more.
        await rig.PassAsync(Minute);

        Assert.Equal([incident.Id], rig.All().Select(i => i.Id));
        // A call that was broken off before it reached the cluster may be followed by another; one that reached it never is.
        Assert.Single((await rig.Tools.ProxmoxAsync("/cluster/tasks")).EnumerateArray(), t =>
            t.GetProperty("type").GetString() == "qmstart" && t.GetProperty("id").GetString() == "102"
        );
        Assert.InRange(incident.Attempts.Count, 1, 2);
    }

    [Theory]
    [MemberData(nameof(StoryTests.Labs), MemberType = typeof(StoryTests))]
    public async Task A_server_that_ends_while_a_person_is_asked_still_asks_and_does_it_once(int labs)
    {
        await using var rig = await CureRig.StartAsync(level: 2, labs: labs);
        await rig.FaultAsync("guest-crash", "102");
        var proposed = await rig.SeesAsync("guest/102", i => i.State is IncidentState.Proposed);
        await rig.RestartAsync();
        Assert.Equal(IncidentState.Proposed, rig.Latest("guest/102")!.State);
        var approval = await rig.PlanAsync(proposed.Id);
        await rig.RestartAsync();
        await rig.DecideAsync(approval);

        var incident = await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved);

        Assert.Equal([proposed.Id], rig.All().Select(i => i.Id));
        Assert.Single(incident.Attempts);
        Assert.Single(await rig.DeedsAsync());
    }

    [Theory]
    [MemberData(nameof(StoryTests.Labs), MemberType = typeof(StoryTests))]
    public async Task What_was_left_to_people_is_still_so_after_a_restart_and_is_not_told_anew(int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        var fault = await rig.FaultAsync("quorum-lost", "cluster");
        var lost = await rig.SeesAsync("cluster", i => i.State is IncidentState.Escalated);
        await rig.RestartAsync();
        await rig.PassAsync(Minute, 2);
        Assert.Equal(["opened", "diagnosed", "escalated"], await rig.StoryAsync(lost.Id));

        await rig.EndAsync(fault);
        await rig.SeesAsync("cluster", i => i.Id == lost.Id && i.State is IncidentState.Resolved);
    }

    [Fact]
    public async Task Who_crashed_and_was_switched_off_while_the_server_was_down_stays_off()
    {
        await using var rig = await CureRig.StartAsync();
        await rig.SendAsync(HttpMethod.Put, "/api/monitor/killswitch", new { active = true });
        await rig.FaultAsync("guest-crash", "102");
        var held = await rig.SeesAsync("guest/102", i => i.Blocked is not null);
        await rig.Cluster.RestartAsync(async () =>
        {
            await rig.Tools.PostAsync("/nodes/pve2/qemu/102/status/start");
            rig.Cluster.Server.Time.Advance(Minute);
            await rig.Tools.PostAsync("/nodes/pve2/qemu/102/status/shutdown");
            rig.Cluster.Server.Time.Advance(Minute);
        });
        await rig.SendAsync(HttpMethod.Put, "/api/monitor/killswitch", new { active = false });

        await rig.SeesAsync("guest/102", i => i.Id == held.Id && i.State is IncidentState.Resolved);
        await rig.PassAsync(Minute);

        Assert.Empty(await rig.DeedsAsync());
        Assert.Equal(GuestStatus.Stopped, rig.Seen.Guest(102)!.Status);
    }

    [Theory]
    [MemberData(nameof(StoryTests.Labs), MemberType = typeof(StoryTests))]
    public async Task The_kill_switch_in_the_middle_of_a_deed_ends_all_deeds_until_it_is_off(int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        await rig.FaultAsync("guest-crash", "102");
        await rig.SeesAsync("guest/102", i => i.State is IncidentState.Acting);
        await rig.SendAsync(HttpMethod.Put, "/api/monitor/killswitch", new { active = true });
        await rig.FaultAsync("guest-crash", "103");
        var held = await rig.SeesAsync("guest/103", i => i.Blocked is not null);
        Assert.Contains("kill switch", held.Blocked, StringComparison.Ordinal);
        await rig.PassAsync(Minute * 3, 2);
        Assert.True((await rig.DeedsAsync()).Count <= 1);
        Assert.Empty(await rig.DeedsAsync("start_container"));

        await rig.SendAsync(HttpMethod.Put, "/api/monitor/killswitch", new { active = false });
        await rig.SeesAsync("guest/103", i => i.State is IncidentState.Resolved);
        await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved);
    }

    [Theory]
    [MemberData(nameof(StoryTests.Labs), MemberType = typeof(StoryTests))]
    public async Task While_nothing_can_be_written_nothing_is_done(int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        using (
            var other = new SqliteConnection($"Data Source={rig.Cluster.Folder.File("data/events.db")};Pooling=false")
        )
        {
            other.Open();
            Run(other, "BEGIN IMMEDIATE");
            await rig.FaultAsync("guest-crash", "102");
            await rig.UntilAsync(() => rig.Incidents.Trouble is not null, "trouble");
            await rig.PassAsync(Minute);
            Assert.Empty(await rig.DeedsAsync());
        }

        await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved);
        Assert.Single(await rig.DeedsAsync());
    }

    [Theory]
    [MemberData(nameof(StoryTests.Labs), MemberType = typeof(StoryTests))]
    public async Task While_only_the_log_of_events_can_be_written_incidents_are_told_of_and_wait(int labs)
    {
        await using var rig = await CureRig.StartAsync(labs: labs);
        using (
            var full = new SqliteConnection($"Data Source={rig.Cluster.Folder.File("data/jarvis.db")};Pooling=false")
        )
        {
            full.Open();
            // As on a full disk, but for those who sign in.
            string[] tables =
            [
                "monitor_entries",
                "monitor_followed",
                "notification_cursor",
                "notification_deliveries",
                "notification_threads",
                "cluster_snapshots",
            ];
            Run(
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
            await rig.UntilAsync(
                () =>
                    rig.Incidents.Open is [{ Blocked: { } why }]
                    && why.Contains("cannot be kept", StringComparison.Ordinal),
                "an incident that waits"
            );
            await rig.PassAsync(Minute);
            Assert.Empty(await rig.DeedsAsync());
            Run(
                full,
                string.Concat(
                    tables.SelectMany(t => ((string[])["INSERT", "UPDATE"]).Select(w => $"DROP TRIGGER full_{t}_{w};"))
                )
            );
        }

        await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved);
        Assert.Single(await rig.DeedsAsync());
        Assert.Single(rig.All());
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(-1, 2)]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_clock_that_jumps_by_an_hour_neither_starts_nor_stops_anything(int hours, int labs)
    {
        var clock = new WrongClock();
        await using var rig = await CureRig.StartAsync(labs: labs, adjust: builder =>
        {
            clock.True =
                builder.Services.Last(s => s.ServiceType == typeof(TimeProvider)).ImplementationInstance
                as TimeProvider;
            builder.Services.Replace(ServiceDescriptor.Singleton<TimeProvider>(clock));
        });
        await rig.PassAsync(Minute);
        clock.Off = TimeSpan.FromHours(hours);
        await rig.PassAsync(Minute);
        Assert.Empty(rig.All());
        await rig.FaultAsync("guest-crash", "102");
        await rig.SeesAsync("guest/102", i => i.State is IncidentState.Acting or IncidentState.Verifying);
        clock.Off = TimeSpan.Zero;
        await rig.SeesAsync("guest/102", i => i.State is IncidentState.Resolved);
        Assert.Single(await rig.DeedsAsync());
        Assert.Single(rig.All());
    }

    private static void Run(SqliteConnection connection, string sql)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    /// <summary>Ends the server and starts another as soon as that is stored, whatever it is about to do next.</summary>
    private static async Task EndAtAsync(CureRig rig, string stage)
    {
        await foreach (var row in rig.Cluster.Server.Services.GetRequiredService<EventLog>().FollowAsync(CureRig.Stop))
        {
            if (row.What.Type == stage)
            {
                break;
            }
        }

        await rig.Cluster.RestartAsync();
    }
}
