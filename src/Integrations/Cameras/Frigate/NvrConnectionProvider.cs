using System.Data.Common;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;

namespace Jarvis.Integrations.Cameras;

/// <summary>Provides the connection to the configured Frigate server, or else to the demo's.</summary>
internal sealed class NvrConnectionProvider(
    ConnectionStore<NvrSettings> store,
    DemoNvr simulated,
    OutboundTransport transport
) : IDisposable
{
    private readonly SemaphoreSlim _gate = new(1, 1);
    private volatile NvrConnection? _connection;
    private volatile TaskCompletionSource _changed = CreateSignal();
    private bool _stale = true;

    /// <summary>Completes when the connection settings change.</summary>
    public Task Changed => _changed.Task;

    /// <summary>Returns null if no cameras are set up.</summary>
    /// <exception cref="NvrException">The connection settings cannot be read.</exception>
    public async Task<NvrConnection?> FindAsync(CancellationToken cancellationToken)
    {
        await _gate.WaitAsync(cancellationToken);
        try
        {
            if (!_stale && _connection is { Simulated: false } current)
            {
                return current;
            }

            if (_stale && store.Find() is { } saved)
            {
                Replace(
                    new(
                        saved.Settings,
                        saved.GetSecret(NvrSettings.PasswordName),
                        saved.GetSecret(NvrSettings.BrokerPasswordName),
                        transport,
                        simulated: false
                    )
                );
            }
            else if (await simulated.GetAddressAsync(cancellationToken) is { } address)
            {
                if (_connection is not { Simulated: true } demo || demo.Settings.Address != address)
                {
                    Replace(new(new(address, null, null, null), null, null, transport, simulated: true));
                }
            }
            else
            {
                Replace(null);
            }

            _stale = false;
            return _connection;
        }
        catch (Exception e) when (e is DbException or SecretUnavailableException)
        {
            throw new NvrException($"Cannot read the Frigate connection settings: {e.Message}");
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <summary>Returns the connection, which must exist.</summary>
    /// <exception cref="NvrException">No cameras are set up.</exception>
    public async Task<NvrConnection> GetAsync(CancellationToken cancellationToken) =>
        await FindAsync(cancellationToken)
        ?? throw new NvrException(NvrException.NotSetUpMessage, System.Net.HttpStatusCode.NotFound);

    /// <summary>Closes the current connection, so that the next use reloads the stored settings.</summary>
    public async Task ReloadAsync()
    {
        await _gate.WaitAsync();
        try
        {
            _stale = true;
            Replace(null);
        }
        finally
        {
            _gate.Release();
        }

        SignalChange();
    }

    /// <summary>Completes <see cref="Changed"/>.</summary>
    public void SignalChange() => Interlocked.Exchange(ref _changed, CreateSignal()).TrySetResult();

    public void Dispose()
    {
        _connection?.Dispose();
        _gate.Dispose();
    }

    private static TaskCompletionSource CreateSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private void Replace(NvrConnection? connection)
    {
        var previous = _connection;
        _connection = connection;
        previous?.Dispose();
    }
}
