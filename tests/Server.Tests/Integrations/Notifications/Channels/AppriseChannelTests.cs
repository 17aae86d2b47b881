using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Events;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>The responses are those of Apprise API 1.5.2.</summary>
[WithWorkers(WorkerGroups.All & ~WorkerGroups.Monitoring)]
public sealed class AppriseChannelTests
{
    private const string Server = "http://127.0.0.1:8000";
    private const string Service = "pover://user-key@app-token";
    private const string Delivered = """{"error": null, "details": []}""";
    private const string NotDelivered = """
        {"error": "One or more notification could not be sent", "details": [["WARNING", "", "Bad URL x://stored-secret"]]}
        """;

    [Theory]
    [InlineData(Server, Service, "", "", null)]
    [InlineData(Server + "/apprise/", "", "home_lab-1", "admins, phone", null)]
    [InlineData(Server, "matrixs://token@matrix.lan/#a,#b?image=no", "", "", null)]
    [InlineData("http://apprise.example.com", Service, "", "", "The address must begin with https://")]
    [InlineData(Server + "/notify/homelab", "", "homelab", "", "Enter only the server's address")]
    [InlineData(Server + "/cfg/homelab", "", "homelab", "", "Enter only the server's address")]
    [InlineData(Server + "?tag=all", "", "homelab", "", "Enter only the server's address")]
    [InlineData(Server, "", "", "", "Enter either a service URL or a configuration key.")]
    [InlineData(Server, Service, "homelab", "", "Enter either a service URL or a configuration key.")]
    [InlineData(Server, "", "../del/homelab", "", "The configuration key must be")]
    [InlineData(Server, "", "homelab", "#admins", "Tags must be")]
    [InlineData(Server, "user-key@app-token", "", "", "The service URL must begin")]
    [InlineData(Server, Service + ", matrixs://token@matrix.lan", "", "", "Enter one service URL")]
    [InlineData(Server, Service, "", "admins", "Tags apply only to a configuration key.")]
    public void The_settings_are_validated(string url, string service, string key, string tag, string? expected)
    {
        var error = Validate(
            new()
            {
                ["url"] = url,
                ["service"] = service,
                ["key"] = key,
                ["tag"] = tag,
            }
        );

        Assert.Equal(expected, expected is null ? error : error?[..expected.Length]);
    }

    [Theory]
    [InlineData("jarvis", "", "Enter both the user and the password, or neither.")]
    [InlineData("", "secret", "Enter both the user and the password, or neither.")]
    [InlineData("a:b", "secret", "The user must not contain a colon.")]
    public void Incomplete_credentials_are_refused(string user, string password, string expected) =>
        Assert.Equal(
            expected,
            Validate(
                new()
                {
                    ["url"] = Server,
                    ["key"] = "homelab",
                    ["user"] = user,
                    ["password"] = password,
                }
            )
        );

    [Fact]
    public async Task A_message_goes_to_a_stored_configuration_or_to_a_service_URL()
    {
        await using var apprise = await FakeWebhookServer.StartAsync();
        apprise.Respond = _ => (200, Delivered);
        await using var rig = await NotificationRig.StartAsync();
        var stored = await rig.AddChannelAsync(
            "apprise",
            "Stored",
            new
            {
                url = $"{apprise.Address}apprise/",
                key = "secret-key",
                tag = "admins",
                user = "jarvis",
                password = "secret-word",
            }
        );
        var direct = await rig.AddChannelAsync("apprise", "Direct", new { url = apprise.Address, service = Service });

        var result = await rig.SendAsync(HttpMethod.Post, $"/channels/{stored}/test");
        await rig.SendAsync(HttpMethod.Post, $"/channels/{direct}/test");

        Assert.Equal("HTTP 200", result.GetProperty("response").GetString());
        Assert.Equal(
            [
                ("/apprise/notify/secret-key", "Basic amFydmlzOnNlY3JldC13b3Jk", "admins", ""),
                ("/notify/", "", "", Service),
            ],
            apprise.Requests.Select(r =>
                (r.Path, $"{r.Headers.Authorization}", $"{r.Body!["tag"]}", $"{r.Body!["urls"]}")
            )
        );
        var body = apprise.Requests[0].Body!;
        Assert.Equal(
            ("Test notification for Stored", "info", "text"),
            ($"{body["title"]}", $"{body["type"]}", $"{body["format"]}")
        );
        var shown =
            (await rig.SendAsync(HttpMethod.Get, "/")).GetProperty("channels") + string.Join('\n', rig.Server.Log.All);
        Assert.All(["secret-key", "secret-word", "app-token"], secret =>
            Assert.DoesNotContain(secret, shown, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task The_type_follows_the_severity_and_a_long_text_keeps_its_link()
    {
        await using var apprise = await FakeWebhookServer.StartAsync();
        apprise.Respond = _ => (200, Delivered);
        await using var services = CreateServices();
        var channel = new AppriseChannel(services.GetRequiredService<ChannelHttpClient>());
        var values = new ChannelValues(
            new Dictionary<string, string> { ["url"] = $"{apprise.Address}", ["key"] = "lab" }
        );
        var notification = new Notification
        {
            Thread = "test",
            Kind = NotificationKind.Message,
            Severity = Severity.Warning,
            Title = new('t', 400),
            Text = new('x', 3_000),
            At = DateTimeOffset.UnixEpoch,
        };
        Notification[] notifications =
        [
            notification,
            notification with
            {
                Severity = Severity.Critical,
            },
            notification with
            {
                Severity = Severity.Critical,
                IsResolved = true,
            },
        ];

        foreach (var item in notifications)
        {
            await channel.SendAsync(
                new("1", item, new("https://jarvis.lan/problems")),
                values,
                TestContext.Current.CancellationToken
            );
        }

        Assert.Equal(["warning", "failure", "success"], apprise.Requests.Select(request => $"{request.Body!["type"]}"));
        var body = apprise.Requests[0].Body!;
        Assert.InRange($"{body["title"]}".Length, 200, 250);
        Assert.InRange($"{body["body"]}".Length, 950, 1_000);
        Assert.EndsWith("…\nhttps://jarvis.lan/problems", $"{body["body"]}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("key", 204, "", "it has no configuration with this key")]
    [InlineData("service", 204, "", "the service URL is invalid")]
    [InlineData("key", 424, NotDelivered, "a service failed, or none matches the tags")]
    [InlineData("service", 424, NotDelivered, "could not deliver the message to the service")]
    [InlineData("key", 401, "<html>", "Check the user and the password.")]
    [InlineData(
        "key",
        400,
        """{"error": "Unsupported characters found in tag definition"}""",
        "HTTP 400 Unsupported characters"
    )]
    [InlineData("key", 200, "<html>Sign in</html>", "did not confirm the message")]
    [InlineData("key", 200, "{}", "did not confirm the message")]
    public async Task An_undelivered_message_is_never_reported_as_sent(
        string field,
        int status,
        string body,
        string expected
    )
    {
        await using var apprise = await FakeWebhookServer.StartAsync();
        apprise.Respond = _ => (status, body);
        await using var services = CreateServices();
        var channel = new AppriseChannel(services.GetRequiredService<ChannelHttpClient>());
        var values = new Dictionary<string, string>
        {
            ["url"] = $"{apprise.Address}",
            [field] = field is "key" ? "lab" : Service,
        };
        var notification = new Notification
        {
            Thread = "test",
            Kind = NotificationKind.Message,
            Severity = Severity.Info,
            Title = "Test",
            At = DateTimeOffset.UnixEpoch,
        };

        var error = await Assert.ThrowsAsync<ChannelException>(() =>
            channel.SendAsync(new("1", notification), new(values), TestContext.Current.CancellationToken)
        );

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("stored-secret", error.Message, StringComparison.Ordinal);

        // Apprise refuses an empty body.
        Assert.Equal("Test", $"{Assert.Single(apprise.Requests).Body!["body"]}");
    }

    private static string? Validate(Dictionary<string, string> values)
    {
        using var services = CreateServices();
        return new AppriseChannel(services.GetRequiredService<ChannelHttpClient>()).Validate(new(values));
    }

    private static ServiceProvider CreateServices() =>
        new ServiceCollection().AddHttpClient().AddSingleton<ChannelHttpClient>().BuildServiceProvider();
}
