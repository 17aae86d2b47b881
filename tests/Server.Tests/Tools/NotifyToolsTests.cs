using System.Text.Json;
using Jarvis.Server.Tests.Notifications;

namespace Jarvis.Server.Tests.Tools;

public sealed class NotifyToolsTests
{
    [Fact]
    [Drives("notify")]
    public async Task People_are_told_by_channels_that_are_set_up_and_by_no_others()
    {
        await using var works = await Ear.StartAsync();
        await using var broken = await Ear.StartAsync();
        broken.Answer = _ => (500, "{}");
        await using var rig = await ToolRig.StartAsync();
        Assert.Contains(
            "No notification channel is set up",
            await rig.FailsAsync("notify", new { text = "hello" }),
            StringComparison.Ordinal
        );
        foreach (var (name, ear) in ((string, Ear)[])[("Phone", works), ("Broken", broken)])
        {
            await rig.SendAsync(
                JsonSerializer.Serialize(
                    new
                    {
                        kind = "webhook",
                        name,
                        values = new { url = ear.Address },
                    }
                ),
                path: "/api/notifications/channels"
            );
        }

        var told = await rig.ReadAsync("notify", new { text = "The backup disk is changed" });

        Assert.Equal(
            [("Phone", true), ("Broken", false)],
            told.GetProperty("items")
                .EnumerateArray()
                .Select(r => (r.GetProperty("channel").GetString()!, r.GetProperty("taken").GetBoolean()))
        );
        Assert.Equal("The backup disk is changed", $"{Assert.Single(works.All).Body!["title"]}");
        Assert.Contains(
            "there are Phone, Broken",
            await rig.FailsAsync("notify", new { text = "hello", channel = "evil@example.com" }),
            StringComparison.Ordinal
        );
    }
}
