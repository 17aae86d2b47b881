using Jarvis.Platform.Events;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>Routing of visitor notifications from cameras.</summary>
[WithWorkers(WorkerGroups.Home)]
public sealed class CameraNotificationTests
{
    [Fact]
    public async Task Visitors_are_reported_by_name_if_known_and_only_after_quiet_hours()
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

        await PostVisitorAsync(rig, "Anna", "1.5-a");
        await PostVisitorAsync(rig, null, "2.5-b");
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2));
        Assert.Empty(hook.Requests);
        rig.Server.Time.Advance(TimeSpan.FromHours(8));
        await rig.WaitUntilAsync(() => hook.Requests.Count > 1);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2));

        Assert.Equal(
            [
                "visitor info Anna is at the camera Front door. Occurred at 2026-06-01 23:00 UTC.",
                "problem warning An unknown person is at the camera Front door. Occurred at 2026-06-01 23:00 UTC.",
            ],
            hook.Requests.Select(h => $"{h.Body!["kind"]} {h.Body["severity"]} {h.Body["title"]} {h.Body["text"]}")
        );
    }

    [Fact]
    public async Task Recognizing_an_unknown_visitor_resolves_the_notification()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddWebhookChannelAsync(hook.Address);
        await rig.SaveSettingsAsync(new { groupSeconds = 0 });

        await PostVisitorAsync(rig, null, "1.5-a");
        await rig.WaitUntilAsync(() => hook.Requests.Count > 0);
        foreach (var id in (string[])["1.5-a", "2.5-garden"])
        {
            await rig.PostEventAsync(
                "camera.face",
                new { name = "Anna" },
                Severity.Info,
                "Camera Front door recognized Anna.",
                id,
                "camera/front_door",
                cluster: null
            );
        }

        await rig.WaitUntilAsync(() => hook.Requests.Count > 1);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2));

        Assert.Equal(
            [
                "visitor 1.5-a false An unknown person is at the camera Front door.",
                "visitor 1.5-a true Camera Front door recognized Anna.",
            ],
            hook.Requests.Select(h => $"{h.Body!["thread"]} {h.Body["over"]} {h.Body["title"]}")
        );
    }

    [Fact]
    public async Task A_route_can_exclude_recognized_visitors_and_informational_events_are_not_sent()
    {
        await using var filteredHook = await FakeWebhookServer.StartAsync();
        await using var allHook = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync();
        var (filteredId, allId) = (
            await rig.AddWebhookChannelAsync(filteredHook.Address, "Few"),
            await rig.AddWebhookChannelAsync(allHook.Address, "Every")
        );
        await rig.SaveSettingsAsync(
            new
            {
                groupSeconds = 0,
                routes = new object[]
                {
                    new
                    {
                        name = "few",
                        visitors = false,
                        channels = new[] { filteredId },
                    },
                    new { name = "every", channels = new[] { allId } },
                },
            }
        );

        await rig.PostEventAsync(
            "camera.face",
            new { name = "Anna" },
            Severity.Info,
            "Camera Front door recognized Anna.",
            "1.5-a",
            "camera/front_door",
            cluster: null
        );
        await rig.PostEventAsync("guest.started", null, Severity.Info, "web (101) is running.");
        await PostVisitorAsync(rig, "Anna", "1.5-a");
        await PostVisitorAsync(rig, null, "2.5-b");
        await rig.WaitUntilAsync(() => filteredHook.Requests.Count > 0 && allHook.Requests.Count > 1);
        await rig.AdvanceAsync(TimeSpan.FromMinutes(2));

        Assert.Equal(
            "An unknown person is at the camera Front door.",
            $"{Assert.Single(filteredHook.Requests).Body!["title"]}"
        );
        Assert.Equal(
            ["Anna is at the camera Front door.", "An unknown person is at the camera Front door."],
            allHook.Requests.Select(h => $"{h.Body!["title"]}")
        );
    }

    private static Task PostVisitorAsync(NotificationRig rig, string? who, string id) =>
        rig.PostEventAsync(
            "camera.person",
            new
            {
                who,
                known = who is not null,
                camera = "front_door",
            },
            who is null ? Severity.Warning : Severity.Info,
            $"{who ?? "An unknown person"} is at the camera Front door.",
            id,
            "camera/front_door",
            cluster: null
        );
}
