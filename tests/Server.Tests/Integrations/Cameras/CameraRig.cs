using System.Net;
using System.Text.Json;
using Jarvis.Platform.Events;
using Jarvis.Simulator.Frigate;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Cameras;

/// <summary>The full server, connected to a simulated Frigate through the settings API.</summary>
internal sealed class CameraRig : IAsyncDisposable
{
    public const string SettingsPath = "/api/cameras/settings";
    private string? _bearer;
    private DateTimeOffset _signedInAt;

    public required TestServer Server { get; init; }

    public required FrigateHost Nvr { get; init; }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    /// <param name="options">
    /// The simulated Frigate's options. By default, only visitors that the test sends appear.
    /// </param>
    /// <param name="clock">The simulator's clock; the server's if null.</param>
    /// <param name="connection">Connection settings other than the address.</param>
    /// <param name="adjust">Overrides the server's services.</param>
    /// <param name="data">A data folder that outlives the server; a temporary one if null.</param>
    /// <param name="settings">Server settings, as on the command line.</param>
    public static async Task<CameraRig> StartAsync(
        FrigateHostOptions? options = null,
        TimeProvider? clock = null,
        object? connection = null,
        Action<WebApplicationBuilder>? adjust = null,
        string? data = null,
        (string Key, string Value)[]? settings = null
    )
    {
        var time = new TestClock(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));
        var nvr = await FrigateHost.StartAsync(
            options ?? new() { DisableGeneratedVisitors = true },
            clock ?? time,
            Stop
        );
        var rig = new CameraRig
        {
            Server = await TestServer.StartAsync(
                settings,
                data: data,
                time: time,
                configure: adjust,
                workers: WorkerGroups.Home
            ),
            Nvr = nvr,
        };
        var request = JsonSerializer.SerializeToNode(connection ?? new { })!.AsObject();
        request["address"] = nvr.Address.ToString();
        await rig.RequestAsync(HttpMethod.Put, $"{SettingsPath}/nvr", request, HttpStatusCode.NoContent);
        await rig.UntilAsync(async () =>
            (await rig.RequestAsync("/api/cameras")).GetProperty("cameras").GetArrayLength() == 4
        );
        return rig;
    }

    public Task<JsonElement> RequestAsync(string path) => RequestAsync(HttpMethod.Get, path);

    public async Task<JsonElement> RequestAsync(
        HttpMethod method,
        string path,
        object? body = null,
        HttpStatusCode status = HttpStatusCode.OK
    )
    {
        using var response = body is null
            ? await Server.SendAsync(method, path, await BearerAsync())
            : await Server.SendAsync(method, path, body, await BearerAsync());
        var text = await response.Content.ReadAsStringAsync(Stop);
        Assert.True(
            status == response.StatusCode,
            $"{method} {path}: {response.StatusCode} {text} {string.Concat(Server.Log.All.Where(l => l.StartsWith("Error", StringComparison.Ordinal)))}"
        );
        return text.Length == 0 ? default : JsonElement.Parse(text);
    }

    /// <summary>Returns the stored events of a type, oldest first.</summary>
    public async Task<IReadOnlyList<EventRow>> GetEventsAsync(string type)
    {
        var page = await Server
            .Services.GetRequiredService<EventLog>()
            .ReadAsync(new() { Type = type, Limit = EventQuery.MaxLimit }, Stop);
        return [.. page.Items.Reverse()];
    }

    /// <summary>Advances the clock by one second per check until the condition holds.</summary>
    public Task UntilAsync(Func<Task<bool>> condition) => Server.Time.RunUntilAsync(condition, TimeSpan.FromSeconds(1));

    /// <summary>Advances the clock one video frame at a time, so that no viewer falls behind.</summary>
    public Task<T> PlayUntilAsync<T>(Task<T> task) => Server.Time.RunUntilAsync(task, TimeSpan.FromMilliseconds(100));

    /// <summary>Advances the clock in small steps, so that due work runs.</summary>
    public Task AdvanceAsync(TimeSpan time) => Server.Time.RunForAsync(time, TimeSpan.FromMilliseconds(500));

    /// <summary>Returns an access token, signing in again when the test clock has moved on.</summary>
    public async Task<string> BearerAsync()
    {
        if (_bearer is null || Server.Time.GetUtcNow() - _signedInAt > TimeSpan.FromMinutes(5))
        {
            (_bearer, _signedInAt) = ((await Server.SignInAsync()).Access, Server.Time.GetUtcNow());
        }

        return _bearer;
    }

    public async ValueTask DisposeAsync()
    {
        await Server.DisposeAsync();
        await Nvr.DisposeAsync();
    }
}
