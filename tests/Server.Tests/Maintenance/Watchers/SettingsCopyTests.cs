using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Watchers;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class SettingsCopyTests
{
    [Fact]
    public async Task Quiet_hours_without_a_time_zone_use_that_of_the_main_instance()
    {
        await using var rig = await WatcherRig.StartAsync();

        var copy = await rig
            .Watcher.GetRequiredService<ChannelStore>()
            .ReadSettingsAsync(TestContext.Current.CancellationToken);

        Assert.Equal(TimeZoneInfo.Local.Id, copy.TimeZone);
    }

    [Fact]
    public async Task The_watcher_keeps_polling_a_cluster_whose_connection_settings_Jarvis_has_lost()
    {
        await using var rig = await WatcherRig.StartAsync();
        var cluster = rig.Main.Clusters.Only!;

        await rig.Main.Server.Services.GetRequiredService<ClusterActivator>().StopPollingAsync(cluster);
        rig.Main.Server.Services.GetRequiredService<ClusterClients>().Close(cluster);
        await rig.WaitUntilAsync(() => rig.About(WatcherRig.Down).Count > 0, "the takeover");

        Assert.Equal($"{WatcherRig.Down}: it cannot poll lab1", rig.About(WatcherRig.Down)[0].Title);
    }
}
