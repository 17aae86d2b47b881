using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Threading.Channels;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Simulator;
using MessagePack;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>
/// The server, polling simulated clusters in memory. All of them use the server's fake clock.
/// </summary>
internal sealed class ClusterRig : IAsyncDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);
    private readonly List<HubConnection> _connections = [];

    public required TestFolder Folder { get; init; }

    public required TestServer Server
    {
        get;
        set => (field, Clusters) = (value, value.Services.GetRequiredService<LiveClusters>());
    }

    public required List<SimulatorHost> Simulators { get; init; }

    public required SignedInUser Signed { get; set; }

    /// <summary>Starts a server with the original settings.</summary>
    public Func<Task<TestServer>>? ServerFactory { get; init; }

    /// <summary>The clusters of the current server, or of the previous server during a restart.</summary>
    public LiveClusters Clusters
    {
        get => field ?? throw new InvalidOperationException("There is no server yet.");
        private set;
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <param name="seeds">
    /// One seed per cluster. The clusters are named <c>lab1</c>, <c>lab2</c>, … and have the same node names and VMIDs.
    /// </param>
    public static Task<ClusterRig> StartAsync(params int[] seeds) => StartAsync(seeds, []);

    /// <param name="seeds">One seed per cluster.</param>
    /// <param name="extraSettings">Additional server settings.</param>
    /// <param name="configure">Overrides the server's services.</param>
    /// <param name="scenario">Selects another scenario than three-nodes.</param>
    /// <param name="sharesClockWithDemo">Whether the demo of <c>Demo:Scenario</c> runs on the fake clock.</param>
    /// <param name="workers">The workers to run in addition to the basic ones.</param>
    public static async Task<ClusterRig> StartAsync(
        int[] seeds,
        (string Key, string Value)[] extraSettings,
        Action<WebApplicationBuilder>? configure = null,
        SimulatorOptions? scenario = null,
        bool sharesClockWithDemo = false,
        WorkerGroups workers = WorkerGroups.None
    )
    {
        var folder = new TestFolder();
        var now = new DateTimeOffset(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);
        var clock = new TestClock(now);
        List<SimulatorHost> simulators = [];
        List<(string, string)> settings = [];
        foreach (var (i, seed) in seeds.Index())
        {
            var host = await SimulatorHost.StartAsync(
                (scenario ?? new() { Scenario = "three-nodes" }) with
                {
                    Seed = seed,
                    Listen = new(IPAddress.Loopback, 0),
                    UnauthorizedDelay = TimeSpan.Zero,
                    KeepAliveTimeout = TestTimeout.Hang,
                    AdminPort = 0,
                    TransportClock = clock.Timeouts,
                },
                clock,
                Cancellation
            );
            simulators.Add(host);
            var token = folder.File($"token{i}");
            await File.WriteAllTextAsync(token, host.Token, Cancellation);
            settings.Add(($"Clusters:{i}:Key", $"lab{i + 1}"));
            settings.Add(($"Clusters:{i}:TokenFile", token));
            settings.AddRange(
                host.Endpoints.Index().Select(e => ($"Clusters:{i}:Endpoints:{e.Index}", e.Item.ToString()))
            );
            settings.AddRange(
                host.Fingerprints.Values.Index().Select(f => ($"Clusters:{i}:Fingerprints:{f.Index}", f.Item))
            );
        }

        Func<Task<TestServer>> serverFactory = () =>
            TestServer.StartAsync(
                [.. settings, .. extraSettings],
                data: folder.File("data"),
                time: clock,
                configure: configure,
                sharesClockWithDemo: sharesClockWithDemo,
                workers: workers
            );
        var server = await serverFactory();
        var rig = new ClusterRig
        {
            Folder = folder,
            Server = server,
            Simulators = simulators,
            Signed = await server.SignInDirectlyAsync(),
            ServerFactory = serverFactory,
        };
        foreach (var cluster in rig.Clusters.All)
        {
            await rig.WaitForViewAsync(cluster, v => v.Header.ObservedAt is not null);
        }

        return rig;
    }

    /// <summary>Stops the server and starts another on the same data folder.</summary>
    /// <param name="whileStopped">Runs while the server is stopped.</param>
    public async Task RestartAsync(Func<Task>? whileStopped = null)
    {
        await Server.DisposeAsync();
        if (whileStopped is not null)
        {
            await whileStopped();
        }

        Server = await ServerFactory!();
        Signed = await Server.SignInDirectlyAsync();
    }

    /// <summary>Starts a simulated cluster without adding it to the server.</summary>
    public async Task<SimulatorHost> SimulateAsync(int seed, int? adminPort = null)
    {
        var host = await SimulatorHost.StartAsync(
            new()
            {
                Scenario = "three-nodes",
                Seed = seed,
                Listen = new(IPAddress.Loopback, 0),
                UnauthorizedDelay = TimeSpan.Zero,
                KeepAliveTimeout = TestTimeout.Hang,
                AdminPort = adminPort,
                TransportClock = Server.Time.Timeouts,
            },
            Server.Time,
            Cancellation
        );
        Simulators.Add(host);
        return host;
    }

    public Task<HttpResponseMessage> RequestAsync(
        HttpMethod method,
        string path,
        object? body = null,
        string? bearer = null
    )
    {
        var request = new HttpRequestMessage(method, path) { Content = body is null ? null : JsonContent.Create(body) };
        request.Headers.Authorization = new("Bearer", bearer ?? Signed.Access);
        return Server.Http.SendAsync(request, Cancellation);
    }

    /// <summary>Sends a GET request, asserts status 200 and returns the JSON body.</summary>
    public async Task<JsonElement> RequestAsync(string path)
    {
        using var response = await RequestAsync(HttpMethod.Get, path);
        if (response.StatusCode is not HttpStatusCode.OK)
        {
            Assert.Fail(
                $"{path}: {(int)response.StatusCode} {await response.Content.ReadAsStringAsync(Cancellation)}\n{string.Join('\n', Server.Log.All.Where(l => l.StartsWith("Error", StringComparison.Ordinal) || l.StartsWith("Critical", StringComparison.Ordinal)).TakeLast(10))}"
            );
        }

        return await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
    }

    /// <summary>Adds a cluster by its first node's address and certificate, and waits for its first poll.</summary>
    public async Task<LiveCluster> AddAsync(string key, SimulatorHost host, string? token = null)
    {
        using var response = await RequestAsync(
            HttpMethod.Post,
            "/api/clusters",
            new
            {
                key,
                address = GetAddress(host),
                fingerprint = GetFingerprint(host),
                token = token ?? host.Token,
            }
        );
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        var cluster = Clusters.Find(key)!;
        await WaitForViewAsync(cluster, v => v.Header.ObservedAt is not null);
        return cluster;
    }

    public static string GetAddress(SimulatorHost host) => host.Endpoints[0].Authority;

    public static string GetFingerprint(SimulatorHost host) =>
        host.Fingerprints.MinBy(f => f.Key, StringComparer.Ordinal).Value;

    /// <summary>Advances the clock one poll at a time until the view meets the condition.</summary>
    public async Task<ClusterSnapshot> WaitForViewAsync(LiveCluster cluster, Func<ClusterView, bool> condition)
    {
        await Server.Time.RunUntilAsync(
            () => condition(cluster.Current.View),
            PollInterval,
            () => $"{cluster.Key} never reached the expected state. Current header: {cluster.Current.View.Header}"
        );
        return cluster.Current;
    }

    /// <summary>Connects to the hub as a browser does, with a cookie and MessagePack.</summary>
    public async Task<TestHubClient> ConnectAsync()
    {
        var connection = new HubConnectionBuilder()
            .WithUrl(new Uri(Server.Address, "/hubs/cluster"), o =>
            {
                o.Headers["Cookie"] = Signed.HubCookie;
                o.Headers["Origin"] = Server.Address.GetLeftPart(UriPartial.Authority);
                MemoryNetwork.Configure(o);
            })
            .AddMessagePackProtocol(o =>
                o.SerializerOptions = MessagePackSerializerOptions.Standard.WithResolver(
                    new JsonContractFormatterResolver(HubJson.Configure(new()))
                )
            )
            .Build();
        _connections.Add(connection);
        var client = new TestHubClient(connection);
        await connection.StartAsync(Cancellation);
        return client;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _connections)
        {
            await connection.DisposeAsync();
        }

        await Server.DisposeAsync();
        foreach (var simulator in Simulators)
        {
            await simulator.DisposeAsync();
        }

        Folder.Dispose();
    }
}

/// <summary>Records the messages that one hub connection receives, in order.</summary>
internal sealed class TestHubClient
{
    private readonly Channel<(string Kind, string Cluster, long Sequence, object? Event)> _received =
        Channel.CreateUnbounded<(string, string, long, object?)>();

    private readonly TaskCompletionSource _closed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public TestHubClient(HubConnection connection)
    {
        Connection = connection;
        connection.On<ClusterEntry[]>("Clusters", clusters =>
            _received.Writer.TryWrite(
                ("Clusters", string.Join(' ', clusters.Select(c => c.Paused ? $"({c.Key})" : c.Key)), 0, clusters)
            )
        );
        connection.On<ClusterView, long>("Snapshot", (view, sequence) =>
            _received.Writer.TryWrite(("Snapshot", view.Key, sequence, view))
        );
        connection.On<string, long, GuestView[]>("Guests", (cluster, sequence, guests) =>
            _received.Writer.TryWrite(("Guests", cluster, sequence, guests))
        );
        connection.On<string, long, ClusterDelta>("Delta", (cluster, sequence, delta) =>
            _received.Writer.TryWrite(("Delta", cluster, sequence, delta))
        );
        connection.On<string, long, DateTimeOffset, DateTimeOffset?>(
            "Heartbeat",
            (cluster, sequence, _, unreachableSince) =>
                _received.Writer.TryWrite(("Heartbeat", cluster, sequence, unreachableSince))
        );
        connection.On<string, string, string>("Failed", (code, _, _) =>
            _received.Writer.TryWrite(("Failed", code, 0, null))
        );
        connection.Closed += _ =>
        {
            _received.Writer.TryComplete();
            _closed.TrySetResult();
            return Task.CompletedTask;
        };
    }

    public HubConnection Connection { get; }

    /// <summary>Completes when the connection closes, even if there are unread messages.</summary>
    public Task Closed => _closed.Task;

    public async Task<(string Kind, string Cluster, long Sequence, object? Event)> NextAsync(
        Func<(string Kind, string Cluster, long Sequence, object? Event), bool> predicate
    )
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        timeout.CancelAfter(TestTimeout.Hang);
        while (true)
        {
            var message = await _received.Reader.ReadAsync(timeout.Token);
            if (predicate(message))
            {
                return message;
            }
        }
    }
}
