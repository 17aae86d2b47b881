using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.Frigate;

namespace Jarvis.Server.Tests.Integrations.Cameras;

[WithWorkers(WorkerGroups.Assistant | WorkerGroups.Home)]
public sealed class CameraToolsTests
{
    [Fact]
    [CoversTools(
        "get_camera_snapshot",
        "query_nvr_detections",
        "whos_at_door",
        "get_recognized_faces",
        "get_unknown_visitors",
        "show_live_feed",
        "close_live_feed"
    )]
    public async Task Snapshots_and_detections_are_returned_with_names_and_times()
    {
        await using var rig = await ToolRig.StartAsync();
        Assert.Contains(
            "No cameras are set up",
            await rig.GetErrorAsync("whos_at_door", new { }),
            StringComparison.Ordinal
        );
        await using var nvr = await AddNvrAsync(rig);
        nvr.AddTrackedObject("front_door", face: "Anna");
        nvr.AddTrackedObject("garden");
        nvr.AddTrackedObject("driveway", "car");
        rig.Cluster.Server.Time.Advance(TimeSpan.FromSeconds(2));

        string[] GetValues(JsonElement rows, string field) =>
            [.. rows.GetProperty("items").EnumerateArray().Select(r => $"{r.GetProperty(field)}").Order()];
        Assert.Equal(["Anna"], GetValues(await rig.ReadAsync("whos_at_door"), "name"));
        Assert.Equal(
            ["driveway", "front_door", "garden"],
            GetValues(await rig.ReadAsync("query_nvr_detections"), "camera")
        );
        Assert.Equal(
            ["car"],
            GetValues(await rig.ReadAsync("query_nvr_detections", new { camera = "Driveway" }), "label")
        );
        Assert.Equal(["garden"], GetValues(await rig.ReadAsync("get_unknown_visitors"), "camera"));
        Assert.Equal(
            "front_door",
            (await rig.ReadAsync("get_recognized_faces"))
                .GetProperty("items")
                .EnumerateArray()
                .Single(f => f.GetProperty("name").GetString() == "Anna")
                .GetProperty("lastCamera")
                .GetString()
        );
        var image = await rig.ReadAsync("get_camera_snapshot", new { camera = "front_door" });
        using var stored = await rig.Cluster.Server.SendAsync(
            HttpMethod.Get,
            image.GetProperty("imageUrl").GetString()!,
            (await rig.Cluster.Server.SignInAsync()).Access
        );
        Assert.Equal(
            image.GetProperty("bytes").GetInt32(),
            (await stored.Content.ReadAsByteArrayAsync(ToolRig.Cancellation)).Length
        );
        Assert.True(image.GetProperty("bytes").GetInt32() > 5_000);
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
            "face recognition is turned off",
            await rig.GetErrorAsync("get_unknown_visitors", new { }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "face recognition is turned off",
            await rig.GetErrorAsync("get_recognized_faces", new { }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "Available cameras: front_door, driveway, garden, garage",
            await rig.GetErrorAsync("get_camera_snapshot", new { camera = "cellar" }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    [CoversTools("analyze_camera_snapshot")]
    public async Task Local_models_may_analyze_snapshots_and_cloud_models_only_where_allowed()
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var rig = await ToolRig.StartAsync();
        await using var nvr = await AddNvrAsync(rig);
        // This machine, through an address that is not in a private range.
        await AddModelAsync(rig, "Cloud", $"http://0.0.0.0:{llm.Address.Port}/v1", "");
        // These models are called through a local server but run in the cloud.
        await AddModelAsync(rig, "Lent", $"{llm.Address}v1", FakeLlm.Key, "qwen3-vl:235b-cloud");
        await AddModelAsync(rig, "Lent too", $"{llm.Address}v1", FakeLlm.Key, "glm-4.6v:cloud");
        var refused = await rig.GetErrorAsync("analyze_camera_snapshot", new { camera = "front_door" });
        foreach (var name in (string[])["Cloud", "Lent", "Lent too"])
        {
            Assert.Contains(
                $"{name} is outside your network, and an administrator has not allowed sending it",
                refused,
                StringComparison.Ordinal
            );
        }

        Assert.DoesNotContain(llm.Requests, s => $"{s.Body}".Contains("image/jpeg", StringComparison.Ordinal));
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
            await rig.GetErrorAsync("analyze_camera_snapshot", new { camera = "front_door" }),
            StringComparison.Ordinal
        );

        await AddModelAsync(rig, "Home", $"{llm.Address}v1", FakeLlm.Key);
        llm.Add(new LlmReply(new LlmBlock.Output("A door, and nobody before it.")));
        var analysis = await rig.ReadAsync(
            "analyze_camera_snapshot",
            new { camera = "front_door", question = "Is anybody there?" }
        );

        Assert.Equal(
            ("A door, and nobody before it.", "Home"),
            (analysis.GetProperty("answer").GetString(), analysis.GetProperty("model").GetString())
        );
        var sent = $"{llm.Requests.Last().Body}";
        Assert.Contains("Is anybody there?", sent, StringComparison.Ordinal);
        Assert.Contains("data:image/jpeg;base64,/9j/", sent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task MCP_client_gets_images_only_from_allowed_cameras_and_is_then_tainted()
    {
        await using var rig = await ToolRig.StartAsync();
        await using var nvr = await AddNvrAsync(rig);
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
            "images from garden may not leave the local network",
            withheld.GetProperty("content")[1].GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "/api/cameras/pictures/",
            withheld.GetProperty("structuredContent").GetProperty("result").GetProperty("imageUrl").GetString(),
            StringComparison.Ordinal
        );

        await rig.SendAsync(
            JsonSerializer.Serialize(new { cloud = new[] { "garden" } }),
            path: "/api/cameras/settings/rules",
            method: HttpMethod.Put
        );
        var allowed = await CallAsync("""{"name":"get_camera_snapshot","arguments":{"camera":"garden"}}""");
        var started = await CallAsync("""{"name":"start_vm","arguments":{"guest":105}}""");

        var image = Assert.Single(allowed.GetProperty("content").EnumerateArray(), c =>
            c.GetProperty("type").GetString() == "image"
        );
        var bytes = image.GetProperty("data").GetBytesFromBase64();
        Assert.Equal(
            (
                "image/jpeg",
                allowed.GetProperty("structuredContent").GetProperty("result").GetProperty("bytes").GetInt32()
            ),
            (image.GetProperty("mimeType").GetString(), bytes.Length)
        );
        Assert.Equal([0xFF, 0xD8], bytes[..2]);
        Assert.Equal("waiting", started.GetProperty("structuredContent").GetProperty("outcome").GetString());

        async Task<JsonElement> CallAsync(string call) =>
            JsonElement
                .Parse(
                    (await rig.WithClockAsync(ApiKeyTests.SendMcpAsync(rig, key, "tools/call", call)))
                        .Split('\n')
                        .Last(l => l.Contains('{', StringComparison.Ordinal))
                        .Replace("data: ", "", StringComparison.Ordinal)
                )
                .GetProperty("result");
    }

    [Fact]
    public async Task Camera_questions_are_answered_without_a_model()
    {
        await using var rig = await ToolRig.StartAsync();
        await using var nvr = await AddNvrAsync(rig);
        nvr.AddTrackedObject("front_door", face: "Anna");
        nvr.AddTrackedObject("garden", "cat", duration: TimeSpan.FromSeconds(5));
        rig.Cluster.Server.Time.Advance(TimeSpan.FromMinutes(3));

        Assert.Contains(
            "- Anna: camera front door, 3 minutes ago",
            await ChatAsync("who is at the door?"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "- cat: camera garden, 3 minutes ago",
            await ChatAsync("what happened in the garden in the last hour?"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "No detections on the garage camera in the last 120 minutes.",
            await ChatAsync("was anyone in the garage in the last 2 hours?"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "Here is the current view from the Garden camera.",
            await ChatAsync("take a picture of the garden"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "Here is the live feed from the Front door camera.",
            await ChatAsync("show me the front door camera"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "Which camera? The available cameras are Front door, Driveway",
            await ChatAsync("show me the camera"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "There is no camera attic. Available cameras: front_door",
            await ChatAsync("show me the attic camera"),
            StringComparison.Ordinal
        );

        async Task<string?> ChatAsync(string question) =>
            (await ChatTests.AskAsync(rig, question)).GetProperty("text").GetString();
    }

    [Fact]
    public async Task The_model_test_warns_if_a_model_for_the_cameras_refuses_images()
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var rig = await ToolRig.StartAsync();
        llm.Fallback = request =>
            request.Text.Contains("data:image/jpeg", StringComparison.Ordinal)
                ? new() { Status = 500, ErrorMessage = "image input is not supported" }
                : new(new LlmBlock.Output("OK"));
        await AddModelAsync(rig, "Home", $"{llm.Address}v1", FakeLlm.Key);
        await AddModelAsync(rig, "Lent", $"{llm.Address}v1", FakeLlm.Key, "glm-4.6v:cloud");
        Assert.False(await WarnsAsync("Home"));

        await using var nvr = await AddNvrAsync(rig);

        Assert.True(await WarnsAsync("Home"));
        Assert.False(await WarnsAsync("Lent"));

        async Task<bool> WarnsAsync(string name)
        {
            var (status, answer) = await rig.SendAsync("{}", path: $"/api/models/{name}/test");
            Assert.True(status is HttpStatusCode.OK, $"{answer}");
            return $"{answer}".Contains("image input is not supported", StringComparison.Ordinal);
        }
    }

    private static async Task<FrigateHost> AddNvrAsync(ToolRig rig)
    {
        var nvr = await FrigateHost.StartAsync(
            new() { DisableGeneratedVisitors = true },
            rig.Cluster.Server.Time,
            ToolRig.Cancellation
        );
        var (status, answer) = await rig.SendAsync(
            JsonSerializer.Serialize(new { address = nvr.Address }),
            path: "/api/cameras/settings/nvr",
            method: HttpMethod.Put
        );
        Assert.True(status is HttpStatusCode.NoContent, $"{answer}");
        while ((await rig.Cluster.RequestAsync("/api/cameras")).GetProperty("cameras").GetArrayLength() == 0)
        {
            await rig.Cluster.Server.Time.StepAsync(TimeSpan.FromSeconds(1));
        }

        return nvr;
    }

    private static async Task AddModelAsync(
        ToolRig rig,
        string name,
        string address,
        string key,
        string model = "llava"
    )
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
                    skipTest = true,
                }
            ),
            path: "/api/models"
        );
        Assert.True(status is HttpStatusCode.OK, $"{answer}");
    }
}
