using Jarvis.Proxmox;
using Jarvis.Server.Clusters.Polling;

namespace Jarvis.Bench.Harness;

/// <summary>
/// A simulated cluster of 100 nodes and 5,000 guests, read in this process the way the server's poller does.
/// </summary>
internal sealed class Fleet : IAsyncDisposable
{
    private readonly SimulatorProcess _simulator;
    private readonly ProxmoxClient _client;

    private Fleet(SimulatorProcess simulator)
    {
        _simulator = simulator;
        _client = new(
            new()
            {
                Endpoints = [.. simulator.Endpoints.Select(e => new Uri(e))],
                Credential = ProxmoxCredential.FromTokenFile(simulator.TokenFile),
                Fingerprints = [.. simulator.Fingerprints],
                StatusAge = TimeSpan.Zero,
                TasksAge = TimeSpan.Zero,
            },
            TimeProvider.System
        );
    }

    public static async Task<Fleet> StartAsync(Rig rig, CancellationToken cancellationToken) =>
        new(await SimulatorProcess.StartFleetAsync(rig, 100, 5_000, cancellationToken));

    /// <summary>Advances the simulator's clock by ten seconds.</summary>
    public Task AdvanceAsync(CancellationToken cancellationToken) =>
        _simulator.AdvanceAsync(TimeSpan.FromSeconds(10), cancellationToken);

    public async Task<ClusterReading> ReadAsync(CancellationToken cancellationToken)
    {
        var resources = _client.GetResourcesAsync(cancellationToken);
        var status = _client.GetClusterStatusAsync(cancellationToken);
        var tasks = _client.GetClusterTasksAsync(cancellationToken);
        return new(
            TimeProvider.System.GetUtcNow(),
            await resources,
            await status,
            await tasks,
            new Dictionary<string, Jarvis.Proxmox.Wire.NodeStatus>()
        );
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _simulator.DisposeAsync();
    }
}
