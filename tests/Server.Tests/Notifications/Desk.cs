using System.Net;
using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Server.Monitoring;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Jarvis.Server.Tests.Notifications;

/// <summary>A server whose administrator sets up notifications, and the events that monitoring would write.</summary>
internal sealed class Desk : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TestTimeout.Hang;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(10);

    private DateTimeOffset _signed;

    private Desk(TestServer server, string admin) =>
        (Server, Admin, _signed) = (server, admin, server.Time.GetUtcNow());

    public TestServer Server { get; }
    public string Admin { get; private set; }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static async Task<Desk> StartAsync(string? data = null, DateTimeOffset? now = null)
    {
        // Monitoring would close incidents that only the test knows of.
        var server = await TestServer.StartAsync(data: data, now: now, adjust: builder =>
        {
            foreach (var one in builder.Services.Where(IsMonitoring).ToList())
            {
                builder.Services.Remove(one);
            }
        });
        return new(server, (await server.SignInAsync()).Access);
    }

    public async Task<JsonElement> AskAsync(
        HttpMethod method,
        string path,
        object? body = null,
        HttpStatusCode status = HttpStatusCode.OK,
        string? bearer = null
    )
    {
        // Hours pass in a test, and sessions with them.
        if (bearer is null && Server.Time.GetUtcNow() >= _signed + TimeSpan.FromMinutes(5))
        {
            (Admin, _signed) = ((await Server.SignInAsync()).Access, Server.Time.GetUtcNow());
        }

        using var answer = body is null
            ? await Server.SendAsync(method, $"/api/notifications{path}", bearer ?? Admin)
            : await Server.SendAsync(method, $"/api/notifications{path}", body, bearer ?? Admin);
        var text = await answer.Content.ReadAsStringAsync(Stop);
        Assert.True(status == answer.StatusCode, $"{method} {path}: {answer.StatusCode} {text}");
        return text.Length == 0 ? default : JsonElement.Parse(text);
    }

    /// <summary>Adds a channel and gives its id.</summary>
    public async Task<long> AddAsync(string kind, string name, object values)
    {
        var all = await AskAsync(
            HttpMethod.Post,
            "/channels",
            new
            {
                kind,
                name,
                values,
            }
        );
        return all.GetProperty("channels")
            .EnumerateArray()
            .Single(c => c.GetProperty("name").GetString() == name)
            .GetProperty("id")
            .GetInt64();
    }

    public Task<long> MailAsync(int port, string name = "Mail", string to = "you@example.com") =>
        AddAsync(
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

    public Task<long> HookAsync(Uri url, string name = "Hook") => AddAsync("webhook", name, new { url });

    public Task SetAsync(object settings) => AskAsync(HttpMethod.Put, "/settings", settings);

    public async Task<IReadOnlyList<string>> StatesAsync() =>
        [
            .. (await AskAsync(HttpMethod.Get, "/deliveries"))
                .EnumerateArray()
                .Reverse()
                .Select(d => d.GetProperty("state").GetString()!),
        ];

    public Task HappenAsync(
        string type,
        object? data = null,
        Severity severity = Severity.Warning,
        string summary = "Something",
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
                Stop
            )
            .AsTask();

    /// <summary>An incident as monitoring tells of it.</summary>
    public Task IncidentAsync(
        string state,
        string summary = "web (101) crashed",
        string id = "i1",
        string severity = "Warning"
    ) =>
        HappenAsync(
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
                evidence = new[] { new { what = "Exit code of QEMU", seen = "137" } },
            },
            severity is "Critical" ? Severity.Critical : Severity.Warning,
            state is "Resolved" ? "web (101): runs again, by restart-crashed-vm." : summary,
            id,
            "guest/101"
        );

    public Task AlertAsync(
        string type,
        string id,
        string summary,
        string severity = "Warning",
        string? cause = null,
        object? silencedUntil = null
    ) =>
        HappenAsync(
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
                cause,
                silencedUntil,
                raisedAt = Server.Time.GetUtcNow(),
            },
            summary: summary,
            correlation: id,
            target: "node/pve1"
        );

    /// <summary>Lets the clock run, a second at each look, until it is so.</summary>
    public async Task UntilAsync(Func<bool> isSo, TimeSpan? step = null)
    {
        var began = TimeProvider.System.GetTimestamp();
        while (!isSo())
        {
            Assert.True(TimeProvider.System.GetElapsedTime(began) < Patience, "It never came to that.");
            Server.Time.Advance(step ?? TimeSpan.FromSeconds(1));
            await Task.Delay(Pause, TimeProvider.System, Stop);
        }
    }

    /// <summary>Lets so much time pass that whatever is on its way has been sent.</summary>
    public async Task PassAsync(TimeSpan time)
    {
        for (var step = time / 40; time > TimeSpan.Zero; time -= step)
        {
            Server.Time.Advance(step);
            await Task.Delay(Pause, TimeProvider.System, Stop);
        }
    }

    public ValueTask DisposeAsync() => Server.DisposeAsync();

    private static bool IsMonitoring(ServiceDescriptor service) =>
        service.ServiceType == typeof(IHostedService)
        && service.ImplementationFactory?.GetType().GenericTypeArguments[^1].Namespace
            == typeof(IncidentDesk).Namespace;
}
