using System.Text.Json;
using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Voice;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Server.Voice;

/// <summary>Alerts that a device reads aloud automatically.</summary>
[WithWorkers(WorkerGroups.Home)]
public sealed class SpokenAlertsTests
{
    private static readonly DateTimeOffset Now = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Alerts_are_spoken_most_severe_first_and_the_excess_is_summarized()
    {
        static Notification Alert(string title, Severity severity) =>
            new()
            {
                Thread = title,
                Kind = NotificationKind.Problem,
                Severity = severity,
                Title = title,
                At = Now,
            };
        List<Notification> alerts =
        [
            Alert("web (101) crashed. It runs again.", Severity.Warning),
            Alert("pve2 is offline", Severity.Critical),
        ];

        Assert.Equal(["Critical: pve2 is offline", "Warning: web (101) crashed."], SpokenAlerts.ToSentences(alerts));
        Assert.Equal(
            ["Critical: pve2 is offline", "And 6 more alerts, 1 of them critical. See the dashboard."],
            SpokenAlerts.ToSentences([
                .. alerts,
                Alert("quorum is lost", Severity.Critical),
                .. Enumerable.Range(1, 4).Select(i => Alert($"{i} stopped", Severity.Warning)),
            ])
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_subscribed_device_speaks_each_alert_once_and_not_while_the_user_speaks()
    {
        await using var rig = await TestVoiceDevice.StartRigAsync();
        await using var silent = await TestVoiceDevice.ConnectAsync(rig);
        await using var device = await TestVoiceDevice.ConnectAsync(rig);
        await EnableAlertsAsync(device);

        await RaiseAlertAsync(rig, "a1", "pve2 is offline");
        await device.RunUntilAsync(rig, () => device.LastEndedRun is not null);
        Assert.InRange(device.DecodeSpeech().Length.TotalSeconds, 1, 6);
        Assert.True(device.DecodeSpeech().Samples.Max() > 3_000, "The alert is silent.");

        // A repeat of the same alert is not spoken. An alert raised while the user speaks waits until after the answer.
        device.Reset();
        await device.SpeakAsync(await SpeechClips.SynthesizeAsync("how is the cluster"));
        await RaiseAlertAsync(rig, "a1", "pve2 is offline");
        await RaiseAlertAsync(rig, "a2", "The storage tank is full");
        await rig.WithClockAsync(rig.AdvanceOneMinuteAsync());
        Assert.Empty(device.Speech);
        await device.InvokeAsync("End");
        await device.RunUntilAsync(rig, () => device.SpeechEndCount == 3 && device.State == "idle");

        var runs = device.Speech.Select(s => s.Run).Distinct().ToList();
        Assert.Equal(2, runs.Count);
        Assert.Equal([0], device.Speech.Where(s => s.Run == runs[1]).Select(s => s.Sentence).Distinct());
        Assert.Empty(silent.Speech);
    }

    [Fact]
    public async Task Only_critical_alerts_are_spoken_during_quiet_hours()
    {
        await using var rig = await TestVoiceDevice.StartRigAsync();
        await using var device = await TestVoiceDevice.ConnectAsync(rig);
        await EnableAlertsAsync(device);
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

        await RaiseAlertAsync(rig, "a1", "The storage tank is nearly full");
        await RaiseAlertAsync(rig, "a2", "pve2 is offline", "Critical");
        await device.RunUntilAsync(rig, () => device.LastEndedRun is not null && device.State == "idle");

        // Otherwise both alerts would have been spoken in one batch.
        Assert.Equal([0], device.Speech.Select(s => s.Sentence).Distinct());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_scoped_user_hears_no_alerts()
    {
        await using var rig = await TestVoiceDevice.StartRigAsync();
        var user = new
        {
            name = "pat",
            role = "operator",
            password = "a password for pat",
            scope = new { pools = (string[])["prod"] },
        };
        using var created = await rig.Cluster.RequestAsync(HttpMethod.Post, "/api/users", user);
        Assert.Equal(System.Net.HttpStatusCode.Created, created.StatusCode);
        var signedIn = await rig.Cluster.Server.SignInAsync(user.name, user.password);
        await using var scoped = await TestVoiceDevice.ConnectAsync(rig, signedIn);
        await using var unrestricted = await TestVoiceDevice.ConnectAsync(rig);
        await EnableAlertsAsync(scoped);
        await EnableAlertsAsync(unrestricted);

        await RaiseAlertAsync(rig, "a1", "cache (103) crashed");
        await unrestricted.RunUntilAsync(rig, () => unrestricted.LastEndedRun is not null);

        Assert.NotEmpty(unrestricted.Speech);
        Assert.Empty(scoped.Speech);
    }

    [Fact]
    public Task An_unknown_visitor_is_announced() =>
        AssertVisitorIsSpokenAsync(Severity.Warning, "An unknown person is at the camera Front door.");

    [Fact]
    public Task A_known_visitor_is_announced() =>
        AssertVisitorIsSpokenAsync(Severity.Info, "Anna is at the camera Front door.");

    /// <summary>Asserts that the visitor is announced and that an unrelated event is not.</summary>
    private static async Task AssertVisitorIsSpokenAsync(Severity severity, string summary)
    {
        await using var rig = await TestVoiceDevice.StartRigAsync();
        await using var device = await TestVoiceDevice.ConnectAsync(rig);
        await EnableAlertsAsync(device);
        var events = rig.Cluster.Server.Services.GetRequiredService<EventLog>();

        await events.AppendAsync(
            new()
            {
                Type = "guest.started",
                Severity = Severity.Info,
                Source = Source.Monitor,
                Summary = "web (101) is running.",
            },
            ToolRig.Cancellation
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
            ToolRig.Cancellation
        );
        await device.RunUntilAsync(rig, () => device.LastEndedRun is not null);

        Assert.InRange(device.DecodeSpeech().Length.TotalSeconds, 1, 6);
        Assert.Equal([0], device.Speech.Select(s => s.Sentence).Distinct());
    }

    private static Task EnableAlertsAsync(TestVoiceDevice device) =>
        device.InvokeAsync("Wish", "opus", true, "rms", 1.5);

    /// <summary>Appends an alert event, as monitoring would.</summary>
    private static async Task RaiseAlertAsync(ToolRig rig, string id, string summary, string severity = "Warning") =>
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
                            cluster = "lab1",
                            target = "node/pve1",
                            name = "pve1",
                            severity,
                            summary,
                            evidence = Array.Empty<object>(),
                            raisedAt = rig.Cluster.Server.Time.GetUtcNow(),
                        },
                        JsonSerializerOptions.Web
                    ),
                },
                ToolRig.Cancellation
            );
}
