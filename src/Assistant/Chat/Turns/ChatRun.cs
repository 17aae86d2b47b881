using System.Runtime.CompilerServices;
using System.Text;
using System.Threading.Channels;

namespace Jarvis.Assistant.Chat;

/// <summary>An event of a run, with the cursor from which to resume reading.</summary>
public sealed record RunEvent(string RunId, long Cursor, TurnEvent Happened);

/// <summary>
/// An answer in progress. It runs on the server independently of clients, which can attach at any time and read all of
/// its events.
/// </summary>
/// <remarks>
/// <c>paceClock</c> spaces out text updates. It follows real time even when the server runs on a faster demo clock.
/// </remarks>
internal sealed class ChatRun(string id, string session, string userName, TimeProvider paceClock) : IDisposable
{
    private const int MaxCharacters = 2_000_000;

    /// <summary>About one display frame. More frequent updates would not be visible.</summary>
    private static readonly TimeSpan MinTextInterval = TimeSpan.FromMilliseconds(16);

    private readonly Lock _lock = new();

    /// <summary>
    /// The events, each with its cursor and the length of the text before it. A null event stands for a span of text.
    /// </summary>
    private readonly List<(long At, int TextLength, TurnEvent? Happened)> _parts = [];
    private readonly StringBuilder _text = new();
    private readonly CancellationTokenSource _cancellation = new();

    /// <summary>The cursor advances by one for each character and for each other event.</summary>
    private long _endCursor;

    /// <summary>One wake-up signal per reader. Several events are coalesced into one signal.</summary>
    private readonly List<Channel<bool>> _readers = [];

    public string Id => id;

    public string Session => session;

    public string UserName => userName;

    /// <summary>Whether the account was deleted. A later account with its name cannot read the answer.</summary>
    public bool IsOwnerDeleted { get; set; }

    /// <summary>Whether the final event has been published. The run ends once the answer is stored.</summary>
    public bool HasFinalEvent { get; private set; }

    /// <summary>Whether the stored conversation may already contain the answer. The run is then about to end.</summary>
    public bool IsSavingAnswer { get; set; }

    /// <summary>Whether the server started this answer to continue an earlier request.</summary>
    public bool IsContinuation { get; set; }

    public bool HasEnded { get; private set; }

    /// <summary>When the run ended, as <see cref="Environment.TickCount64"/>.</summary>
    public long EndedAt { get; private set; }

    public Task Completion { get; set; } = Task.CompletedTask;

    public CancellationToken CancellationToken => _cancellation.Token;

    /// <summary>Cancels the run. Returns false if it has already ended.</summary>
    public bool Cancel()
    {
        lock (_lock)
        {
            if (HasEnded)
            {
                return false;
            }

            _ = _cancellation.CancelAsync();
            return true;
        }
    }

    /// <summary>Adds an event and notifies the readers.</summary>
    /// <exception cref="InvalidOperationException">The answer exceeds the maximum length.</exception>
    public void Publish(TurnEvent turnEvent)
    {
        lock (_lock)
        {
            if (turnEvent is TurnEvent.Token(var text))
            {
                if (text.Length == 0)
                {
                    return;
                }

                if (_text.Length + text.Length > MaxCharacters)
                {
                    throw new InvalidOperationException(
                        $"The answer exceeds the limit of {MaxCharacters:N0} characters."
                    );
                }

                if (_parts is not [.., { Happened: null }])
                {
                    _parts.Add((_endCursor, _text.Length, null));
                }

                _text.Append(text);
                _endCursor += text.Length;
            }
            else
            {
                _parts.Add((_endCursor++, _text.Length, turnEvent));
                HasFinalEvent |= turnEvent is TurnEvent.Finished or TurnEvent.Failed;
            }

            SignalReaders();
        }
    }

    public void End()
    {
        lock (_lock)
        {
            HasEnded = true;
            EndedAt = Environment.TickCount64;
            SignalReaders();
        }
    }

    /// <summary>Streams the events after a cursor until the run ends. Adjacent text tokens are merged.</summary>
    public async IAsyncEnumerable<RunEvent> ReadAsync(
        long cursor,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var next = Math.Max(0, cursor);
        var lastTextAt = 0L;
        var batch = new List<RunEvent>();
        var signal = Channel.CreateBounded<bool>(
            new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
        );
        // Register once for the whole stream. Passing the token to every wait would allocate each time.
        await using var registration = cancellationToken.UnsafeRegister(
            static writer => ((ChannelWriter<bool>)writer!).TryComplete(),
            signal.Writer
        );
        lock (_lock)
        {
            _readers.Add(signal);
        }

        try
        {
            while (true)
            {
                var (isText, hasEnded) = Peek(next);
                if (isText is null)
                {
                    if (hasEnded)
                    {
                        yield break;
                    }

                    if (!await signal.Reader.WaitToReadAsync(CancellationToken.None))
                    {
                        cancellationToken.ThrowIfCancellationRequested();
                    }

                    signal.Reader.TryRead(out _);
                    continue;
                }

                if (
                    isText.Value
                    && !hasEnded
                    && lastTextAt != 0
                    && paceClock.GetElapsedTime(lastTextAt) is var elapsed
                    && elapsed < MinTextInterval
                )
                {
                    await Task.Delay(MinTextInterval - elapsed, paceClock, cancellationToken);
                }

                ReadBatch(next, batch);
                foreach (var runEvent in batch)
                {
                    if (runEvent.Happened is TurnEvent.Token)
                    {
                        lastTextAt = paceClock.GetTimestamp();
                    }

                    next = runEvent.Cursor;
                    yield return runEvent;
                }

                batch.Clear();
            }
        }
        finally
        {
            lock (_lock)
            {
                _readers.Remove(signal);
            }
        }
    }

    public void Dispose() => _cancellation.Dispose();

    /// <summary>Returns whether the next event is text, or null if there is no next event yet.</summary>
    private (bool? IsText, bool Over) Peek(long next)
    {
        lock (_lock)
        {
            return (next < _endCursor ? _parts[FindPartIndex(next)].Happened is null : null, HasEnded);
        }
    }

    private void ReadBatch(long next, List<RunEvent> batch)
    {
        lock (_lock)
        {
            for (var i = FindPartIndex(next); i < _parts.Count; i++)
            {
                var (at, textOffset, turnEvent) = _parts[i];
                var from = (int)Math.Max(0, next - at);
                var end = i + 1 < _parts.Count ? _parts[i + 1].At : _endCursor;
                batch.Add(
                    new(
                        id,
                        end,
                        turnEvent ?? new TurnEvent.Token(_text.ToString(textOffset + from, (int)(end - at) - from))
                    )
                );
            }
        }
    }

    private int FindPartIndex(long next)
    {
        var i = _parts.Count - 1;
        while (_parts[i].At > next)
        {
            i--;
        }

        return i;
    }

    private void SignalReaders()
    {
        foreach (var reader in _readers)
        {
            reader.Writer.TryWrite(true);
        }
    }
}
