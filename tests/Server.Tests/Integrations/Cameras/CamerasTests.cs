using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Cameras;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Simulator.Frigate;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.Integrations.Cameras;

/// <summary>Cameras polled over HTTP, without an MQTT broker.</summary>
[WithWorkers(WorkerGroups.All)]
public sealed class CamerasTests
{
    [Theory]
    [InlineData("0.13")]
    [InlineData("0.14")]
    [InlineData("0.15")]
    [InlineData("0.16")]
    [InlineData("0.17")]
    public async Task Every_Frigate_version_provides_detections_images_and_faces(string version)
    {
        var account = new { user = "admin", password = "a secret of frigate" };
        await using var rig = await CameraRig.StartAsync(
            new()
            {
                DisableGeneratedVisitors = true,
                Version = version,
                User = account.user,
                Password = account.password,
            },
            connection: account
        );
        rig.Nvr.AddTrackedObject("front_door", face: "Anna");
        rig.Nvr.AddTrackedObject("driveway", "car");
        await rig.AdvanceAsync(TimeSpan.FromSeconds(2));

        var detections = (await rig.RequestAsync("/api/cameras/events"))
            .GetProperty("items")
            .EnumerateArray()
            .ToDictionary(e => e.GetProperty("label").GetString()!);

        Assert.Equal(
            ("Anna", "front_door"),
            (
                detections["person"].GetProperty("name").GetString(),
                detections["person"].GetProperty("camera").GetString()
            )
        );
        Assert.Equal(JsonValueKind.Null, detections["car"].GetProperty("name").ValueKind);
        Assert.Equal(
            "car",
            Assert
                .Single(
                    (await rig.RequestAsync("/api/cameras/events?camera=driveway"))
                        .GetProperty("items")
                        .EnumerateArray()
                )
                .GetProperty("label")
                .GetString()
        );
        foreach (
            var path in new[]
            {
                detections["person"].GetProperty("thumbnail"),
                detections["person"].GetProperty("snapshot"),
            }
        )
        {
            using var image = await rig.Server.SendAsync(HttpMethod.Get, path.GetString()!);
            Assert.Equal(
                (HttpStatusCode.OK, "image/jpeg"),
                (image.StatusCode, image.Content.Headers.ContentType?.MediaType)
            );
        }

        var faces = await rig.RequestAsync("/api/cameras/faces");
        Assert.Equal("Anna", faces.GetProperty("known")[0].GetProperty("name").GetString());
        Assert.Equal("front_door", faces.GetProperty("known")[0].GetProperty("last").GetProperty("camera").GetString());
    }

    [Fact]
    public async Task A_visitor_at_an_entrance_is_reported_by_name_once_recognized()
    {
        await using var rig = await CameraRig.StartAsync();
        rig.Nvr.AddTrackedObject("front_door", face: "Anna", recognitionDelay: TimeSpan.FromSeconds(1));
        rig.Nvr.AddTrackedObject("garden");
        await rig.UntilAsync(async () => (await rig.GetEventsAsync("camera.person")).Count == 1);
        rig.Nvr.AddTrackedObject("driveway");
        await rig.UntilAsync(async () => (await rig.GetEventsAsync("camera.person")).Count == 2);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(20));

        var alerts = await rig.GetEventsAsync("camera.person");

        Assert.Equal(
            ["Anna is at the camera Front door.", "An unknown person is at the camera Driveway."],
            alerts.Select(t => t.Event.Summary)
        );
        var data = alerts[0].Event.Data!.Value;
        Assert.Equal(
            ("camera/front_door", "Anna", true, "porch"),
            (
                alerts[0].Event.Target,
                data.GetProperty("who").GetString(),
                data.GetProperty("known").GetBoolean(),
                data.GetProperty("zone").GetString()
            )
        );
        Assert.DoesNotContain("signature", data.GetProperty("thumbnail").GetString(), StringComparison.Ordinal);
        Assert.Equal(
            "Anna",
            Assert.Single(await rig.GetEventsAsync("camera.face")).Event.Data!.Value.GetProperty("name").GetString()
        );
    }

    [Fact]
    public async Task A_face_recognized_between_two_polls_names_the_visitor()
    {
        await using var rig = await CameraRig.StartAsync();
        await rig.RequestAsync(
            HttpMethod.Put,
            $"{CameraRig.SettingsPath}/rules",
            new { pauseMinutes = 0 },
            HttpStatusCode.NoContent
        );
        // A visitor arrives in each second of the five-second poll interval.
        for (var i = 0; i < 6; i++)
        {
            rig.Nvr.AddTrackedObject("front_door", face: $"Visitor {i}", recognitionDelay: TimeSpan.FromSeconds(3));
            await rig.AdvanceAsync(TimeSpan.FromSeconds(1));
        }

        await rig.UntilAsync(async () => (await rig.GetEventsAsync("camera.person")).Count == 6);

        Assert.Equal(
            Enumerable.Range(0, 6).Select(i => $"Visitor {i} is at the camera Front door."),
            (await rig.GetEventsAsync("camera.person")).Select(t => t.Event.Summary).Order()
        );
    }

    [Fact]
    public async Task Visitors_during_a_restart_are_reported_and_none_twice()
    {
        using var folder = new TestFolder();
        await using var rig = await CameraRig.StartAsync(data: folder.File("data"));
        rig.Nvr.AddTrackedObject("front_door", duration: TimeSpan.FromMinutes(10));
        await rig.UntilAsync(async () => (await rig.GetEventsAsync("camera.person")).Count == 1);
        await rig.Server.DisposeAsync();
        rig.Nvr.AddTrackedObject("driveway", face: "Anna");
        rig.Server.Time.Advance(TimeSpan.FromMinutes(6));

        await using var restarted = new CameraRig
        {
            Server = await TestServer.StartAsync(data: folder.File("data"), time: rig.Server.Time),
            Nvr = rig.Nvr,
        };
        await restarted.UntilAsync(async () => (await restarted.GetEventsAsync("camera.person")).Count == 2);
        await restarted.AdvanceAsync(TimeSpan.FromSeconds(20));

        Assert.Equal(
            ["camera/front_door", "camera/driveway"],
            (await restarted.GetEventsAsync("camera.person")).Select(t => t.Event.Target)
        );
    }

    [Fact]
    public async Task An_old_detection_of_a_known_face_is_found_and_the_name_filter_is_ignored_when_faces_are_off()
    {
        await using var rig = await CameraRig.StartAsync();
        rig.Nvr.AddTrackedObject("garage", face: "Ben");
        await rig.AdvanceAsync(TimeSpan.FromSeconds(2));
        for (var i = 0; i < 100; i++)
        {
            rig.Nvr.AddTrackedObject("garden", face: "Anna");
        }

        await rig.AdvanceAsync(TimeSpan.FromSeconds(2));

        var known = (await rig.RequestAsync("/api/cameras/faces"))
            .GetProperty("known")
            .EnumerateArray()
            .ToDictionary(
                f => f.GetProperty("name").GetString()!,
                f => f.GetProperty("last").GetProperty("camera").GetString()
            );
        Assert.Equal(("garage", "garden"), (known["Ben"], known["Anna"]));
        Assert.Single((await rig.RequestAsync("/api/cameras/events?name=Ben")).GetProperty("items").EnumerateArray());

        await rig.RequestAsync(
            HttpMethod.Put,
            $"{CameraRig.SettingsPath}/rules",
            new { faces = false },
            HttpStatusCode.NoContent
        );
        Assert.Equal(
            50,
            (await rig.RequestAsync("/api/cameras/events?name=Ben")).GetProperty("items").GetArrayLength()
        );
    }

    [Fact]
    public async Task A_stored_password_is_kept_only_for_its_address_and_a_damaged_one_can_be_replaced()
    {
        await using var rig = await CameraRig.StartAsync(
            new()
            {
                DisableGeneratedVisitors = true,
                User = "admin",
                Password = "right",
            },
            connection: new { user = "admin", password = "right" }
        );
        await using var other = await FrigateHost.StartAsync(
            new() { DisableGeneratedVisitors = true },
            rig.Server.Time,
            TestContext.Current.CancellationToken
        );

        await ConnectAsync(rig.Nvr.Address, null, HttpStatusCode.NoContent);
        var refusal = await ConnectAsync(other.Address, null, HttpStatusCode.BadRequest);
        Assert.Equal("CAMERA_SECRET", refusal.GetProperty("code").GetString());

        await DamagePasswordAsync(rig);
        refusal = await ConnectAsync(rig.Nvr.Address, null, HttpStatusCode.BadRequest);
        Assert.Contains("cannot be decrypted", refusal.GetProperty("detail").GetString(), StringComparison.Ordinal);

        await ConnectAsync(rig.Nvr.Address, "right", HttpStatusCode.NoContent);
        var store = rig.Server.Services.GetRequiredService<ConnectionStore<NvrSettings>>();
        Assert.Equal("right", store.Find()!.GetSecret(NvrSettings.PasswordName));

        Task<JsonElement> ConnectAsync(Uri address, string? password, HttpStatusCode expected) =>
            rig.RequestAsync(
                HttpMethod.Put,
                $"{CameraRig.SettingsPath}/nvr",
                new
                {
                    address,
                    user = "admin",
                    password,
                },
                expected
            );
    }

    [Fact]
    public async Task An_unreadable_password_is_reported_as_an_error_and_not_as_no_cameras()
    {
        await using var rig = await CameraRig.StartAsync(
            new()
            {
                DisableGeneratedVisitors = true,
                User = "admin",
                Password = "right",
            },
            connection: new { user = "admin", password = "right" }
        );
        await DamagePasswordAsync(rig);
        await rig.Server.Services.GetRequiredService<NvrConnectionProvider>().ReloadAsync();

        await rig.UntilAsync(async () =>
            $"{(await rig.RequestAsync("/api/cameras")).GetProperty("error")}".Contains(
                "Cannot read the Frigate connection settings",
                StringComparison.Ordinal
            )
        );

        Assert.True((await rig.RequestAsync("/api/cameras")).GetProperty("setUp").GetBoolean());
    }

    [Fact]
    public async Task Frigate_going_offline_and_coming_back_are_both_reported()
    {
        await using var rig = await CameraRig.StartAsync();
        var port = rig.Nvr.Address.Port;
        await rig.Nvr.DisposeAsync();
        await rig.UntilAsync(async () => (await rig.GetEventsAsync("camera.offline")).Count == 1);
        Assert.Contains(
            "cannot be reached",
            (await rig.RequestAsync("/api/cameras")).GetProperty("error").GetString(),
            StringComparison.Ordinal
        );

        await using var restarted = await FrigateHost.StartAsync(
            new() { DisableGeneratedVisitors = true, Listen = new(IPAddress.Loopback, port) },
            rig.Server.Time,
            TestContext.Current.CancellationToken
        );
        await rig.UntilAsync(async () => (await rig.GetEventsAsync("camera.online")).Count == 1);
        Assert.Equal(JsonValueKind.Null, (await rig.RequestAsync("/api/cameras")).GetProperty("error").ValueKind);
    }

    [Fact]
    public async Task Visitors_during_an_event_log_outage_are_reported_after_it_recovers()
    {
        using var folder = new TestFolder();
        await using var rig = await CameraRig.StartAsync(data: folder.File("data"));
        using var file = new SqliteConnection($"Data Source={folder.File("data/events.db")};Pooling=false");
        file.Open();
        Run("CREATE TRIGGER full BEFORE INSERT ON events BEGIN SELECT RAISE(ABORT, 'database or disk is full'); END");
        rig.Nvr.AddTrackedObject("front_door", face: "Anna");
        rig.Nvr.AddTrackedObject("driveway");
        await rig.UntilAsync(() =>
            Task.FromResult(!rig.Server.Services.GetRequiredService<EventLog>().Health.Available)
        );
        await rig.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Empty(await rig.GetEventsAsync("camera.person"));

        Run("DROP TRIGGER full");
        await rig.UntilAsync(async () => (await rig.GetEventsAsync("camera.person")).Count == 2);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(20));

        Assert.Equal(
            ["Anna is at the camera Front door.", "An unknown person is at the camera Driveway."],
            (await rig.GetEventsAsync("camera.person")).Select(t => t.Event.Summary)
        );

        void Run(string sql)
        {
            using var command = file.CreateCommand();
            command.CommandText = sql;
            command.ExecuteNonQuery();
        }
    }

    [Fact]
    public async Task Per_camera_rules_are_reset_for_a_different_Frigate()
    {
        await using var rig = await CameraRig.StartAsync();
        await rig.RequestAsync(
            HttpMethod.Put,
            $"{CameraRig.SettingsPath}/rules",
            new
            {
                cloud = new[] { "front_door" },
                entrances = new[] { "garden" },
                pauseMinutes = 7,
            },
            HttpStatusCode.NoContent
        );
        await rig.RequestAsync(
            HttpMethod.Put,
            $"{CameraRig.SettingsPath}/nvr",
            new { address = rig.Nvr.Address, broker = (object?)null },
            HttpStatusCode.NoContent
        );
        Assert.Equal((1, 1, 7), await RulesAsync());

        await using var other = await FrigateHost.StartAsync(
            new() { DisableGeneratedVisitors = true },
            rig.Server.Time,
            TestContext.Current.CancellationToken
        );
        await rig.RequestAsync(
            HttpMethod.Put,
            $"{CameraRig.SettingsPath}/nvr",
            new { address = other.Address },
            HttpStatusCode.NoContent
        );

        Assert.Equal((0, null, 7), await RulesAsync());

        async Task<(int Cloud, int? Entrances, int Pause)> RulesAsync()
        {
            var rules = (await rig.RequestAsync(CameraRig.SettingsPath)).GetProperty("rules");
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
    public async Task Invalid_settings_are_rejected_with_a_hint_at_valid_values()
    {
        await using var nvr = await FrigateHost.StartAsync(
            new() { User = "admin", Password = "right" },
            TimeProvider.System,
            TestContext.Current.CancellationToken
        );
        await using var rig = await CameraRig.StartAsync();
        async Task<string> GetErrorAsync(object request, HttpStatusCode status = HttpStatusCode.BadRequest) =>
            (await rig.RequestAsync(HttpMethod.Put, $"{CameraRig.SettingsPath}/nvr", request, status))
                .GetProperty("detail")
                .GetString()!;

        Assert.Contains("http://", await GetErrorAsync(new { address = "frigate" }), StringComparison.Ordinal);
        Assert.Contains(
            "https://",
            await GetErrorAsync(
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
            "64 hexadecimal digits",
            await GetErrorAsync(new { address = "https://frigate", fingerprint = "AB:CD" }),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "mqtts://",
            await GetErrorAsync(new { address = nvr.Address, broker = new { address = "broker:1883" } }),
            StringComparison.Ordinal
        );
        foreach (var body in new[] { "[]", "null", "7" })
        {
            await using var other = await StartStubServerAsync(body);
            Assert.Contains(
                "does not appear to be Frigate",
                await GetErrorAsync(new { address = other.Urls.Single() }, HttpStatusCode.UnprocessableEntity),
                StringComparison.Ordinal
            );
        }

        await rig.RequestAsync(
            HttpMethod.Put,
            $"{CameraRig.SettingsPath}/nvr",
            new { address = nvr.Address, broker = new { address = "mqtt://127.0.0.1", topic = (string?)null } },
            HttpStatusCode.BadRequest
        );
        await rig.RequestAsync(
            HttpMethod.Put,
            $"{CameraRig.SettingsPath}/rules",
            new { cloud = (string[]?)null },
            HttpStatusCode.BadRequest
        );
        await rig.RequestAsync(
            HttpMethod.Put,
            $"{CameraRig.SettingsPath}/rules",
            new { entrances = new string?[] { null } },
            HttpStatusCode.BadRequest
        );
        Assert.Contains(
            "requires a user name",
            await GetErrorAsync(new { address = nvr.Address }, HttpStatusCode.UnprocessableEntity),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "rejected the user name or password",
            await GetErrorAsync(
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
        await rig.RequestAsync(
            HttpMethod.Put,
            $"{CameraRig.SettingsPath}/nvr",
            new
            {
                address = nvr.Address,
                user = "admin",
                password = "right",
            },
            HttpStatusCode.NoContent
        );
        // The stored password is never sent to another address.
        Assert.Contains(
            "Enter the Frigate password again, because the stored one belongs to another address.",
            await GetErrorAsync(new { address = "http://10.0.0.9:5000", user = "admin" }),
            StringComparison.Ordinal
        );
        var settings = await rig.RequestAsync(CameraRig.SettingsPath);
        Assert.True(settings.GetProperty("nvr").GetProperty("hasPassword").GetBoolean());
        Assert.DoesNotContain(
            "right",
            $"{settings.GetProperty("nvr")}{string.Concat(rig.Server.Log.All.Where(l => l.Contains("Server.Cameras", StringComparison.Ordinal)))}",
            StringComparison.Ordinal
        );
    }

    /// <summary>A server that is not Frigate and returns the same body for every request.</summary>
    private static async Task<WebApplication> StartStubServerAsync(string json)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        var app = builder.Build();
        app.MapGet("/{**path}", () => Results.Text(json, "application/json"));
        await app.StartAsync(TestContext.Current.CancellationToken);
        return app;
    }

    private static Task DamagePasswordAsync(CameraRig rig)
    {
        var documents = rig.Server.Services.GetRequiredService<Documents<NvrSettings>>();
        var otherSecret = rig.Server.Services.GetRequiredService<SecretProtector>().Protect("another name", "right");
        return documents.Db.WriteAsync(
            database =>
            {
                database.Run("UPDATE secrets SET value = $0", otherSecret);
                documents.Save(database, documents.Get(database), forceNewVersion: true);
            },
            TestContext.Current.CancellationToken
        );
    }
}
