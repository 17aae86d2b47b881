using Jarvis.Server.Backups.SelfBackups;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Tests.Clusters;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Backups.SelfBackups;

public sealed class BackupTimerMonitorTests
{
    [Fact]
    public async Task An_enabled_timer_without_a_success_for_two_days_raises_an_alert()
    {
        using var folder = new TestFolder();
        var timer = new BackupTimer(folder.File("link"), folder.File("stamp"));
        await using var rig = await ClusterRig.StartAsync([1], [], builder => builder.Services.AddSingleton(timer));
        var alerts = rig.Server.Services.GetRequiredService<AlertStore>();

        Touch(timer.Link!, hoursAgo: 100);
        Assert.False(await IsRaisedAfterAsync(minutes: 25), "systemd may still make up for a missed run.");
        Assert.True(await IsRaisedAfterAsync(minutes: 10), "The timer has never succeeded.");

        Touch(timer.Stamp, hoursAgo: 47);
        Assert.False(await IsRaisedAfterAsync(minutes: 5), "One failed run is tolerated.");

        Touch(timer.Stamp, hoursAgo: 48);
        Assert.True(await IsRaisedAfterAsync(minutes: 5), "Two runs have failed.");

        File.Delete(timer.Link!);
        Assert.False(await IsRaisedAfterAsync(minutes: 5), "The timer is off.");

        Touch(timer.Link!, hoursAgo: 0);
        Assert.False(await IsRaisedAfterAsync(minutes: 5), "The timer has not run since it was enabled.");

        void Touch(string file, int hoursAgo)
        {
            File.WriteAllText(file, "");
            File.SetLastWriteTimeUtc(file, rig.Server.Time.GetUtcNow().AddHours(-hoursAgo).UtcDateTime);
        }

        async Task<bool> IsRaisedAfterAsync(int minutes)
        {
            await rig.Server.Time.RunForAsync(TimeSpan.FromMinutes(minutes), TimeSpan.FromMinutes(1));
            return alerts.Active.Any(alert => alert.Kind == BackupTimerMonitor.Kind);
        }
    }

    [Fact]
    public void A_timer_counts_as_enabled_from_the_time_of_its_link()
    {
        using var folder = new TestFolder();
        var installedAt = new DateTime(2020, 1, 1, 0, 0, 0, DateTimeKind.Utc);
        File.WriteAllText(folder.File("unit"), "");
        File.SetLastWriteTimeUtc(folder.File("unit"), installedAt);
        File.CreateSymbolicLink(folder.File("link"), folder.File("unit"));

        Assert.True(new BackupTimer(folder.File("link"), folder.File("stamp")).EnabledAt > installedAt);
    }
}
