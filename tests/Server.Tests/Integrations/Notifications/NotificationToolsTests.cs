using System.Text.Json;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Notifications;

[WithWorkers(WorkerGroups.Notifications)]
public sealed class NotificationToolsTests
{
    [Fact]
    [CoversTools("notify")]
    public async Task Notifications_are_sent_only_through_configured_channels()
    {
        await using var working = await FakeWebhookServer.StartAsync();
        await using var broken = await FakeWebhookServer.StartAsync();
        broken.Respond = _ => (500, "{}");
        await using var rig = await ToolRig.StartAsync();
        Assert.Contains(
            "No notification channel is set up",
            await rig.GetErrorAsync("notify", new { text = "hello" }),
            StringComparison.Ordinal
        );
        foreach (var (name, receiver) in ((string, FakeWebhookServer)[])[("Phone", working), ("Broken", broken)])
        {
            await rig.SendAsync(
                JsonSerializer.Serialize(
                    new
                    {
                        kind = "webhook",
                        name,
                        values = new { url = receiver.Address },
                    }
                ),
                path: "/api/notifications/channels"
            );
        }

        var result = await rig.ReadAsync("notify", new { text = "The backup disk is changed" });

        Assert.Equal(
            [("Phone", true), ("Broken", false)],
            result
                .GetProperty("items")
                .EnumerateArray()
                .Select(r => (r.GetProperty("channel").GetString()!, r.GetProperty("accepted").GetBoolean()))
        );
        Assert.Equal("The backup disk is changed", $"{Assert.Single(working.Requests).Body!["title"]}");
        Assert.Contains(
            "Available: Phone, Broken",
            (await rig.CallAsync("notify", new { text = "hello", channel = "evil@example.com" }))
                .Answer.GetProperty("detail")
                .GetString(),
            StringComparison.Ordinal
        );
    }
}
