using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Home;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.HomeAssistant;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Home;

[WithWorkers(WorkerGroups.Home)]
public sealed class HomeAssistantConnectionTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Five_thousand_entities_are_mirrored_and_every_change_arrives(bool batched)
    {
        await using var rig = await HomeRig.StartAsync(new() { Sensors = 5_000, BatchMessages = batched });

        Assert.True(rig.Snapshot.Entities.Count > 5_000, $"{rig.Snapshot.Entities.Count}");
        for (var i = 0; i < 5_000; i += 100)
        {
            rig.HomeAssistant.SetState($"sensor.meter_{i:0000}", $"{i}.5");
        }

        await rig.UntilAsync(() =>
            Enumerable
                .Range(0, 50)
                .All(i => rig.Snapshot.Entities[$"sensor.meter_{i * 100:0000}"].State == $"{i * 100}.5")
        );
        Assert.Equal("°C", rig.Snapshot.Entities["sensor.meter_0100"].Unit);
    }

    [Fact]
    public async Task A_wrong_token_is_rejected_with_a_hint_and_not_saved()
    {
        await using var rig = await HomeRig.StartAsync();

        var (status, response) = await rig.ConnectAsync("a-token-that-nobody-made");

        Assert.Equal(
            (HttpStatusCode.UnprocessableEntity, "HOME_REFUSED"),
            (status, response.GetProperty("code").GetString())
        );
        Assert.Contains(
            "long-lived access token",
            response.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
        rig.HomeAssistant.SetState("lock.garage", "unlocked");
        await rig.UntilAsync(() => rig.Snapshot.Entities["lock.garage"].State == "unlocked");
    }

    [Fact]
    public async Task Changes_during_a_disconnect_are_seen_after_reconnecting()
    {
        await using var rig = await HomeRig.StartAsync();
        rig.HomeAssistant.DropSessions();
        rig.HomeAssistant.SetState("lock.front_door", "unlocked");

        await rig.UntilAsync(() =>
            rig.Snapshot is { Link.State: HomeLink.Online } now && now.Entities["lock.front_door"].State == "unlocked"
        );

        // Home Assistant restarts on the same port with its initial states.
        var (address, token) = (rig.HomeAssistant.Address, rig.HomeAssistant.Token);
        await rig.HomeAssistant.DisposeAsync();
        await rig.UntilAsync(() => rig.Snapshot.Link.State is HomeLink.Offline);
        Assert.Contains(
            "The smart home state is unavailable",
            await rig.Tools.GetErrorAsync("get_lock_status", new { }),
            StringComparison.Ordinal
        );
        rig.HomeAssistant = await HomeAssistantHost.StartAsync(
            new() { Token = token, Listen = new(IPAddress.Loopback, address.Port) },
            rig.Tools.Cluster.Server.Time,
            ToolRig.Cancellation
        );
        await rig.UntilAsync(() =>
            rig.Snapshot is { Link.State: HomeLink.Online } now && now.Entities["lock.front_door"].State == "locked"
        );
    }

    [Fact]
    public async Task A_revoked_token_is_reported_and_not_retried_repeatedly()
    {
        await using var rig = await HomeRig.StartAsync();
        var address = rig.HomeAssistant.Address;
        await rig.HomeAssistant.DisposeAsync();
        rig.HomeAssistant = await HomeAssistantHost.StartAsync(
            new() { Listen = new(IPAddress.Loopback, address.Port) },
            rig.Tools.Cluster.Server.Time,
            ToolRig.Cancellation
        );

        await rig.UntilAsync(() =>
            rig.Snapshot.Link is { State: HomeLink.Offline, Reason: HomeAssistantClient.TokenRejectedMessage }
        );

        await rig.UntilAsync(async () => (await GetEventTypesAsync(rig)).Contains("home.offline"));
        Assert.Equal(1, rig.HomeAssistant.UnauthorizedCount);
        // The next attempt is made only after five minutes.
        var time = rig.Tools.Cluster.Server.Time;
        var reportedAt = time.GetUtcNow();
        await rig.UntilAsync(() =>
        {
            time.Advance(TimeSpan.FromSeconds(5));
            return rig.HomeAssistant.UnauthorizedCount > 1;
        });
        Assert.True(time.GetUtcNow() - reportedAt > TimeSpan.FromMinutes(2), $"{time.GetUtcNow() - reportedAt}");
    }

    [Fact]
    public async Task A_token_rejected_only_by_the_WebSocket_is_reported_too()
    {
        await using var rig = await HomeRig.StartAsync();

        rig.HomeAssistant.RejectWebSocketAuth();

        await rig.UntilAsync(() =>
            rig.Snapshot.Link is { State: HomeLink.Offline, Reason: HomeAssistantClient.TokenRejectedMessage }
        );
        Assert.Equal(0, rig.HomeAssistant.UnauthorizedCount);
    }

    [Fact]
    public async Task Null_settings_are_rejected_and_change_nothing()
    {
        await using var rig = await HomeRig.StartAsync();

        foreach (
            var body in (string[])
                [
                    """{"entities":null}""",
                    """{"domains":null}""",
                    """{"presence":null}""",
                    """{"presence":{"people":null}}""",
                    """{"entities":[null]}""",
                    """{"domains":[null]}""",
                    """{"presence":{"people":[null]}}""",
                ]
        )
        {
            var (status, response) = await rig.Tools.SendAsync(
                body,
                path: "/api/home/settings",
                method: HttpMethod.Put
            );
            Assert.True(status is HttpStatusCode.BadRequest, $"{body}: {status} {response}");
        }

        Assert.Equal(2, (await rig.GetViewAsync()).GetProperty("locks").GetArrayLength());
    }

    [Fact]
    public async Task A_new_instance_never_shows_the_state_of_the_previous_one()
    {
        await using var rig = await HomeRig.StartAsync();
        await using var other = await HomeAssistantHost.StartAsync(
            new(),
            rig.Tools.Cluster.Server.Time,
            ToolRig.Cancellation
        );

        var (status, response) = await rig.Tools.SendAsync(
            JsonSerializer.Serialize(new { address = other.Address, token = other.Token }),
            path: "/api/home/connection",
            method: HttpMethod.Put
        );

        Assert.True(status is HttpStatusCode.OK, response.ToString());
        var now = rig.Snapshot;
        Assert.Equal(other.Address, now.Address);
        Assert.Equal(now.Link.State is HomeLink.Online, now.Entities.Count > 0);
        await rig.UntilAsync(() => rig.Snapshot.Link.State is HomeLink.Online);
        other.SetState("lock.garage", "unlocked");
        await rig.UntilAsync(() => rig.Snapshot.Entities["lock.garage"].State == "unlocked");
    }

    [Fact]
    public async Task Residents_with_phones_work_without_Home_Assistant_and_remain_after_connecting()
    {
        var tools = await ToolRig.StartAsync();
        await using var rig = new HomeRig
        {
            Tools = tools,
            HomeAssistant = await HomeAssistantHost.StartAsync(new(), tools.Cluster.Server.Time, ToolRig.Cancellation),
        };
        Task<(HttpStatusCode Status, JsonElement Answer)> SetAsync(object settings) =>
            tools.SendAsync(JsonSerializer.Serialize(settings), path: "/api/home/settings", method: HttpMethod.Put);
        var presence = new
        {
            cluster = "lab1",
            node = "pve1",
            people = new[] { new { name = "Anna", phone = "192.0.2.7" } },
        };

        var (status, set) = await SetAsync(new { presence });
        Assert.True(status is HttpStatusCode.OK, set.ToString());
        var refusals = new[]
        {
            await SetAsync(new { presence, entities = new[] { new { id = "light.porch", name = "Porch" } } }),
            await SetAsync(new { presence = new { people = new[] { new { name = "Ben", entity = "person.ben" } } } }),
        };
        Assert.All(refusals, r =>
            Assert.Equal((HttpStatusCode.Conflict, "HOME_NONE"), (r.Status, r.Answer.GetProperty("code").GetString()))
        );

        await rig.UntilAsync(() =>
            tools.Cluster.Server.Services.GetRequiredService<PresenceTracker>().People is [{ Name: "Anna" }]
        );
        var (_, connected) = await rig.ConnectAsync(rig.HomeAssistant.Token);
        Assert.Equal(
            "192.0.2.7",
            Assert
                .Single(
                    connected.GetProperty("settings").GetProperty("presence").GetProperty("people").EnumerateArray()
                )
                .GetProperty("phone")
                .GetString()
        );
    }

    [Fact]
    public async Task Residents_are_kept_when_Home_Assistant_is_disconnected_and_reconnected()
    {
        await using var rig = await HomeRig.StartAsync();
        Resident anna =
                new()
                {
                    Name = "Anna",
                    Entity = "person.anna",
                    Phone = "192.0.2.7",
                },
            ben = new() { Name = "Ben", Entity = "person.ben" };
        await rig.SaveSettingsAsync(
            new()
            {
                Presence = new()
                {
                    KeepDays = 7,
                    Cluster = "lab1",
                    Node = "pve1",
                    People = [anna, ben],
                },
            }
        );

        var remaining = await SendAsync("/api/home/connection", "", HttpMethod.Delete);
        Assert.Empty(remaining.Entities);
        Assert.Equal([anna, ben], remaining.Presence.People);
        await rig.UntilAsync(() =>
            rig.Tools.Cluster.Server.Services.GetRequiredService<PresenceTracker>().People
                is [_, { Reason: "Home Assistant is not connected." }]
        );

        // Like the web UI, send all current settings along with the change.
        remaining = await SendAsync(
            "/api/home/settings",
            JsonSerializer.Serialize(
                remaining with
                {
                    Presence = remaining.Presence with { KeepDays = 14 },
                },
                HomeJson.Default.HomeSettings
            ),
            HttpMethod.Put
        );
        Assert.Equal([anna, ben], remaining.Presence.People);

        var (_, response) = await rig.ConnectAsync(rig.HomeAssistant.Token);
        var reconnected = ParseSettings(response);
        Assert.Equal((0, 14), (reconnected.Entities.Count, reconnected.Presence.KeepDays));
        Assert.Equal([anna, ben], reconnected.Presence.People);
        // The same holds for another instance or a new address.
        await using var other = await HomeAssistantHost.StartAsync(
            new(),
            rig.Tools.Cluster.Server.Time,
            ToolRig.Cancellation
        );
        Assert.Equal(
            [anna, ben],
            (
                await SendAsync(
                    "/api/home/connection",
                    JsonSerializer.Serialize(new { address = other.Address, token = other.Token }),
                    HttpMethod.Put
                )
            )
                .Presence
                .People
        );

        async Task<HomeSettings> SendAsync(string path, string body, HttpMethod method)
        {
            var (status, response) = await rig.Tools.SendAsync(body, path: path, method: method);
            Assert.True(status is HttpStatusCode.OK, response.ToString());
            return ParseSettings(response);
        }

        static HomeSettings ParseSettings(JsonElement response) =>
            response.GetProperty("settings").Deserialize(HomeJson.Default.HomeSettings)!;
    }

    [Theory]
    [InlineData("front door", "lock.front_door")]
    [InlineData("the Front Door", "lock.front_door")]
    [InlineData("lock.front_door", "lock.front_door")]
    [InlineData("the front door lock", "lock.front_door")]
    [InlineData("thermostat", "climate.hallway")]
    [InlineData("bedroom thermostat", "climate.bedroom")]
    [InlineData("heating in the bedroom", "climate.bedroom")]
    [InlineData("door", "lock.front_door lock.garage")]
    [InlineData("back door", "")]
    [InlineData("", "")]
    public void Entities_are_found_by_everyday_names(string phrase, string expectedIds) =>
        Assert.Equal(
            expectedIds,
            string.Join(
                ' ',
                EntityNameMatcher
                    .Find([.. HomeAssistantHost.Exposed.Select(e => new ExposedEntity(e.Id, e.Name))], phrase)
                    .Select(e => e.Id)
            )
        );

    private static async Task<IReadOnlyList<string>> GetEventTypesAsync(HomeRig rig) =>
        [
            .. (await rig.Tools.Cluster.RequestAsync("/api/events"))
                .GetProperty("items")
                .EnumerateArray()
                .Select(e => e.GetProperty("type").GetString()!),
        ];
}
