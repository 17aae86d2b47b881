using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;

namespace Jarvis.Server.Evaluation;

/// <summary>An in-process simulated cluster and its clock.</summary>
internal sealed class SimulatedCluster : IAsyncDisposable
{
    private static readonly TimeSpan BusyPause = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan IdlePause = TimeSpan.FromMilliseconds(100);

    private readonly DemoSimulator _simulator;
    private readonly DemoAddress _address;

    private SimulatedCluster(DemoFastForwardClock clock, DemoSimulator simulator, DemoAddress address)
    {
        Clock = clock;
        _simulator = simulator;
        _address = address;
        Admin = new(address.Admin, OutboundTransport.Default);
    }

    public DemoFastForwardClock Clock { get; }

    public SimulatorAdminClient Admin { get; }

    /// <summary>Configures it as an ordinary cluster. On a demo cluster, runbooks would fix the faults before the model does.</summary>
    public IEnumerable<KeyValuePair<string, string?>> Settings =>
        [
            new("Clusters:0:Key", "lab"),
            new("Clusters:0:TokenFile", _address.TokenFile),
            .. _address.Endpoints.Select((url, i) => Setting($"Clusters:0:Endpoints:{i}", url.ToString())),
            .. _address.Fingerprints.Select((fingerprint, i) => Setting($"Clusters:0:Fingerprints:{i}", fingerprint)),
        ];

    /// <param name="folder">Holds the certificates, which later starts reuse. The cluster state is not stored.</param>
    /// <param name="cancellationToken">Cancels the start.</param>
    public static async Task<SimulatedCluster> StartAsync(string folder, CancellationToken cancellationToken)
    {
        var clock = new DemoFastForwardClock();
        var simulator = new DemoSimulator(clock.Time);
        try
        {
            var options = new DemoOptions
            {
                Scenario = "three-nodes",
                AdminPort = 0,
                Showcase = false,
            };
            return new(clock, simulator, await simulator.StartAsync(options, folder, cancellationToken));
        }
        catch
        {
            await simulator.DisposeAsync();
            throw;
        }
    }

    /// <summary>Waits for a moment. The clock runs fast while a Proxmox task is running, and in real time otherwise.</summary>
    public async Task TickAsync(CancellationToken cancellationToken)
    {
        var busy = (await Admin.GetRunningTasksAsync(cancellationToken)).Count > 0;
        if (busy)
        {
            Clock.Advance(TimeSpan.FromSeconds(1));
        }

        await Task.Delay(busy ? BusyPause : IdlePause, TimeProvider.System, cancellationToken);
    }

    public Task<JsonObject> SettleAsync(CancellationToken cancellationToken) =>
        Admin.SettleAsync(Clock.Advance, cancellationToken);

    public ValueTask DisposeAsync()
    {
        Admin.Dispose();
        return _simulator.DisposeAsync();
    }

    private static KeyValuePair<string, string?> Setting(string key, string value) => new(key, value);
}
