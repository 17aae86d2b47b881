using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;

namespace Jarvis.Integrations.Hosts;

/// <summary>What a terminal connects to: a node, a container on the node, or a guest's Proxmox console.</summary>
public sealed record TerminalTarget(string Cluster, string Node, int? Vmid, string Title, bool IsConsole = false)
{
    /// <summary>The target in the format that events use.</summary>
    internal string Target => Vmid is { } vmid ? ResourceRef.Guest(vmid) : ResourceRef.Node(Node);
}

/// <summary>An event that a terminal sends to its client.</summary>
public abstract record TerminalEvent
{
    private TerminalEvent() { }

    /// <summary>Raw output from the host, and the cursor after it.</summary>
    public sealed record Output(byte[] Data, long Cursor) : TerminalEvent;

    /// <summary>The number of input bytes that have been passed to the host.</summary>
    public sealed record InputAccepted(int Bytes) : TerminalEvent;

    /// <summary>The program exited. The code is null if a signal ended it.</summary>
    public sealed record Exited(int? Code) : TerminalEvent;

    /// <summary>The terminal ended for this client for a reason other than the program exiting.</summary>
    public sealed record Disconnected(string Code, string Reason) : TerminalEvent;
}

/// <summary>An open terminal. It survives a client disconnect for a short time.</summary>
internal sealed class TerminalSession(
    string id,
    CurrentUser user,
    TerminalTarget target,
    ITerminalConnection remote,
    TerminalRecording? recording,
    TimeProvider time
) : IDisposable
{
    private const int ChunkBytes = 64 * 1024;
    private const int WindowBytes = 512 * 1024;
    private const int MaxPendingInputBytes = 512 * 1024;
    private const int MaxPendingChunks = 4_096;
    private readonly Scrollback _scrollback = new(remote.SupportsBackpressure);

    // Input waiting for the host. An empty chunk only wakes the writer to apply a resize.
    private readonly BlockingCollection<byte[]> _input = new(MaxPendingChunks);
    private readonly TaskCompletionSource<TerminalEvent> _ended = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );
    private readonly Lock _lock = new();
    private AttachedClient? _client;
    private Size? _size;
    private string? _closeReason;
    private long _inputBytes;
    private int _pendingInputBytes;
    private long _lastActivityAt = time.GetTimestamp();
    private long _detachedAt = time.GetTimestamp();

    public string Id => id;

    public string UserName => user.Name;

    public bool IsOwnedBy(CurrentUser other) => (user.Name, user.AccountId) == (other.Name, other.AccountId);

    /// <summary>The sign-in session in which the terminal was opened.</summary>
    public Guid AuthSessionId => user.Session;

    public TerminalTarget Target => target;

    public TerminalRecording? Recording => recording;

    /// <summary>The total input and output bytes.</summary>
    public (long Typed, long Output) ByteCounts => (Interlocked.Read(ref _inputBytes), _scrollback.End);

    /// <summary>Completes when the remote program has ended.</summary>
    public Task<TerminalEvent> Ended => _ended.Task;

    /// <summary>The time since the last input or output.</summary>
    public TimeSpan IdleTime => time.GetElapsedTime(Interlocked.Read(ref _lastActivityAt));

    /// <summary>The time since the last client detached; null while one is attached.</summary>
    public TimeSpan? DetachedTime
    {
        get
        {
            lock (_lock)
            {
                return _client is null ? time.GetElapsedTime(_detachedAt) : null;
            }
        }
    }

    public void Start()
    {
        _ = SshClientFactory.RunOnDedicatedThread(ReadLoop);
        _ = SshClientFactory.RunOnDedicatedThread(WriteLoop);
    }

    /// <summary>Whether this connection is the attached client, whose input is accepted.</summary>
    public bool IsAttachedTo(string connectionId)
    {
        lock (_lock)
        {
            return _client?.ConnectionId == connectionId;
        }
    }

    /// <summary>Queues input for the host. Returns false if the input buffer is full.</summary>
    public bool SendInput(byte[] bytes)
    {
        if (bytes.Length == 0)
        {
            return true;
        }

        if (Interlocked.Add(ref _pendingInputBytes, bytes.Length) > MaxPendingInputBytes || !TryEnqueue(bytes))
        {
            Interlocked.Add(ref _pendingInputBytes, -bytes.Length);
            return false;
        }

        MarkActive();
        return true;
    }

    /// <summary>Queues a resize. Only the latest size is kept while the host is blocked.</summary>
    public void Resize(int columns, int rows)
    {
        // If a resize is already pending or the queue is full, the writer will wake anyway and apply the size first.
        if (Interlocked.Exchange(ref _size, new(columns, rows)) is null)
        {
            TryEnqueue([]);
        }
    }

    /// <summary>Records that the client has rendered the output up to the cursor and can take more.</summary>
    public void AcknowledgeOutput(long cursor)
    {
        _scrollback.Acknowledge(cursor);
        lock (_lock)
        {
            _client?.OnOutputAcknowledged(cursor);
        }
    }

    /// <summary>Ends the terminal if the connection to the host was lost silently.</summary>
    public void CloseIfDisconnected() => remote.CloseIfDisconnected();

    /// <summary>
    /// Closes the terminal. A shell receives a hang-up; a console keeps running, and any login on it stays active.
    /// </summary>
    public void Close(string reason)
    {
        lock (_lock)
        {
            if (_closeReason is not null)
            {
                return;
            }

            _closeReason = reason;
        }

        _scrollback.Close();
        _ = SshClientFactory.RunOnDedicatedThread(() =>
        {
            remote.Dispose();
            return true;
        });
    }

    /// <summary>
    /// Streams the output from a cursor until the terminal ends. Only one client is attached at a time; the previous
    /// one is told that it was replaced.
    /// </summary>
    public async IAsyncEnumerable<TerminalEvent> AttachAsync(
        string connectionId,
        long cursor,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        _scrollback.ReadAfter(ref cursor, 0);
        // The previous client's last acknowledgement may have been lost.
        _scrollback.Acknowledge(cursor);
        var client = new AttachedClient(connectionId, cursor);
        lock (_lock)
        {
            _client?.Detach();
            _client = client;
        }

        client.Signal();
        try
        {
            while (await client.WaitAsync(cancellationToken))
            {
                if (client.TakeAcceptedBytes() is var accepted and > 0)
                {
                    yield return new TerminalEvent.InputAccepted(accepted);
                }

                while (client.HasRoom && _scrollback.ReadAfter(ref cursor, ChunkBytes) is { Length: > 0 } bytes)
                {
                    client.Sent = cursor;
                    yield return new TerminalEvent.Output(bytes, cursor);
                }

                if (!_ended.Task.IsCompleted || cursor < _scrollback.End && _closeReason is null)
                {
                    continue;
                }

                yield return await _ended.Task;
                yield break;
            }

            yield return new TerminalEvent.Disconnected(
                "TAKEN_OVER",
                "This terminal was moved to another tab or window."
            );
        }
        finally
        {
            lock (_lock)
            {
                if (_client == client)
                {
                    _client = null;
                    _detachedAt = time.GetTimestamp();
                }
            }
        }
    }

    public void Dispose()
    {
        _input.CompleteAdding();
        recording?.Dispose();
    }

    /// <summary>Null unless this server closed the terminal.</summary>
    private TerminalEvent.Disconnected? ClosedEvent
    {
        get
        {
            lock (_lock)
            {
                return _closeReason is { } reason ? new("TERMINAL_CLOSED", reason) : null;
            }
        }
    }

    private void MarkActive() => Interlocked.Exchange(ref _lastActivityAt, time.GetTimestamp());

    /// <summary>Returns false if the queue is full.</summary>
    private bool TryEnqueue(byte[] bytes)
    {
        try
        {
            return _input.TryAdd(bytes);
        }
        catch (InvalidOperationException)
        {
            // The terminal has ended, so the input is discarded.
            return true;
        }
    }

    private bool WriteLoop()
    {
        foreach (var bytes in _input.GetConsumingEnumerable())
        {
            if (Interlocked.Exchange(ref _size, null) is { } size)
            {
                remote.Resize(size.Columns, size.Rows);
                recording?.WriteResize(size.Columns, size.Rows);
            }

            if (bytes.Length == 0)
            {
                continue;
            }

            Interlocked.Add(ref _inputBytes, bytes.Length);
            remote.Write(bytes);
            Interlocked.Add(ref _pendingInputBytes, -bytes.Length);
            lock (_lock)
            {
                _client?.OnInputAccepted(bytes.Length);
            }
        }

        return true;
    }

    private bool ReadLoop()
    {
        var buffer = new byte[ChunkBytes];
        while (remote.Read(buffer) is var read and > 0)
        {
            recording?.WriteOutput(buffer.AsSpan(0, read));
            if (!_scrollback.Write(buffer.AsSpan(0, read)))
            {
                break;
            }

            MarkActive();
            lock (_lock)
            {
                _client?.Signal();
            }
        }

        var end = ClosedEvent ?? remote.GetEndEvent();
        lock (_lock)
        {
            _ended.SetResult(ClosedEvent ?? end);
            _client?.Signal();
        }

        remote.Dispose();
        return true;
    }

    private sealed record Size(int Columns, int Rows);

    /// <summary>The flow-control state of the attached client.</summary>
    private sealed class AttachedClient(string connectionId, long startCursor)
    {
        private readonly Channel<bool> _signal = Channel.CreateBounded<bool>(
            new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
        );
        private long _acknowledged = startCursor;
        private int _acceptedBytes;

        public string ConnectionId => connectionId;

        public long Sent { get; set; } = startCursor;

        public bool HasRoom => Sent - Interlocked.Read(ref _acknowledged) < WindowBytes;

        public int TakeAcceptedBytes() => Interlocked.Exchange(ref _acceptedBytes, 0);

        /// <summary>Returns false if another client has replaced this one.</summary>
        public async ValueTask<bool> WaitAsync(CancellationToken cancellationToken) =>
            await _signal.Reader.WaitToReadAsync(cancellationToken) && _signal.Reader.TryRead(out _);

        public void Signal() => _signal.Writer.TryWrite(true);

        public void OnOutputAcknowledged(long cursor)
        {
            Interlocked.Exchange(ref _acknowledged, cursor);
            Signal();
        }

        public void OnInputAccepted(int bytes)
        {
            Interlocked.Add(ref _acceptedBytes, bytes);
            Signal();
        }

        public void Detach() => _signal.Writer.TryComplete();
    }
}
