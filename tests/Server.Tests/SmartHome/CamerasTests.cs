using System.Net;
using System.Text.Json;
using Jarvis.Server.Events;
using Jarvis.Server.SmartHome;
using Jarvis.Simulator.Nvr;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.SmartHome;

/// <summary>Cameras over HTTP alone, as they are watched without a broker.</summary>
public sealed class CamerasTests
{
    [Theory]
    [InlineData("0.13")]
    [InlineData("0.14")]
    [InlineData("0.15")]
    [InlineData("0.16")]
    [InlineData("0.17")]
    public async Task Each_version_tells_who_was_there_and_shows_it(string version)
    {
        var account = new { user = "admin", password = "a secret of frigate" };
        await using var rig = await CameraRig.StartAsync(
            new()
            {
                Deserted = true,
                Version = version,
                User = account.user,
                Password = account.password,
            },
            place: account
        );
        rig.Nvr.Send("front_door", face: "Anna");
        rig.Nvr.Send("driveway", "car");
        await rig.PassAsync(TimeSpan.FromSeconds(2));

        var seen = (await rig.AskAsync("/api/cameras/events"))
            .GetProperty("items")
            .EnumerateArray()
            .ToDictionary(e => e.GetProperty("label").GetString()!);

        Assert.Equal(
            ("Anna", "front_door"),
            (seen["person"].GetProperty("name").GetString(), seen["person"].GetProperty("camera").GetString())
        );
        Assert.Equal(JsonValueKind.Null, seen["car"].GetProperty("name").ValueKind);
        Assert.Equal(
            "car",
            Assert
                .Single(
                    (await rig.AskAsync("/api/cameras/events?camera=driveway")).GetProperty("items").EnumerateArray()
                )
                .GetProperty("label")
                .GetString()
        );
        foreach (var path in new[] { seen["person"].GetProperty("thumbnail"), seen["person"].GetProperty("snapshot") })
        {
            using var picture = await rig.Server.SendAsync(HttpMethod.Get, path.GetString()!);
            Assert.Equal(
                (HttpStatusCode.OK, "image/jpeg"),
                (picture.StatusCode, picture.Content.Headers.ContentType?.MediaType)
            );
        }

        var faces = await rig.AskAsync("/api/cameras/faces");
        Assert.Equal("Anna", faces.GetProperty("known")[0].GetProperty("name").GetString());
        Assert.Equal("front_door", faces.GetProperty("known")[0].GetProperty("last").GetProperty("camera").GetString());
    }

    [Fact]
    public async Task Who_comes_to_an_entrance_is_told_of_by_name_once_known()
    {
        await using var rig = await CameraRig.StartAsync();
        rig.Nvr.Send("front_door", face: "Anna", faceAfter: TimeSpan.FromSeconds(1));
        rig.Nvr.Send("garden");
        await rig.UntilAsync(async () => (await rig.HappenedAsync("camera.person")).Count == 1);
        rig.Nvr.Send("driveway");
        await rig.UntilAsync(async () => (await rig.HappenedAsync("camera.person")).Count == 2);
        await rig.PassAsync(TimeSpan.FromSeconds(20));

        var told = await rig.HappenedAsync("camera.person");

        Assert.Equal(
            ["Anna is at the camera Front door.", "Somebody unknown is at the camera Driveway."],
            told.Select(t => t.What.Summary)
        );
        var data = told[0].What.Data!.Value;
        Assert.Equal(
            ("camera/front_door", "Anna", true, "porch"),
            (
                told[0].What.Target,
                data.GetProperty("who").GetString(),
                data.GetProperty("known").GetBoolean(),
                data.GetProperty("zone").GetString()
            )
        );
        Assert.DoesNotContain("signature", data.GetProperty("thumbnail").GetString(), StringComparison.Ordinal);
        Assert.Equal(
            "Anna",
            Assert.Single(await rig.HappenedAsync("camera.face")).What.Data!.Value.GetProperty("name").GetString()
        );
    }

    [Fact]
    public async Task A_face_that_is_recognised_between_two_questions_names_the_person()
    {
        await using var rig = await CameraRig.StartAsync();
        await rig.AskAsync(
            HttpMethod.Put,
            $"{CameraRig.Settings}/rules",
            new { pauseMinutes = 0 },
            HttpStatusCode.NoContent
        );
        // At each second of the five between them somebody comes.
        for (var i = 0; i < 6; i++)
        {
            rig.Nvr.Send("front_door", face: $"Visitor {i}", faceAfter: TimeSpan.FromSeconds(3));
            await rig.PassAsync(TimeSpan.FromSeconds(1));
        }

        await rig.UntilAsync(async () => (await rig.HappenedAsync("camera.person")).Count == 6);

        Assert.Equal(
            Enumerable.Range(0, 6).Select(i => $"Visitor {i} is at the camera Front door."),
            (await rig.HappenedAsync("camera.person")).Select(t => t.What.Summary).Order()
        );
    }

    [Fact]
    public async Task Who_comes_while_the_server_is_started_anew_is_told_of_and_nobody_twice()
    {
        using var folder = new TestFolder();
        await using var rig = await CameraRig.StartAsync(data: folder.File("data"));
        rig.Nvr.Send("front_door", stays: TimeSpan.FromMinutes(10));
        await rig.UntilAsync(async () => (await rig.HappenedAsync("camera.person")).Count == 1);
        await rig.Server.DisposeAsync();
        rig.Nvr.Send("driveway", face: "Anna");
        rig.Server.Time.Advance(TimeSpan.FromMinutes(6));

        await using var again = new CameraRig
        {
            Server = await TestServer.StartAsync(data: folder.File("data"), time: rig.Server.Time),
            Nvr = rig.Nvr,
        };
        await again.UntilAsync(async () => (await again.HappenedAsync("camera.person")).Count == 2);
        await again.PassAsync(TimeSpan.FromSeconds(20));

        Assert.Equal(
            ["camera/front_door", "camera/driveway"],
            (await again.HappenedAsync("camera.person")).Select(t => t.What.Target)
        );
    }

    [Fact]
    public async Task Who_was_seen_long_before_all_others_is_still_known_and_without_names_nobody_is_found_by_one()
    {
        await using var rig = await CameraRig.StartAsync();
        rig.Nvr.Send("garage", face: "Ben");
        await rig.PassAsync(TimeSpan.FromSeconds(2));
        for (var i = 0; i < 100; i++)
        {
            rig.Nvr.Send("garden", face: "Anna");
        }

        await rig.PassAsync(TimeSpan.FromSeconds(2));

        var known = (await rig.AskAsync("/api/cameras/faces"))
            .GetProperty("known")
            .EnumerateArray()
            .ToDictionary(
                f => f.GetProperty("name").GetString()!,
                f => f.GetProperty("last").GetProperty("camera").GetString()
            );
        Assert.Equal(("garage", "garden"), (known["Ben"], known["Anna"]));
        Assert.Single((await rig.AskAsync("/api/cameras/events?name=Ben")).GetProperty("items").EnumerateArray());

        await rig.AskAsync(
            HttpMethod.Put,
            $"{CameraRig.Settings}/rules",
            new { faces = false },
            HttpStatusCode.NoContent
        );
        Assert.Equal(50, (await rig.AskAsync("/api/cameras/events?name=Ben")).GetProperty("items").GetArrayLength());
    }

    [Fact]
    public async Task Cameras_whose_password_cannot_be_read_are_not_said_to_be_none()
    {
        await using var rig = await CameraRig.StartAsync(
            new()
            {
                Deserted = true,
                User = "admin",
                Password = "right",
            },
            place: new { user = "admin", password = "right" }
        );
        using var held = new FileStream(
            rig.Server.Services.GetRequiredService<CameraSecrets>().PathOf(CameraSecrets.Nvr),
            FileMode.Open,
            FileAccess.ReadWrite,
            FileShare.None
        );
        await rig.Server.Services.GetRequiredService<Nvr>().RenewAsync();

        await rig.UntilAsync(async () =>
            $"{(await rig.AskAsync("/api/cameras")).GetProperty("trouble")}".Contains(
                "cannot be read",
                StringComparison.Ordinal
            )
        );

        Assert.True((await rig.AskAsync("/api/cameras")).GetProperty("setUp").GetBoolean());
    }

    [Fact]
    public async Task Frigate_that_falls_silent_is_told_of_and_so_is_its_return()
    {
        await using var rig = await CameraRig.StartAsync();
        var port = rig.Nvr.Address.Port;
        await rig.Nvr.DisposeAsync();
        await rig.UntilAsync(async () => (await rig.HappenedAsync("camera.offline")).Count == 1);
        Assert.Contains(
            "cannot be reached",
            (await rig.AskAsync("/api/cameras")).GetProperty("trouble").GetString(),
            StringComparison.Ordinal
        );

        await using var again = await NvrHost.StartAsync(
            new() { Deserted = true, Listen = new(IPAddress.Loopback, port) },
            rig.Server.Time,
            TestContext.Current.CancellationToken
        );
        await rig.UntilAsync(async () => (await rig.HappenedAsync("camera.online")).Count == 1);
        Assert.Equal(JsonValueKind.Null, (await rig.AskAsync("/api/cameras")).GetProperty("trouble").ValueKind);
    }

    [Fact]
    public async Task Who_comes_while_events_cannot_be_stored_is_told_of_once_they_can()
    {
        using var folder = new TestFolder();
        await using var rig = await CameraRig.StartAsync(data: folder.File("data"));
        using var file = new SqliteConnection($"Data Source={folder.File("data/events.db")};Pooling=false");
        file.Open();
        Run("CREATE TRIGGER full BEFORE INSERT ON events BEGIN SELECT RAISE(ABORT, 'database or disk is full'); END");
        rig.Nvr.Send("front_door", face: "Anna");
        rig.Nvr.Send("driveway");
        await rig.UntilAsync(() =>
            Task.FromResult(!rig.Server.Services.GetRequiredService<EventLog>().Health.Available)
        );
        await rig.PassAsync(TimeSpan.FromMinutes(1));
        Assert.Empty(await rig.HappenedAsync("camera.person"));

        Run("DROP TRIGGER full");
        await rig.UntilAsync(async () => (await rig.HappenedAsync("camera.person")).Count == 2);
        await rig.PassAsync(TimeSpan.FromSeconds(20));

        Assert.Equal(
            ["Anna is at the camera Front door.", "Somebody unknown is at the camera Driveway."],
            (await rig.HappenedAsync("camera.person")).Select(t => t.What.Summary)
        );

        void Run(string sql)
        {
            using var command = file.CreateCommand();
            command.CommandText = sql;
            command.ExecuteNonQuery();
        }
    }

    [Fact]
    public async Task What_was_chosen_for_cameras_of_one_Frigate_does_not_count_for_those_of_another()
    {
        await using var rig = await CameraRig.StartAsync();
        await rig.AskAsync(
            HttpMethod.Put,
            $"{CameraRig.Settings}/rules",
            new
            {
                cloud = new[] { "front_door" },
                entrances = new[] { "garden" },
                pauseMinutes = 7,
            },
            HttpStatusCode.NoContent
        );
        await rig.AskAsync(
            HttpMethod.Put,
            $"{CameraRig.Settings}/nvr",
            new { address = rig.Nvr.Address, broker = (object?)null },
            HttpStatusCode.NoContent
        );
        Assert.Equal((1, 1, 7), await RulesAsync());

        await using var other = await NvrHost.StartAsync(
            new() { Deserted = true },
            rig.Server.Time,
            TestContext.Current.CancellationToken
        );
        await rig.AskAsync(
            HttpMethod.Put,
            $"{CameraRig.Settings}/nvr",
            new { address = other.Address },
            HttpStatusCode.NoContent
        );

        Assert.Equal((0, null, 7), await RulesAsync());

        async Task<(int Cloud, int? Entrances, int Pause)> RulesAsync()
        {
            var rules = (await rig.AskAsync(CameraRig.Settings)).GetProperty("rules");
            return (
                rules.GetProperty("cloud").GetArrayLength(),
                rules.GetProperty("entrances") is { ValueKind: JsonValueKind.Array } chosen
                    ? chosen.GetArrayLength()
                    : null,
                rules.GetProperty("pauseMinutes").GetInt32()
            );
        }
    }

    [Fact]
    public async Task What_cannot_be_set_up_is_told_with_what_is_legal()
    {
        await using var nvr = await NvrHost.StartAsync(
            new() { User = "admin", Password = "right" },
            TimeProvider.System,
            TestContext.Current.CancellationToken
        );
        await using var rig = await CameraRig.StartAsync();
        async Task<string> RefusedAsync(object request, HttpStatusCode status = HttpStatusCode.BadRequest) =>
            (await rig.AskAsync(HttpMethod.Put, $"{CameraRig.Settings}/nvr", request, status))
                .GetProperty("detail")
                .GetString()!;

        Assert.Contains("http://", await RefusedAsync(new { address = "frigate" }), StringComparison.Ordinal);
        Assert.Contains(
            "https://",
            await RefusedAsync(
                new
                {
                    address = "http://frigate.example.com",
                    user = "admin",
                    password = "x",
                }
            ),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "64 digits",
            await RefusedAsync(new { address = "https://frigate", fingerprint = "AB:CD" }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "mqtts://",
            await RefusedAsync(new { address = nvr.Address, broker = new { address = "broker:1883" } }),
            StringComparison.Ordinal
        );
        foreach (var body in new[] { "[]", "null", "7" })
        {
            await using var other = await AnsweringAsync(body);
            Assert.Contains(
                "not as Frigate does",
                await RefusedAsync(new { address = other.Urls.Single() }, HttpStatusCode.UnprocessableEntity),
                StringComparison.Ordinal
            );
        }

        await rig.AskAsync(
            HttpMethod.Put,
            $"{CameraRig.Settings}/nvr",
            new { address = nvr.Address, broker = new { address = "mqtt://127.0.0.1", topic = (string?)null } },
            HttpStatusCode.BadRequest
        );
        await rig.AskAsync(
            HttpMethod.Put,
            $"{CameraRig.Settings}/rules",
            new { cloud = (string[]?)null },
            HttpStatusCode.BadRequest
        );
        await rig.AskAsync(
            HttpMethod.Put,
            $"{CameraRig.Settings}/rules",
            new { entrances = new string?[] { null } },
            HttpStatusCode.BadRequest
        );
        Assert.Contains(
            "wants a user",
            await RefusedAsync(new { address = nvr.Address }, HttpStatusCode.UnprocessableEntity),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "does not take this user",
            await RefusedAsync(
                new
                {
                    address = nvr.Address,
                    user = "admin",
                    password = "wrong-password",
                },
                HttpStatusCode.UnprocessableEntity
            ),
            StringComparison.Ordinal
        );
        await rig.AskAsync(
            HttpMethod.Put,
            $"{CameraRig.Settings}/nvr",
            new
            {
                address = nvr.Address,
                user = "admin",
                password = "right",
            },
            HttpStatusCode.NoContent
        );
        // What is kept goes to no other place.
        Assert.Contains(
            "give it again",
            await RefusedAsync(new { address = "http://10.0.0.9:5000", user = "admin" }),
            StringComparison.Ordinal
        );
        var settings = await rig.AskAsync(CameraRig.Settings);
        Assert.True(settings.GetProperty("nvr").GetProperty("hasPassword").GetBoolean());
        Assert.DoesNotContain(
            "right",
            $"{settings.GetProperty("nvr")}{string.Concat(rig.Server.Log.All.Where(l => l.Contains("SmartHome", StringComparison.Ordinal)))}",
            StringComparison.Ordinal
        );
    }

    /// <summary>Something else than Frigate, which says the same to everybody.</summary>
    private static async Task<WebApplication> AnsweringAsync(string json)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        var app = builder.Build();
        app.MapGet("/{**path}", () => Results.Text(json, "application/json"));
        await app.StartAsync(TestContext.Current.CancellationToken);
        return app;
    }
}
