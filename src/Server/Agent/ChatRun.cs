using System.Runtime.CompilerServices;
using System.Text;
using System.Threading.Channels;

namespace Jarvis.Server.Agent;

/// <summary>Something that happened in a run, and where to go on reading after it.</summary>
public sealed record RunEvent(string RunId, long Cursor, TurnEvent Happened);

/// <summary>An answer that is being given. It belongs to the server: whoever reads it comes and goes, and reads all of it.</summary>
/// <remarks><c>paceClock</c> spaces out text updates. It follows real time even when the server runs on a faster demo clock.</remarks>
internal sealed class ChatRun(string id, string session, string person, TimeProvider paceClock) : IDisposable
{
    private const int MostCharacters = 2_000_000;

    /// <summary>A screen draws no faster.</summary>
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(16);

    private readonly Lock _lock = new();

    /// <summary>What happened, each with its cursor and how much text was there before it; null for the text that comes there.</summary>
    private readonly List<(long At, int Said, TurnEvent? Happened)> _parts = [];
    private readonly StringBuilder _text = new();
    private readonly CancellationTokenSource _stop = new();

    /// <summary>Each character counts as one, and so does each other event.</summary>
    private long _end;

    /// <summary>How each reader is told that something happened: once is enough, however much it was.</summary>
    private readonly List<Channel<bool>> _readers = [];

    public string Id => id;

    public string Session => session;

    public string Person => person;

    /// <summary>Its end was told; it is over once it is kept.</summary>
    public bool IsGiven { get; private set; }

    public bool IsOver { get; private set; }

    /// <summary>When it was over, by <see cref="Environment.TickCount64"/>.</summary>
    public long OverAt { get; private set; }

    public Task Done { get; set; } = Task.CompletedTask;

    public CancellationToken Stopped => _stop.Token;

    /// <summary>Stops it; false when it is over.</summary>
    public bool Cancel()
    {
        lock (_lock)
        {
            if (IsOver)
            {
                return false;
            }

            _ = _stop.CancelAsync();
            return true;
        }
    }

    /// <exception cref="InvalidOperationException">It tells without an end.</exception>
    public void Tell(TurnEvent happened)
    {
        lock (_lock)
        {
            if (happened is TurnEvent.Token(var piece))
            {
                if (piece.Length == 0)
                {
                    return;
                }

                if (_text.Length + piece.Length > MostCharacters)
                {
                    throw new InvalidOperationException($"An answer has at most {MostCharacters:N0} characters.");
                }

                if (_parts is not [.., { Happened: null }])
                {
                    _parts.Add((_end, _text.Length, null));
                }

                _text.Append(piece);
                _end += piece.Length;
            }
            else
            {
                _parts.Add((_end++, _text.Length, happened));
                IsGiven |= happened is TurnEvent.Finished or TurnEvent.Failed;
            }

            Wake();
        }
    }

    public void End()
    {
        lock (_lock)
        {
            (IsOver, OverAt) = (true, Environment.TickCount64);
            Wake();
        }
    }

    /// <summary>All that happened after a cursor, then what happens, to its end. Pieces of text that came together are one.</summary>
    public async IAsyncEnumerable<RunEvent> ReadAsync(
        long cursor,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var (next, spoke, fresh) = (Math.Max(0, cursor), 0L, new List<RunEvent>());
        var news = Channel.CreateBounded<bool>(
            new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
        );
        // Asked once for all pieces, for each would have to be asked with an object of its own.
        await using var stop = cancellationToken.UnsafeRegister(
            static writer => ((ChannelWriter<bool>)writer!).TryComplete(),
            news.Writer
        );
        lock (_lock)
        {
            _readers.Add(news);
        }

        try
        {
            while (true)
            {
                var (isText, over) = Look(next);
                if (isText is null)
                {
                    if (over)
                    {
                        yield break;
                    }

                    if (!await news.Reader.WaitToReadAsync(CancellationToken.None))
                    {
                        cancellationToken.ThrowIfCancellationRequested();
                    }

                    news.Reader.TryRead(out _);
                    continue;
                }

                if (isText.Value && !over && spoke != 0 && paceClock.GetElapsedTime(spoke) is var since && since < Pace)
                {
                    await Task.Delay(Pace - since, paceClock, cancellationToken);
                }

                Take(next, fresh);
                foreach (var told in fresh)
                {
                    if (told.Happened is TurnEvent.Token)
                    {
                        spoke = paceClock.GetTimestamp();
                    }

                    next = told.Cursor;
                    yield return told;
                }

                fresh.Clear();
            }
        }
        finally
        {
            lock (_lock)
            {
                _readers.Remove(news);
            }
        }
    }

    public void Dispose() => _stop.Dispose();

    /// <summary>Whether text comes next or something else; null while nothing does.</summary>
    private (bool? IsText, bool Over) Look(long next)
    {
        lock (_lock)
        {
            return (next < _end ? _parts[PartAt(next)].Happened is null : null, IsOver);
        }
    }

    private void Take(long next, List<RunEvent> fresh)
    {
        lock (_lock)
        {
            for (var i = PartAt(next); i < _parts.Count; i++)
            {
                var (at, said, happened) = _parts[i];
                var (from, end) = ((int)Math.Max(0, next - at), i + 1 < _parts.Count ? _parts[i + 1].At : _end);
                fresh.Add(
                    new(id, end, happened ?? new TurnEvent.Token(_text.ToString(said + from, (int)(end - at) - from)))
                );
            }
        }
    }

    private int PartAt(long next)
    {
        var i = _parts.Count - 1;
        while (_parts[i].At > next)
        {
            i--;
        }

        return i;
    }

    private void Wake()
    {
        foreach (var reader in _readers)
        {
            reader.Writer.TryWrite(true);
        }
    }
}
