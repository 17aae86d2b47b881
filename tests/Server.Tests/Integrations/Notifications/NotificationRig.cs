using System.Net;
using System.Text.Json;
using Jarvis.Platform.Events;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Notifications;

/// <summary>
/// A server with helpers to configure notifications as an administrator, and to post the events that monitoring would
/// write.
/// </summary>
internal sealed class NotificationRig : IAsyncDisposable
{
    private DateTimeOffset _signedInAt;

    private NotificationRig(TestServer server, string adminToken) =>
        (Server, AdminToken, _signedInAt) = (server, adminToken, server.Time.GetUtcNow());

    public TestServer Server { get; }
    public string AdminToken { get; private set; }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<NotificationRig> StartAsync(
        string? data = null,
        DateTimeOffset? now = null,
        Action<WebApplicationBuilder>? configure = null
    )
    {
        // Without monitoring, which would resolve the incidents that the test posts.
        var server = await TestServer.StartAsync(
            data: data,
            now: now,
            configure: configure,
            workers: WorkerGroups.Notifications
        );
        return new(server, (await server.SignInAsync()).Access);
    }

    public async Task<JsonElement> SendAsync(
        HttpMethod method,
        string path,
        object? body = null,
        HttpStatusCode status = HttpStatusCode.OK,
        string? bearer = null
    )
    {
        // Tests advance the clock by hours, so sessions expire.
        if (bearer is null && Server.Time.GetUtcNow() >= _signedInAt + TimeSpan.FromMinutes(5))
        {
            (AdminToken, _signedInAt) = ((await Server.SignInAsync()).Access, Server.Time.GetUtcNow());
        }

        using var response = body is null
            ? await Server.SendAsync(method, $"/api/notifications{path}", bearer ?? AdminToken)
            : await Server.SendAsync(method, $"/api/notifications{path}", body, bearer ?? AdminToken);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(status == response.StatusCode, $"{method} {path}: {response.StatusCode} {text}");
        return text.Length == 0 ? default : JsonElement.Parse(text);
    }

    /// <summary>Adds a channel and returns its ID.</summary>
    public async Task<long> AddChannelAsync(string kind, string name, object values)
    {
        var view = await SendAsync(
            HttpMethod.Post,
            "/channels",
            new
            {
                kind,
                name,
                values,
            }
        );
        return view.GetProperty("channels")
            .EnumerateArray()
            .Single(c => c.GetProperty("name").GetString() == name)
            .GetProperty("id")
            .GetInt64();
    }

    public Task<long> AddEmailChannelAsync(int port, string name = "Mail", string to = "you@example.com") =>
        AddChannelAsync(
            "email",
            name,
            new
            {
                host = "127.0.0.1",
                port = $"{port}",
                security = "none",
                user = "jarvis",
                password = "secret",
                from = "jarvis@example.com",
                to,
            }
        );

    public Task<long> AddWebhookChannelAsync(Uri url, string name = "Hook") =>
        AddChannelAsync("webhook", name, new { url });

    public Task SaveSettingsAsync(object settings) => SendAsync(HttpMethod.Put, "/settings", settings);

    public async Task<IReadOnlyList<string>> GetDeliveryStatesAsync() =>
        [
            .. (await SendAsync(HttpMethod.Get, "/deliveries"))
                .EnumerateArray()
                .Reverse()
                .Select(d => d.GetProperty("state").GetString()!),
        ];

    public Task PostEventAsync(
        string type,
        object? data = null,
        Severity severity = Severity.Warning,
        string summary = "Test event",
        string? correlation = null,
        string? target = null,
        string? cluster = "lab"
    ) =>
        Server
            .Services.GetRequiredService<EventLog>()
            .AppendAsync(
                new()
                {
                    Type = type,
                    Severity = severity,
                    Source = Source.Monitor,
                    Summary = summary,
                    Cluster = cluster,
                    Target = target,
                    Correlation = correlation,
                    Data = data is null ? null : JsonSerializer.SerializeToElement(data, JsonSerializerOptions.Web),
                },
                Cancellation
            )
            .AsTask();

    /// <summary>Posts an incident event in the format that monitoring uses.</summary>
    public Task PostIncidentEventAsync(
        string state,
        string summary = "web (101) crashed",
        string id = "i1",
        string severity = "Warning"
    ) =>
        PostEventAsync(
            state is "Open" ? "incident.opened" : $"incident.{state.ToLowerInvariant()}",
            new
            {
                id,
                state,
                severity,
                summary,
                kind = "guest-crashed",
                cluster = "lab",
                target = "guest/101",
                name = "web (101)",
                alerts = new[] { $"a-{id}" },
                openedAt = Server.Time.GetUtcNow(),
                evidence = new[] { new { label = "Exit code of QEMU", value = "137" } },
                attempts = Array.Empty<object>(),
            },
            severity is "Critical" ? Severity.Critical : Severity.Warning,
            state is "Resolved" ? "web (101): Recovered after restart-crashed-vm." : summary,
            id,
            "guest/101"
        );

    public Task PostAlertEventAsync(
        string type,
        string id,
        string summary,
        string severity = "Warning",
        string? cause = null,
        object? silencedUntil = null
    ) =>
        PostEventAsync(
            $"alert.{type}",
            new
            {
                id,
                kind = "memory",
                severity,
                summary,
                cluster = "lab",
                target = "node/pve1",
                name = "pve1",
                evidence = Array.Empty<object>(),
                cause,
                silencedUntil,
                raisedAt = Server.Time.GetUtcNow(),
            },
            summary: summary,
            correlation: id,
            target: "node/pve1"
        );

    /// <summary>Advances the clock, one second per poll by default, until the condition holds.</summary>
    public Task WaitUntilAsync(Func<bool> condition, TimeSpan? step = null) =>
        Server.Time.RunUntilAsync(condition, step ?? TimeSpan.FromSeconds(1));

    /// <summary>Advances the clock in steps, so that due messages are sent.</summary>
    public Task AdvanceAsync(TimeSpan time) => Server.Time.RunForAsync(time, time / 40);

    public ValueTask DisposeAsync() => Server.DisposeAsync();
}
