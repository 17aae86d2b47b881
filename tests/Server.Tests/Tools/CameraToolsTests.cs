using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Agent;
using Jarvis.Server.Tests.Gate;
using Jarvis.Simulator.Nvr;

namespace Jarvis.Server.Tests.Tools;

public sealed class CameraToolsTests
{
    [Fact]
    [Drives(
        "get_camera_snapshot",
        "query_nvr_detections",
        "whos_at_door",
        "get_recognized_faces",
        "get_unknown_visitors",
        "show_live_feed",
        "close_live_feed"
    )]
    public async Task What_cameras_see_and_saw_is_read_with_names_and_times()
    {
        await using var rig = await ToolRig.StartAsync();
        Assert.Contains(
            "No cameras are set up",
            await rig.FailsAsync("whos_at_door", new { }),
            StringComparison.Ordinal
        );
        await using var nvr = await WithCamerasAsync(rig);
        nvr.Send("front_door", face: "Anna");
        nvr.Send("garden");
        nvr.Send("driveway", "car");
        rig.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(2));

        string[] Of(JsonElement rows, string field) =>
            [.. rows.GetProperty("items").EnumerateArray().Select(r => $"{r.GetProperty(field)}").Order()];
        Assert.Equal(["Anna"], Of(await rig.ReadAsync("whos_at_door"), "name"));
        Assert.Equal(["driveway", "front_door", "garden"], Of(await rig.ReadAsync("query_nvr_detections"), "camera"));
        Assert.Equal(["car"], Of(await rig.ReadAsync("query_nvr_detections", new { camera = "Driveway" }), "label"));
        Assert.Equal(["garden"], Of(await rig.ReadAsync("get_unknown_visitors"), "camera"));
        Assert.Equal(
            "front_door",
            (await rig.ReadAsync("get_recognized_faces"))
                .GetProperty("items")
                .EnumerateArray()
                .Single(f => f.GetProperty("name").GetString() == "Anna")
                .GetProperty("lastCamera")
                .GetString()
        );
        var picture = await rig.ReadAsync("get_camera_snapshot", new { camera = "front_door" });
        using var kept = await rig.Cluster.Server.SendAsync(
            HttpMethod.Get,
            picture.GetProperty("picture").GetString()!,
            (await rig.Cluster.Server.SignInAsync()).Access
        );
        Assert.Equal(
            picture.GetProperty("bytes").GetInt32(),
            (await kept.Content.ReadAsByteArrayAsync(ToolRig.Stop)).Length
        );
        Assert.True(picture.GetProperty("bytes").GetInt32() > 5_000);
        Assert.True(
            (await rig.ReadAsync("show_live_feed", new { camera = "garden" })).GetProperty("shown").GetBoolean()
        );
        Assert.False(
            (await rig.ReadAsync("close_live_feed", new { camera = "garden" })).GetProperty("shown").GetBoolean()
        );
        await rig.SendAsync(
            JsonSerializer.Serialize(new { faces = false }),
            path: "/api/cameras/settings/rules",
            method: HttpMethod.Put
        );
        Assert.Contains(
            "switched off that people are named",
            await rig.FailsAsync("get_unknown_visitors", new { }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "switched off that people are named",
            await rig.FailsAsync("get_recognized_faces", new { }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "there are front_door, driveway, garden, garage",
            await rig.FailsAsync("get_camera_snapshot", new { camera = "cellar" }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Drives("analyze_camera_snapshot")]
    public async Task A_model_at_home_looks_at_pictures_and_one_outside_only_where_that_was_allowed()
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var rig = await ToolRig.StartAsync();
        await using var nvr = await WithCamerasAsync(rig);
        // It is this machine, by an address that belongs to no private network.
        await AddAsync(rig, "Cloud", $"http://0.0.0.0:{llm.Address.Port}/v1", "");
        // They are asked at home, and run elsewhere.
        await AddAsync(rig, "Lent", $"{llm.Address}v1", FakeLlm.Key, "qwen3-vl:235b-cloud");
        await AddAsync(rig, "Lent too", $"{llm.Address}v1", FakeLlm.Key, "glm-4.6v:cloud");
        var refused = await rig.FailsAsync("analyze_camera_snapshot", new { camera = "front_door" });
        foreach (var name in (string[])["Cloud", "Lent", "Lent too"])
        {
            Assert.Contains(
                $"{name} is outside of your network, and an administrator has not allowed it",
                refused,
                StringComparison.Ordinal
            );
        }

        Assert.DoesNotContain(llm.Seen, s => $"{s.Body}".Contains("image/jpeg", StringComparison.Ordinal));
        foreach (var name in (string[])["Lent", "Lent too"])
        {
            await rig.SendAsync("", path: $"/api/models/{Uri.EscapeDataString(name)}", method: HttpMethod.Delete);
        }

        await rig.SendAsync(
            JsonSerializer.Serialize(new { cloud = new[] { "front_door" } }),
            path: "/api/cameras/settings/rules",
            method: HttpMethod.Put
        );
        Assert.Contains(
            "Cloud cannot be reached",
            await rig.FailsAsync("analyze_camera_snapshot", new { camera = "front_door" }),
            StringComparison.Ordinal
        );

        await AddAsync(rig, "Home", $"{llm.Address}v1", FakeLlm.Key);
        llm.Add(new Reply(new Block.Say("A door, and nobody before it.")));
        var read = await rig.ReadAsync(
            "analyze_camera_snapshot",
            new { camera = "front_door", question = "Is anybody there?" }
        );

        Assert.Equal(
            ("A door, and nobody before it.", "Home"),
            (read.GetProperty("answer").GetString(), read.GetProperty("model").GetString())
        );
        var sent = $"{llm.Seen.Last().Body}";
        Assert.Contains("Is anybody there?", sent, StringComparison.Ordinal);
        Assert.Contains("data:image/jpeg;base64,/9j/", sent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_program_is_given_pictures_of_cameras_that_were_allowed_and_then_counts_as_having_read_from_outside()
    {
        await using var rig = await ToolRig.StartAsync();
        await using var nvr = await WithCamerasAsync(rig);
        var key = await ApiKeyTests.AddAsync(
            rig.Cluster.Server,
            rig.Cluster.Signed.Access,
            new
            {
                name = "robot",
                role = "operator",
                ceiling = "yellow",
            }
        );

        var withheld = await CallAsync("""{"name":"get_camera_snapshot","arguments":{"camera":"garden"}}""");
        Assert.DoesNotContain(withheld.GetProperty("content").EnumerateArray(), c =>
            c.GetProperty("type").GetString() == "image"
        );
        Assert.Contains(
            "has not allowed that pictures of garden leave the own network",
            withheld.GetProperty("content")[1].GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "/api/cameras/pictures/",
            withheld.GetProperty("structuredContent").GetProperty("result").GetProperty("picture").GetString(),
            StringComparison.Ordinal
        );

        await rig.SendAsync(
            JsonSerializer.Serialize(new { cloud = new[] { "garden" } }),
            path: "/api/cameras/settings/rules",
            method: HttpMethod.Put
        );
        var seen = await CallAsync("""{"name":"get_camera_snapshot","arguments":{"camera":"garden"}}""");
        var started = await CallAsync("""{"name":"start_vm","arguments":{"guest":105}}""");

        var image = Assert.Single(seen.GetProperty("content").EnumerateArray(), c =>
            c.GetProperty("type").GetString() == "image"
        );
        var picture = image.GetProperty("data").GetBytesFromBase64();
        Assert.Equal(
            ("image/jpeg", seen.GetProperty("structuredContent").GetProperty("result").GetProperty("bytes").GetInt32()),
            (image.GetProperty("mimeType").GetString(), picture.Length)
        );
        Assert.Equal([0xFF, 0xD8], picture[..2]);
        Assert.Equal("waiting", started.GetProperty("structuredContent").GetProperty("outcome").GetString());

        async Task<JsonElement> CallAsync(string call) =>
            JsonElement
                .Parse(
                    (await rig.Running(ApiKeyTests.McpAsync(rig, key, "tools/call", call)))
                        .Split('\n')
                        .Last(l => l.Contains('{', StringComparison.Ordinal))
                        .Replace("data: ", "", StringComparison.Ordinal)
                )
                .GetProperty("result");
    }

    [Fact]
    public async Task Without_a_model_it_is_told_who_came_and_shown_what_is_seen()
    {
        await using var rig = await ToolRig.StartAsync();
        await using var nvr = await WithCamerasAsync(rig);
        nvr.Send("front_door", face: "Anna");
        nvr.Send("garden", "cat", stays: TimeSpan.FromSeconds(5));
        rig.Cluster.Server.Time.Advance(TimeSpan.FromMinutes(3));

        Assert.Equal("Anna at the camera front door 3 minutes ago.", await SaidAsync("who is at the door?"));
        Assert.Equal("A cat 3 minutes ago.", await SaidAsync("what happened in the garden in the last hour?"));
        Assert.Equal(
            "Nobody was seen at the camera garage in the last 2 hours.",
            await SaidAsync("was anyone in the garage in the last 2 hours?")
        );
        Assert.Equal("This is what the camera Garden sees now.", await SaidAsync("take a picture of the garden"));
        Assert.Equal("Here is the camera Front door, live.", await SaidAsync("show me the front door camera"));
        Assert.StartsWith(
            "Which camera? There are Front door, Driveway",
            await SaidAsync("show me the camera"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "There is no camera attic; there are front_door",
            await SaidAsync("show me the attic camera"),
            StringComparison.Ordinal
        );

        async Task<string?> SaidAsync(string question) =>
            (await ChatTests.AskAsync(rig, question)).GetProperty("text").GetString();
    }

    private static async Task<NvrHost> WithCamerasAsync(ToolRig rig)
    {
        var nvr = await NvrHost.StartAsync(new() { Deserted = true }, rig.Cluster.Server.Time, ToolRig.Stop);
        var (status, answer) = await rig.SendAsync(
            JsonSerializer.Serialize(new { address = nvr.Address }),
            path: "/api/cameras/settings/nvr",
            method: HttpMethod.Put
        );
        Assert.True(status is HttpStatusCode.NoContent, $"{answer}");
        while ((await rig.Cluster.AskAsync("/api/cameras")).GetProperty("cameras").GetArrayLength() == 0)
        {
            rig.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(1));
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, ToolRig.Stop);
        }

        return nvr;
    }

    private static async Task AddAsync(ToolRig rig, string name, string address, string key, string model = "llava")
    {
        var (status, answer) = await rig.SendAsync(
            JsonSerializer.Serialize(
                new
                {
                    kind = "openAi",
                    name,
                    address,
                    model,
                    key,
                    untried = true,
                }
            ),
            path: "/api/models"
        );
        Assert.True(status is HttpStatusCode.OK, $"{answer}");
    }
}
