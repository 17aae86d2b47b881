using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Home;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.HomeAssistant;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Home;

/// <summary>The full server, connected to a simulated Home Assistant.</summary>
internal sealed class HomeRig : IAsyncDisposable
{
    public required ToolRig Tools { get; init; }

    public required HomeAssistantHost HomeAssistant { get; set; }

    public HomeSnapshot Snapshot =>
        Tools.Cluster.Server.Services.GetRequiredService<HomeAssistantStateWorker>().Current;

    public PresenceState? GetPresence(string person) =>
        Tools
            .Cluster.Server.Services.GetRequiredService<PresenceTracker>()
            .People.FirstOrDefault(p => p.Name == person)
            ?.State;

    public static async Task<HomeRig> StartAsync(HomeAssistantOptions? options = null)
    {
        var tools = await ToolRig.StartAsync(WorkerGroups.Home);
        var rig = new HomeRig
        {
            Tools = tools,
            HomeAssistant = await HomeAssistantHost.StartAsync(
                options ?? new(),
                tools.Cluster.Server.Time,
                ToolRig.Cancellation
            ),
        };
        var (status, response) = await rig.ConnectAsync(rig.HomeAssistant.Token);
        Assert.True(status is HttpStatusCode.OK, response.ToString());
        await rig.SaveSettingsAsync(new());
        await rig.UntilAsync(() => rig.Snapshot.Link.State is HomeLink.Online);
        return rig;
    }

    public Task<(HttpStatusCode Status, JsonElement Answer)> ConnectAsync(string token) =>
        Tools.SendAsync(
            JsonSerializer.Serialize(new { address = HomeAssistant.Address, token }),
            path: "/api/home/connection",
            method: HttpMethod.Put
        );

    /// <summary>Saves the given settings with the simulator's typical exposed entities.</summary>
    public async Task SaveSettingsAsync(HomeSettings settings)
    {
        settings.Entities = [.. HomeAssistantHost.Exposed.Select(e => new ExposedEntity(e.Id, e.Name))];
        if (settings.Presence.People.Count == 0)
        {
            settings.Presence.People =
            [
                .. HomeAssistantHost.People.Select(p => new Resident { Name = p.Name, Entity = p.Id }),
            ];
        }

        string body = JsonSerializer.Serialize(settings, HomeJson.Default.HomeSettings);
        var (status, response) = await Tools.SendAsync(body, path: "/api/home/settings", method: HttpMethod.Put);
        Assert.True(status is HttpStatusCode.OK, response.ToString());
    }

    public async Task<JsonElement> GetViewAsync() =>
        (await Tools.SendAsync("", path: "/api/home", method: HttpMethod.Get)).Answer;

    /// <summary>Advances the clock until the condition holds.</summary>
    public Task UntilAsync(Func<bool> condition) => UntilAsync(() => Task.FromResult(condition()));

    /// <summary>Advances the clock until the condition holds.</summary>
    public Task UntilAsync(Func<Task<bool>> condition) =>
        Tools.Cluster.Server.Time.RunUntilAsync(condition, TimeSpan.FromMilliseconds(100), () =>
            $"Timed out waiting for the condition: {Snapshot.Link}"
        );

    public async ValueTask DisposeAsync()
    {
        await Tools.DisposeAsync();
        await HomeAssistant.DisposeAsync();
    }
}
