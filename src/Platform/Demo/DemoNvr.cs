using System.Net.Sockets;
using Jarvis.Simulator.Frigate;

namespace Jarvis.Platform.Demo;

/// <summary>
/// The demo's cameras: a simulated Frigate on loopback that runs as long as the simulated Home Assistant does.
/// </summary>
internal sealed partial class DemoNvr(DemoSimulator simulator, TimeProvider clock, ILogger<DemoNvr> log)
    : IAsyncDisposable
{
    private readonly SemaphoreSlim _gate = new(1, 1);
    private (IAsyncDisposable Host, Uri Address)? _running;

    /// <summary>
    /// Returns the simulated Frigate's address, starting it on first use. Returns null if the demo has no smart home.
    /// </summary>
    public async Task<Uri?> GetAddressAsync(CancellationToken cancellationToken)
    {
        if (simulator.Home is null && _running is null)
        {
            return null;
        }

        await _gate.WaitAsync(cancellationToken);
        try
        {
            if (simulator.Home is null)
            {
                await StopAsync();
            }
            else
            {
                _running ??= await StartAsync(clock, cancellationToken);
            }

            return _running?.Address;
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            LogFailed(e.Message);
            return null;
        }
        finally
        {
            _gate.Release();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _gate.Dispose();
    }

    private async Task StopAsync()
    {
        if (_running is not var (host, _))
        {
            return;
        }

        _running = null;
        await host.DisposeAsync();
    }

    // A separate method, so that the simulator assembly is only loaded when it is used.
    private static async Task<(IAsyncDisposable Host, Uri Address)> StartAsync(
        TimeProvider clock,
        CancellationToken cancellationToken
    )
    {
        var host = await FrigateHost.StartAsync(new(), clock, cancellationToken);
        return (host, host.Address);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot start the demo cameras: {Reason}")]
    private partial void LogFailed(string reason);
}
