using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Server.Notifications;
using Jarvis.Server.Tests.Tools;
using Jarvis.Server.Voice;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Voice;

/// <summary>Alerts that a device reads aloud by itself.</summary>
public sealed class SpokenAlertsTests
{
    private static readonly DateTimeOffset Now = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Each_has_a_sentence_the_gravest_first_and_what_is_too_much_is_summed_up()
    {
        static Notice Alert(string title, Severity severity) =>
            new()
            {
                Thread = title,
                Kind = NoticeKind.Problem,
                Severity = severity,
                Title = title,
                At = Now,
            };
        List<Notice> some =
        [
            Alert("web (101) crashed. It runs again.", Severity.Warning),
            Alert("pve2 is offline", Severity.Critical),
        ];

        Assert.Equal(["Critical: pve2 is offline", "Warning: web (101) crashed."], SpokenAlerts.Of(some));
        Assert.Equal(
            ["Critical: pve2 is offline", "And 6 more alerts, 1 of them critical. They are on the screen."],
            SpokenAlerts.Of([
                .. some,
                Alert("quorum is lost", Severity.Critical),
                .. Enumerable.Range(1, 4).Select(i => Alert($"{i} stopped", Severity.Warning)),
            ])
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Who_asked_for_it_hears_of_what_is_wrong_once_and_of_nothing_while_speaking()
    {
        await using var rig = await TestDevice.RigAsync();
        await using var silent = await TestDevice.ConnectAsync(rig);
        await using var device = await TestDevice.ConnectAsync(rig);
        await WishAsync(device);

        await AlertAsync(rig, "a1", "pve2 is offline");
        await rig.Running(device.UntilAsync(() => device.Ended is not null));
        Assert.InRange(device.Heard().Length.TotalSeconds, 1, 6);
        Assert.True(device.Heard().Samples.Max() > 3_000, "The alert is silent.");

        // The incident that deals with it is no news; what happens while somebody speaks waits for the answer.
        device.Forget();
        await device.SpeakAsync(await Clips.SayAsync("how is the cluster"));
        await AlertAsync(rig, "a1", "pve2 is offline");
        await AlertAsync(rig, "a2", "The storage tank is full");
        await rig.Running(rig.RestAsync());
        Assert.Empty(device.Speech);
        await device.AskAsync("End");
        await rig.Running(device.UntilAsync(() => device.Ends == 3 && device.State == "idle"));

        var runs = device.Speech.Select(s => s.Run).Distinct().ToList();
        Assert.Equal(2, runs.Count);
        Assert.Equal([0], device.Speech.Where(s => s.Run == runs[1]).Select(s => s.Sentence).Distinct());
        Assert.Empty(silent.Speech);
    }

    [Fact]
    public async Task Quiet_hours_are_quiet_but_for_what_is_critical()
    {
        await using var rig = await TestDevice.RigAsync();
        await using var device = await TestDevice.ConnectAsync(rig);
        await WishAsync(device);
        var now = TimeOnly.FromDateTime(rig.Cluster.Server.Time.GetUtcNow().UtcDateTime);
        var (status, _) = await rig.SendAsync(
            JsonSerializer.Serialize(
                new
                {
                    timeZone = "UTC",
                    routes = new[]
                    {
                        new
                        {
                            name = "night",
                            quietFrom = now.AddHours(-1),
                            quietTo = now.AddHours(2),
                        },
                    },
                }
            ),
            path: "/api/notifications/settings",
            method: HttpMethod.Put
        );
        Assert.Equal(System.Net.HttpStatusCode.OK, status);

        await AlertAsync(rig, "a1", "The storage tank is nearly full");
        await AlertAsync(rig, "a2", "pve2 is offline", "Critical");
        await rig.Running(device.UntilAsync(() => device.Ended is not null && device.State == "idle"));

        // Both would have been told together.
        Assert.Equal([0], device.Speech.Select(s => s.Sentence).Distinct());
    }

    [Fact]
    public Task Somebody_unknown_at_the_door_is_told_aloud() =>
        HearsAsync(Severity.Warning, "Somebody unknown is at the camera Front door.");

    [Fact]
    public Task Somebody_known_at_the_door_is_told_aloud() =>
        HearsAsync(Severity.Info, "Anna is at the camera Front door.");

    /// <summary>Of somebody at the door; and of nothing that merely happens beside.</summary>
    private static async Task HearsAsync(Severity severity, string summary)
    {
        await using var rig = await TestDevice.RigAsync();
        await using var device = await TestDevice.ConnectAsync(rig);
        await WishAsync(device);
        var events = rig.Cluster.Server.Services.GetRequiredService<EventLog>();

        await events.AppendAsync(
            new()
            {
                Type = "guest.started",
                Severity = Severity.Info,
                Source = Source.Monitor,
                Summary = "web (101) is running.",
            },
            ToolRig.Stop
        );
        await events.AppendAsync(
            new()
            {
                Type = "camera.person",
                Severity = severity,
                Source = Source.Monitor,
                Target = "camera/front",
                Correlation = "1",
                Summary = summary,
            },
            ToolRig.Stop
        );
        await rig.Running(device.UntilAsync(() => device.Ended is not null));

        Assert.InRange(device.Heard().Length.TotalSeconds, 1, 6);
        Assert.Equal([0], device.Speech.Select(s => s.Sentence).Distinct());
    }

    private static Task WishAsync(TestDevice device) => device.AskAsync("Wish", "opus", true, "rms", 1.5);

    /// <summary>An alert as monitoring tells of it.</summary>
    private static async Task AlertAsync(ToolRig rig, string id, string summary, string severity = "Warning") =>
        await rig
            .Cluster.Server.Services.GetRequiredService<EventLog>()
            .AppendAsync(
                new()
                {
                    Type = "alert.raised",
                    Severity = Enum.Parse<Severity>(severity),
                    Source = Source.Monitor,
                    Summary = summary,
                    Correlation = id,
                    Data = JsonSerializer.SerializeToElement(
                        new
                        {
                            id,
                            kind = "memory",
                            severity,
                            summary,
                        },
                        JsonSerializerOptions.Web
                    ),
                },
                ToolRig.Stop
            );
}
