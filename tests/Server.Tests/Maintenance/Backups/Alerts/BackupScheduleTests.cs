using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Server.Tests.Maintenance.Backups;

/// <summary>Dates are in 2026, whose 1 June is a Monday.</summary>
public sealed class BackupScheduleTests
{
    [Theory]
    [InlineData("02:30", "1 2 3 4 5 6 7", "02:30")]
    [InlineData("*/30", "1 2 3 4 5 6 7", "00:00")]
    [InlineData("2,22:30", "1 2 3 4 5 6 7", "02:30")]
    [InlineData("mon..fri 7..18:00/15", "1 2 3 4 5", "07:00")]
    [InlineData("Fri..Mon", "1 5 6 7", "00:00")]
    [InlineData("sat *-1..7 15:00", "6", "15:00")]
    [InlineData("*-*-*/3 21:00:30 UTC", "1 4 7", "21:00")]
    [InlineData("2026-06-02 01:15", "2", "01:15")]
    [InlineData("sun01:00", "7", "01:00")]
    [InlineData("Tuesday*-*-2\t4:05UTC", "2", "04:05")]
    [InlineData("monthly", "1", "00:00")]
    [InlineData("weekly UTC", "1", "00:00")]
    [InlineData("quarterly", "", "00:00")]
    public void A_schedule_gives_its_days_and_first_run(string text, string days, string firstRun)
    {
        var schedule = CalendarEvent.Parse(text)!;

        Assert.Equal(days, string.Join(' ', Enumerable.Range(1, 7).Where(day => schedule.RunsOn(new(2026, 6, day)))));
        Assert.Equal(firstRun, schedule.FirstRun.ToString("HH:mm", CultureInfo.InvariantCulture));
    }

    [Theory]
    [InlineData("")]
    [InlineData("UTC")]
    [InlineData("someday")]
    [InlineData("25:00")]
    [InlineData("tues 21:00")]
    [InlineData("21:00 sun")]
    [InlineData("2:00:99")]
    [InlineData("2:00:")]
    [InlineData("mon tue")]
    [InlineData("mon, 1:00")]
    [InlineData("1:00 2:00")]
    [InlineData("2:00 *-1")]
    [InlineData("*,5:00")]
    [InlineData("9..3:00")]
    [InlineData("*-13-01")]
    [InlineData("1/2147483647")]
    public void An_invalid_schedule_is_rejected(string text) => Assert.Null(CalendarEvent.Parse(text));

    [Fact]
    public void A_job_selects_guests_like_vzdump()
    {
        GuestView[] guests =
        [
            TrackerHarness.CreateGuest(101),
            TrackerHarness.CreateGuest(102) with
            {
                Pool = "prod",
            },
            TrackerHarness.CreateGuest(103, "pve2"),
        ];
        var job = new BackupJob { Id = "job", Schedule = "daily" };
        string Covered(BackupJob source) =>
            string.Join(' ', guests.Where(ScheduledBackup.From(source)!.Covers).Select(guest => guest.Vmid));

        Assert.Equal("", Covered(job));
        Assert.Equal("101 103", Covered(job with { VmId = "101,103" }));
        Assert.Equal("101 102 103", Covered(job with { All = true }));
        Assert.Equal("102 103", Covered(job with { Exclude = "101" }));
        Assert.Equal("102", Covered(job with { Pool = "prod", VmId = "101" }));
        Assert.Equal("103", Covered(job with { All = true, Node = "pve2" }));
    }

    [Fact]
    public void A_legacy_job_is_read_from_its_weekdays_and_start_time()
    {
        var job = new BackupJob
        {
            Id = "job",
            Dow = "mon,sat",
            StartTime = "03:00",
        };

        Assert.Equal("mon,sat 03:00", ScheduledBackup.From(job)!.ScheduleText);
        Assert.Null(ScheduledBackup.From(job with { DumpDir = "/mnt/backup" }));
    }

    [Theory]
    [InlineData("02:30", 0, "06-01 02:31", "06-03 02:00", null)]
    [InlineData("02:30", 0, "06-01 02:31", "06-03 03:00", AlertSeverity.Warning)]
    [InlineData("02:30", 0, "06-01 02:31", "06-08 03:00", AlertSeverity.Critical)]
    [InlineData("mon..fri 21:00", 0, "06-05 21:01", "06-09 20:00", null)]
    [InlineData("mon..fri 21:00", 0, "06-05 21:01", "06-09 22:00", AlertSeverity.Warning)]
    [InlineData("mon..fri 21:00", -7, "06-06 04:01", "06-10 03:00", null)]
    [InlineData("mon..fri 21:00", -7, "06-06 04:01", "06-10 05:00", AlertSeverity.Warning)]
    [InlineData("sun 01:00", 2, "06-06 23:01", "06-20 22:00", null)]
    [InlineData("sun 01:00", 2, "06-06 23:01", "06-21 00:00", AlertSeverity.Warning)]
    [InlineData("monthly", 0, "06-01 00:01", "07-31 12:00", null)]
    [InlineData("*/6:00", 0, "06-01 00:01", "06-01 11:00", null)]
    [InlineData("*/6:00", 0, "06-01 00:01", "06-01 13:00", AlertSeverity.Warning)]
    [InlineData("hourly", 0, "06-01 00:01", "06-01 05:00", null)]
    [InlineData("hourly", 0, "06-01 00:01", "06-01 22:00", AlertSeverity.Critical)]
    [InlineData("8..18:00", 0, "06-01 18:01", "06-02 07:59", null)]
    public void A_single_backup_is_overdue_after_two_missed_runs(
        string schedule,
        int utcOffset,
        string last,
        string now,
        AlertSeverity? expected
    )
    {
        var job = CreateJob(schedule) with { UtcOffset = TimeSpan.FromHours(utcOffset) };

        Assert.Equal(expected, Check([job], now, last)?.Severity);
    }

    [Fact]
    public void Jobs_override_the_inferred_schedule_and_add_up()
    {
        string[] nightly = ["06-01 01:01", "05-31 01:01", "05-30 01:01"];

        Assert.NotNull(Check([], "06-05 12:00", nightly));
        Assert.Null(Check([CreateJob("tue 01:00")], "06-05 12:00", nightly));
        Assert.NotNull(Check([CreateJob("tue 01:00"), CreateJob("thu 01:00")], "06-05 12:00", nightly));
    }

    [Fact]
    public void A_disabled_or_expired_job_delays_the_alert_to_thirty_days()
    {
        ScheduledBackup[] jobs = [CreateJob("01:00") with { Enabled = false }, CreateJob("2026-06-01 01:00")];

        Assert.All(jobs, job =>
        {
            Assert.Null(Check([job], "06-30 12:00", "06-01 01:01", "05-31 01:01"));
            var alert = Check([job], "07-01 12:00", "06-01 01:01", "05-31 01:01")!;
            Assert.Equal(AlertSeverity.Warning, alert.Severity);
            Assert.Equal(
                "The last backup of guest-101 (101) is 30 days old, and no active backup job covers it.",
                alert.Summary
            );
        });
    }

    [Fact]
    public async Task The_jobs_are_read_from_Proxmox_and_kept_while_they_cannot_be_read()
    {
        await using var lab = await CheckHarness.StartAsync();
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "102"), ("ages", "3"));
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "103"), ("ages", "4,5,6"));
        await lab.FaultAsync("backups-stored", "nfs", ("vmid", "104"), ("ages", "4,5,6"));
        await lab.Tools.PostToProxmoxAsync(
            "/cluster/backup",
            ("vmid", "103"),
            ("storage", "nfs"),
            ("schedule", "monthly")
        );

        var alerts = await lab.RunBackgroundAsync();

        Assert.Equal(
            [
                (AlertKinds.BackupOverdue, "storage/nfs"),
                (AlertKinds.BackupOverdue, "guest/102"),
                (AlertKinds.BackupOverdue, "guest/104"),
            ],
            alerts.Select(c => c.Key)
        );
        Assert.StartsWith("02:30, next run 2026-06-02", alerts[1].Evidence[1].Value, StringComparison.Ordinal);

        await lab.FaultAsync("errors", "*", ("path", "/cluster/backup"));
        await lab.AdvanceAsync(TimeSpan.FromMinutes(2));

        Assert.Equal(alerts.Select(c => c.Key), (await lab.RunBackgroundAsync()).Select(c => c.Key));
        Assert.Equal("backup jobs", Assert.Single(lab.Unchecked).Check);
    }

    private static ScheduledBackup CreateJob(string schedule) =>
        ScheduledBackup.From(new() { Id = "job", Schedule = schedule })!;

    private static AlertCondition? Check(IReadOnlyList<ScheduledBackup> jobs, string now, params string[] backups) =>
        BackupAgeCheck.Check(
            TrackerHarness.CreateGuest(101),
            [.. backups.Select(Parse)],
            jobs,
            Parse(now),
            Measure.BackupAge.DefaultThreshold
        );

    private static DateTimeOffset Parse(string time) =>
        DateTimeOffset.Parse($"2026-{time}Z", CultureInfo.InvariantCulture);
}
