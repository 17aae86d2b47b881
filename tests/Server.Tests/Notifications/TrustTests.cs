using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Server.Auth;

namespace Jarvis.Server.Tests.Notifications;

/// <summary>The product as a process of its own, on a machine whose administrator has installed an authority.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class TrustTests
{
    private const string Password = "correct horse battery staple";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Mail_servers_and_brokers_are_believed_by_the_authorities_of_the_machine_and_no_others()
    {
        using var folder = new TestFolder();
        var (known, stranger) = (new Authority(folder, "known"), new Authority(folder, "stranger"));
        await using var starttls = await Receiver.StartAsync("smtp", 0, known.Key, known.Certificate);
        await using var tls = await Receiver.StartAsync("smtps", 0, known.Key, known.Certificate);
        await using var impostor = await Receiver.StartAsync("smtps", 0, stranger.Key, stranger.Certificate);
        var (broker, other) = (Loopback.FreePort(), Loopback.FreePort());
        await File.WriteAllTextAsync(
            folder.File("conf"),
            $"""
            per_listener_settings false
            allow_anonymous true
            user {Environment.UserName}
            listener {broker} 127.0.0.1
            certfile {known.Certificate}
            keyfile {known.Key}
            listener {other} 127.0.0.1
            certfile {stranger.Certificate}
            keyfile {stranger.Key}

            """,
            Stop
        );
        using var mosquitto = Process.Start(
            new ProcessStartInfo("mosquitto", ["-c", folder.File("conf")]) { RedirectStandardError = true }
        )!;
        await File.WriteAllTextAsync(folder.File("password"), Password, Stop);
        File.SetUnixFileMode(folder.File("password"), UnixFileMode.UserRead | UnixFileMode.UserWrite);
        var port = Loopback.FreePort();
        var start = new ProcessStartInfo(
            "dotnet",
            [
                typeof(AuthOptions).Assembly.Location,
                "--Server:Port",
                port.ToString(CultureInfo.InvariantCulture),
                "--Data:Folder",
                folder.File("data"),
            ]
        )
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["SSL_CERT_FILE"] = known.Own, ["JARVIS_ADMIN_PASSWORD_FILE"] = folder.File("password") },
        };
        using var server = Process.Start(start)!;
        server.BeginOutputReadLine();
        server.BeginErrorReadLine();
        try
        {
            await Loopback.ListensAsync(broker);
            await Loopback.ListensAsync(port);
            using var http = new HttpClient { BaseAddress = new($"http://127.0.0.1:{port}") };
            await SignInAsync(http);

            Assert.Contains(
                "OK",
                await TriedAsync(http, "email", Mail(starttls, "STARTTLS")),
                StringComparison.Ordinal
            );
            Assert.Contains("OK", await TriedAsync(http, "email", Mail(tls, "TLS")), StringComparison.Ordinal);
            // It took it, and has nobody to pass it on to.
            Assert.Equal(
                "NoMatchingSubscribers",
                await TriedAsync(http, "mqtt", new { url = $"mqtts://127.0.0.1:{broker}", topic = "home/jarvis" })
            );
            Assert.Contains(
                "does not verify",
                await TriedAsync(http, "email", Mail(impostor, "TLS"), HttpStatusCode.UnprocessableEntity),
                StringComparison.Ordinal
            );
            Assert.Contains(
                "does not verify",
                await TriedAsync(
                    http,
                    "mqtt",
                    new { url = $"mqtts://127.0.0.1:{other}", topic = "home/jarvis" },
                    HttpStatusCode.UnprocessableEntity
                ),
                StringComparison.Ordinal
            );

            Assert.Equal((1, 1, 0), (starttls.Came.Count, tls.Came.Count, impostor.Came.Count));
        }
        finally
        {
            foreach (var process in new[] { server, mosquitto })
            {
                process.Kill(entireProcessTree: true);
                await process.WaitForExitAsync(CancellationToken.None);
            }
        }
    }

    private static object Mail(Receiver to, string security) =>
        new
        {
            host = "127.0.0.1",
            port = to.Port.ToString(CultureInfo.InvariantCulture),
            security,
            user = "jarvis",
            password = "secret",
            from = "jarvis@example.com",
            to = "you@example.com",
        };

    /// <summary>Adds a channel, tests it, and gives what was said.</summary>
    private static async Task<string> TriedAsync(
        HttpClient http,
        string kind,
        object values,
        HttpStatusCode status = HttpStatusCode.OK
    )
    {
        var name = $"{kind} {Guid.NewGuid():N}"[..30];
        using var added = await http.PostAsJsonAsync(
            "/api/notifications/channels",
            new
            {
                kind,
                name,
                values,
            },
            Stop
        );
        Assert.True(added.IsSuccessStatusCode, await added.Content.ReadAsStringAsync(Stop));
        var id = (await added.Content.ReadFromJsonAsync<JsonElement>(Stop))
            .GetProperty("channels")
            .EnumerateArray()
            .Single(c => c.GetProperty("name").GetString() == name)
            .GetProperty("id")
            .GetInt64();
        using var tried = await http.PostAsync($"/api/notifications/channels/{id}/test", null, Stop);
        var answer = await tried.Content.ReadFromJsonAsync<JsonElement>(Stop);
        Assert.True(status == tried.StatusCode, $"{kind}: {tried.StatusCode} {answer}");
        return answer.GetProperty(status is HttpStatusCode.OK ? "said" : "detail").GetString()!;
    }

    private static async Task SignInAsync(HttpClient http)
    {
        for (var left = 600; ; left--)
        {
            using var ready = await http.GetAsync("/api/health/ready", Stop);
            if (ready.IsSuccessStatusCode)
            {
                break;
            }

            Assert.True(left > 0, await ready.Content.ReadAsStringAsync(Stop));
            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, Stop);
        }

        using var answer = await http.PostAsJsonAsync(
            "/api/auth/login",
            new { user = "admin", password = Password },
            Stop
        );
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync(Stop));
        http.DefaultRequestHeaders.Authorization = new(
            "Bearer",
            (await answer.Content.ReadFromJsonAsync<JsonElement>(Stop)).GetProperty("accessToken").GetString()
        );
    }
}
