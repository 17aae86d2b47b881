using System.Net;
using Jarvis.Assistant.Chat;
using Jarvis.Automation.Schedules;
using Jarvis.Monitoring.Reports;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Notifications;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Automation.Schedules;

/// <summary>The server's clock is wrong for a while, and is then corrected. The real time starts at 12:00 UTC.</summary>
[WithWorkers(WorkerGroups.Notifications | WorkerGroups.Assistant | WorkerGroups.Automation)]
public sealed class ClockJumpTests
{
    private const string Snapshot = "create_snapshot";
    private static readonly TimeSpan Year = TimeSpan.FromDays(365);
    private static readonly object Guest = new { guest = 104 };

    private readonly SkewedClock _clock = new();

    [Theory]
    [InlineData(365 * 24 * 60 + 12)]
    [InlineData(-365 * 24 * 60 + 12)]
    public async Task A_schedule_runs_on_time_after_a_jump(int minutes)
    {
        await using var rig = await StartAsync();
        await rig.ScheduleAsync(Snapshot, Guest, "*/15 * * * *");
        var due = (await GetScheduleAsync(rig)).NextRunAt;

        await SkewAsync(rig, TimeSpan.FromMinutes(minutes));
        await SkewAsync(rig, TimeSpan.Zero);

        Assert.Equal(due, (await GetScheduleAsync(rig)).NextRunAt);
        await rig.JumpToAsync(due!.Value);
        var runs = await rig.AdvanceUntilAsync(runs => runs is [.., { Status: ScheduleRunStatus.Succeeded }]);
        Assert.Equal(due, runs[^1].DueAt);
        Assert.True(minutes > 0 || runs.Count == 1, ScheduleTestSupport.Describe(runs));
    }

    [Fact]
    public async Task A_schedule_that_was_created_on_a_clock_ahead_is_corrected_also_after_a_restart()
    {
        await using var rig = await StartAsync();
        await SkewAsync(rig, TimeSpan.FromHours(2));
        await SignInAsync(rig);
        await rig.ScheduleAsync(Snapshot, Guest, "*/15 * * * *");

        await rig.Cluster.RestartAsync(() =>
        {
            _clock.Skew = TimeSpan.Zero;
            return Task.CompletedTask;
        });
        await SkewAsync(rig, TimeSpan.Zero);

        Assert.Equal("12:15", $"{(await GetScheduleAsync(rig)).NextRunAt:HH:mm}");
    }

    [Fact]
    public async Task A_single_run_that_a_wrong_clock_has_skipped_is_due_again()
    {
        await using var rig = await StartAsync();
        await rig.ScheduleAsync(Snapshot, Guest, rig.InSeconds(3600));
        var due = (await GetScheduleAsync(rig)).NextRunAt;

        await SkewAsync(rig, Year);
        Assert.Null((await GetScheduleAsync(rig)).NextRunAt);
        await SkewAsync(rig, TimeSpan.Zero);

        Assert.Equal(due, (await GetScheduleAsync(rig)).NextRunAt);
    }

    [Fact]
    public async Task Setting_the_clock_back_does_not_repeat_the_last_run()
    {
        await using var rig = await StartAsync();
        await rig.ScheduleAsync(Snapshot, Guest, "1 12 * * *");
        var run = Assert.Single(await rig.FinishRunsAsync(1));

        await SkewAsync(rig, TimeSpan.FromHours(-2));

        Assert.Equal(run.DueAt.AddDays(1), (await GetScheduleAsync(rig)).NextRunAt);
    }

    [Fact]
    public async Task Reminders_and_standing_requests_outlast_a_short_jump()
    {
        await using var rig = await StartAsync();
        await rig.ReadAsync("set_reminder", new { text = "Change the tape", at = rig.InSeconds(3600) });
        await rig.ReadAsync("set_standing_request", new { condition = "down", guest = 103 });

        await SkewAsync(rig, Year, minutes: 3);
        await SkewAsync(rig, TimeSpan.Zero, minutes: 2);

        Assert.Empty(await ListDueRemindersAsync());
        Assert.Equal(2, (await ListRequestsAsync(rig)).Count);

        // A time that lasts is the right one.
        await SkewAsync(rig, TimeSpan.FromHours(2), minutes: 7);
        Assert.Single(await ListDueRemindersAsync());

        async Task<IEnumerable<EventRow>> ListDueRemindersAsync() =>
            await rig
                .Cluster.Server.Services.GetRequiredService<EventLog>()
                .ReadAfterAsync(0, "reminder.due", 10, ToolRig.Cancellation);
    }

    [Fact]
    public async Task A_scheduled_report_returns_to_the_present()
    {
        await using var rig = await StartAsync();
        await SkewAsync(rig, TimeSpan.FromDays(30));
        await SignInAsync(rig);
        await rig.ReadAsync("set_scheduled_report", Report("0 14 * * *"));

        await SkewAsync(rig, TimeSpan.Zero, minutes: 2);

        Assert.Equal(
            new(2026, 6, 1, 14, 0, 0, TimeSpan.Zero),
            Assert.Single(await ListRequestsAsync(rig)).NextRunAt!.Value
        );
    }

    [Theory]
    [InlineData("0 9 * * *; 1 9 1 5 *", "UTC", false)]
    [InlineData("30 * * * *", "Europe/Berlin", true)]
    public async Task The_hourly_limit_of_reports_covers_the_whole_year(string schedule, string zone, bool isAccepted)
    {
        await using var rig = await StartAsync();

        var (status, answer) = await rig.CallAsync("set_scheduled_report", Report(schedule, zone));

        Assert.Equal(isAccepted, status is HttpStatusCode.OK);
        Assert.Equal(isAccepted, !answer.ToString().Contains("at most once an hour", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_notification_that_was_queued_on_a_clock_ahead_is_delivered_and_repeated()
    {
        await using var phone = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync(configure: _clock.Install);
        await rig.AddWebhookChannelAsync(phone.Address);
        phone.Respond = _ => (503, "{}");
        _clock.Skew = Year;
        await rig.PostIncidentEventAsync("Open");
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2));

        (_clock.Skew, phone.Respond) = (TimeSpan.Zero, _ => (200, "{}"));
        await rig.AdvanceAsync(TimeSpan.FromMinutes(3));

        Assert.Equal(["sent"], await rig.GetDeliveryStatesAsync());
        await rig.Server.Time.StepAsync(TimeSpan.FromHours(4));
        await rig.AdvanceAsync(TimeSpan.FromMinutes(3));
        Assert.Contains("Still open", $"{phone.Requests[^1].Body!["title"]}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_digest_from_the_future_does_not_stand_for_that_of_today()
    {
        await using var rig = await StartAsync();
        var services = rig.Cluster.Server.Services;

        foreach (var skew in new[] { Year, TimeSpan.Zero, TimeSpan.Zero })
        {
            _clock.Skew = skew;
            await services
                .GetRequiredService<DailyDigest>()
                .CreateIfDueAsync(new(11, 0), TimeZoneInfo.Utc, ToolRig.Cancellation);
        }

        var digests = await services
            .GetRequiredService<EventLog>()
            .ReadAfterAsync(0, "digest.ready", 10, ToolRig.Cancellation);
        Assert.Equal([2027, 2026], digests.Select(digest => digest.At.Year));
    }

    [Theory]
    [InlineData(-1, false)]
    [InlineData(30, true)]
    [InlineData(7200, false)]
    public void A_wait_of_a_minute_cannot_end_in_two_hours(int seconds, bool isWaiting)
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(56);

        Assert.Equal(isWaiting, WallClock.IsWaiting(now.AddSeconds(seconds), now, TimeSpan.FromMinutes(1)));
    }

    [Fact]
    public void Periodic_work_is_due_if_its_last_run_is_in_the_future() =>
        Assert.True(TickSchedule.IsDue(-Year, TimeSpan.FromDays(1), TimeSpan.FromHours(1)));

    private static object Report(string schedule, string zone = "UTC") =>
        new
        {
            question = "how is db",
            schedule,
            time_zone = zone,
        };

    private static async Task SignInAsync(ToolRig rig) => rig.Cluster.Signed = await rig.Cluster.Server.SignInAsync();

    private static async Task<StoredSchedule> GetScheduleAsync(ToolRig rig) =>
        Assert.Single(await rig.GetStore().ListAsync(ToolRig.Cancellation));

    private static Task<List<StandingRequest>> ListRequestsAsync(ToolRig rig) =>
        rig.Cluster.Server.Services.GetRequiredService<StandingRequestStore>().ListAsync(ToolRig.Cancellation);

    private async Task<ToolRig> StartAsync() =>
        new()
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [("Auth:AccessMinutes", "60")],
                builder => _clock.Install(builder),
                workers: WorkerGroups.Incidents
            ),
        };

    private async Task SkewAsync(ToolRig rig, TimeSpan skew, double minutes = 0.5)
    {
        await rig.Cluster.Server.Time.WaitUntilIdleAsync();
        _clock.Skew = skew;
        await rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromMinutes(minutes), TimeSpan.FromSeconds(10));
    }
}
