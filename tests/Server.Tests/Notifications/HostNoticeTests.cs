using Jarvis.Server.Events;

namespace Jarvis.Server.Tests.Notifications;

/// <summary>What is told of the hosts behind the nodes.</summary>
public sealed class HostNoticeTests
{
    [Fact]
    public async Task Another_host_key_is_told_of_at_any_hour_and_an_accepted_one_is_not()
    {
        await using var hook = await Ear.StartAsync();
        await using var desk = await Desk.StartAsync(now: new(2026, 6, 1, 23, 0, 0, TimeSpan.Zero));
        await desk.HookAsync(hook.Address);
        await desk.SetAsync(
            new
            {
                timeZone = "UTC",
                groupSeconds = 0,
                routes = new[]
                {
                    new
                    {
                        name = "night",
                        quietFrom = "22:00:00",
                        quietTo = "07:00:00",
                    },
                },
            }
        );

        await desk.HappenAsync(
            "ssh.host-key-accepted",
            severity: Severity.Warning,
            summary: "admin accepted a key",
            target: "node/pve1"
        );
        await desk.HappenAsync(
            "ssh.host-key-changed",
            severity: Severity.Critical,
            summary: "pve1 shows another key",
            target: "node/pve1"
        );
        await desk.UntilAsync(() => hook.All.Count > 0);
        await desk.PassAsync(TimeSpan.FromMinutes(2));

        Assert.Equal("pve1 shows another key", $"{Assert.Single(hook.All).Body!["title"]}");
    }
}
