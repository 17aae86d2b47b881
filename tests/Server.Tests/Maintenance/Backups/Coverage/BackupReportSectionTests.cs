using Jarvis.Maintenance.Backups;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class BackupReportSectionTests
{
    [Fact]
    public void Unknown_and_ignored_guests_are_neither_protected_nor_unprotected()
    {
        var backups = BackupReportSection.Summarize(
            [
                ("a", BackupProtection.Ok),
                ("b", BackupProtection.Overdue),
                ("c", BackupProtection.Unknown),
                ("d", BackupProtection.Ignored),
            ],
            0,
            0
        );

        Assert.Equal(
            "No backup task was found for this period. Guests with a good, recent backup: 1 of 3. The backups of 1 guest are unknown.",
            backups.Summary
        );
        Assert.Null(backups.Succeeded);
        Assert.Equal(["b"], backups.Unprotected);
        Assert.Equal((1, 1), (backups.ProtectedGuests, backups.UnknownGuests));
    }

    [Fact]
    public async Task The_report_counts_a_failed_backup_and_names_the_guests_without_one()
    {
        await using var rig = await RemediationRig.StartAsync(level: 1);
        await rig.FaultAsync("backup-fail", "104");
        await rig.Tools.PostToProxmoxAsync("/nodes/pve3/vzdump", ("vmid", "104"), ("storage", "nfs"));
        await rig.WaitUntilAsync(() => rig.Alerts.Active.Any(a => a.Kind is AlertKinds.BackupFailed), "the alert", 5);

        var report = (await rig.Tools.ReadAsync("get_weekly_report")).GetProperty("clusters")[0];
        var backups = report.GetProperty("backups");

        Assert.Equal(1, backups.GetProperty("failed").GetInt32());
        Assert.Equal(
            1,
            report.GetProperty("days").EnumerateArray().Sum(day => day.GetProperty("backupsFailed").GetInt32())
        );
        var unprotected = backups.GetProperty("unprotected").EnumerateArray().Select(name => name.GetString()).ToList();
        Assert.Contains("ci (104)", unprotected);
        Assert.DoesNotContain("web (100)", unprotected);
    }
}
