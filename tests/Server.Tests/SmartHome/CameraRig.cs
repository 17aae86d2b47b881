using System.Net;
using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Simulator.Nvr;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.SmartHome;

/// <summary>The whole product with the cameras of a simulated house, set up as an administrator would.</summary>
internal sealed class CameraRig : IAsyncDisposable
{
    public const string Settings = "/api/cameras/settings";
    private static readonly TimeSpan Patience = TestTimeout.Hang;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(10);
    private string? _bearer;
    private DateTimeOffset _signed;

    public required TestServer Server { get; init; }

    public required NvrHost Nvr { get; init; }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    /// <param name="options">Of the simulated Frigate; nobody comes by unless they are sent.</param>
    /// <param name="clock">Its clock; the server's when null.</param>
    /// <param name="place">What is entered beside its address.</param>
    /// <param name="adjust">The last word on the server's services.</param>
    /// <param name="data">A data folder that outlives the server; its own when null.</param>
    /// <param name="settings">Of the server, as on the command line.</param>
    public static async Task<CameraRig> StartAsync(
        NvrOptions? options = null,
        TimeProvider? clock = null,
        object? place = null,
        Action<WebApplicationBuilder>? adjust = null,
        string? data = null,
        (string Key, string Value)[]? settings = null
    )
    {
        var time = new TestClock(new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero));
        var nvr = await NvrHost.StartAsync(options ?? new() { Deserted = true }, clock ?? time, Stop);
        var rig = new CameraRig
        {
            Server = await TestServer.StartAsync(settings, data: data, time: time, adjust: adjust),
            Nvr = nvr,
        };
        var request = JsonSerializer.SerializeToNode(place ?? new { })!.AsObject();
        request["address"] = nvr.Address.ToString();
        await rig.AskAsync(HttpMethod.Put, $"{Settings}/nvr", request, HttpStatusCode.NoContent);
        await rig.UntilAsync(async () =>
            (await rig.AskAsync("/api/cameras")).GetProperty("cameras").GetArrayLength() == 4
        );
        return rig;
    }

    public Task<JsonElement> AskAsync(string path) => AskAsync(HttpMethod.Get, path);

    public async Task<JsonElement> AskAsync(
        HttpMethod method,
        string path,
        object? body = null,
        HttpStatusCode status = HttpStatusCode.OK
    )
    {
        using var answer = body is null
            ? await Server.SendAsync(method, path, await BearerAsync())
            : await Server.SendAsync(method, path, body, await BearerAsync());
        var text = await answer.Content.ReadAsStringAsync(Stop);
        Assert.True(
            status == answer.StatusCode,
            $"{method} {path}: {answer.StatusCode} {text} {string.Concat(Server.Log.All.Where(l => l.StartsWith("Error", StringComparison.Ordinal)))}"
        );
        return text.Length == 0 ? default : JsonElement.Parse(text);
    }

    /// <summary>What was written down of this type, the oldest first.</summary>
    public async Task<IReadOnlyList<EventRow>> HappenedAsync(string type)
    {
        var page = await Server
            .Services.GetRequiredService<EventLog>()
            .ReadAsync(new() { Type = type, Limit = EventQuery.MaxLimit }, Stop);
        return [.. page.Items.Reverse()];
    }

    /// <summary>Lets the clock run, a second at each look, until it is so.</summary>
    public async Task UntilAsync(Func<Task<bool>> isSo)
    {
        var began = TimeProvider.System.GetTimestamp();
        while (!await isSo())
        {
            Assert.True(TimeProvider.System.GetElapsedTime(began) < Patience, "It never came to that.");
            Server.Time.Advance(TimeSpan.FromSeconds(1));
            await Task.Delay(Pause, TimeProvider.System, Stop);
        }
    }

    /// <summary>Lets time pass, and what is due in it be done.</summary>
    public async Task PassAsync(TimeSpan time)
    {
        for (var step = TimeSpan.FromMilliseconds(500); time > TimeSpan.Zero; time -= step)
        {
            Server.Time.Advance(step);
            await Task.Delay(Pause, TimeProvider.System, Stop);
        }
    }

    /// <summary>Hours pass in a test, and sessions with them.</summary>
    public async Task<string> BearerAsync()
    {
        if (_bearer is null || Server.Time.GetUtcNow() - _signed > TimeSpan.FromMinutes(5))
        {
            (_bearer, _signed) = ((await Server.SignInAsync()).Access, Server.Time.GetUtcNow());
        }

        return _bearer;
    }

    public async ValueTask DisposeAsync()
    {
        await Server.DisposeAsync();
        await Nvr.DisposeAsync();
    }
}
