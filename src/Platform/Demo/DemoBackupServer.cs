using Jarvis.Simulator;
using Jarvis.Simulator.Pbs;

namespace Jarvis.Platform.Demo;

/// <summary>The connection details of the simulated Proxmox Backup Server.</summary>
internal sealed record DemoBackupServerAddress(Uri Address, string Fingerprint, string Token);

/// <summary>The Proxmox Backup Server behind the demo cluster's <c>pbs</c> storage. It starts on first use.</summary>
internal sealed class DemoBackupServer(SimulatorHost cluster, TimeProvider clock) : IAsyncDisposable
{
    private readonly Lazy<Task<PbsHost>> _host = new(async () =>
    {
        var host = await PbsHost.StartAsync(new() { Jobs = true }, clock, CancellationToken.None);
        host.Attach(cluster);
        return host;
    });

    public async Task<DemoBackupServerAddress> StartAsync()
    {
        var host = await _host.Value;
        return new(host.Address, host.Fingerprint, host.Token);
    }

    public async ValueTask DisposeAsync()
    {
        if (_host is { IsValueCreated: true, Value.IsFaulted: false })
        {
            var host = await _host.Value;
            await host.DisposeAsync();
        }
    }
}
