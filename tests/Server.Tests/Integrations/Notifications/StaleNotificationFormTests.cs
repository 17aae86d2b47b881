using System.Net;
using System.Text.Json.Nodes;
using Jarvis.Server.Tests.Compatibility;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>Two tabs load Settings → Notifications, and then both save.</summary>
public sealed class StaleNotificationFormTests
{
    private const string Route = "/api/notifications";

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_new_routing_rule_and_a_new_schedule_both_survive(bool isRuleFirst)
    {
        await using var rig = await NotificationRig.StartAsync();
        var admin = new JsonClient(rig.Server.Http, rig.AdminToken);
        var loaded = await admin.GetAsync(Route);
        var withRule = loaded["settings"]!.DeepClone();
        withRule["routes"]!.AsArray().Add(new JsonObject { ["name"] = "Night", ["atLeast"] = "critical" });
        var withSchedule = loaded["settings"]!.DeepClone();
        withSchedule["reminderHours"] = 12;

        await admin.SaveFormAsync(
            $"{Route}/settings",
            isRuleFirst ? withRule : withSchedule,
            loaded["settingsVersion"]
        );
        await admin.SaveFormAsync(
            $"{Route}/settings",
            isRuleFirst ? withSchedule : withRule,
            loaded["settingsVersion"]
        );

        var stored = (await admin.GetAsync(Route))["settings"]!;
        Assert.Equal(["Everything", "Night"], stored["routes"]!.AsArray().Select(route => $"{route!["name"]}"));
        Assert.Equal(12, (int?)stored["reminderHours"]);
    }

    [Fact]
    public async Task A_renamed_channel_keeps_a_new_token_but_a_second_token_is_refused()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync();
        var admin = new JsonClient(rig.Server.Http, rig.AdminToken);
        var id = await rig.AddChannelAsync("gotify", "Phone", new { url = hook.Address, token = "first-token" });
        var path = $"{Route}/channels/{id}";
        var version = (await admin.GetAsync(Route))["channels"]![0]!["version"];

        await admin.SaveFormAsync(path, CreateForm("Phone", "second-token"), version);
        var renamed = await admin.SaveFormAsync(path, CreateForm("Tablet", ""), version);
        await admin.SaveFormAsync(path, CreateForm("Phone", "third-token"), version, HttpStatusCode.PreconditionFailed);

        await rig.SendAsync(HttpMethod.Post, $"/channels/{id}/test");
        Assert.Equal("second-token", $"{hook.Requests[0].Headers["X-Gotify-Key"]}");
        var channel = (await admin.GetAsync(Route))["channels"]![0]!;
        Assert.Equal("Tablet", $"{channel["name"]}");
        Assert.Equal((long?)renamed["channels"]![0]!["version"], (long?)channel["version"]);

        object CreateForm(string name, string token) =>
            new
            {
                kind = "gotify",
                name,
                values = new { url = hook.Address, token },
            };
    }
}
