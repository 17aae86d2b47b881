using Jarvis.Platform.Events;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>Notifications about the SSH host keys of nodes.</summary>
public sealed class HostKeyNotificationTests
{
    [Fact]
    public async Task A_changed_host_key_is_sent_during_quiet_hours_and_an_accepted_key_is_not_sent()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync(now: new(2026, 6, 1, 23, 0, 0, TimeSpan.Zero));
        await rig.AddWebhookChannelAsync(hook.Address);
        await rig.SaveSettingsAsync(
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

        await rig.PostEventAsync(
            "ssh.host-key-accepted",
            severity: Severity.Warning,
            summary: "admin accepted a key",
            target: "node/pve1"
        );
        await rig.PostEventAsync(
            "ssh.host-key-changed",
            severity: Severity.Critical,
            summary: "pve1 shows another key",
            target: "node/pve1"
        );
        await rig.WaitUntilAsync(() => hook.Requests.Count > 0);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2));

        Assert.Equal("pve1 shows another key", $"{Assert.Single(hook.Requests).Body!["title"]}");
    }
}
