using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>Runs the server as a separate process that trusts a private CA.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class ChannelTlsTests
{
    private const string Password = "correct horse battery staple";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Mail_servers_and_brokers_are_trusted_only_if_a_system_CA_signed_their_certificate()
    {
        using var folder = new TestFolder();
        var (trusted, untrusted) = (new PrivateCa(folder, "known"), new PrivateCa(folder, "stranger"));
        await using var starttls = await ExternalReceiver.StartAsync("smtp", 0, trusted.Key, trusted.Certificate);
        await using var tls = await ExternalReceiver.StartAsync("smtps", 0, trusted.Key, trusted.Certificate);
        await using var impostor = await ExternalReceiver.StartAsync("smtps", 0, untrusted.Key, untrusted.Certificate);
        var (broker, other) = (Loopback.FreePort(), Loopback.FreePort());
        await File.WriteAllTextAsync(
            folder.File("conf"),
            $"""
            per_listener_settings false
            allow_anonymous true
            user {Environment.UserName}
            listener {broker} 127.0.0.1
            certfile {trusted.Certificate}
            keyfile {trusted.Key}
            listener {other} 127.0.0.1
            certfile {untrusted.Certificate}
            keyfile {untrusted.Key}

            """,
            Cancellation
        );
        using var mosquitto = Process.Start(
            new ProcessStartInfo("mosquitto", ["-c", folder.File("conf")]) { RedirectStandardError = true }
        )!;
        await File.WriteAllTextAsync(folder.File("password"), Password, Cancellation);
        File.SetUnixFileMode(folder.File("password"), UnixFileMode.UserRead | UnixFileMode.UserWrite);
        var port = Loopback.FreePort();
        var start = new ProcessStartInfo(
            "dotnet",
            [
                typeof(Product).Assembly.Location,
                "--Server:Port",
                port.ToString(CultureInfo.InvariantCulture),
                "--Data:Folder",
                folder.File("data"),
            ]
        )
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["SSL_CERT_FILE"] = trusted.CaCertificate,
                ["JARVIS_ADMIN_PASSWORD_FILE"] = folder.File("password"),
            },
        };
        using var server = Process.Start(start)!;
        server.BeginOutputReadLine();
        server.BeginErrorReadLine();
        try
        {
            await Loopback.WaitForListenerAsync(broker);
            await Loopback.WaitForListenerAsync(port);
            using var http = new HttpClient { BaseAddress = new($"http://127.0.0.1:{port}") };
            await SignInAsync(http);

            Assert.Contains(
                "OK",
                await AddAndTestChannelAsync(http, "email", CreateMailValues(starttls, "STARTTLS")),
                StringComparison.Ordinal
            );
            Assert.Contains(
                "OK",
                await AddAndTestChannelAsync(http, "email", CreateMailValues(tls, "TLS")),
                StringComparison.Ordinal
            );
            // The broker accepted the message, but has no subscriber for it.
            Assert.Equal(
                "NoMatchingSubscribers",
                await AddAndTestChannelAsync(
                    http,
                    "mqtt",
                    new { url = $"mqtts://127.0.0.1:{broker}", topic = "home/jarvis" }
                )
            );
            Assert.Contains(
                "Cannot verify the certificate",
                await AddAndTestChannelAsync(
                    http,
                    "email",
                    CreateMailValues(impostor, "TLS"),
                    HttpStatusCode.UnprocessableEntity
                ),
                StringComparison.Ordinal
            );
            Assert.Contains(
                "Cannot verify the certificate",
                await AddAndTestChannelAsync(
                    http,
                    "mqtt",
                    new { url = $"mqtts://127.0.0.1:{other}", topic = "home/jarvis" },
                    HttpStatusCode.UnprocessableEntity
                ),
                StringComparison.Ordinal
            );

            Assert.Equal((1, 1, 0), (starttls.Received.Count, tls.Received.Count, impostor.Received.Count));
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

    private static object CreateMailValues(ExternalReceiver to, string security) =>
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

    /// <summary>Adds a channel, tests it, and returns the response or the error.</summary>
    private static async Task<string> AddAndTestChannelAsync(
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
            Cancellation
        );
        Assert.True(added.IsSuccessStatusCode, await added.Content.ReadAsStringAsync(Cancellation));
        var id = (await added.Content.ReadFromJsonAsync<JsonElement>(Cancellation))
            .GetProperty("channels")
            .EnumerateArray()
            .Single(c => c.GetProperty("name").GetString() == name)
            .GetProperty("id")
            .GetInt64();
        using var testResponse = await http.PostAsync($"/api/notifications/channels/{id}/test", null, Cancellation);
        var result = await testResponse.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        Assert.True(status == testResponse.StatusCode, $"{kind}: {testResponse.StatusCode} {result}");
        return result.GetProperty(status is HttpStatusCode.OK ? "response" : "detail").GetString()!;
    }

    private static async Task SignInAsync(HttpClient http)
    {
        await Polling.UntilAsync("the server", async () =>
        {
            using var ready = await http.GetAsync("/api/health/ready", Cancellation);
            return ready.IsSuccessStatusCode;
        });

        using var result = await http.PostAsJsonAsync(
            "/api/auth/login",
            new { user = "admin", password = Password },
            Cancellation
        );
        Assert.True(result.IsSuccessStatusCode, await result.Content.ReadAsStringAsync(Cancellation));
        http.DefaultRequestHeaders.Authorization = new(
            "Bearer",
            (await result.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("accessToken").GetString()
        );
    }
}
