using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Maintenance.Watchers;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using static Jarvis.Server.Tests.Maintenance.Watchers.WatcherRig;

namespace Jarvis.Server.Tests.Maintenance.Watchers;

/// <summary>Both instances in one process, on a fake clock. <see cref="WatcherProcessTests"/> uses real processes.</summary>
public sealed class TakeoverTests
{
    private const string Db = "db (102)";
    private const string Ci = "ci (104)";

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_watcher_reports_a_crash_of_Jarvis_and_the_problems_during_it_and_each_is_resolved_once()
    {
        await using var rig = await StartAsync();

        await rig.CrashMainAsync(async () =>
        {
            await rig.WaitUntilAsync(() => rig.About(Down).Count > 0, "the outage");
            await rig.FaultAsync("guest-crash", "102");
            await rig.FaultAsync("guest-crash", "104");
            await rig.WaitUntilAsync(() => rig.About(Db).Count > 0 && rig.About(Ci).Count > 0, "both crashes");
            await rig.StartVmAsync("pve3", 104);
            await rig.WaitUntilAsync(() => IsResolved(rig, Ci), "the end of the first problem");
        });
        await rig.WaitUntilAsync(
            () => IsResolved(rig, Down) && rig.About(Db).Any(message => !message.IsFromWatcher),
            "Jarvis to take over"
        );
        await rig.AdvanceAsync(3 * WatchProtocol.CheckInInterval);
        await rig.StartVmAsync("pve2", 102);
        await rig.WaitUntilAsync(() => IsResolved(rig, Db), "the end of the second problem");
        await rig.AdvanceAsync(Minute);

        Assert.Contains(rig.About(Down), m => m.Title == $"{Down}: its machine is up, but the service is not running");
        Assert.Single(rig.About(Down), message => message.IsResolved);
        Assert.True(Assert.Single(rig.About(Ci), message => message.IsResolved).IsFromWatcher);
        Assert.False(Assert.Single(rig.About(Db), message => message.IsResolved).IsFromWatcher);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_problem_that_Jarvis_has_reported_is_left_to_Jarvis()
    {
        await using var rig = await StartAsync();
        await rig.FaultAsync("guest-crash", "102");
        await rig.WaitUntilAsync(
            () => rig.About(Db).Count > 0 && rig.WatcherHasAlert("guest/102"),
            "both to see the crash"
        );
        await rig.AdvanceAsync(Minute);
        Assert.DoesNotContain(rig.Messages, message => message.IsFromWatcher);

        await rig.CrashMainAsync(async () =>
        {
            await rig.WaitUntilAsync(() => rig.About(Down).Count > 0, "the outage");
            await rig.StartVmAsync("pve2", 102);
            await rig.WaitUntilAsync(() => !rig.WatcherHasAlert("guest/102"), "the recovery");
        });
        await rig.WaitUntilAsync(() => IsResolved(rig, Db) && IsResolved(rig, Down), "both resolutions");

        Assert.DoesNotContain(rig.About(Db), message => message.IsFromWatcher);
        Assert.Single(rig.About(Db), message => message.IsResolved);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_message_names_the_lost_node_that_Jarvis_ran_on()
    {
        await using var rig = await StartAsync(builder =>
            builder.Services.Replace(ServiceDescriptor.Singleton(new LocalMachine(["127.0.0.1"], [], null, null)))
        );
        await rig.WaitUntilAsync(
            () => rig.Watcher.GetRequiredService<WatchStateStore>().Current.Location is not null,
            "the location"
        );

        await rig.CrashMainAsync(async () =>
        {
            await rig.FaultAsync("node-off", "pve1");
            await rig.WaitUntilAsync(
                () =>
                    rig.About($"{Down}: its node pve1 is offline").Count > 0
                    && rig.About("pve1 went offline").Count > 0,
                "the cause and the node's alert"
            );
        });

        // The guests of the node are part of its problem.
        Assert.Equal(
            2,
            rig.Messages.Where(message => message.IsFromWatcher).DistinctBy(message => message.Thread).Count()
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_restart_sends_nothing_unless_Jarvis_stays_away()
    {
        await using var rig = await StartAsync();

        await rig.RestartMainAsync(() => rig.AdvanceAsync(3 * Minute));
        await rig.AdvanceAsync(Minute);
        Assert.DoesNotContain(rig.Messages, message => message.IsFromWatcher);

        await rig.RestartMainAsync(async () =>
        {
            await rig.AdvanceAsync(WatchProtocol.RestartAllowance - Minute);
            Assert.DoesNotContain(rig.Messages, message => message.IsFromWatcher);
            await rig.WaitUntilAsync(() => rig.About(Down).Count > 0, "the outage");
        });
        Assert.Equal($"{Down}: it has not returned since the planned restart", rig.About(Down)[0].Title);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_announced_shutdown_of_the_cluster_outlasts_a_restart_of_the_watcher()
    {
        await using var rig = await StartAsync();
        var confirmed = rig
            .Main.Server.Services.GetRequiredService<PlannedAbsence>()
            .AnnounceAsync("shutdown of lab1", 15 * Minute, "lab1", Cancellation);
        await rig.WaitUntilAsync(() => confirmed.IsCompleted, "the confirmation");
        Assert.True(await confirmed);

        await rig.RestartMainAsync(async () =>
        {
            await rig.FaultAsync("node-off", "pve3");
            await rig.StopWatcherAsync();
            await rig.StartWatcherAsync();
            await rig.AdvanceAsync(13 * Minute);
            Assert.True(rig.WatcherHasAlert("node/pve3"));
            Assert.DoesNotContain(rig.Messages, message => message.IsFromWatcher);
            await rig.WaitUntilAsync(() => rig.About(Down).Count > 0, "the end of the announced time");
        });

        Assert.EndsWith("the planned shutdown of lab1", rig.About(Down)[0].Title, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_partition_costs_a_duplicate_and_the_problem_is_resolved_once()
    {
        await using var rig = await StartAsync();

        rig.IsPartitioned = true;
        await rig.WaitUntilAsync(() => rig.About(Down).Count > 0, "the supposed outage");
        await rig.FaultAsync("guest-crash", "102");
        await rig.WaitUntilAsync(
            () => rig.About(Db).DistinctBy(message => message.IsFromWatcher).Count() == 2,
            "both reports"
        );
        rig.IsPartitioned = false;
        await rig.WaitUntilAsync(() => IsResolved(rig, Down), "the end of the partition");
        await rig.StartVmAsync("pve2", 102);
        await rig.WaitUntilAsync(() => IsResolved(rig, Db) && !rig.WatcherHasAlert("guest/102"), "the recovery");
        await rig.AdvanceAsync(Minute);

        Assert.Equal(2, rig.About(Db).DistinctBy(message => message.Thread).Count());
        Assert.Single(rig.About(Db), message => message.IsResolved);
        Assert.Contains("It was not restarted.", rig.About(Down)[^1].Text, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_watcher_stands_in_while_Jarvis_answers_but_does_not_poll()
    {
        await using var rig = await StartAsync();

        await rig.Main.Server.Services.GetRequiredService<ClusterActivator>().StopPollingAsync(rig.Main.Clusters.Only!);
        await rig.FaultAsync("guest-crash", "102");
        await rig.WaitUntilAsync(() => rig.About(Db).Count > 0 && rig.About(Down).Count > 0, "the takeover");

        Assert.Equal($"{Down}: it cannot poll lab1", rig.About(Down)[0].Title);
        Assert.True(rig.About(Db)[0].IsFromWatcher);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_watcher_stands_in_while_Jarvis_answers_but_does_not_deliver()
    {
        await using var rig = await StartAsync();

        await rig.Main.Server.Services.GetRequiredService<OutboxDispatcher>().StopAsync(Cancellation);
        await rig.FaultAsync("guest-crash", "102");
        await rig.WaitUntilAsync(() => rig.About(Db).Count > 0 && rig.About(Down).Count > 0, "the takeover");

        Assert.Equal($"{Down}: it cannot deliver notifications", rig.About(Down)[0].Title);
        Assert.True(rig.About(Db)[0].IsFromWatcher);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_watcher_that_starts_during_an_outage_obeys_its_copy_of_the_maintenance_windows()
    {
        await using var rig = await StartAsync();
        await rig.SendAsync(HttpMethod.Post, "/api/monitor/windows", new { cluster = "lab1", target = "guest/104" });
        await rig.AdvanceAsync(Minute / 2);
        Assert.Single(await rig.Watcher.GetRequiredService<RemediationRuleStore>().GetWindowsAsync(Cancellation));

        await rig.CrashMainAsync(async () =>
        {
            await rig.StopWatcherAsync();
            await rig.StartWatcherAsync();
            await rig.WaitUntilAsync(() => rig.About(Down).Count > 0, "the outage");
            await rig.FaultAsync("guest-crash", "102");
            await rig.FaultAsync("guest-crash", "104");
            await rig.WaitUntilAsync(() => rig.About(Db).Count > 0, "the crash outside the window");
            await rig.AdvanceAsync(Minute);
        });

        Assert.Empty(rig.About(Ci));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Jarvis_reports_a_silent_watcher_until_it_returns_also_across_a_restart()
    {
        const string Silent = "The watcher pi has gone silent.";
        await using var rig = await StartAsync();

        await rig.StopWatcherAsync();
        await rig.AdvanceAsync(WatchProtocol.RestartAllowance - Minute);
        Assert.Empty(rig.About(Silent));
        await rig.WaitUntilAsync(() => rig.About(Silent).Count > 0, "the alert");
        await rig.RestartMainAsync(() => Task.CompletedTask);
        await rig.AdvanceAsync(Minute);
        Assert.False(IsResolved(rig, Silent));
        Assert.Equal(
            "silent",
            (await rig.SendAsync(HttpMethod.Get, "/api/watchers"))[0].GetProperty("state").GetString()
        );

        await rig.StartWatcherAsync();
        await rig.WaitUntilAsync(() => IsResolved(rig, Silent), "the watcher's return");
        Assert.Equal(
            "online",
            (await rig.SendAsync(HttpMethod.Get, "/api/watchers"))[0].GetProperty("state").GetString()
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_removed_watcher_deletes_its_secrets_and_sends_nothing()
    {
        await using var rig = await StartAsync();
        var channel = Assert.Single(await rig.Watcher.GetRequiredService<ChannelStore>().ReadAsync(Cancellation));
        Assert.NotEmpty(channel.GetSecrets());

        var id = (await rig.SendAsync(HttpMethod.Get, "/api/watchers"))[0].GetProperty("id").GetString();
        await rig.SendAsync(HttpMethod.Delete, $"/api/watchers/{id}");
        await rig.WaitUntilAsync(() => rig.Watcher.GetRequiredService<CheckInWorker>().IsRevoked, "the revocation");

        var db = rig.Watcher.GetRequiredService<AppDb>();
        Assert.Empty(
            await db.ReadAsync(connection => SecretRows.List(connection, ChannelStore.Kind.Document.Name), Cancellation)
        );
        Assert.Null(rig.Watcher.GetRequiredService<WatcherFiles>().ReadPairing());
        Assert.DoesNotContain(rig.Messages, message => message.IsFromWatcher);
    }

    private static bool IsResolved(WatcherRig rig, string title) => rig.About(title).Any(message => message.IsResolved);
}
