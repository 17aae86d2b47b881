using Microsoft.Data.Sqlite;

namespace Jarvis.Server.SmartHome;

/// <summary>Where the simulated Frigate of the demo is; null while there is none.</summary>
internal sealed record SimulatedNvr(Func<CancellationToken, Task<Uri?>> FindAsync);

/// <summary>A Frigate that is watched, until another is set up.</summary>
internal sealed class NvrLine : IDisposable
{
    private readonly CancellationTokenSource _gone = new();

    public NvrLine(NvrPlace place, string? password, string? brokerPassword, bool simulated)
    {
        (Place, BrokerPassword, Simulated, Gone) = (place, brokerPassword, simulated, _gone.Token);
        Client = new(place, password);
    }

    public NvrPlace Place { get; }

    public FrigateClient Client { get; }

    public string? BrokerPassword { get; }

    public bool Simulated { get; }

    /// <summary>Fires when it is watched no longer.</summary>
    public CancellationToken Gone { get; }

    public void Dispose()
    {
        _gone.Cancel();
        Client.Dispose();
        _gone.Dispose();
    }
}

/// <summary>The Frigate that is set up, or else that of the demo.</summary>
internal sealed class Nvr(CameraStore store, CameraSecrets secrets, SimulatedNvr simulated) : IDisposable
{
    private readonly SemaphoreSlim _gate = new(1, 1);
    private volatile NvrLine? _line;
    private volatile TaskCompletionSource _news = New();
    private bool _stale = true;

    /// <summary>Completes when something else is set up from now on.</summary>
    public Task News => _news.Task;

    /// <summary>Null when no cameras are set up.</summary>
    /// <exception cref="NvrException">How it is reached cannot be read.</exception>
    public async Task<NvrLine?> FindAsync(CancellationToken cancellationToken)
    {
        await _gate.WaitAsync(cancellationToken);
        try
        {
            if (!_stale && _line is { Simulated: false } known)
            {
                return known;
            }

            var place = _stale ? await store.PlaceAsync(cancellationToken) : null;
            if (place is not null)
            {
                Change(
                    new(
                        place,
                        secrets.Read(CameraSecrets.Nvr),
                        place.Broker is null ? null : secrets.Read(CameraSecrets.Broker),
                        simulated: false
                    )
                );
            }
            else if (await simulated.FindAsync(cancellationToken) is { } address)
            {
                if (_line is not { Simulated: true } demo || demo.Place.Address != address)
                {
                    Change(new(new(address, null, null, null), null, null, simulated: true));
                }
            }
            else
            {
                Change(null);
            }

            _stale = false;
            return _line;
        }
        catch (Exception e) when (e is SqliteException or IOException or UnauthorizedAccessException)
        {
            throw new NvrException($"How the cameras are reached cannot be read: {e.Message}");
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <summary>As above, where there must be one.</summary>
    /// <exception cref="NvrException">No cameras are set up.</exception>
    public async Task<NvrLine> GetAsync(CancellationToken cancellationToken) =>
        await FindAsync(cancellationToken)
        ?? throw new NvrException(
            "No cameras are set up; an administrator adds Frigate under Settings, Cameras.",
            System.Net.HttpStatusCode.NotFound
        );

    /// <summary>Goes over to what is stored now.</summary>
    public async Task RenewAsync()
    {
        await _gate.WaitAsync();
        try
        {
            _stale = true;
            Change(null);
        }
        finally
        {
            _gate.Release();
        }

        Interlocked.Exchange(ref _news, New()).TrySetResult();
    }

    public void Dispose()
    {
        _line?.Dispose();
        _gate.Dispose();
    }

    private static TaskCompletionSource New() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private void Change(NvrLine? line)
    {
        var before = _line;
        _line = line;
        before?.Dispose();
    }
}
