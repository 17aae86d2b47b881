using Jarvis.Proxmox;
using Jarvis.Server.Cluster;

namespace Jarvis.Bench;

/// <summary>A simulated cluster of the largest size, read in this process as the server's poller reads it.</summary>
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
        new(await SimulatorProcess.FleetAsync(rig, 100, 5_000, cancellationToken));

    /// <summary>Lets ten seconds go by there.</summary>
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
            new Dictionary<string, Proxmox.Wire.NodeStatus>()
        );
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _simulator.DisposeAsync();
    }
}
