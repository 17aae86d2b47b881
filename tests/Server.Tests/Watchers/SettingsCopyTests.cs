using Jarvis.Server.Notifications.Channels;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Watchers;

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
}
