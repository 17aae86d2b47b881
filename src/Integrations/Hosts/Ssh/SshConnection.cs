using Jarvis.Platform.Core;
using Renci.SshNet;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// What a connection is used for. Each purpose has its own connection, so that long operations never block short ones:
/// commands, file lookups, file changes, partial file reads, whole-file transfers and terminals.
/// </summary>
internal enum SshPurpose
{
    Commands,
    Lookups,
    Changes,
    Files,
    Transfers,
    Terminal,

    /// <summary>A change of the host's network, which opens a new connection for each request.</summary>
    Network,
}

/// <summary>One lazily opened connection to one host for one purpose, shared by a few concurrent users.</summary>
internal sealed class SshConnection(SshHost host, SshPurpose purpose, SshClientFactory clients, TimeProvider time)
    : IDisposable
{
    public const int MaxChannels = 4;
    private const int MaxWaiting = 200;
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan ProbeAfterIdle = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(3);
    private readonly SemaphoreSlim _channels = new(MaxChannels, MaxChannels);
    private readonly Lock _lock = new();
    private Task<BaseClient>? _client;
    private Task _probe = Task.CompletedTask;
    private int _leases;
    private int _waiting;
    private int _failures;
    private DateTimeOffset _usedAt;
    private DateTimeOffset _nextAttemptAt;

    /// <summary>The error of the last connection attempt; null if it succeeded or there was none.</summary>
    public SshFailedException? LastError { get; private set; }

    public bool IsConnected => _client is { IsCompletedSuccessfully: true, Result.IsConnected: true };

    /// <summary>Waits for a free channel. Dispose the result to release it.</summary>
    /// <exception cref="SshFailedException">The connection failed, or too many callers are waiting.</exception>
    public async Task<SshChannelLease> AcquireAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (Interlocked.Increment(ref _waiting) > MaxWaiting)
            {
                throw new SshFailedException(
                    SshErrorKind.Busy,
                    $"{MaxWaiting} commands are already waiting for {host.Node}, so this one was not run."
                );
            }

            await _channels.WaitAsync(cancellationToken);
        }
        finally
        {
            Interlocked.Decrement(ref _waiting);
        }

        // A terminal stays open while it waits for its user.
        var work = purpose is SshPurpose.Terminal ? null : ExternalWork.Begin();
        try
        {
            await ProbeIfIdleAsync().WaitAsync(cancellationToken);
            var client = await GetClientAsync(cancellationToken);
            lock (_lock)
            {
                _leases++;
            }

            return new(client, () => ReleaseChannel(work));
        }
        catch
        {
            _channels.Release();
            work?.Dispose();
            throw;
        }
    }

    /// <summary>Closes the connection if it has reached the idle timeout.</summary>
    public void CloseIfIdle()
    {
        lock (_lock)
        {
            if (_channels.CurrentCount == MaxChannels && time.GetUtcNow() - _usedAt >= IdleTimeout)
            {
                Close();
            }
        }
    }

    /// <summary>
    /// Clears the retry delay and, if the connection is unused, closes it so that the next use reconnects. Running
    /// commands continue.
    /// </summary>
    public void Reset()
    {
        lock (_lock)
        {
            _nextAttemptAt = default;
            if (_channels.CurrentCount == MaxChannels)
            {
                Close();
            }
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            Close();
        }

        _channels.Dispose();
    }

    private void ReleaseChannel(IDisposable? work)
    {
        lock (_lock)
        {
            _usedAt = time.GetUtcNow();
            _leases--;
        }

        _channels.Release();
        work?.Dispose();
    }

    /// <summary>Checks an idle connection before it is used again. Concurrent callers wait for the same probe.</summary>
    private Task ProbeIfIdleAsync()
    {
        lock (_lock)
        {
            if (
                _probe.IsCompleted
                && _leases == 0
                && _client is { IsCompletedSuccessfully: true } existing
                && time.GetUtcNow() - _usedAt >= ProbeAfterIdle
            )
            {
                _probe = CloseIfDeadAsync(existing);
            }

            return _probe.IsCompleted ? Task.CompletedTask : _probe;
        }
    }

    private async Task CloseIfDeadAsync(Task<BaseClient> client)
    {
        var isAlive = await IsAliveAsync(await client);
        lock (_lock)
        {
            if (isAlive)
            {
                _usedAt = time.GetUtcNow();
            }
            else if (_client == client)
            {
                Close();
            }
        }
    }

    private async Task<BaseClient> GetClientAsync(CancellationToken cancellationToken)
    {
        Task<BaseClient> client;
        lock (_lock)
        {
            if (_client is { IsCompleted: true } previous && !IsConnected)
            {
                if (
                    previous.IsFaulted
                    && LastError is { } error
                    && WallClock.IsWaiting(_nextAttemptAt, time.GetUtcNow(), MaxRetryDelay)
                )
                {
                    throw new SshFailedException(error.Kind, error.Message);
                }

                Close();
            }

            client = _client ??= ConnectAsync();
        }

        return await client.WaitAsync(cancellationToken);
    }

    private async Task<BaseClient> ConnectAsync()
    {
        try
        {
            var client = await clients.ConnectAsync(host, purpose);
            _failures = 0;
            _usedAt = time.GetUtcNow();
            LastError = null;
            return client;
        }
        catch (SshFailedException e)
        {
            _failures++;
            _nextAttemptAt =
                time.GetUtcNow() + TimeSpan.FromSeconds(Math.Min(MaxRetryDelay.TotalSeconds, Math.Pow(2, _failures)));
            LastError = e;
            throw;
        }
    }

    /// <summary>A half-open connection appears healthy until something is sent.</summary>
    private static async Task<bool> IsAliveAsync(BaseClient client)
    {
        try
        {
            // SSH.NET's command timeout does not cover opening the channel, which is where a half-open connection hangs.
            return await SshClientFactory
                .RunOnDedicatedThread(() => Probe(client))
                .WaitAsync(ProbeTimeout, TimeProvider.System);
        }
        catch (TimeoutException)
        {
            return false;
        }
    }

    private static bool Probe(BaseClient client)
    {
        try
        {
            if (client is SftpClient sftp)
            {
                return sftp.GetAttributesAsync("/", CancellationToken.None).Wait(ProbeTimeout);
            }

            using var command = ((SshClient)client).CreateCommand("true");
            command.CommandTimeout = ProbeTimeout;
            command.Execute();
            return true;
        }
        catch (Exception e) when (SshClientFactory.IsConnectionError(e) || e is AggregateException)
        {
            return false;
        }
    }

    private void Close()
    {
        if (_client is { IsCompletedSuccessfully: true, Result: var client })
        {
            _ = SshClientFactory.RunOnDedicatedThread(() =>
            {
                client.Dispose();
                return true;
            });
        }

        _client = null;
    }
}

/// <summary>A lease on one channel of a connection.</summary>
internal sealed class SshChannelLease(BaseClient client, Action release) : IDisposable
{
    /// <summary>The client of a command connection.</summary>
    public SshClient Client => (SshClient)client;

    /// <summary>The client of a file connection.</summary>
    public SftpClient Sftp => (SftpClient)client;

    public void Dispose() => release();
}
