using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Jarvis.Simulator.HomeAssistant;

/// <summary>
/// A simulated Home Assistant: the documented REST and WebSocket APIs over plain HTTP, backed by a home whose state
/// changes over time.
/// </summary>
public sealed class HomeAssistantHost : IAsyncDisposable
{
    private readonly WebApplication app;
    private readonly VirtualHome home;
    private readonly SimulatedHomeWebSocketApi sessions;
    private readonly SimulatedHomeRestApi api;

    private HomeAssistantHost(HomeAssistantOptions options, TimeProvider clock)
    {
        Token = options.Token ?? $"{Noise.Hash((ulong)options.Seed):x16}{Guid.NewGuid():N}";
        home = new VirtualHome(clock, options.Seed, options.Sensors);
        sessions = new SimulatedHomeWebSocketApi(home, Token, options.BatchMessages);
        api = new SimulatedHomeRestApi(home, Token, sessions);
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder
            .WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel =>
            {
                kestrel.AddServerHeader = false;
                kestrel.Listen(options.Listen, listen => listen.Protocols = HttpProtocols.Http1);
            });
        app = builder.Build();
        app.UseWebSockets();
        app.Run(api.ServeAsync);
    }

    public string Token { get; }

    public Uri Address { get; private set; } = new("http://127.0.0.1");

    /// <summary>The IDs and names of the entities that a user would expose to an assistant.</summary>
    public static IReadOnlyList<(string Id, string Name)> Exposed => InitialEntities.Exposed;

    public static IReadOnlyList<(string Id, string Name)> People => InitialEntities.People;

    /// <summary>The number of authenticated WebSocket sessions.</summary>
    public int Sessions => sessions.Count;

    /// <summary>The number of REST requests rejected for an invalid token.</summary>
    public int UnauthorizedCount => api.UnauthorizedCount;

    /// <summary>
    /// If set, service calls are executed but answered with this HTTP status; 0 aborts the connection. Over WebSocket,
    /// any other status gives the error <c>home_assistant_error</c>.
    /// </summary>
    public int? ServiceCallErrorStatus
    {
        get => sessions.ServiceCallErrorStatus;
        set => sessions.ServiceCallErrorStatus = value;
    }

    public static async Task<HomeAssistantHost> StartAsync(
        HomeAssistantOptions options,
        TimeProvider clock,
        CancellationToken cancellationToken
    )
    {
        var host = new HomeAssistantHost(options, clock);
        try
        {
            await host.app.StartAsync(cancellationToken);
            host.Address = new Uri(host.app.Urls.Single());
            return host;
        }
        catch
        {
            await host.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns the current state of an entity.</summary>
    public string GetState(string entity) => home.Find(entity)?.State ?? "none";

    /// <summary>An attribute as JSON; null when there is none.</summary>
    public string? GetAttribute(string entity, string name) =>
        (home.Find(entity)?.Attributes[name] as JsonValue)?.ToJsonString();

    /// <summary>Simulates a manual change at the device.</summary>
    public void SetState(string entity, string state) => home.SetState(entity, state);

    /// <summary>Makes the entity accept service calls without changing its state.</summary>
    public void IgnoreCommands(string entity) => home.IgnoreCommands(entity);

    /// <summary>Makes a lock reject calls that have no code.</summary>
    public void RequireCode(string entity) => home.RequireCode(entity);

    /// <summary>
    /// Drops all WebSocket sessions and rejects every WebSocket sign-in from now on. REST is not affected.
    /// </summary>
    public void RejectWebSocketAuth()
    {
        sessions.RejectsAuth = true;
        sessions.AbortAll();
    }

    /// <summary>Aborts all WebSocket sessions without a close handshake.</summary>
    public void DropSessions() => sessions.AbortAll();

    public async ValueTask DisposeAsync()
    {
        sessions.AbortAll();
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(1), TimeProvider.System);
        await app.StopAsync(timeout.Token);
        await app.DisposeAsync();
        home.Dispose();
    }
}
