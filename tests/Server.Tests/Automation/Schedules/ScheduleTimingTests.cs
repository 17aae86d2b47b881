using System.Globalization;
using Jarvis.Automation.Schedules;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Automation.Schedules;

public sealed class ScheduleTimingTests
{
    private static readonly TimeZoneInfo Berlin = TimeZones.Parse("Europe/Berlin");
    private static readonly DateTimeOffset Now = At("2027-01-06 12:00");

    [Theory]
    // 02:30 does not exist on 28 March, and exists twice on 31 October.
    [InlineData("2027-03-27 00:00", "2027-03-27 01:30", "2027-03-28 01:00", "2027-03-29 00:30")]
    [InlineData("2027-10-30 00:00", "2027-10-30 00:30", "2027-10-31 00:30", "2027-11-01 01:30")]
    public void A_daily_schedule_runs_once_on_the_day_of_a_clock_change(
        string from,
        string first,
        string second,
        string third
    )
    {
        var timing = ScheduleReader.Read("30 2 * * *", Berlin, Now);
        var next = timing.GetNext(At(from));
        List<DateTimeOffset> runs = [];
        for (var now = At(from); now < At(from).AddDays(3); now = now.AddMinutes(1))
        {
            if (next <= now)
            {
                var due = DueRuns.Find(timing, next.Value, now);
                Assert.Equal(0, due.Missed);
                runs.Add(due.RunAt!.Value);
                next = due.Next;
            }
        }

        Assert.Equal([At(first), At(second), At(third)], runs);
    }

    [Theory]
    [InlineData("2027-01-07 01:09", "2027-01-07 01:00", 0)]
    [InlineData("2027-01-07 01:11", null, 1)]
    [InlineData("2027-01-09 01:05", "2027-01-09 01:00", 2)]
    [InlineData("2040-01-01 12:00", null, DueRuns.MaxMissedCount)]
    public void After_downtime_only_a_recent_run_starts(string now, string? runAt, int missed)
    {
        var due = DueRuns.Find(ScheduleReader.Read("0 2 * * *", Berlin, Now), At("2027-01-07 01:00"), At(now));

        Assert.Equal(runAt is null ? null : At(runAt), due.RunAt);
        Assert.Equal(missed, due.Missed);
        Assert.True(due.Next > At(now));
    }

    [Theory]
    [InlineData("3:00", "2027-01-07T02:00:00Z")]
    [InlineData("22:30", "2027-01-06T21:30:00Z")]
    [InlineData("tomorrow 22:30", "2027-01-07T21:30:00Z")]
    [InlineData("wednesday 03:00", "2027-01-13T02:00:00Z")]
    [InlineData("2027-03-28T02:30", "2027-03-28T01:00:00Z")]
    [InlineData("2027-10-31T02:30", "2027-10-31T00:30:00Z")]
    [InlineData("2027-02-01T03:00:00Z", "2027-02-01T03:00:00Z")]
    [InlineData("2027-02-01T03:00-05:00", "2027-02-01T08:00:00Z")]
    public void A_single_time_is_resolved_in_the_time_zone(string text, string expected)
    {
        var timing = ScheduleReader.Read(text, Berlin, Now);

        Assert.Equal(expected, timing.Text);
        Assert.Single(timing.GetRunsAfter(Now));
    }

    [Theory]
    [InlineData(" ")]
    [InlineData("sometimes")]
    [InlineData("* * * * * *")]
    [InlineData("@every_second")]
    [InlineData("H 2 * * *")]
    [InlineData("25:00")]
    [InlineData("0001-01-01T00:00")]
    public void An_invalid_schedule_is_refused(string text) =>
        Assert.Throws<FormatException>(() => ScheduleReader.Read(text, Berlin, Now));

    [Theory]
    [InlineData("2027-01-09 21:59", false)]
    [InlineData("2027-01-09 22:00", true)]
    [InlineData("2027-01-10 01:59", true)]
    [InlineData("2027-01-10 02:00", false)]
    [InlineData("2027-07-10 21:00", true)]
    public void A_recurring_maintenance_window_follows_local_time(string at, bool expected)
    {
        var window = new MaintenanceWindow
        {
            Id = "w",
            Cluster = "lab",
            Target = "node/pve1",
            From = Now,
            By = "admin",
            Repeat = new("0 23 * * 6", "Europe/Berlin", 240),
        };

        Assert.Equal(expected, window.Covers("lab", "guest/101", "pve1", At(at)));
    }

    [Theory]
    [InlineData("0 0 31 2 *", "UTC", 60)]
    [InlineData("0 2 * *", "UTC", 60)]
    [InlineData("0 2 * * *", "../etc/passwd", 60)]
    [InlineData("0 2 * * *", "UTC", 0)]
    public void An_invalid_recurrence_is_refused(string schedule, string zone, int minutes) =>
        Assert.Throws<FormatException>(() => new MaintenanceRepeat(schedule, zone, minutes).Read(Now));

    private static DateTimeOffset At(string utc) =>
        DateTimeOffset.Parse(utc, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal);
}
