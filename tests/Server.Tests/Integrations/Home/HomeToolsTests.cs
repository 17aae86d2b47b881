using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Home;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Home;

[WithWorkers(WorkerGroups.Assistant | WorkerGroups.Hosts | WorkerGroups.Home)]
public sealed class HomeToolsTests(SharedServers shared) : IClassFixture<SharedServers>
{
    [Fact]
    public void The_thermostat_summary_names_both_the_mode_and_the_temperature() =>
        Assert.Equal(
            "Set Bedroom to heat at 21 °C.",
            HomeTools.DescribeThermostatChange(
                "Bedroom",
                [new("mode", "off", "heat"), new("temperature", "18 °C", "21 °C")]
            )
        );

    [Fact]
    [CoversTools("get_thermostat_status", "set_thermostat")]
    public async Task A_thermostat_is_set_within_its_limits()
    {
        await using var rig = await HomeRig.StartAsync();

        var set = await rig.Tools.ReadAsync("set_thermostat", new { thermostat = "bedroom", temperature = 21 });

        Assert.Equal(21, set.GetProperty("target").GetDouble());
        Assert.Equal(
            ("21", "20.5"),
            (
                rig.HomeAssistant.GetAttribute("climate.bedroom", "temperature"),
                rig.HomeAssistant.GetAttribute("climate.hallway", "temperature")
            )
        );
        var (status, refused) = await rig.Tools.CallAsync(
            "set_thermostat",
            new { thermostat = "bedroom", temperature = 27 }
        );
        Assert.Equal(HttpStatusCode.Conflict, status);
        Assert.Contains("from 10 to 26 °C", refused.ToString(), StringComparison.Ordinal);
        await rig.Tools.RunAsync("set_thermostat", new { thermostat = "climate.bedroom", mode = "off" });
        Assert.Equal("off", rig.HomeAssistant.GetState("climate.bedroom"));
        var all = await rig.Tools.ReadAsync("get_thermostat_status");
        Assert.Equal(
            ["heat", "off"],
            all.GetProperty("items").EnumerateArray().Select(t => t.GetProperty("mode").GetString())
        );
    }

    [Fact]
    [CoversTools("get_lock_status", "lock_door", "unlock_door")]
    public async Task Unlocking_a_door_needs_approval_and_locking_does_not()
    {
        await using var rig = await HomeRig.StartAsync();

        var (status, waiting) = await rig.Tools.CallAsync("unlock_door", new { door = "front door" });

        Assert.Equal((HttpStatusCode.Accepted, "locked"), (status, rig.HomeAssistant.GetState("lock.front_door")));
        var approval = waiting.GetProperty("approval");
        Assert.Contains("Anyone at the door", approval.GetProperty("plan").ToString(), StringComparison.Ordinal);
        var (_, decided) = await rig.Tools.DecideAsync(approval, new { decision = "approve" });
        await rig.Tools.WaitForSuccessAsync(decided);
        Assert.Equal(
            ("unlocked", "locked"),
            (rig.HomeAssistant.GetState("lock.front_door"), rig.HomeAssistant.GetState("lock.garage"))
        );
        Assert.Equal(
            "locked",
            (await rig.Tools.ReadAsync("lock_door", new { door = "front door" })).GetProperty("state").GetString()
        );
        Assert.Equal("locked", rig.HomeAssistant.GetState("lock.front_door"));
        Assert.Equal(
            ["locked", "locked"],
            (await rig.Tools.ReadAsync("get_lock_status"))
                .GetProperty("items")
                .EnumerateArray()
                .Select(l => l.GetProperty("state").GetString())
        );
    }

    [Fact]
    public async Task A_lock_that_does_not_move_within_ten_seconds_fails()
    {
        await using var rig = await HomeRig.StartAsync();
        rig.HomeAssistant.IgnoreCommands("lock.garage");

        var (status, response) = await rig.Tools.CallAsync(
            "unlock_door",
            new { door = "garage" },
            confirmed: true,
            respondAsync: true
        );
        var startedAt = rig.Tools.Cluster.Server.Time.GetUtcNow();
        Assert.Equal(HttpStatusCode.OK, status);
        var ended = await rig.Tools.WaitForRunAsync(response, TimeSpan.FromMilliseconds(100));

        Assert.Equal("failed", ended.GetProperty("outcome").GetString());
        Assert.Contains(
            "Garage did not move within 10 s and is still locked",
            ended.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
        Assert.True(rig.Tools.Cluster.Server.Time.GetUtcNow() - startedAt >= TimeSpan.FromSeconds(9));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(500)]
    public async Task When_the_response_is_lost_the_device_state_decides_or_the_outcome_is_unknown(int status)
    {
        await using var rig = await HomeRig.StartAsync();
        rig.HomeAssistant.ServiceCallErrorStatus = status;
        rig.HomeAssistant.IgnoreCommands("lock.garage");

        await rig.Tools.RunAsync("unlock_door", new { door = "front door" }, confirmed: true);
        var (_, response) = await rig.Tools.CallAsync(
            "unlock_door",
            new { door = "garage" },
            confirmed: true,
            respondAsync: true
        );
        var ended = await rig.Tools.WaitForRunAsync(response, TimeSpan.FromMilliseconds(100));

        Assert.Equal("unlocked", rig.HomeAssistant.GetState("lock.front_door"));
        Assert.True(ended.GetProperty("outcome").GetString() == "unknown", ended.ToString());
        Assert.Contains(
            "The command was sent to Garage, but the outcome is unknown",
            ended.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_approval_is_void_if_the_lock_state_changed_meanwhile()
    {
        await using var rig = await HomeRig.StartAsync();
        var (_, waiting) = await rig.Tools.CallAsync("unlock_door", new { door = "front door" });
        rig.HomeAssistant.SetState("lock.front_door", "jammed");
        await rig.UntilAsync(() => rig.Snapshot.Entities["lock.front_door"].State == "jammed");

        var (status, response) = await rig.Tools.DecideAsync(
            waiting.GetProperty("approval"),
            new { decision = "approve" }
        );

        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, response.GetProperty("code").GetString()));
        Assert.Equal("jammed", rig.HomeAssistant.GetState("lock.front_door"));
    }

    [Fact]
    [CoversTools("get_entity_state", "call_home_service")]
    public async Task Services_are_called_only_for_exposed_entities_in_allowed_domains()
    {
        await using var rig = await HomeRig.StartAsync();

        Assert.Equal(
            "on",
            (
                await rig.Tools.RunAsync(
                    "call_home_service",
                    new { entity = "porch light", service = "turn_on" },
                    confirmed: true
                )
            )
                .GetProperty("result")
                .GetProperty("state")
                .GetString()
        );
        Assert.Equal("on", rig.HomeAssistant.GetState("light.porch"));
        Assert.Equal(
            "Porch light",
            (await rig.Tools.ReadAsync("get_entity_state", new { entity = "light.porch" }))
                .GetProperty("items")[0]
                .GetProperty("attributes")
                .GetProperty("friendly_name")
                .GetString()
        );
        foreach (
            var (entity, service) in ((string, string)[])
                [
                    ("lock.front_door", "unlock"),
                    ("switch.coffee_machine", "turn_on"),
                    ("porch light", "turn_on/../../x"),
                ]
        )
        {
            var (status, refused) = await rig.Tools.CallAsync(
                "call_home_service",
                new { entity, service },
                confirmed: true
            );
            Assert.True((int)status is >= 400 and < 500, refused.ToString());
        }

        Assert.Equal(
            ("locked", "off"),
            (rig.HomeAssistant.GetState("lock.front_door"), rig.HomeAssistant.GetState("switch.coffee_machine"))
        );
    }

    [Fact]
    public async Task A_light_that_stays_off_fails_and_turning_off_one_that_is_off_returns_at_once()
    {
        await using var rig = await HomeRig.StartAsync();
        rig.HomeAssistant.IgnoreCommands("light.porch");
        var time = rig.Tools.Cluster.Server.Time;

        var startedAt = time.GetUtcNow();
        var off = await CallAndWaitAsync("turn_off");
        Assert.True(off.GetProperty("outcome").GetString() == "completed", off.ToString());
        Assert.True(time.GetUtcNow() - startedAt < TimeSpan.FromSeconds(9), $"{time.GetUtcNow() - startedAt}");

        var on = await CallAndWaitAsync("turn_on");
        Assert.True(on.GetProperty("outcome").GetString() == "failed", on.ToString());
        Assert.Contains(
            "Porch light did not reach the requested state within 10 s. Its state is off",
            on.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );

        async Task<JsonElement> CallAndWaitAsync(string service)
        {
            var (_, response) = await rig.Tools.CallAsync(
                "call_home_service",
                new { entity = "porch light", service },
                confirmed: true,
                respondAsync: true
            );
            return await rig.Tools.WaitForRunAsync(response, TimeSpan.FromMilliseconds(100));
        }
    }

    [Fact]
    public async Task Blinds_report_success_only_after_reaching_the_requested_state()
    {
        await using var rig = await HomeRig.StartAsync();

        foreach (var (service, end) in ((string, string)[])[("close_cover", "closed"), ("open_cover", "open")])
        {
            Assert.Equal(
                end,
                (
                    await rig.Tools.RunAsync(
                        "call_home_service",
                        new { entity = "living room blinds", service },
                        confirmed: true
                    )
                )
                    .GetProperty("result")
                    .GetProperty("state")
                    .GetString()
            );
            Assert.Equal(end, rig.HomeAssistant.GetState("cover.living_room"));
        }

        rig.HomeAssistant.IgnoreCommands("cover.living_room");
        var (_, response) = await rig.Tools.CallAsync(
            "call_home_service",
            new { entity = "living room blinds", service = "close_cover" },
            confirmed: true,
            respondAsync: true
        );
        var ended = await rig.Tools.WaitForRunAsync(response, TimeSpan.FromMilliseconds(100));
        Assert.Contains(
            "Living room blinds did not reach the requested state within 10 s. Its state is open",
            ended.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_assistant_activates_a_never_used_scene_and_reopens_the_blinds()
    {
        await using var rig = await HomeRig.StartAsync();
        rig.HomeAssistant.SetState("light.porch", "on");
        Assert.Equal("unknown", rig.HomeAssistant.GetState("scene.movie_night"));

        await AskAndApproveAsync("activate the movie night scene");
        await rig.UntilAsync(() => rig.HomeAssistant.GetState("cover.living_room") == "closed");
        Assert.Equal("off", rig.HomeAssistant.GetState("light.porch"));
        Assert.StartsWith("20", rig.HomeAssistant.GetState("scene.movie_night"), StringComparison.Ordinal);
        await rig.UntilAsync(() => rig.Snapshot.Entities["cover.living_room"].State == "closed");

        await AskAndApproveAsync("open the living room blinds");
        await rig.UntilAsync(() => rig.HomeAssistant.GetState("cover.living_room") == "open");

        async Task AskAndApproveAsync(string message)
        {
            var reply = await ChatTests.AskAsync(rig.Tools, message);
            var approvalView = await rig.Tools.Cluster.RequestAsync(
                $"/api/approvals/{Assert.Single(reply.GetProperty("approvals").EnumerateArray()).GetString()}"
            );
            var (_, decided) = await rig.Tools.DecideAsync(
                approvalView,
                new { decision = "approve", seen = approvalView.GetProperty("seen").GetString() }
            );
            await rig.Tools.WaitForSuccessAsync(decided);
        }
    }

    [Theory]
    [InlineData("entity_id", "light.garage")]
    [InlineData("area_id", "garage")]
    [InlineData("floor_id", "ground_floor")]
    [InlineData("label_id", "night")]
    [InlineData("device_id", "6f1c2b7de0a94c53b8d7a0e4f5c61928")]
    [InlineData("target", "garage")]
    [InlineData("group_members", "light.porch, light.garage")]
    public async Task Service_fields_cannot_target_entities_other_than_the_authorized_one(string name, string value)
    {
        var rig = await shared.GetAsync(() => HomeRig.StartAsync());

        var (status, refused) = await rig.Tools.CallAsync(
            "call_home_service",
            new
            {
                entity = "porch light",
                service = "turn_on",
                fields = new[] { new { name, value } },
            },
            confirmed: true
        );

        Assert.True(
            (HttpStatusCode.Conflict, "DENY_STATE") == (status, refused.GetProperty("code").GetString()),
            refused.ToString()
        );
        Assert.Equal(
            ("off", "off"),
            (rig.HomeAssistant.GetState("light.porch"), rig.HomeAssistant.GetState("light.garage"))
        );
    }

    [Fact]
    public async Task The_assistant_sets_the_thermostat_and_asks_before_unlocking()
    {
        await using var rig = await HomeRig.StartAsync();

        var warm = await ChatTests.AskAsync(rig.Tools, "set the thermostat to 21");
        Assert.Contains("Set the thermostat to 21", warm.GetProperty("text").GetString(), StringComparison.Ordinal);
        Assert.Equal("21", rig.HomeAssistant.GetAttribute("climate.hallway", "temperature"));
        Assert.Contains(
            "- Front door: locked",
            (await ChatTests.AskAsync(rig.Tools, "is the front door locked?")).GetProperty("text").GetString(),
            StringComparison.Ordinal
        );

        var open = await ChatTests.AskAsync(rig.Tools, "unlock the front door");
        var id = Assert.Single(open.GetProperty("approvals").EnumerateArray()).GetString();
        Assert.Equal("locked", rig.HomeAssistant.GetState("lock.front_door"));
        var approvalView = await rig.Tools.Cluster.RequestAsync($"/api/approvals/{id}");
        var (_, decided) = await rig.Tools.DecideAsync(
            approvalView,
            new { decision = "approve", seen = approvalView.GetProperty("seen").GetString() }
        );
        await rig.Tools.WaitForSuccessAsync(decided);
        Assert.Equal("unlocked", rig.HomeAssistant.GetState("lock.front_door"));
    }

    [Fact]
    [CoversTools("get_who_is_home", "get_presence_history")]
    public async Task An_arrival_is_reported_and_stored_in_the_history()
    {
        await using var rig = await HomeRig.StartAsync();
        rig.HomeAssistant.SetState("person.anna", "not_home");
        rig.HomeAssistant.SetState("person.ben", "not_home");
        await WaitForPresenceAsync("Anna", "away", "justLeft", "extendedAway");

        rig.HomeAssistant.SetState("person.anna", "home");

        await WaitForPresenceAsync("Anna", "justArrived");
        Assert.Contains(
            "- Anna: just arrived",
            (await ChatTests.AskAsync(rig.Tools, "who is home?")).GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(
            ["justArrived"],
            (await rig.Tools.ReadAsync("get_who_is_home"))
                .GetProperty("items")
                .EnumerateArray()
                .Where(p => p.GetProperty("name").GetString() == "Anna")
                .Select(p => p.GetProperty("state").GetString())
        );
        Assert.True(
            (await rig.Tools.ReadAsync("get_presence_history", new { person = "anna" }))
                .GetProperty("items")[0]
                .GetProperty("home")
                .GetBoolean()
        );
        Assert.Contains(
            (await rig.Tools.Cluster.RequestAsync("/api/events")).GetProperty("items").EnumerateArray(),
            e =>
                e.GetProperty("type").GetString() == "home.presence"
                && e.GetProperty("data") is { ValueKind: JsonValueKind.Object } data
                && data.GetProperty("name").GetString() == "Anna"
                && data.GetProperty("state").GetString() == "justArrived"
        );

        // Disabling presence detection deletes the history.
        await rig.SaveSettingsAsync(new() { Presence = new() { On = false } });
        for (var tick = 0; tick < 8; tick++)
        {
            await rig.Tools.TickAsync();
        }

        rig.Tools.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(20));
        await rig.UntilAsync(async () =>
            (await rig.Tools.Cluster.RequestAsync("/api/home/presence")).GetArrayLength() == 0
        );

        async Task WaitForPresenceAsync(string name, params string[] acceptedStates)
        {
            string? state = null;
            for (var i = 0; i < 200 && !acceptedStates.Contains(state); i++)
            {
                await rig.Tools.Cluster.Server.Time.StepAsync(TimeSpan.FromSeconds(5));
                state = (await rig.GetViewAsync())
                    .GetProperty("people")
                    .EnumerateArray()
                    .FirstOrDefault(p => p.GetProperty("name").GetString() == name)
                    is { ValueKind: JsonValueKind.Object } person
                    ? person.GetProperty("state").GetString()
                    : null;
            }

            Assert.Contains(state, acceptedStates);
        }
    }

    [Fact]
    [CoversTools("scan_network_devices")]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_network_scan_lists_the_neighbour_table_of_the_node()
    {
        await using var rig = await HostRig.StartAsync();
        rig.Host.AddStub(
            "ip",
            """
            [ "$*" = "-j neigh show" ] && echo '[{"dst":"192.0.2.7","dev":"vmbr0","lladdr":"bc:24:11:00:00:07","state":["STALE"]},
              {"dst":"192.0.2.3","dev":"vmbr0","lladdr":"bc:24:11:00:00:03","state":["REACHABLE"]},{"dst":"192.0.2.4","dev":"vmbr0","state":["FAILED"]}]'
            """
        );

        var found = (await rig.RunAsync("scan_network_devices", new { node = "pve1" }))
            .GetProperty("result")
            .GetProperty("items")
            .EnumerateArray();

        Assert.Equal(
            [("192.0.2.3", "bc:24:11:00:00:03", true), ("192.0.2.7", "bc:24:11:00:00:07", false)],
            found.Select(d =>
                (
                    d.GetProperty("address").GetString()!,
                    d.GetProperty("mac").GetString()!,
                    d.GetProperty("answers").GetBoolean()
                )
            )
        );
    }
}
