using System.Globalization;
using Jarvis.Maintenance.Backups;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class BackupRetentionTests
{
    [Theory]
    [InlineData("keep-last=1", "keep-last=10,keep-monthly=12", 2, false)]
    [InlineData("keep-last=10,keep-monthly=12", "keep-last=1", 2, true)]
    [InlineData("keep-daily=7,keep-weekly=4", "keep-weekly=4,keep-daily=7", 2, true)]
    [InlineData("keep-daily=40", "keep-daily=7,keep-weekly=4", 2, true)]
    [InlineData("keep-yearly=5", "keep-daily=7", 1, false)]
    [InlineData("keep-last=7", "keep-daily=7", 1, true)]
    [InlineData("keep-last=7", "keep-daily=7", 2, false)]
    [InlineData("keep-daily=7", "keep-hourly=24", 24, false)]
    [InlineData("keep-daily=7,keep-monthly=12", "keep-last=1,keep-monthly=12", 2, true)]
    [InlineData("keep-all=1", "keep-yearly=9", 1, true)]
    [InlineData("keep-yearly=9", "keep-all=1", 1, false)]
    public void A_retention_preserves_another_only_if_it_is_as_dense_and_as_long(
        string own,
        string other,
        double backupsPerDay,
        bool expected
    ) => Assert.Equal(expected, new BackupRetention(own).Preserves(new(other), backupsPerDay));

    [Theory]
    [InlineData("02:30", 1)]
    [InlineData("sun 01:00", 0.14)]
    [InlineData("0/6:00", 4)]
    [InlineData("mon..fri 21:00", 0.71)]
    public void The_runs_of_a_job_are_counted_by_its_schedule(string schedule, double expected)
    {
        Pruner job = new("this job", "nfs", null, []) { Schedule = CalendarEvent.Parse(schedule) };

        Assert.Equal(expected, job.GetRunsPerDay(), 2);
    }

    [Theory]
    [InlineData("nfs:backup/vzdump-qemu-100-2026_06_03-02_30_00.vma.zst", false)]
    [InlineData("nfs:backup/vzdump-lxc-101-2026_06_03-02_30_00.tar", false)]
    [InlineData("pbs:backup/vm/100/2026-06-03T02:30:00Z", false)]
    [InlineData("nfs:backup/vzdump-qemu-100-2026_06_03-02_30_00-keep.vma.zst", true)]
    [InlineData("nfs:backup/vzdump-qemu-100-before-upgrade.vma", true)]
    public void An_archive_that_a_user_has_renamed_is_recognized(string volume, bool expected) =>
        Assert.Equal(expected, BackupRetention.IsRenamed(new() { VolId = volume }));

    [Fact]
    public void A_day_in_summer_follows_summer_time_also_when_it_is_pruned_in_winter()
    {
        // In Berlin, these are 23:30 and 00:30 in summer, but would be on one day in winter.
        StorageVolume[] backups = [CreateBackup("07-01T21:30"), CreateBackup("07-01T22:30")];
        var now = CreateBackup("12-01T12:00").CTime!.Value;
        NodeTime clock = new()
        {
            Time = now,
            LocalTime = now + 3600,
            TimeZone = "Europe/Berlin",
        };

        Assert.Empty(new BackupRetention("keep-daily=3").SelectPruned(backups, clock));
        Assert.Equal([backups[0]], new BackupRetention("keep-daily=2").SelectPruned(backups, clock));
        Assert.Empty(new BackupRetention("keep-daily=2").SelectPruned(backups, clock, countsNewBackup: false));
    }

    private static StorageVolume CreateBackup(string time) =>
        new()
        {
            VolId = time,
            CTime = DateTimeOffset.Parse($"2026-{time}Z", CultureInfo.InvariantCulture).ToUnixTimeSeconds(),
        };
}
