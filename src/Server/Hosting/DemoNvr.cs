using System.Net.Sockets;
using Jarvis.Simulator.Nvr;

namespace Jarvis.Server.Hosting;

/// <summary>The cameras of the simulated house: a double of Frigate on the loopback, for as long as the simulated cluster runs.</summary>
internal sealed partial class DemoNvr(DemoSimulator simulator, TimeProvider clock, ILogger<DemoNvr> log)
    : IAsyncDisposable
{
    private readonly SemaphoreSlim _gate = new(1, 1);
    private (IAsyncDisposable Host, Uri Address)? _running;

    /// <summary>Where it is, started when it is asked for; null while no demo runs.</summary>
    public async Task<Uri?> FindAsync(CancellationToken cancellationToken)
    {
        if (!simulator.Runs && _running is null)
        {
            return null;
        }

        await _gate.WaitAsync(cancellationToken);
        try
        {
            if (!simulator.Runs)
            {
                await EndAsync();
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
        await EndAsync();
        _gate.Dispose();
    }

    private async Task EndAsync()
    {
        if (_running is not var (host, _))
        {
            return;
        }

        _running = null;
        await host.DisposeAsync();
    }

    // Apart, so that the simulator's assembly is loaded only when it is used.
    private static async Task<(IAsyncDisposable Host, Uri Address)> StartAsync(
        TimeProvider clock,
        CancellationToken cancellationToken
    )
    {
        var host = await NvrHost.StartAsync(new(), clock, cancellationToken);
        return (host, host.Address);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The demo has no cameras: {Why}")]
    private partial void LogFailed(string why);
}
