using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Integrations.Cameras;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>Aggregation, reminders, retries and failover of notifications.</summary>
[WithWorkers(WorkerGroups.All & ~WorkerGroups.Monitoring)]
public sealed class OutboxTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_crash_and_its_restart_produce_one_email()
    {
        await using var smtp = await ExternalReceiver.StartAsync("smtp");
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddEmailChannelAsync(smtp.Port);

        await rig.PostAlertEventAsync("raised", "a-i1", "web (101) crashed");
        foreach (var state in (string[])["Open", "Diagnosing", "Acting", "Verifying", "Resolved"])
        {
            await rig.PostIncidentEventAsync(state);
            await rig.AdvanceAsync(TimeSpan.FromSeconds(5));
        }

        await rig.PostAlertEventAsync("cleared", "a-i1", "web (101) crashed");
        await rig.WaitUntilAsync(() => smtp.Received.Count > 0);
        await rig.AdvanceAsync(5 * Minute);
        var mail = Assert.Single(smtp.Received);
        Assert.Equal("[Jarvis] Resolved: web (101) crashed", mail.GetProperty("subject").GetString());
        Assert.Contains(
            "Recovered after restart-crashed-vm",
            mail.GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(3, 1)]
    [InlineData(7, 2)]
    public async Task An_email_waits_a_limited_time_for_a_running_fix(int minutes, int mails)
    {
        await using var smtp = await ExternalReceiver.StartAsync("smtp");
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddEmailChannelAsync(smtp.Port);

        foreach (var state in (string[])["Open", "Diagnosing", "Acting", "Verifying"])
        {
            await rig.PostIncidentEventAsync(state);
        }

        await rig.AdvanceAsync(minutes * Minute);
        await rig.WaitUntilAsync(() => smtp.Received.Count == mails - 1);
        await rig.PostIncidentEventAsync("Resolved");
        await rig.WaitUntilAsync(() => smtp.Received.Count == mails);
        await rig.AdvanceAsync(5 * Minute);

        Assert.Equal(mails, smtp.Received.Count);
        Assert.Equal("[Jarvis] Resolved: web (101) crashed", smtp.Received[^1].GetProperty("subject").GetString());
    }

    [Fact]
    public async Task The_alert_reminder_escalation_and_resolution_form_one_email_thread()
    {
        await using var smtp = await ExternalReceiver.StartAsync("smtp");
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddEmailChannelAsync(smtp.Port);

        await rig.PostIncidentEventAsync("Open");
        await rig.WaitUntilAsync(() => smtp.Received.Count == 1);
        await rig.PostIncidentEventAsync("Acting");
        await rig.AdvanceAsync(10 * Minute);
        Assert.Single(smtp.Received);
        rig.Server.Time.Advance(TimeSpan.FromHours(4));
        await rig.WaitUntilAsync(() => smtp.Received.Count == 2);
        await rig.PostIncidentEventAsync("Escalated");
        await rig.WaitUntilAsync(() => smtp.Received.Count == 3);
        await rig.PostIncidentEventAsync("Resolved");
        await rig.WaitUntilAsync(() => smtp.Received.Count == 4);

        Assert.Equal(
            [
                "Warning: web (101) crashed",
                "Warning: Still open: web (101) crashed",
                "Warning: web (101) crashed",
                "Resolved: web (101) crashed",
            ],
            smtp.Received.Select(c => c.GetProperty("subject").GetString()!["[Jarvis] ".Length..])
        );
        Assert.Equal(
            smtp.Received.Take(3).Select(c => c.GetProperty("messageId").GetString()),
            smtp.Received.Skip(1).Select(c => c.GetProperty("inReplyTo").GetString())
        );
    }

    [Fact]
    public async Task A_mail_server_that_was_down_for_ten_minutes_gets_each_message_once()
    {
        var smtp = await ExternalReceiver.StartAsync("smtp");
        var port = smtp.Port;
        await smtp.DisposeAsync();
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddEmailChannelAsync(port);
        await PostIncidentsWhileDownAsync(rig);

        await using var recovered = await ExternalReceiver.StartAsync("smtp", port);
        await rig.WaitUntilAsync(() => recovered.Received.Count == 3, TimeSpan.FromSeconds(5));
        await rig.AdvanceAsync(10 * Minute);

        Assert.Equal(
            ["guest 0 crashed", "guest 1 crashed", "guest 2 crashed"],
            recovered.Received.Select(c => c.GetProperty("subject").GetString()!["[Jarvis] Warning: ".Length..]).Order()
        );
        Assert.Equal(["sent", "sent", "sent"], await rig.GetDeliveryStatesAsync());
    }

    [Fact]
    public async Task A_webhook_that_was_down_for_ten_minutes_gets_each_message_once()
    {
        var hook = await FakeWebhookServer.StartAsync();
        var address = hook.Address;
        await hook.DisposeAsync();
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddWebhookChannelAsync(address);
        await PostIncidentsWhileDownAsync(rig);

        await using var recovered = await FakeWebhookServer.StartAsync(address.Port);
        await rig.WaitUntilAsync(() => recovered.Requests.Count == 3, TimeSpan.FromSeconds(5));
        await rig.AdvanceAsync(10 * Minute);

        Assert.Equal(
            ["guest 0 crashed", "guest 1 crashed", "guest 2 crashed"],
            recovered.Requests.Select(h => $"{h.Body!["title"]}").Order()
        );
        Assert.Equal(["sent", "sent", "sent"], await rig.GetDeliveryStatesAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_broker_that_was_down_for_ten_minutes_gets_each_message_once()
    {
        await using var broker = await Mosquitto.StartAsync(encrypted: false);
        await broker.KillAsync();
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddChannelAsync(
            "mqtt",
            "Broker",
            new
            {
                url = $"mqtt://127.0.0.1:{broker.Port}",
                topic = "home/jarvis",
                user = "jarvis",
                password = Mosquitto.Password,
            }
        );
        await PostIncidentsWhileDownAsync(rig);

        await broker.LaunchAsync();
        await using var reader = await ExternalReceiver.SubscribeAsync(
            broker.Port,
            "home/#",
            "jarvis",
            Mosquitto.Password
        );
        IReadOnlyList<string> Titles() =>
            [
                .. reader
                    .Received.Where(c => c.ValueKind is JsonValueKind.Object)
                    .Select(c => c.GetProperty("title").GetString()!)
                    .Order(),
            ];
        await rig.WaitUntilAsync(() => Titles().Count == 3, TimeSpan.FromSeconds(5));
        await rig.AdvanceAsync(10 * Minute);

        Assert.Equal(["guest 0 crashed", "guest 1 crashed", "guest 2 crashed"], Titles());
        Assert.Equal(["sent", "sent", "sent"], await rig.GetDeliveryStatesAsync());
    }

    private static async Task PostIncidentsWhileDownAsync(NotificationRig rig)
    {
        for (var i = 0; i < 3; i++)
        {
            await rig.PostIncidentEventAsync("Open", $"guest {i} crashed", $"i{i}");
        }

        await rig.AdvanceAsync(10 * Minute);

        Assert.Equal(["waiting", "waiting", "waiting"], await rig.GetDeliveryStatesAsync());
    }

    [Fact]
    public async Task A_restart_loses_nothing_and_sends_nothing_twice()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        using var data = new TestFolder();
        await using (var rig = await NotificationRig.StartAsync(data.Path))
        {
            await rig.AddWebhookChannelAsync(hook.Address);
            await rig.PostIncidentEventAsync("Open", id: "first");
            await rig.WaitUntilAsync(() => hook.Requests.Count == 1);
            hook.Respond = _ => (503, "{}");
            await rig.PostIncidentEventAsync("Open", id: "second");
            await rig.WaitUntilAsync(() => hook.Requests.Count == 2);
        }

        hook.Respond = _ => (200, "{}");
        await using var restarted = await NotificationRig.StartAsync(data.Path);
        await restarted.WaitUntilAsync(() => hook.Requests.Count == 3);
        await restarted.AdvanceAsync(10 * Minute);

        Assert.Equal(["a-first", "a-second", "a-second"], hook.Requests.Select(h => $"{h.Body!["thread"]}"));
        Assert.Equal($"{hook.Requests[1].Headers["webhook-id"]}", $"{hook.Requests[2].Headers["webhook-id"]}");
    }

    [Fact]
    public async Task A_crash_between_sending_and_recording_resends_with_the_same_ID_and_a_duplicate_note()
    {
        await using var cloud = await FakeWebhookServer.StartAsync();
        using var data = new TestFolder();
        using var crashed = new TestFolder();
        cloud.ResponseGate = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await using (var rig = await NotificationRig.StartAsync(data.Path))
        {
            await rig.AddWebhookChannelAsync(new(cloud.Address, "/hook"));
            await rig.AddChannelAsync("slack", "Slack", new { url = new Uri(cloud.Address, "/slack") });
            await rig.PostIncidentEventAsync("Escalated");
            await rig.WaitUntilAsync(() => cloud.Requests.Count == 2);
            // A copy of the data folder at this moment is what a killed server would leave behind.
            TestFolder.Copy(data.Path, crashed.Path);
            cloud.ResponseGate.SetResult();
            cloud.ResponseGate = null;
        }

        await using var restarted = await NotificationRig.StartAsync(crashed.Path);
        await restarted.WaitUntilAsync(() => cloud.Requests.Count == 4);
        await restarted.AdvanceAsync(10 * Minute);

        Assert.Equal(4, cloud.Requests.Count);
        Assert.Single(
            cloud.Requests.Where(h => h.Path == "/hook").Select(h => $"{h.Headers["webhook-id"]}").Distinct()
        );
        Assert.Equal(
            [false, true],
            cloud
                .Requests.Where(h => h.Path == "/slack")
                .Select(h => $"{h.Body!["text"]}".Contains("it may be a duplicate", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task A_failing_channel_fails_over_to_the_next_immediately()
    {
        await using var first = await FakeWebhookServer.StartAsync();
        await using var second = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync();
        first.Respond = _ => (500, "{}");
        var ids = new[]
        {
            await rig.AddWebhookChannelAsync(first.Address, "Chat on the dead host"),
            await rig.AddWebhookChannelAsync(second.Address, "Mail elsewhere"),
        };
        await rig.SaveSettingsAsync(
            new
            {
                routes = new[]
                {
                    new
                    {
                        name = "All",
                        channels = ids,
                        firstOnly = true,
                    },
                },
            }
        );

        await rig.PostIncidentEventAsync("Open");
        await rig.WaitUntilAsync(() => second.Requests.Count == 1, TimeSpan.FromMilliseconds(20));
        await rig.AdvanceAsync(10 * Minute);

        Assert.Equal((1, 1), (first.Requests.Count, second.Requests.Count));
        var log = Assert.Single((await rig.SendAsync(HttpMethod.Get, "/deliveries")).EnumerateArray());
        Assert.Equal(
            ("sent", "Mail elsewhere", 2),
            (
                log.GetProperty("state").GetString(),
                log.GetProperty("channel").GetString(),
                log.GetProperty("attempts").GetInt32()
            )
        );
        Assert.Contains(
            "HTTP 500",
            (await rig.SendAsync(HttpMethod.Get, "/"))
                .GetProperty("channels")[0]
                .GetProperty("last")
                .GetProperty("response")
                .GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Quiet_hours_delay_warnings_but_not_critical_notifications()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync(now: new(2026, 6, 1, 21, 0, 0, TimeSpan.Zero));
        await rig.AddWebhookChannelAsync(hook.Address);
        await rig.SaveSettingsAsync(
            new
            {
                timeZone = "Europe/Berlin",
                reminderHours = 0,
                routes = new[]
                {
                    new
                    {
                        name = "Calm nights",
                        quietFrom = "22:00:00",
                        quietTo = "07:00:00",
                    },
                },
            }
        );

        await rig.PostIncidentEventAsync("Open", id: "warning");
        await rig.PostIncidentEventAsync("Open", id: "critical", severity: "Critical");
        await rig.WaitUntilAsync(() => hook.Requests.Count == 1);
        await rig.AdvanceAsync(new DateTimeOffset(2026, 6, 2, 4, 59, 30, TimeSpan.Zero) - rig.Server.Time.GetUtcNow());
        Assert.Equal("a-critical", $"{Assert.Single(hook.Requests).Body!["thread"]}");
        await rig.WaitUntilAsync(() => hook.Requests.Count == 2);

        Assert.InRange(
            rig.Server.Time.GetUtcNow(),
            new(2026, 6, 2, 5, 0, 0, TimeSpan.Zero),
            new(2026, 6, 2, 5, 10, 0, TimeSpan.Zero)
        );
    }

    [Fact]
    public async Task A_burst_is_combined_into_few_emails_without_dependent_or_silenced_alerts()
    {
        await using var smtp = await ExternalReceiver.StartAsync("smtp");
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddEmailChannelAsync(smtp.Port);

        for (var i = 0; i < 12; i++)
        {
            await rig.PostAlertEventAsync("raised", $"n{i}", $"node {i} is hot");
        }

        await rig.PostAlertEventAsync("raised", "g", "web crashed", cause: "n1");
        await rig.PostAlertEventAsync(
            "raised",
            "s",
            "silenced",
            silencedUntil: rig.Server.Time.GetUtcNow().AddHours(1)
        );
        await rig.AdvanceAsync(2 * Minute);
        await rig.WaitUntilAsync(() =>
            smtp.Received.Any(mail =>
                $"{mail.GetProperty("text")}".Contains("node 11 is hot", StringComparison.Ordinal)
            )
        );

        var text = string.Concat(smtp.Received.Select(c => $"{c.GetProperty("text").GetString()}"));
        Assert.InRange(smtp.Received.Count, 1, 3);
        Assert.All(Enumerable.Range(0, 12), i => Assert.Contains($"node {i} is hot", text, StringComparison.Ordinal));
        Assert.DoesNotContain("web crashed", text, StringComparison.Ordinal);
        Assert.DoesNotContain("silenced", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_alert_that_outlasts_its_silence_is_sent_when_the_silence_ends()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddWebhookChannelAsync(hook.Address);
        var until = rig.Server.Time.GetUtcNow().AddMinutes(15);
        await rig.PostAlertEventAsync("raised", "short", "fixed in time", silencedUntil: until);
        await rig.PostAlertEventAsync("raised", "long", "not fixed", silencedUntil: until);
        await rig.AdvanceAsync(5 * Minute);
        await rig.PostAlertEventAsync("cleared", "short", "fixed in time", silencedUntil: until);
        await rig.AdvanceAsync(5 * Minute);
        Assert.Empty(hook.Requests);

        await rig.WaitUntilAsync(() => hook.Requests.Count > 0);

        Assert.Equal(
            "a long silence: Still open: not fixed",
            $"a {Assert.Single(hook.Requests).Body!["thread"]} silence: {hook.Requests[0].Body!["title"]}"
        );
        Assert.InRange(rig.Server.Time.GetUtcNow(), until, until.AddMinutes(5));
    }

    [Fact]
    public async Task An_approval_request_is_sent_with_its_link_unless_it_is_decided_right_away()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddWebhookChannelAsync(hook.Address);

        await rig.PostEventAsync(
            "approval.asked",
            severity: Severity.Info,
            summary: "stop_vm is waiting for approval.",
            correlation: "quick",
            cluster: null
        );
        await rig.AdvanceAsync(TimeSpan.FromSeconds(20));
        await rig.PostEventAsync(
            "approval.decided",
            severity: Severity.Info,
            summary: "admin approved it.",
            correlation: "quick",
            cluster: null
        );
        await rig.PostEventAsync(
            "approval.asked",
            severity: Severity.Info,
            summary: "restart_node is waiting for approval.",
            correlation: "slow",
            cluster: null
        );
        await rig.WaitUntilAsync(() => hook.Requests.Count > 0);
        await rig.AdvanceAsync(5 * Minute);

        var payload = Assert.Single(hook.Requests).Body!;
        Assert.Equal(("approval", $"{rig.Server.Address}approvals/slow"), ($"{payload["kind"]}", $"{payload["url"]}"));
    }

    [Fact]
    public async Task The_digest_is_sent_once_a_day_across_a_restart_and_heartbeats_are_sent()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var heartbeatService = await FakeWebhookServer.StartAsync();
        using var data = new TestFolder();
        await using (var rig = await NotificationRig.StartAsync(data.Path, new(2026, 6, 1, 7, 50, 0, TimeSpan.Zero)))
        {
            await rig.AddWebhookChannelAsync(hook.Address);
            await rig.SaveSettingsAsync(
                new
                {
                    timeZone = "UTC",
                    reminderHours = 0,
                    heartbeatMinutes = 5,
                }
            );
            await rig.SendAsync(
                HttpMethod.Put,
                "/heartbeat",
                new { address = new Uri(heartbeatService.Address, "/ping/secret-id") }
            );
            await rig.PostIncidentEventAsync("Open");
            await rig.PostIncidentEventAsync("Open", id: "i2");
            await rig.PostIncidentEventAsync("Resolved", id: "i2");
            await rig
                .Server.Services.GetRequiredService<AlertStore>()
                .RaiseAsync(
                    new()
                    {
                        Id = "a1",
                        Kind = AlertKinds.GuestCrashed,
                        Cluster = "lab",
                        Target = "guest/101",
                        Name = "web (101)",
                        Severity = AlertSeverity.Warning,
                        Summary = "web (101) crashed",
                        RaisedAt = rig.Server.Time.GetUtcNow(),
                    },
                    TestContext.Current.CancellationToken
                );
            await rig.WaitUntilAsync(() => hook.Requests.Any(IsDigest), TimeSpan.FromSeconds(10));
            await rig.AdvanceAsync(30 * Minute);
            Assert.InRange(heartbeatService.Requests.Count, 2, 9);
            Assert.DoesNotContain(
                "secret-id",
                $"{await rig.SendAsync(HttpMethod.Get, "/")}{string.Concat(rig.Server.Log.All)}",
                StringComparison.Ordinal
            );
        }

        await using var restarted = await NotificationRig.StartAsync(
            data.Path,
            new(2026, 6, 1, 8, 45, 0, TimeSpan.Zero)
        );
        await restarted.AdvanceAsync(30 * Minute);
        var digest = Assert.Single(hook.Requests, IsDigest).Body!;
        Assert.Equal("Daily digest: 1 problem needs attention", $"{digest["title"]}");
        Assert.Contains("2 opened, 1 ended", $"{digest["text"]}", StringComparison.Ordinal);
        Assert.Contains(
            "- web (101): Recovered after restart-crashed-vm.",
            $"{digest["text"]}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_heartbeat_stops_after_15_minutes_without_delivery_and_resumes_with_it()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        await using var heartbeatService = await FakeWebhookServer.StartAsync();
        await using var rig = await NotificationRig.StartAsync();
        var heartbeat = rig.Server.Services.GetRequiredService<Heartbeat>();
        await rig.AddWebhookChannelAsync(hook.Address);
        await rig.SendAsync(HttpMethod.Put, "/heartbeat", new { address = heartbeatService.Address });
        hook.Respond = _ => (401, "{}");
        var raisedAt = rig.Server.Time.GetUtcNow();
        await rig.PostIncidentEventAsync("Escalated");

        await rig.WaitUntilAsync(() => heartbeat.LastAttempt is { Accepted: false }, TimeSpan.FromSeconds(20));
        Assert.True(heartbeat.LastAttempt!.At >= raisedAt + (15 * Minute));
        var sent = heartbeatService.Requests.Count;
        await rig.AdvanceAsync(20 * Minute);
        Assert.Equal(sent, heartbeatService.Requests.Count);

        hook.Respond = _ => (200, "{}");
        await rig.WaitUntilAsync(() => heartbeatService.Requests.Count > sent, TimeSpan.FromSeconds(20));
    }

    [Fact]
    public async Task Secrets_are_stored_encrypted_and_are_not_reused_for_a_new_address()
    {
        await using var hook = await FakeWebhookServer.StartAsync();
        using var data = new TestFolder();
        await using var rig = await NotificationRig.StartAsync(data.Path);
        var id = await rig.AddChannelAsync("gotify", "Gotify", new { url = hook.Address, token = "app-secret-token" });

        Assert.DoesNotContain(
            "app-secret-token",
            $"{await rig.SendAsync(HttpMethod.Get, "/")}",
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(TestFolder.Read(data.Path), f => f.Bytes.AsSpan().IndexOf("app-secret-token"u8) >= 0);
        var stored = Assert.Single(ListSecrets());
        Assert.Equal("app-secret-token", new SecretProtector(data.Path).Unprotect(stored.Purpose, stored.Value));
        var moved = await rig.SendAsync(
            HttpMethod.Put,
            $"/channels/{id}",
            new
            {
                kind = "gotify",
                name = "Gotify",
                values = new { url = "http://192.168.1.66" },
            },
            HttpStatusCode.BadRequest
        );
        Assert.Contains(
            "Enter the application token of the notification channel Gotify again",
            moved.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
        await rig.SendAsync(
            HttpMethod.Put,
            $"/channels/{id}",
            new
            {
                kind = "gotify",
                name = "At home",
                values = new { url = hook.Address },
            }
        );
        await rig.SendAsync(HttpMethod.Post, $"/channels/{id}/test");
        Assert.Equal("app-secret-token", $"{hook.Requests[0].Headers["X-Gotify-Key"]}");
        await rig.SendAsync(HttpMethod.Delete, $"/channels/{id}");
        Assert.Empty(ListSecrets());

        List<SecretRow> ListSecrets() =>
            rig
                .Server.Services.GetRequiredService<AppDb>()
                .Read(connection => SecretRows.List(connection, ChannelStore.Kind.Document.Name));
    }

    private static bool IsDigest(WebhookRequest request) => $"{request.Body?["kind"]}" == "digest";
}
