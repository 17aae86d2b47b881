using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Jarvis.Server.Auth;
using Jarvis.Server.Ssh;

namespace Jarvis.Server.Terminal;

/// <summary>Where a terminal is: on a node, in a container of it, or on the console that Proxmox has of a guest.</summary>
public sealed record TerminalPlace(string Cluster, string Node, int? Vmid, string Title, bool IsConsole = false)
{
    /// <summary>As events name it.</summary>
    internal string Target =>
        Vmid is { } vmid
            ? string.Create(System.Globalization.CultureInfo.InvariantCulture, $"guest/{vmid}")
            : $"node/{Node}";
}

/// <summary>What a terminal tells its screen.</summary>
public abstract record TerminalNews
{
    private TerminalNews() { }

    /// <summary>Bytes as the host sent them, and the cursor after them.</summary>
    public sealed record Said(byte[] Bytes, long Cursor) : TerminalNews;

    /// <summary>So many of the typed bytes have gone to the host.</summary>
    public sealed record Taken(int Bytes) : TerminalNews;

    /// <summary>The program ended by itself; without a code a signal ended it.</summary>
    public sealed record Exited(int? Code) : TerminalNews;

    /// <summary>The terminal is over for this screen, and not because the program ended.</summary>
    public sealed record Cut(string Code, string Why) : TerminalNews;
}

/// <summary>One terminal, which outlives the connection of its screen for a while.</summary>
internal sealed class TerminalSession(
    string id,
    CurrentUser user,
    TerminalPlace place,
    ITerminalLine line,
    Recording? recording,
    TimeProvider time
) : IDisposable
{
    private const int Piece = 64 * 1024;
    private const int Window = 512 * 1024;
    private const int MostTyped = 512 * 1024;
    private const int MostPieces = 4_096;
    private readonly Scrollback _said = new(line.CanWait);

    // What is typed, for the host; an empty piece is there for the size alone.
    private readonly BlockingCollection<byte[]> _pieces = new(MostPieces);
    private readonly TaskCompletionSource<TerminalNews> _ended = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );
    private readonly Lock _lock = new();
    private Screen? _screen;
    private Size? _size;
    private string? _closed;
    private long _typed;
    private int _untaken;
    private long _usedAt = time.GetTimestamp();
    private long _leftAt = time.GetTimestamp();

    public string Id => id;

    public string Person => user.Name;

    /// <summary>Under which it was opened.</summary>
    public Guid SignIn => user.Session;

    public TerminalPlace Place => place;

    public Recording? Recording => recording;

    /// <summary>Bytes that were typed and that were said.</summary>
    public (long Typed, long Said) Bytes => (Interlocked.Read(ref _typed), _said.End);

    /// <summary>Completed when the program on the host has ended.</summary>
    public Task<TerminalNews> Ended => _ended.Task;

    /// <summary>Since when nothing was typed or said.</summary>
    public TimeSpan Idle => time.GetElapsedTime(Interlocked.Read(ref _usedAt));

    /// <summary>Since when no screen is there; null while one is.</summary>
    public TimeSpan? Alone
    {
        get
        {
            lock (_lock)
            {
                return _screen is null ? time.GetElapsedTime(_leftAt) : null;
            }
        }
    }

    public void Begin()
    {
        _ = SshClients.Apart(Listen);
        _ = SshClients.Apart(Obey);
    }

    /// <summary>Whether it is that connection whose screen follows, and whose keys count.</summary>
    public bool IsOn(string connection)
    {
        lock (_lock)
        {
            return _screen?.Connection == connection;
        }
    }

    /// <summary>False when so much is typed that the host has not taken yet that no more is kept.</summary>
    public bool Type(byte[] bytes)
    {
        if (bytes.Length == 0)
        {
            return true;
        }

        if (Interlocked.Add(ref _untaken, bytes.Length) > MostTyped || !Hand(bytes))
        {
            Interlocked.Add(ref _untaken, -bytes.Length);
            return false;
        }

        Used();
        return true;
    }

    /// <summary>While the host takes nothing only the newest size is kept.</summary>
    public void Resize(int columns, int rows)
    {
        // Where one waits already, or there is no room, a piece is on its way, and the size goes before it.
        if (Interlocked.Exchange(ref _size, new(columns, rows)) is null)
        {
            Hand([]);
        }
    }

    /// <summary>The screen has drawn what was said up to there, and can take more.</summary>
    public void Drawn(long cursor)
    {
        _said.Seen(cursor);
        lock (_lock)
        {
            _screen?.Drew(cursor);
        }
    }

    /// <summary>Ends it when the connection to the host has gone without a word.</summary>
    public void EndIfLost() => line.EndIfLost();

    /// <summary>Closes it: a shell gets a hang-up. Behind a console all goes on, and whoever signed in there stays so.</summary>
    public void Close(string why)
    {
        lock (_lock)
        {
            if (_closed is not null)
            {
                return;
            }

            _closed = why;
        }

        _said.Close();
        _ = SshClients.Apart(() =>
        {
            line.Dispose();
            return true;
        });
    }

    /// <summary>What is said from a cursor on, to the end. One screen follows at a time; the one before is told that it is no longer the one.</summary>
    public async IAsyncEnumerable<TerminalNews> FollowAsync(
        string connection,
        long cursor,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        _said.After(ref cursor, 0);
        // What the screen before drew last may never have been told.
        _said.Seen(cursor);
        var screen = new Screen(connection, cursor);
        lock (_lock)
        {
            _screen?.Leave();
            _screen = screen;
        }

        screen.Wake();
        try
        {
            while (await screen.WaitAsync(cancellationToken))
            {
                if (screen.TakenSince() is var taken and > 0)
                {
                    yield return new TerminalNews.Taken(taken);
                }

                while (screen.HasRoom && _said.After(ref cursor, Piece) is { Length: > 0 } bytes)
                {
                    screen.Sent = cursor;
                    yield return new TerminalNews.Said(bytes, cursor);
                }

                if (!_ended.Task.IsCompleted || cursor < _said.End && _closed is null)
                {
                    continue;
                }

                yield return await _ended.Task;
                yield break;
            }

            yield return new TerminalNews.Cut(
                "TAKEN_OVER",
                "This terminal was taken up in another tab or window, and goes on there."
            );
        }
        finally
        {
            lock (_lock)
            {
                if (_screen == screen)
                {
                    (_screen, _leftAt) = (null, time.GetTimestamp());
                }
            }
        }
    }

    public void Dispose()
    {
        _pieces.CompleteAdding();
        recording?.Dispose();
    }

    /// <summary>Null unless it was closed from here.</summary>
    private TerminalNews.Cut? Closed
    {
        get
        {
            lock (_lock)
            {
                return _closed is { } why ? new("TERMINAL_CLOSED", why) : null;
            }
        }
    }

    private void Used() => Interlocked.Exchange(ref _usedAt, time.GetTimestamp());

    /// <summary>False when there is no room.</summary>
    private bool Hand(byte[] bytes)
    {
        try
        {
            return _pieces.TryAdd(bytes);
        }
        catch (InvalidOperationException)
        {
            // It is over.
            return true;
        }
    }

    private bool Obey()
    {
        foreach (var bytes in _pieces.GetConsumingEnumerable())
        {
            if (Interlocked.Exchange(ref _size, null) is { } size)
            {
                line.Resize(size.Columns, size.Rows);
                recording?.Resized(size.Columns, size.Rows);
            }

            if (bytes.Length == 0)
            {
                continue;
            }

            Interlocked.Add(ref _typed, bytes.Length);
            line.Write(bytes);
            Interlocked.Add(ref _untaken, -bytes.Length);
            lock (_lock)
            {
                _screen?.Took(bytes.Length);
            }
        }

        return true;
    }

    private bool Listen()
    {
        var buffer = new byte[Piece];
        while (line.Read(buffer) is var read and > 0)
        {
            recording?.Said(buffer.AsSpan(0, read));
            if (!_said.Write(buffer.AsSpan(0, read)))
            {
                break;
            }

            Used();
            lock (_lock)
            {
                _screen?.Wake();
            }
        }

        var end = Closed ?? line.End();
        lock (_lock)
        {
            _ended.SetResult(Closed ?? end);
            _screen?.Wake();
        }

        line.Dispose();
        return true;
    }

    private sealed record Size(int Columns, int Rows);

    /// <summary>How far one screen is.</summary>
    private sealed class Screen(string connection, long drawn)
    {
        private readonly Channel<bool> _news = Channel.CreateBounded<bool>(
            new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
        );
        private long _drawn = drawn;
        private int _taken;

        public string Connection => connection;

        public long Sent { get; set; } = drawn;

        public bool HasRoom => Sent - Interlocked.Read(ref _drawn) < Window;

        public int TakenSince() => Interlocked.Exchange(ref _taken, 0);

        /// <summary>False when another screen has taken its place.</summary>
        public async ValueTask<bool> WaitAsync(CancellationToken cancellationToken) =>
            await _news.Reader.WaitToReadAsync(cancellationToken) && _news.Reader.TryRead(out _);

        public void Wake() => _news.Writer.TryWrite(true);

        public void Drew(long cursor)
        {
            Interlocked.Exchange(ref _drawn, cursor);
            Wake();
        }

        public void Took(int bytes)
        {
            Interlocked.Add(ref _taken, bytes);
            Wake();
        }

        public void Leave() => _news.Writer.TryComplete();
    }
}
