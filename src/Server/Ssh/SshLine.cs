using Renci.SshNet;

namespace Jarvis.Server.Ssh;

/// <summary>What a connection is for; each has its own, so that what takes long never stands in the way of what is short: commands, what is
/// asked of files, what is done to them, their content in parts, and whole.</summary>
internal enum SshPurpose
{
    Commands,
    Lookups,
    Changes,
    Files,
    Transfers,
    Terminal,
}

/// <summary>One connection to one host for one purpose: made when it is needed, shared by few at a time.</summary>
internal sealed class SshLine(SshHost host, SshPurpose purpose, SshClients clients, TimeProvider time) : IDisposable
{
    public const int Channels = 4;
    private const int MostWaiting = 200;
    private static readonly TimeSpan Idle = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Fresh = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Pulse = TimeSpan.FromSeconds(3);
    private readonly SemaphoreSlim _channels = new(Channels, Channels);
    private readonly Lock _lock = new();
    private Task<BaseClient>? _client;
    private int _waiting;
    private int _failures;
    private DateTimeOffset _usedAt;
    private DateTimeOffset _nextTry;

    /// <summary>Why it could not be connected the last time; null when it could, or nobody has tried.</summary>
    public SshFailedException? Trouble { get; private set; }

    public bool IsConnected => _client is { IsCompletedSuccessfully: true, Result.IsConnected: true };

    /// <summary>Waits for one of the few channels; disposed of, it is free for the next.</summary>
    /// <exception cref="SshFailedException">There is no connection, or too many wait for one.</exception>
    public async Task<SshChannel> EnterAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (Interlocked.Increment(ref _waiting) > MostWaiting)
            {
                throw new SshFailedException(
                    SshTrouble.Busy,
                    $"{MostWaiting} commands wait for {host.Node} already; this one was not run."
                );
            }

            await _channels.WaitAsync(cancellationToken);
        }
        finally
        {
            Interlocked.Decrement(ref _waiting);
        }

        try
        {
            return new(await ClientAsync(cancellationToken), Leave);
        }
        catch
        {
            _channels.Release();
            throw;
        }
    }

    /// <summary>Closes what nobody has used for a while.</summary>
    public void CloseIfIdle()
    {
        lock (_lock)
        {
            if (_channels.CurrentCount == Channels && time.GetUtcNow() - _usedAt >= Idle)
            {
                Close();
            }
        }
    }

    /// <summary>Connects anew the next time, without the pause after a failure; what runs goes on.</summary>
    public void Renew()
    {
        lock (_lock)
        {
            _nextTry = default;
            if (_channels.CurrentCount == Channels)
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

    private void Leave()
    {
        _usedAt = time.GetUtcNow();
        _channels.Release();
    }

    private async Task<BaseClient> ClientAsync(CancellationToken cancellationToken)
    {
        if (
            _client is { IsCompletedSuccessfully: true } made
            && time.GetUtcNow() - _usedAt >= Fresh
            && _channels.CurrentCount == Channels - 1
            && !await AnswersAsync(made.Result)
        )
        {
            lock (_lock)
            {
                if (_client == made)
                {
                    Close();
                }
            }
        }

        Task<BaseClient> client;
        lock (_lock)
        {
            if (_client is { IsCompleted: true } old && !IsConnected)
            {
                if (old.IsFaulted && Trouble is { } trouble && time.GetUtcNow() < _nextTry)
                {
                    throw new SshFailedException(trouble.Trouble, trouble.Message);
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
            (_failures, _usedAt, Trouble) = (0, time.GetUtcNow(), null);
            return client;
        }
        catch (SshFailedException e)
        {
            _failures++;
            _nextTry =
                time.GetUtcNow() + TimeSpan.FromSeconds(Math.Min(LongestPause.TotalSeconds, Math.Pow(2, _failures)));
            Trouble = e;
            throw;
        }
    }

    /// <summary>A connection whose other end has gone looks well until something is sent.</summary>
    private static Task<bool> AnswersAsync(BaseClient client) =>
        SshClients.Apart(() =>
        {
            try
            {
                if (client is SftpClient files)
                {
                    return files.GetAttributesAsync("/", CancellationToken.None).Wait(Pulse);
                }

                using var command = ((SshClient)client).CreateCommand("true");
                command.CommandTimeout = Pulse;
                command.Execute();
                return true;
            }
            catch (Exception e) when (SshClients.IsBreak(e) || e is AggregateException)
            {
                return false;
            }
        });

    private void Close()
    {
        if (_client is { IsCompletedSuccessfully: true, Result: var client })
        {
            _ = SshClients.Apart(() =>
            {
                client.Dispose();
                return true;
            });
        }

        _client = null;
    }
}

/// <summary>The right to open a channel of a connection.</summary>
internal sealed class SshChannel(BaseClient client, Action leave) : IDisposable
{
    /// <summary>Of a line for commands.</summary>
    public SshClient Client => (SshClient)client;

    /// <summary>Of a line for files.</summary>
    public SftpClient Files => (SftpClient)client;

    public void Dispose() => leave();
}
