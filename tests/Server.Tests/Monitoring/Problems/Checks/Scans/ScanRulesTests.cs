using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class ScanRulesTests
{
    private static readonly DateTimeOffset Now = AuditFixture.Now;

    [Theory]
    [InlineData(8, true)]
    [InlineData(7, false)]
    public void A_single_backup_is_too_old_after_a_week(int ageDays, bool fires) =>
        Assert.Equal(fires, BackupAgeCheck.DescribeMissingBackups("web", [Now.AddDays(-ageDays)], Now) is not null);

    [Theory]
    [InlineData(3, true)]
    [InlineData(2, false)]
    public void Three_crashes_in_a_week_are_frequent(int crashes, bool fires) =>
        Assert.Equal(fires, ScanRules.CrashesOften(crashes));

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 2)]
    [InlineData(9, 6)]
    public void Updates_are_counted_and_the_first_five_are_named(int packages, int evidence) =>
        Assert.Equal(evidence, ScanRules.DescribeUpdates([.. Enumerable.Repeat("openssl", packages)]).Count);

    [Theory]
    [InlineData(11, true)]
    [InlineData(-11, true)]
    [InlineData(10, false)]
    public void A_clock_may_be_off_by_ten_seconds(int seconds, bool fires) =>
        Assert.Equal(fires, ScanRules.IsClockWrong(new(TimeSpan.FromSeconds(seconds))));

    [Theory]
    [InlineData(900, true)]
    [InlineData(910, false)]
    public void A_storage_fills_soon_if_it_lasts_at_most_ninety_days(long free, bool fires) =>
        Assert.Equal(fires, ScanRules.FillsSoon(new(PerDay: 10, RSquared: 1, Days: 14), free));

    [Theory]
    [InlineData(999, "images", true)]
    [InlineData(100, "images", false)]
    [InlineData(999, "backup", false)]
    public void A_disk_without_a_guest_is_orphaned(int vmid, string content, bool fires)
    {
        var volume = new StorageVolume
        {
            VolId = "local-lvm:disk",
            VmId = vmid,
            Content = content,
        };

        Assert.Equal(fires, OrphanedDisks.Select([volume], new(1, AuditFixture.Create().View)).Count > 0);
    }

    [Theory]
    [InlineData(31, true)]
    [InlineData(30, false)]
    public void A_snapshot_is_old_after_thirty_days(int ageDays, bool fires) =>
        Assert.Equal(fires, ScanRules.FindOldSnapshots([new("before", Now.AddDays(-ageDays))], Now).Count > 0);

    [Theory]
    [InlineData(2, 8, true)]
    [InlineData(3, 8, false)]
    [InlineData(0.1, 2, false)]
    [InlineData(0, 8, false)]
    public void A_large_guest_that_uses_little_memory_is_oversized(double peakGib, long assignedGib, bool fires) =>
        Assert.Equal(fires, ScanRules.IsOversized(peakGib * (1L << 30), assignedGib << 30));

    [Theory]
    [InlineData(0.86, true)]
    [InlineData(0.85, false)]
    public void A_guest_with_constantly_high_CPU_usage_is_starved(double average, bool fires) =>
        Assert.Equal(fires, ScanRules.IsStarved(average));
}
