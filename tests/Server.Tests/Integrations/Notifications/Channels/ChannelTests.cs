using System.Diagnostics;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>
/// Tests each channel against a real server where one can run locally, and against a fake HTTP service for cloud
/// vendors.
/// </summary>
[WithWorkers(WorkerGroups.All & ~WorkerGroups.Monitoring)]
public sealed class ChannelTests
{
    private const string Hostile =
        "web\r\nBcc: evil@example.com\r\n\r\n@everyone <b>hi</b> <!channel> **bold** [x](http://evil.example) ![y](http://evil.example/p.png)";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_email_is_delivered_and_a_hostile_name_cannot_inject_headers()
    {
        await using var smtp = await ExternalReceiver.StartAsync("smtp");
        await using var rig = await NotificationRig.StartAsync();
        var mail = await rig.AddEmailChannelAsync(smtp.Port, to: "you@example.com, them@example.com");

        var result = await rig.SendAsync(HttpMethod.Post, $"/channels/{mail}/test");

        Assert.Contains("OK", result.GetProperty("response").GetString(), StringComparison.Ordinal);
        await rig.WaitUntilAsync(() => smtp.Received.Count > 0, TimeSpan.Zero);
        Assert.Equal(
            "[Jarvis] Test notification for Mail",
            Assert.Single(smtp.Received).GetProperty("subject").GetString()
        );
        await rig.PostIncidentEventAsync("Open", Hostile, severity: "Critical");
        await rig.WaitUntilAsync(() => smtp.Received.Count == 2);
        var received = smtp.Received[1];
        Assert.StartsWith(
            "[Jarvis] Critical: web Bcc: evil@example.com",
            received.GetProperty("subject").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(
            ["you@example.com", "them@example.com"],
            received.GetProperty("to").EnumerateArray().Select(t => t.GetString())
        );
        Assert.DoesNotContain("bcc", received.GetProperty("headers").EnumerateArray().Select(h => h.GetString()));
        Assert.Equal(JsonValueKind.False, received.GetProperty("html").ValueKind);
        Assert.Contains("Exit code of QEMU: 137", received.GetProperty("text").GetString(), StringComparison.Ordinal);
        Assert.Contains(
            $"{rig.Server.Address}problems/i1",
            received.GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Long)]
    public async Task A_slow_mail_server_receives_an_email_only_once()
    {
        await using var smtp = await ExternalReceiver.StartAsync("smtp");
        await using var rig = await NotificationRig.StartAsync();
        var slow = await rig.AddEmailChannelAsync(smtp.Port, to: "slow@example.com");
        using var client = rig.Server.NewClient();
        client.DefaultRequestHeaders.Authorization = new("Bearer", rig.AdminToken);
        using var response = await client.PostAsync(
            new Uri($"/api/notifications/channels/{slow}/test", UriKind.Relative),
            null,
            TestContext.Current.CancellationToken
        );
        response.EnsureSuccessStatusCode();
        Assert.Single(smtp.Received);
    }

    [Theory]
    [InlineData(true, "none", "you@example.com", HttpStatusCode.BadRequest)]
    [InlineData(false, "TLS", "you@example.com", HttpStatusCode.BadRequest)]
    [InlineData(false, "none", "them@example.com", HttpStatusCode.OK)]
    public async Task The_SMTP_password_is_kept_only_for_the_same_port_and_encryption(
        bool isOtherPort,
        string security,
        string to,
        HttpStatusCode status
    )
    {
        await using var rig = await NotificationRig.StartAsync();
        var savedPort = TestPorts.Next();
        var id = await rig.AddEmailChannelAsync(savedPort);
        var values = new
        {
            host = "127.0.0.1",
            port = $"{(isOtherPort ? TestPorts.Next() : savedPort)}",
            security,
            user = "jarvis",
            from = "jarvis@example.com",
            to,
        };
        var form = new
        {
            kind = "email",
            name = "Mail",
            values,
        };

        var response = await rig.SendAsync(HttpMethod.Put, $"/channels/{id}", form, status);

        Assert.Equal(
            status is HttpStatusCode.BadRequest,
            $"{response}".Contains("belongs to another address", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task SMTP_errors_include_the_server_response_but_not_the_password()
    {
        await using var smtp = await ExternalReceiver.StartAsync("smtp");
        await using var rig = await NotificationRig.StartAsync();
        var unknownRecipient = await rig.AddEmailChannelAsync(smtp.Port, to: "nobody@example.com");
        var wrongPassword = await rig.AddChannelAsync(
            "email",
            "Stranger",
            new
            {
                host = "127.0.0.1",
                port = $"{smtp.Port}",
                security = "none",
                user = "jarvis",
                password = "wrong-password",
                from = "j@example.com",
                to = "you@example.com",
            }
        );
        var requiresTls = await rig.AddChannelAsync(
            "email",
            "Strict",
            new
            {
                host = "127.0.0.1",
                port = $"{smtp.Port}",
                security = "STARTTLS",
                from = "j@example.com",
                to = "you@example.com",
            }
        );

        async Task<string> GetErrorAsync(long id) =>
            (await rig.SendAsync(HttpMethod.Post, $"/channels/{id}/test", status: HttpStatusCode.UnprocessableEntity))
                .GetProperty("detail")
                .GetString()!;

        Assert.Contains("No such user here", await GetErrorAsync(unknownRecipient), StringComparison.Ordinal);
        Assert.Contains(
            "Authentication credentials invalid",
            await GetErrorAsync(wrongPassword),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "does not support the selected settings",
            await GetErrorAsync(requiresTls),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "wrong-password",
            $"{await rig.SendAsync(HttpMethod.Get, "/")}{string.Concat(rig.Server.Log.All)}",
            StringComparison.Ordinal
        );
        Assert.Empty(smtp.Received);
    }

    [Fact]
    public async Task A_webhook_signature_is_accepted_by_an_independent_library()
    {
        await using var hook = await ExternalReceiver.StartAsync("webhook");
        // The receiver checks the timestamp against the real clock.
        await using var rig = await NotificationRig.StartAsync(now: TimeProvider.System.GetUtcNow());
        var url = $"http://127.0.0.1:{hook.Port}/hooks/secret-path";
        var right = await rig.AddChannelAsync(
            "webhook",
            "Right",
            new { url, key = hook.Ready.GetProperty("key").GetString() }
        );
        var wrong = await rig.AddChannelAsync(
            "webhook",
            "Wrong",
            new { url, key = "another key of sufficient length" }
        );

        await rig.SendAsync(HttpMethod.Post, $"/channels/{right}/test");
        var refused = (
            await rig.SendAsync(HttpMethod.Post, $"/channels/{wrong}/test", status: HttpStatusCode.UnprocessableEntity)
        )
            .GetProperty("detail")
            .GetString();

        await rig.WaitUntilAsync(() => hook.Received.Count > 0, TimeSpan.Zero);
        Assert.Equal(
            "Test notification for Right",
            Assert.Single(hook.Received).GetProperty("message").GetProperty("title").GetString()
        );
        Assert.Contains("HTTP 400", refused, StringComparison.Ordinal);
        Assert.DoesNotContain(
            "secret-path",
            $"{refused}{await rig.SendAsync(HttpMethod.Get, "/")}{string.Concat(rig.Server.Log.All)}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_push_message_is_encrypted_for_the_browser_and_signed_by_the_server()
    {
        await using var push = await ExternalReceiver.StartAsync("push");
        await using var rig = await NotificationRig.StartAsync();
        var endpoint = $"http://127.0.0.1:{push.Port}/push/abc";
        await rig.AddChannelAsync(
            "push",
            "Firefox",
            new
            {
                endpoint,
                p256dh = push.Ready.GetProperty("p256dh").GetString(),
                auth = push.Ready.GetProperty("auth").GetString(),
            }
        );

        await rig.PostIncidentEventAsync("Open", severity: "Critical");

        await rig.WaitUntilAsync(() => push.Received.Count == 1);
        var received = push.Received[0];
        Assert.Equal(
            ("Critical: web (101) crashed", "/problems/i1", "a-i1"),
            (
                received.GetProperty("message").GetProperty("title").GetString(),
                received.GetProperty("message").GetProperty("href").GetString(),
                received.GetProperty("message").GetProperty("tag").GetString()
            )
        );
        Assert.Equal(
            ("high", "127.0.0.1"),
            (received.GetProperty("urgency").GetString(), new Uri(received.GetProperty("aud").GetString()!).Host)
        );
        Assert.Equal(
            (await rig.SendAsync(HttpMethod.Get, "/")).GetProperty("pushKey").GetString(),
            received.GetProperty("key").GetString()
        );
    }

    [Fact]
    public async Task An_MQTT_broker_acknowledges_a_message_and_rejects_a_wrong_password()
    {
        QuickRun.SkipServerTest();
        using var folder = new TestFolder();
        var port = Loopback.FreePort();
        await Process
            .Start("mosquitto_passwd", ["-b", "-c", folder.File("users"), "jarvis", "secret"])
            .WaitForExitAsync(Cancellation);
        await File.WriteAllTextAsync(
            folder.File("conf"),
            $"listener {port} 127.0.0.1\nallow_anonymous false\npassword_file {folder.File("users")}\nuser root\n",
            Cancellation
        );
        using var broker = Process.Start(
            new ProcessStartInfo("mosquitto", ["-c", folder.File("conf")]) { RedirectStandardError = true }
        )!;
        try
        {
            await Loopback.WaitForListenerAsync(port);
            await using var reader = await ExternalReceiver.SubscribeAsync(port, "home/#", "jarvis", "secret");
            await using var rig = await NotificationRig.StartAsync();
            var right = await rig.AddChannelAsync(
                "mqtt",
                "Broker",
                new
                {
                    url = $"mqtt://127.0.0.1:{port}",
                    topic = "home/jarvis",
                    user = "jarvis",
                    password = "secret",
                }
            );
            var wrong = await rig.AddChannelAsync(
                "mqtt",
                "Stranger",
                new
                {
                    url = $"mqtt://127.0.0.1:{port}",
                    topic = "home/jarvis",
                    user = "jarvis",
                    password = "guessed",
                }
            );
            var encrypted = await rig.AddChannelAsync(
                "mqtt",
                "Encrypted",
                new { url = $"mqtts://127.0.0.1:{port}", topic = "home/jarvis" }
            );

            Assert.Equal(
                "Success",
                (await rig.SendAsync(HttpMethod.Post, $"/channels/{right}/test")).GetProperty("response").GetString()
            );
            Assert.Contains(
                "rejected the message",
                (
                    await rig.SendAsync(
                        HttpMethod.Post,
                        $"/channels/{wrong}/test",
                        status: HttpStatusCode.UnprocessableEntity
                    )
                )
                    .GetProperty("detail")
                    .GetString(),
                StringComparison.Ordinal
            );
            await rig.SendAsync(
                HttpMethod.Post,
                $"/channels/{encrypted}/test",
                status: HttpStatusCode.UnprocessableEntity
            );

            IReadOnlyList<JsonElement> Messages() =>
                [.. reader.Received.Where(c => c.ValueKind is JsonValueKind.Object)];
            await rig.WaitUntilAsync(() => Messages().Count > 0);
            Assert.Equal("Test notification for Broker", Assert.Single(Messages()).GetProperty("title").GetString());
        }
        finally
        {
            broker.Kill();
            await broker.WaitForExitAsync(CancellationToken.None);
        }
    }

    [Fact]
    public async Task Chat_services_get_one_message_per_incident_and_a_hostile_name_mentions_nobody()
    {
        await using var cloud = await FakeWebhookServer.StartAsync();
        cloud.Respond = request =>
            request.Path switch
            {
                var p when p.StartsWith("/discord", StringComparison.Ordinal) => (200, """{"id":"77"}"""),
                var p when p.StartsWith("/bot", StringComparison.Ordinal) => (
                    200,
                    """{"ok":true,"result":{"message_id":88}}"""
                ),
                _ => (200, "ok"),
            };
        await using var rig = await NotificationRig.StartAsync();
        await rig.AddChannelAsync("discord", "Discord", new { url = $"{cloud.Address}discord" });
        await rig.AddChannelAsync(
            "telegram",
            "Telegram",
            new
            {
                token = "123456:abcdefghijklmnopqrstuvwxyzabcdef",
                chat = "-42",
                server = $"{cloud.Address}",
            }
        );
        await rig.AddChannelAsync("slack", "Slack", new { url = $"{cloud.Address}slack" });
        await rig.AddChannelAsync(
            "ntfy",
            "ntfy",
            new
            {
                url = $"{cloud.Address}",
                topic = "lab",
                token = "tk_secret",
            }
        );
        await rig.AddChannelAsync("gotify", "Gotify", new { url = $"{cloud.Address}gotify", token = "app-secret" });
        IReadOnlyList<WebhookRequest> RequestsTo(string path) =>
            [.. cloud.Requests.Where(h => h.Path.StartsWith(path, StringComparison.Ordinal))];

        await rig.PostIncidentEventAsync("Open", Hostile);
        await rig.WaitUntilAsync(
            () =>
                RequestsTo("/discord").Count == 1
                && RequestsTo("/bot").Count == 1
                && cloud.Requests.Any(h => h.Path == "/"),
            TimeSpan.FromMilliseconds(50)
        );
        await rig.PostIncidentEventAsync("Resolved", Hostile);
        await rig.WaitUntilAsync(() =>
            RequestsTo("/discord").Count == 2
            && RequestsTo("/bot").Count == 2
            && RequestsTo("/slack").Count == 1
            && RequestsTo("/gotify").Count == 1
            && cloud.Requests.Count(h => h.Path == "/") == 2
        );

        Assert.Equal(
            [("POST", "/discord?wait=true"), ("PATCH", "/discord/messages/77")],
            RequestsTo("/discord").Select(h => (h.Method, h.Path))
        );
        var discord = RequestsTo("/discord")[0].Body!;
        Assert.Equal("""{"parse":[]}""", discord["allowed_mentions"]!.ToJsonString());
        Assert.Contains(@"\*\*bold\*\* \[x\]\(http\:", $"{discord["content"]}", StringComparison.Ordinal);
        Assert.Equal(["sendMessage", "editMessageText"], RequestsTo("/bot").Select(h => h.Path.Split('/')[^1]));
        Assert.True(
            RequestsTo("/bot")[0].Body!["parse_mode"] is null && $"{RequestsTo("/bot")[1].Body!["message_id"]}" == "88"
        );
        var slack = $"{Assert.Single(RequestsTo("/slack")).Body!["text"]}";
        Assert.StartsWith("Resolved: web", slack, StringComparison.Ordinal);
        Assert.Contains("&lt;!channel&gt;", slack, StringComparison.Ordinal);
        var ntfy = cloud.Requests.Where(h => h.Path == "/").ToList();
        Assert.Equal(
            ("Bearer tk_secret", "lab", "a-i1"),
            ($"{ntfy[0].Headers.Authorization}", $"{ntfy[0].Body!["topic"]}", $"{ntfy[0].Body!["sequence_id"]}")
        );
        Assert.Equal(
            "text/plain",
            $"{Assert.Single(RequestsTo("/gotify")).Body!["extras"]!["client::display"]!["contentType"]}"
        );
    }

    [Fact]
    public async Task A_vendor_error_is_shown_with_secrets_redacted()
    {
        await using var cloud = await FakeWebhookServer.StartAsync();
        cloud.Respond = request =>
            (401, new JsonObject { ["ok"] = false, ["description"] = $"Unauthorized: {request.Path}" }.ToJsonString());
        await using var rig = await NotificationRig.StartAsync();
        const string token = "123456:abcdefghijklmnopqrstuvwxyzabcdef";
        var bot = await rig.AddChannelAsync(
            "telegram",
            "Telegram",
            new
            {
                token,
                chat = "42",
                server = $"{cloud.Address}",
            }
        );

        var detail = (
            await rig.SendAsync(HttpMethod.Post, $"/channels/{bot}/test", status: HttpStatusCode.UnprocessableEntity)
        )
            .GetProperty("detail")
            .GetString();

        Assert.Contains("HTTP 401 Unauthorized: /[redacted]/sendMessage", detail, StringComparison.Ordinal);
        Assert.DoesNotContain(
            token,
            $"{await rig.SendAsync(HttpMethod.Get, "/")}{string.Concat(rig.Server.Log.All)}",
            StringComparison.Ordinal
        );
    }
}
