using System.Net;
using System.Text.Json;
using Jarvis.Server.SmartHome;
using Jarvis.Server.Tests.Tools;
using Jarvis.Simulator.Home;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.SmartHome;

public sealed class HouseTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Five_thousand_entities_are_followed_and_each_change_arrives(bool lists)
    {
        await using var rig = await HomeRig.StartAsync(new() { Sensors = 5_000, SendsLists = lists });

        Assert.True(rig.Now.Entities.Count > 5_000, $"{rig.Now.Entities.Count}");
        for (var i = 0; i < 5_000; i += 100)
        {
            rig.House.Set($"sensor.meter_{i:0000}", $"{i}.5");
        }

        await rig.UntilAsync(() =>
            Enumerable.Range(0, 50).All(i => rig.Now.Entities[$"sensor.meter_{i * 100:0000}"].State == $"{i * 100}.5")
        );
        Assert.Equal("°C", rig.Now.Entities["sensor.meter_0100"].Unit);
    }

    [Fact]
    public async Task A_wrong_token_is_refused_in_words_that_help_and_nothing_is_kept()
    {
        await using var rig = await HomeRig.StartAsync();

        var (status, answer) = await rig.ConnectAsync("a-token-that-nobody-made");

        Assert.Equal(
            (HttpStatusCode.UnprocessableEntity, "HOME_REFUSED"),
            (status, answer.GetProperty("code").GetString())
        );
        Assert.Contains("long-lived access token", answer.GetProperty("detail").GetString(), StringComparison.Ordinal);
        rig.House.Set("lock.garage", "unlocked");
        await rig.UntilAsync(() => rig.Now.Entities["lock.garage"].State == "unlocked");
    }

    [Fact]
    public async Task What_changed_while_the_connection_was_gone_is_seen_when_it_is_back()
    {
        await using var rig = await HomeRig.StartAsync();
        rig.House.Drop();
        rig.House.Set("lock.front_door", "unlocked");

        await rig.UntilAsync(() =>
            rig.Now is { Link.State: HomeLink.Online } now && now.Entities["lock.front_door"].State == "unlocked"
        );

        // It starts anew, where it was, and everything in it is as at first.
        var (address, token) = (rig.House.Address, rig.House.Token);
        await rig.House.DisposeAsync();
        await rig.UntilAsync(() => rig.Now.Link.State is HomeLink.Offline);
        Assert.Contains("not known", await rig.Tools.FailsAsync("get_lock_status", new { }), StringComparison.Ordinal);
        rig.House = await HomeAssistantHost.StartAsync(
            new() { Token = token, Listen = new(IPAddress.Loopback, address.Port) },
            rig.Tools.Cluster.Server.Time,
            ToolRig.Stop
        );
        await rig.UntilAsync(() =>
            rig.Now is { Link.State: HomeLink.Online } now && now.Entities["lock.front_door"].State == "locked"
        );
    }

    [Fact]
    public async Task A_token_that_is_taken_back_is_told_and_not_tried_again_and_again()
    {
        await using var rig = await HomeRig.StartAsync();
        var address = rig.House.Address;
        await rig.House.DisposeAsync();
        rig.House = await HomeAssistantHost.StartAsync(
            new() { Listen = new(IPAddress.Loopback, address.Port) },
            rig.Tools.Cluster.Server.Time,
            ToolRig.Stop
        );

        await rig.UntilAsync(() => rig.Now.Link is { State: HomeLink.Offline, Why: HomeAssistantClient.Refused });

        await rig.UntilAsync(() => EventsAsync(rig).Result.Contains("home.offline"));
        Assert.Equal(1, rig.House.Refusals);
        // It is tried again after five minutes, and not before.
        var time = rig.Tools.Cluster.Server.Time;
        var told = time.GetUtcNow();
        await rig.UntilAsync(() =>
        {
            time.Advance(TimeSpan.FromSeconds(5));
            return rig.House.Refusals > 1;
        });
        Assert.True(time.GetUtcNow() - told > TimeSpan.FromMinutes(2), $"{time.GetUtcNow() - told}");
    }

    [Fact]
    public async Task A_token_that_the_session_alone_refuses_is_told_likewise()
    {
        await using var rig = await HomeRig.StartAsync();

        rig.House.Close();

        await rig.UntilAsync(() => rig.Now.Link is { State: HomeLink.Offline, Why: HomeAssistantClient.Refused });
        Assert.Equal(0, rig.House.Refusals);
    }

    [Fact]
    public async Task Settings_that_are_null_are_refused_and_change_nothing()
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
            var (status, answer) = await rig.Tools.SendAsync(body, path: "/api/home/settings", method: HttpMethod.Put);
            Assert.True(status is HttpStatusCode.BadRequest, $"{body}: {status} {answer}");
        }

        Assert.Equal(2, (await rig.ViewAsync()).GetProperty("locks").GetArrayLength());
    }

    [Fact]
    public async Task Another_house_is_shown_as_being_asked_and_never_as_the_one_before()
    {
        await using var rig = await HomeRig.StartAsync();
        await using var other = await HomeAssistantHost.StartAsync(new(), rig.Tools.Cluster.Server.Time, ToolRig.Stop);

        var (status, answer) = await rig.Tools.SendAsync(
            JsonSerializer.Serialize(new { address = other.Address, token = other.Token }),
            path: "/api/home/connection",
            method: HttpMethod.Put
        );

        Assert.True(status is HttpStatusCode.OK, answer.ToString());
        var now = rig.Now;
        Assert.Equal(other.Address, now.Address);
        Assert.Equal(now.Link.State is HomeLink.Online, now.Entities.Count > 0);
        await rig.UntilAsync(() => rig.Now.Link.State is HomeLink.Online);
        other.Set("lock.garage", "unlocked");
        await rig.UntilAsync(() => rig.Now.Entities["lock.garage"].State == "unlocked");
    }

    [Fact]
    public async Task Without_Home_Assistant_people_are_known_by_their_phones_and_stay_when_one_is_connected()
    {
        var tools = await ToolRig.StartAsync();
        await using var rig = new HomeRig
        {
            Tools = tools,
            House = await HomeAssistantHost.StartAsync(new(), tools.Cluster.Server.Time, ToolRig.Stop),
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
            tools.Cluster.Server.Services.GetRequiredService<PresenceWatch>().People is [{ Name: "Anna" }]
        );
        var (_, connected) = await rig.ConnectAsync(rig.House.Token);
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
    public async Task Who_lives_there_does_so_still_when_Home_Assistant_goes_and_comes_back()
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
        await rig.SetAsync(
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

        var left = await SendAsync("/api/home/connection", "", HttpMethod.Delete);
        Assert.Empty(left.Entities);
        Assert.Equal([anna, ben], left.Presence.People);
        await rig.UntilAsync(() =>
            rig.Tools.Cluster.Server.Services.GetRequiredService<PresenceWatch>().People
                is [_, { Why: "No Home Assistant is connected." }]
        );

        // As the screen does: all that is known, and what changed.
        left = await SendAsync(
            "/api/home/settings",
            JsonSerializer.Serialize(
                left with
                {
                    Presence = left.Presence with { KeepDays = 14 },
                },
                HomeJson.Default.HomeSettings
            ),
            HttpMethod.Put
        );
        Assert.Equal([anna, ben], left.Presence.People);

        var (_, answer) = await rig.ConnectAsync(rig.House.Token);
        var back = SettingsIn(answer);
        Assert.Equal((0, 14), (back.Entities.Count, back.Presence.KeepDays));
        Assert.Equal([anna, ben], back.Presence.People);
        // And so in another house, or under its new address.
        await using var other = await HomeAssistantHost.StartAsync(new(), rig.Tools.Cluster.Server.Time, ToolRig.Stop);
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
            var (status, answer) = await rig.Tools.SendAsync(body, path: path, method: method);
            Assert.True(status is HttpStatusCode.OK, answer.ToString());
            return SettingsIn(answer);
        }

        static HomeSettings SettingsIn(JsonElement answer) =>
            answer.GetProperty("settings").Deserialize(HomeJson.Default.HomeSettings)!;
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
    public void Things_are_found_by_what_people_call_them(string called, string found) =>
        Assert.Equal(
            found,
            string.Join(
                ' ',
                Naming
                    .Find([.. HomeAssistantHost.Exposed.Select(e => new ExposedEntity(e.Id, e.Name))], called)
                    .Select(e => e.Id)
            )
        );

    private static async Task<IReadOnlyList<string>> EventsAsync(HomeRig rig) =>
        [
            .. (await rig.Tools.Cluster.AskAsync("/api/events"))
                .GetProperty("items")
                .EnumerateArray()
                .Select(e => e.GetProperty("type").GetString()!),
        ];
}
