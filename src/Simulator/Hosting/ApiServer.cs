using System.Buffers.Binary;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Api;
using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Faults;
using Jarvis.Simulator.Replay;
using Jarvis.Simulator.Scenarios;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Options;

namespace Jarvis.Simulator.Hosting;

/// <summary>Hosts Kestrel with one listener per node, started and stopped as the nodes power on and off.</summary>
internal sealed partial class ApiServer : IAsyncDisposable
{
    private static readonly TimeSpan ReconcileInterval = TimeSpan.FromMilliseconds(100);
    private readonly SimulatorOptions options;
    private readonly CancellationTokenSource stopping = new();
    private readonly Dictionary<string, NodeListener> listeners = new(StringComparer.Ordinal);
    private readonly NodeCertificates certificates;
    private readonly NodeListenerFactory transport;
    private readonly RequestCounts counts = new();
    private readonly string folder;
    private readonly string[] nodes;
    private readonly IReadOnlyList<IPEndPoint> addresses;
    private readonly IPEndPoint? admin;
    private readonly WebApplication app;
    private Task reconcileLoop = Task.CompletedTask;

    public ApiServer(SimulatorOptions options, TimeProvider clock)
    {
        if (options.ReplayFile is { } file)
        {
            Replay = new(ReportReader.Read(file, options.ReplayCluster), clock);
            // An empty one-node cluster provides the listener, the certificate and authentication.
            options = options with { Scenario = "fleet", Nodes = 1, Guests = 0 };
        }

        this.options = options;
        var scaled = new ScaledTimeProvider(options.ClockOrigin ?? clock.GetUtcNow(), options.Speed, clock);
        var scenario = ScenarioCatalog
            .Load(options.Scenario, options.Nodes ?? 10, options.Guests ?? 200)
            .WithVersion(options.Version);
        scenario = options.IsQuick ? ScenarioCatalog.WithQuickPower(scenario) : scenario;
        Cluster = new VirtualCluster(
            scaled,
            options.Seed,
            options.PbsPort is null ? scenario : ScenarioCatalog.WithBackupServer(scenario)
        );
        Cluster.BackupJobs.SkipsRuns = options.SkipScheduledBackups;
        foreach (var node in Cluster.Nodes.Values)
        {
            node.TimeZone = options.TimeZone ?? node.TimeZone;
        }

        nodes = [.. Cluster.Nodes.Keys];
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Logging.AddSimpleConsole(c => c.SingleLine = true).SetMinimumLevel(LogLevel.Warning);
        builder.Logging.Services.Configure<Microsoft.Extensions.Logging.Console.ConsoleLoggerOptions>(c =>
            c.LogToStandardErrorThreshold = LogLevel.Trace
        );
        transport = new NodeListenerFactory(Microsoft.Extensions.Logging.Abstractions.NullLoggerFactory.Instance);
        addresses = transport.Reserve(GetListenAddresses(), options.Listen.Port);
        admin = options.AdminPort is { } port ? transport.Reserve([IPAddress.Loopback], port)[0] : null;
        folder = options.DataFolder ?? Directory.CreateTempSubdirectory("pve-sim-").FullName;
        certificates = new NodeCertificates(
            folder,
            persistent: options.DataFolder is not null,
            [.. nodes.Select((n, i) => (n, GetNodeEndpoint(i).Address))],
            clock.GetUtcNow()
        );
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration();
        builder.Services.AddSingleton<IConnectionListenerFactory>(transport);
        builder.WebHost.ConfigureKestrel(Configure);
        app = builder.Build();
        Accounts = new InitialCredentials(options);
        var access = Accounts.Build(Cluster.Version);
        var ticketService = new TicketService(scaled);
        var authenticator = new Authenticator(access, ticketService, scaled, Cluster);
        Context = new ApiContext(
            Cluster,
            access,
            ticketService,
            authenticator,
            certificates,
            new ConsolePorts(options),
            nodes.Select((n, i) => (n, GetNodeEndpoint(i))).ToDictionary(p => p.n, p => p.Item2, StringComparer.Ordinal)
        );
        var sockets = new ConsoleSocket(app.Services.GetRequiredService<ILogger<ConsoleSocket>>());
        var pipeline = new RequestPipeline(
            Context,
            VersionDifferences.GetRoutes(Cluster.Release),
            counts,
            new TransportFaults(Cluster, options.TransportClock),
            sockets,
            options,
            Replay
        );
        var adminApi = new AdminApi(Cluster, scaled, counts, ReconcileAsync);
        app.UseWebSockets();
        app.Run(http =>
            http.Features.Get<NodeConnection>() is { } connection
                ? pipeline.ServeAsync(http, connection)
                : adminApi.ServeAsync(http)
        );
        PublishCertificates();
    }

    public ReportReplay? Replay { get; }

    public VirtualCluster Cluster { get; }
    public ApiContext Context { get; }
    public InitialCredentials Accounts { get; }
    public string? GeneratedToken => Accounts.GeneratedToken;
    public TimeSpan KeepAliveTimeout =>
        app.Services.GetRequiredService<IOptions<KestrelServerOptions>>().Value.Limits.KeepAliveTimeout;
    public string CaFile => certificates.CaFile;
    public Uri? Admin => admin is null ? null : new Uri($"http://{admin}");
    public IReadOnlyList<Uri> Endpoints => [.. addresses.Select(a => new Uri($"https://{a}"))];

    public IReadOnlyDictionary<string, string> Fingerprints =>
        nodes.ToDictionary(n => n, n => NodeCertificates.Fingerprint(certificates.Leaf(n)), StringComparer.Ordinal);

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        await app.StartAsync(cancellationToken);
        if (!options.SingleEndpoint)
        {
            for (var i = 0; i < nodes.Length; i++)
            {
                listeners[nodes[i]] = transport[addresses[i]];
            }
        }

        await ReconcileAsync(cancellationToken);
        reconcileLoop = RunReconcileLoopAsync(stopping.Token);
    }

    /// <summary>Starts or stops each listener to match its node's power state.</summary>
    public async Task ReconcileAsync(CancellationToken cancellationToken)
    {
        foreach (
            var (node, shouldListen) in Cluster.Read(c =>
                listeners.Keys.Select(n => (n, c.Nodes[n].Power is not (NodePower.Off or NodePower.Booting))).ToArray()
            )
        )
        {
            await listeners[node].SetListeningAsync(shouldListen, cancellationToken);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await stopping.CancelAsync();
        await reconcileLoop;
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(1), TimeProvider.System);
        await app.StopAsync(timeout.Token);
        await app.DisposeAsync();
        transport.Dispose();
        certificates.Dispose();
        stopping.Dispose();
        if (options.DataFolder is null)
        {
            Directory.Delete(folder, true);
        }
    }

    private async Task RunReconcileLoopAsync(CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(ReconcileInterval, options.TransportClock);
        try
        {
            while (await timer.WaitForNextTickAsync(cancellationToken))
            {
                await ReconcileAsync(cancellationToken);
            }
        }
        catch (OperationCanceledException) { }
    }

    private void PublishCertificates()
    {
        foreach (var node in nodes)
        {
            foreach (var reported in Cluster.Nodes[node].Certificates)
            {
                var actual = reported.FileName == "pve-root-ca.pem" ? certificates.Root : certificates.Leaf(node);
                reported.Fingerprint = NodeCertificates.Fingerprint(actual);
                reported.Pem = actual.ExportCertificatePem();
                reported.NotBefore = actual.NotBefore.ToUniversalTime();
                reported.NotAfter = actual.NotAfter.ToUniversalTime();
            }
        }
    }

    private List<IPAddress> GetListenAddresses()
    {
        var first = options.Listen.Address;
        var count = options.SingleEndpoint ? 1 : nodes.Length;
        if (first.AddressFamily != AddressFamily.InterNetwork || (count > 1 && first.Equals(IPAddress.Any)))
        {
            throw new ArgumentException(
                "listen must be an IPv4 address and a port, such as 127.0.0.1:8006; 0.0.0.0 requires a single endpoint",
                nameof(options)
            );
        }

        var number = BinaryPrimitives.ReadUInt32BigEndian(first.GetAddressBytes());
        var bytes = new byte[4];
        return
        [
            .. Enumerable
                .Range(0, count)
                .Select(i =>
                {
                    BinaryPrimitives.WriteUInt32BigEndian(bytes, number + (uint)i);
                    return new IPAddress(bytes);
                }),
        ];
    }

    private IPEndPoint GetNodeEndpoint(int node) => addresses[options.SingleEndpoint ? 0 : node];

    private void Configure(KestrelServerOptions kestrel)
    {
        kestrel.AddServerHeader = false;
        kestrel.Limits.KeepAliveTimeout = options.KeepAliveTimeout;
        kestrel.Limits.MaxRequestHeaderCount = 200;
        kestrel.Limits.MaxRequestBodySize = null;
        for (var i = 0; i < addresses.Count; i++)
        {
            var node = nodes[i];
            transport.Certificates[addresses[i]] = certificates.Leaf(node);
            kestrel.Listen(addresses[i], listen => Listen(listen, node));
        }

        if (admin is not null)
        {
            kestrel.Listen(admin, listen => listen.Protocols = HttpProtocols.Http1);
        }
    }

    private void Listen(ListenOptions listen, string node)
    {
        listen.Protocols = HttpProtocols.Http1;
        Func<string> getLocalNode = options.SingleEndpoint ? GetFirstRespondingNode : () => node;
        listen.Use(next =>
            async connection =>
            {
                connection.Features.Set(new NodeConnection(getLocalNode));
                if (Cluster.Nodes[getLocalNode()].Power == NodePower.Hung)
                {
                    await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, connection.ConnectionClosed)
                        .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                    return;
                }

                await HttpsRedirector.ServeAsync(connection, next);
            }
        );
        // Building the chain is slow, and many nodes never get a connection.
        var certificate = new Lazy<SslStreamCertificateContext>(() =>
            SslStreamCertificateContext.Create(certificates.Leaf(node), [certificates.Root], offline: true)
        );
        listen.UseHttps(
            new TlsHandshakeCallbackOptions
            {
                OnConnection = _ =>
                    new(new SslServerAuthenticationOptions { ServerCertificateContext = certificate.Value }),
            }
        );
    }

    private string GetFirstRespondingNode() => Array.Find(nodes, n => Cluster.Nodes[n].IsResponding) ?? nodes[0];
}
