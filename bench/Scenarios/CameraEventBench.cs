using System.Net;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;
using Jarvis.Simulator.Frigate;
using Jarvis.Testing;
using MQTTnet;

namespace Jarvis.Bench.Scenarios;

/// <summary>The delay from a person in front of a camera to the stored event, with Mosquitto running and stopped.</summary>
internal static class CameraEventBench
{
    private const string Camera = "front_door";
    private const int VisitorsPerPhase = 15;
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(150);

    public static IEnumerable<Scenario> Scenarios => [new("camera", ["camera-broker-p50", "camera-max"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(Timeout);
        var token = timeout.Token;
        await using var frigate = await FrigateHost.StartAsync(
            new() { DisableGeneratedVisitors = true },
            TimeProvider.System,
            token
        );
        await using var server = await ServerProcess.StartWithoutClusterAsync(rig, token);
        await server.SignInAsync(token);
        var port = TestPorts.Next();
        await ConfigureAsync(server, frigate, port, token);

        var arrivals = new Dictionary<string, DateTimeOffset>();
        var published = new HashSet<string>();
        for (var round = 0; round < rig.Repetitions; round++)
        {
            // Without a configuration file, Mosquitto listens on loopback only.
            await using (ChildProcess.Start("/usr/sbin/mosquitto", ["-p", $"{port}"], new Dictionary<string, string>()))
            {
                using var client = await ConnectAsync(server, port, token);
                for (var i = 0; i < VisitorsPerPhase; i++)
                {
                    var (id, message) = AddVisitor(frigate, arrivals);
                    published.Add(id);
                    await client.PublishStringAsync("frigate/events", message, cancellationToken: token);
                    await Rig.PauseAsync(Interval, token);
                }
            }

            for (var i = 0; i < VisitorsPerPhase; i++)
            {
                AddVisitor(frigate, arrivals);
                await Rig.PauseAsync(Interval, token);
            }
        }

        var delays = await ReadDelaysAsync(server, arrivals, token);
        return
        [
            new("camera-broker-p50", published.Select(id => delays[id]).Median(), $"{published.Count} visitors"),
            new("camera-max", delays.Values.Max(), $"{delays.Count} visitors, {rig.Repetitions} outages"),
        ];
    }

    private static async Task ConfigureAsync(
        ServerProcess server,
        FrigateHost frigate,
        int brokerPort,
        CancellationToken cancellationToken
    )
    {
        var connection = new
        {
            address = frigate.Address,
            skipTest = true,
            broker = new { address = $"mqtt://127.0.0.1:{brokerPort}" },
        };
        await PutAsync("rules", new { pauseMinutes = 0 });
        await PutAsync("nvr", connection);

        async Task PutAsync(string name, object body)
        {
            using var response = await server.Http.PutAsJsonAsync(
                $"/api/cameras/settings/{name}",
                body,
                cancellationToken
            );
            response.EnsureSuccessStatusCode();
        }
    }

    /// <summary>Connects to the broker as Frigate, and waits until the server receives its messages.</summary>
    private static async Task<IMqttClient> ConnectAsync(
        ServerProcess server,
        int port,
        CancellationToken cancellationToken
    )
    {
        while (!await IsListeningAsync(port, cancellationToken))
        {
            await Rig.PauseAsync(Interval, cancellationToken);
        }

        var client = new MqttClientFactory().CreateMqttClient();
        var options = new MqttClientOptionsBuilder().WithTcpServer("127.0.0.1", port).Build();
        await client.ConnectAsync(options, cancellationToken);
        JsonElement status;
        do
        {
            await client.PublishStringAsync("frigate/available", "online", cancellationToken: cancellationToken);
            await client.PublishStringAsync("frigate/stats", "{}", cancellationToken: cancellationToken);
            await Rig.PauseAsync(Interval, cancellationToken);
            status = await server.Http.GetFromJsonAsync<JsonElement>("/api/cameras", cancellationToken);
        } while (!status.GetProperty("usesMqtt").GetBoolean());
        return client;
    }

    private static async Task<bool> IsListeningAsync(int port, CancellationToken cancellationToken)
    {
        using var probe = new TcpClient();
        try
        {
            await probe.ConnectAsync(IPAddress.Loopback, port, cancellationToken);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    /// <summary>Returns the id of the tracked object and the MQTT message that Frigate would publish for it.</summary>
    private static (string Id, string Message) AddVisitor(
        FrigateHost frigate,
        Dictionary<string, DateTimeOffset> arrivals
    )
    {
        var now = TimeProvider.System.GetUtcNow();
        var name = $"Visitor {arrivals.Count}";
        var id = frigate.AddTrackedObject(Camera, face: name);
        arrivals[id] = now;
        var person = new JsonObject
        {
            ["id"] = id,
            ["camera"] = Camera,
            ["label"] = "person",
            ["sub_label"] = new JsonArray(name, 0.93),
            ["top_score"] = 0.9,
            ["false_positive"] = false,
            ["start_time"] = now.ToUnixTimeMilliseconds() / 1000.0,
            ["has_snapshot"] = true,
        };
        return (id, new JsonObject { ["type"] = "new", ["after"] = person }.ToJsonString());
    }

    /// <summary>Waits until every visitor has an event, and returns the delays in milliseconds by id.</summary>
    private static async Task<Dictionary<string, double>> ReadDelaysAsync(
        ServerProcess server,
        Dictionary<string, DateTimeOffset> arrivals,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var page = await server.Http.GetFromJsonAsync<JsonElement>(
                "/api/events?type=camera.person&limit=500",
                cancellationToken
            );
            var stored = page.GetProperty("items")
                .EnumerateArray()
                .ToDictionary(e => $"{e.GetProperty("correlation")}", e => e.GetProperty("at").GetDateTimeOffset());
            if (arrivals.Keys.All(stored.ContainsKey))
            {
                return arrivals.ToDictionary(a => a.Key, a => (stored[a.Key] - a.Value).TotalMilliseconds);
            }

            await Rig.PauseAsync(Interval, cancellationToken);
        }
    }
}
