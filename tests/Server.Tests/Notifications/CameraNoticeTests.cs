using Jarvis.Server.Events;

namespace Jarvis.Server.Tests.Notifications;

/// <summary>People at the door, by the channels that are routed.</summary>
public sealed class CameraNoticeTests
{
    [Fact]
    public async Task Who_comes_is_told_of_by_name_where_that_is_known_and_by_nobody_while_it_is_quiet()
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

        await SeeAsync(desk, "Anna", "1.5-a");
        await SeeAsync(desk, null, "2.5-b");
        await desk.PassAsync(TimeSpan.FromMinutes(2));
        Assert.Empty(hook.All);
        desk.Server.Time.Advance(TimeSpan.FromHours(8));
        await desk.UntilAsync(() => hook.All.Count > 1);
        await desk.PassAsync(TimeSpan.FromMinutes(2));

        Assert.Equal(
            [
                "visitor info Anna is at the camera Front door. This was at 23:00.",
                "problem warning Somebody unknown is at the camera Front door. This was at 23:00.",
            ],
            hook.All.Select(h => $"{h.Body!["kind"]} {h.Body["severity"]} {h.Body["title"]} {h.Body["text"]}")
        );
    }

    [Fact]
    public async Task Of_somebody_unknown_it_is_told_who_it_was_once_that_is_known()
    {
        await using var hook = await Ear.StartAsync();
        await using var desk = await Desk.StartAsync();
        await desk.HookAsync(hook.Address);
        await desk.SetAsync(new { groupSeconds = 0 });

        await SeeAsync(desk, null, "1.5-a");
        await desk.UntilAsync(() => hook.All.Count > 0);
        foreach (var id in (string[])["1.5-a", "2.5-garden"])
        {
            await desk.HappenAsync(
                "camera.face",
                new { name = "Anna" },
                Severity.Info,
                "Anna was recognised by the camera Front door.",
                id,
                "camera/front_door",
                cluster: null
            );
        }

        await desk.UntilAsync(() => hook.All.Count > 1);
        await desk.PassAsync(TimeSpan.FromMinutes(2));

        Assert.Equal(
            [
                "visitor 1.5-a false Somebody unknown is at the camera Front door.",
                "visitor 1.5-a true Anna was recognised by the camera Front door.",
            ],
            hook.All.Select(h => $"{h.Body!["thread"]} {h.Body["over"]} {h.Body["title"]}")
        );
    }

    [Fact]
    public async Task A_route_may_leave_out_whom_a_camera_recognises_and_what_merely_happens_goes_nowhere()
    {
        await using var some = await Ear.StartAsync();
        await using var all = await Ear.StartAsync();
        await using var desk = await Desk.StartAsync();
        var (few, every) = (await desk.HookAsync(some.Address, "Few"), await desk.HookAsync(all.Address, "Every"));
        await desk.SetAsync(
            new
            {
                groupSeconds = 0,
                routes = new object[]
                {
                    new
                    {
                        name = "few",
                        visitors = false,
                        channels = new[] { few },
                    },
                    new { name = "every", channels = new[] { every } },
                },
            }
        );

        await desk.HappenAsync(
            "camera.face",
            new { name = "Anna" },
            Severity.Info,
            "Anna was recognised by the camera Front door.",
            "1.5-a",
            "camera/front_door",
            cluster: null
        );
        await desk.HappenAsync("guest.started", null, Severity.Info, "web (101) is running.");
        await SeeAsync(desk, "Anna", "1.5-a");
        await SeeAsync(desk, null, "2.5-b");
        await desk.UntilAsync(() => some.All.Count > 0 && all.All.Count > 1);
        await desk.PassAsync(TimeSpan.FromMinutes(2));

        Assert.Equal("Somebody unknown is at the camera Front door.", $"{Assert.Single(some.All).Body!["title"]}");
        Assert.Equal(
            ["Anna is at the camera Front door.", "Somebody unknown is at the camera Front door."],
            all.All.Select(h => $"{h.Body!["title"]}")
        );
    }

    private static Task SeeAsync(Desk desk, string? who, string id) =>
        desk.HappenAsync(
            "camera.person",
            new
            {
                who,
                known = who is not null,
                camera = "front_door",
            },
            who is null ? Severity.Warning : Severity.Info,
            $"{who ?? "Somebody unknown"} is at the camera Front door.",
            id,
            "camera/front_door",
            cluster: null
        );
}
