using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Cameras;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Time.Testing;
using MQTTnet;
using MQTTnet.Exceptions;

namespace Jarvis.Server.Tests.Integrations.Cameras;

/// <summary>Frigate events through a real MQTT broker, with TLS and a password.</summary>
[Collection(nameof(CameraMemoryTestGroup))]
[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.All)]
public sealed class FrigateMqttTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Repeated_broker_crashes_neither_lose_nor_duplicate_visitor_alerts()
    {
        await using var broker = await Mosquitto.StartAsync();
        // Uses real time, because the broker does.
        await using var rig = await CameraRig.StartAsync(
            clock: TimeProvider.System,
            connection: broker.ConnectionSettings,
            adjust: builder => builder.Services.Replace(ServiceDescriptor.Singleton(TimeProvider.System))
        );
        await rig.RequestAsync(
            HttpMethod.Put,
            $"{CameraRig.SettingsPath}/rules",
            new { pauseMinutes = 0 },
            System.Net.HttpStatusCode.NoContent
        );
        ConcurrentQueue<string> visitorIds = [];
        using var publishing = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        var stream = PublishVisitorsAsync(rig, broker, visitorIds, publishing.Token);
        for (var round = Bench.Long ? 20 : 3; round > 0; round--)
        {
            await WaitForMqttStateAsync(rig, true);
            var targetCount = visitorIds.Count + 15;
            await Polling.UntilAsync("more visitors", () => visitorIds.Count >= targetCount);

            await broker.KillAsync();
            await WaitForMqttStateAsync(rig, false);
            targetCount = visitorIds.Count + 13;
            await Polling.UntilAsync("visitors during the outage", () => visitorIds.Count >= targetCount);
            await broker.LaunchAsync();
        }

        await WaitForMqttStateAsync(rig, true);
        await publishing.CancelAsync();
        await Task.WhenAny(stream);

        var (alerts, startedAt) = (await rig.GetEventsAsync("camera.person"), TimeProvider.System.GetTimestamp());
        while (alerts.Count < visitorIds.Count)
        {
            Assert.True(
                TimeProvider.System.GetElapsedTime(startedAt) < TestTimeout.Hang,
                $"No alert for {string.Join(", ", visitorIds.Except(alerts.Select(t => t.Event.Correlation)))}"
            );
            await Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System, Stop);
            alerts = await rig.GetEventsAsync("camera.person");
        }

        Assert.Equal(visitorIds.Order(), alerts.Select(t => t.Event.Correlation).Order());
    }

    [Fact]
    public async Task Connecting_to_a_broker_that_never_responds_times_out()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();

        var clock = new FakeTimeProvider();
        var connecting = FrigateMqttSubscriber.OpenAsync(
            new(new($"mqtt://{silent.LocalEndpoint}"), null, null, "frigate"),
            null,
            _ => Task.CompletedTask,
            new() { TimeoutClock = clock, MinRealTimeout = TestTimeout.Hang * 2 },
            Stop
        );
        using var connection = await silent.AcceptSocketAsync(Stop);

        clock.Advance(TimeSpan.FromSeconds(10));

        var error = await Assert.ThrowsAsync<NvrException>(() => connecting.WaitAsync(TestTimeout.Hang, Stop));
        Assert.Contains("did not respond in time", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Polling_stops_while_MQTT_is_active_and_retained_messages_are_ignored()
    {
        await using var broker = await Mosquitto.StartAsync();
        using var publisher = await broker.ConnectAsync();
        await publisher.PublishStringAsync("frigate/available", "online", retain: true, cancellationToken: Stop);
        await using var rig = await CameraRig.StartAsync(connection: broker.ConnectionSettings);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(20));
        Assert.False((await rig.RequestAsync("/api/cameras")).GetProperty("usesMqtt").GetBoolean());

        await rig.UntilAsync(async () =>
            $"{(await rig.RequestAsync(CameraRig.SettingsPath)).GetProperty("brokerError")}".StartsWith(
                "Connected",
                StringComparison.Ordinal
            )
        );
        await publisher.PublishStringAsync("frigate/stats", "{}", cancellationToken: Stop);
        // The clock stays still until MQTT is active, so that the last polls happen after that.
        await WaitForMqttStateAsync(rig, true, TimeSpan.Zero);
        var polls = rig.Nvr.RequestCounts["/api/events"];
        // Frigate is polled twice to cover the gap.
        await rig.UntilAsync(() => Task.FromResult(rig.Nvr.RequestCounts["/api/events"] > polls + 1));
        polls += 2;
        await rig.AdvanceAsync(TimeSpan.FromSeconds(60));
        Assert.Equal(polls, rig.Nvr.RequestCounts["/api/events"]);

        await publisher.PublishStringAsync("frigate/available", "offline", retain: true, cancellationToken: Stop);
        await WaitForMqttStateAsync(rig, false);
        await rig.UntilAsync(() => Task.FromResult(rig.Nvr.RequestCounts["/api/events"] > polls));
    }

    [Fact]
    public async Task A_burst_of_ten_thousand_events_with_malformed_messages_does_not_block_alerts()
    {
        await using var broker = await Mosquitto.StartAsync();
        await using var rig = await CameraRig.StartAsync(connection: broker.ConnectionSettings);
        using var frigate = await broker.ConnectAsync();
        await frigate.PublishStringAsync("frigate/available", "online", retain: true, cancellationToken: Stop);
        await rig.UntilAsync(async () =>
        {
            await frigate.PublishStringAsync("frigate/stats", "{}", cancellationToken: Stop);
            return (await rig.RequestAsync("/api/cameras")).GetProperty("usesMqtt").GetBoolean();
        });
        string[] malformed =
        [
            "",
            "{",
            "[]",
            "null",
            "\u0000\u0001",
            "{\"after\":7}",
            "{\"after\":{\"id\":{}}}",
            "{\"type\":\"face\",\"id\":null}",
            new('x', 500_000),
            string.Concat(Enumerable.Repeat("[", 5_000)),
        ];

        for (var i = 0; i < 10_000; i++)
        {
            if (i % 1_000 == 0)
            {
                foreach (var topic in new[] { "events", "tracked_object_update", "available" })
                {
                    await frigate.PublishStringAsync($"frigate/{topic}", malformed[i / 1_000], cancellationToken: Stop);
                }
            }

            await frigate.PublishStringAsync(
                "frigate/events",
                CreateEventMessage(
                    $"{i}.5-burst",
                    i % 10 == 9 ? $"door{i}" : "front_door",
                    null,
                    rig.Server.Time.GetUtcNow()
                ),
                cancellationToken: Stop
            );
        }

        await frigate.PublishStringAsync(
            "frigate/events",
            CreateEventMessage("1.5-last", "driveway", "Anna", rig.Server.Time.GetUtcNow()),
            cancellationToken: Stop
        );
        // A step does not wait for the broker's messages, so the clock stands still until the last one has arrived.
        await Polling.UntilAsync("the last event", async () => (await rig.GetEventsAsync("camera.person")).Count > 0);
        await rig.UntilAsync(async () => (await rig.GetEventsAsync("camera.person")).Count >= 2);
        await rig.AdvanceAsync(TimeSpan.FromSeconds(10));

        Assert.Equal(
            ["driveway", "front_door"],
            (await rig.GetEventsAsync("camera.person"))
                .Select(t => t.Event.Data!.Value.GetProperty("camera").GetString())
                .Order()
        );
        Assert.DoesNotContain(rig.Server.Log.All, l =>
            l.Contains("Camera monitoring failed", StringComparison.Ordinal)
        );
    }

    /// <summary>
    /// Simulates several visitors per second. Like Frigate, it drops messages that it cannot publish.
    /// </summary>
    private static async Task PublishVisitorsAsync(
        CameraRig rig,
        Mosquitto broker,
        ConcurrentQueue<string> visitorIds,
        CancellationToken cancellationToken
    )
    {
        IMqttClient? client = null;
        for (var number = 0; !cancellationToken.IsCancellationRequested; number++)
        {
            var (now, name) = (TimeProvider.System.GetUtcNow(), $"Visitor {number}");
            var id = rig.Nvr.AddTrackedObject("front_door", face: name);
            visitorIds.Enqueue(id);
            try
            {
                if (client is not { IsConnected: true })
                {
                    client?.Dispose();
                    client = await broker.ConnectAsync();
                    await client.PublishStringAsync(
                        "frigate/available",
                        "online",
                        retain: true,
                        cancellationToken: cancellationToken
                    );
                }

                await client.PublishStringAsync(
                    "frigate/events",
                    CreateEventMessage(id, "front_door", name, now),
                    cancellationToken: cancellationToken
                );
            }
            catch (Exception e)
                when (e
                        is MqttCommunicationException
                            or MqttClientNotConnectedException
                            or MqttClientDisconnectedException
                            or IOException
                )
            {
                // The broker is down.
            }

            await Task.Delay(TimeSpan.FromMilliseconds(150), TimeProvider.System, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        client?.Dispose();
    }

    private static string CreateEventMessage(string id, string camera, string? name, DateTimeOffset at)
    {
        var detection = new JsonObject
        {
            ["id"] = id,
            ["camera"] = camera,
            ["label"] = "person",
            ["sub_label"] = name is null ? null : new JsonArray(name, 0.93),
            ["top_score"] = 0.9,
            ["false_positive"] = false,
            ["start_time"] = at.ToUnixTimeMilliseconds() / 1000.0,
            ["end_time"] = null,
            ["entered_zones"] = new JsonArray(),
            ["has_snapshot"] = true,
            ["has_clip"] = false,
        };
        return new JsonObject
        {
            ["type"] = "new",
            ["before"] = detection.DeepClone(),
            ["after"] = detection,
        }.ToJsonString(JsonSerializerOptions.Web);
    }

    private static async Task WaitForMqttStateAsync(CameraRig rig, bool isActive, TimeSpan? step = null)
    {
        var startedAt = TimeProvider.System.GetTimestamp();
        while ((await rig.RequestAsync("/api/cameras")).GetProperty("usesMqtt").GetBoolean() != isActive)
        {
            Assert.True(
                TimeProvider.System.GetElapsedTime(startedAt) < TestTimeout.Hang,
                $"Timed out waiting for the MQTT state: {await rig.RequestAsync(CameraRig.SettingsPath)}"
            );
            rig.Server.Time.Advance(step ?? TimeSpan.FromMilliseconds(200));
            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, Stop);
        }
    }
}
