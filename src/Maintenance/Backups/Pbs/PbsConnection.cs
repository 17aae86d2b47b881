using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Backups;

/// <summary>One server's client and latest state. Refreshes never overlap.</summary>
internal sealed class PbsConnection : IDisposable
{
    /// <summary>Listing a large datastore can take minutes, which a request must not wait for.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(8);

    [Limit("Time for one refresh of a backup server")]
    private static readonly TimeSpan MaxRefreshDuration = TimeSpan.FromMinutes(10);
    private readonly Lock _lock = new();
    private readonly TimeProvider _time;
    private readonly OutboundTransport _transport;
    private readonly Action _onRefreshed;
    private volatile PbsServerState _state;
    private Task? _latestRefresh;
    private bool _isRefreshQueued;

    /// <summary>A null token, which could not be decrypted, gives a connection that only reports this error.</summary>
    public PbsConnection(
        PbsConnectionSettings settings,
        string? token,
        TimeProvider time,
        OutboundTransport transport,
        Action onRefreshed
    )
    {
        Settings = settings;
        Token = token;
        Client = token is null ? null : new(settings.Address, settings.Fingerprint, token, transport.ForProxmox());
        _time = time;
        _transport = transport;
        _onRefreshed = onRefreshed;
        var tokenError = token is null ? $"The stored API token of {settings.Name} cannot be decrypted." : null;
        _state = new(settings.Key, settings.Name, settings.Address, settings.Fingerprint)
        {
            MayBeOffline = settings.MayBeOffline,
            Error = tokenError is null
                ? $"The first query of {settings.Name} has not finished yet."
                : $"{tokenError} Edit the connection and enter it again.",
            ErrorCause = tokenError,
        };
    }

    public PbsConnectionSettings Settings { get; }

    /// <summary>The version of the stored settings; 0 for the demo's server.</summary>
    public long Version { get; init; }

    public string? Token { get; }

    public PbsClient? Client { get; }

    public PbsServerState State => _state;

    /// <summary>Completes after a refresh that started after this call. Concurrent callers share that refresh.</summary>
    public Task RefreshAsync()
    {
        lock (_lock)
        {
            if (_latestRefresh is null || !_isRefreshQueued)
            {
                _isRefreshQueued = true;
                _latestRefresh = RefreshAfterAsync(_latestRefresh ?? Task.CompletedTask);
            }

            return _latestRefresh;
        }
    }

    /// <summary>Returns the cached state, after starting the first refresh if necessary.</summary>
    public Task<PbsServerState> GetStateAsync(CancellationToken cancellationToken)
    {
        if (_state.CheckedAt != default)
        {
            return Task.FromResult(_state);
        }

        Task refresh;
        lock (_lock)
        {
            refresh = _latestRefresh ?? RefreshAsync();
        }

        return WaitForStateAsync(refresh, cancellationToken);
    }

    /// <summary>Refreshes the state. Returns the previous state if the refresh is slow.</summary>
    public Task<PbsServerState> GetFreshStateAsync(CancellationToken cancellationToken) =>
        WaitForStateAsync(RefreshAsync(), cancellationToken);

    /// <summary>Also ends a running refresh, whose next call fails.</summary>
    public void Dispose() => Client?.Dispose();

    private async Task<PbsServerState> WaitForStateAsync(Task refresh, CancellationToken cancellationToken)
    {
        using var timeout = _transport.StartTimeout(MaxWait, cancellationToken);
        try
        {
            await refresh.WaitAsync(timeout.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The refresh continues in the background.
        }

        return _state;
    }

    private async Task RefreshAfterAsync(Task previous)
    {
        await previous.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        lock (_lock)
        {
            _isRefreshQueued = false;
        }

        _state = Client is null ? CreateErrorState(_state.Error, _state.ErrorCause) : await ReadAsync(Client);
        _onRefreshed();
    }

    /// <summary>Never throws, because the previous state would then continue to look current.</summary>
    private async Task<PbsServerState> ReadAsync(PbsClient client)
    {
        using var timeout = _transport.StartTimeout(MaxRefreshDuration, CancellationToken.None);
        try
        {
            return await new PbsStateReader(client, _time).ReadAsync(_state, timeout.Token);
        }
        catch (Exception e)
        {
            var reason = e is OperationCanceledException ? "the refresh timed out." : e.Message;
            return CreateErrorState($"Cannot query {Settings.Name}: {reason}");
        }
    }

    private PbsServerState CreateErrorState(string? error, string? cause = null) =>
        new(Settings.Key, Settings.Name, Settings.Address, Settings.Fingerprint)
        {
            MayBeOffline = Settings.MayBeOffline,
            Error = error,
            ErrorCause = cause,
            CheckedAt = _time.GetUtcNow(),
            LastSeenAt = _state.LastSeenAt,
            IsRepeated = _state.Error is not null,
        };
}
