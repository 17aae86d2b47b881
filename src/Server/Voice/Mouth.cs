using System.Threading.Channels;

namespace Jarvis.Server.Voice;

/// <summary>Speaks one answer. Who begins it goes on; when one fails or is late, the next takes over.</summary>
internal sealed class Mouth(IReadOnlyList<ITextToSpeech> engines, TimeProvider time, double speed = 1)
{
    /// <summary>How long one may take before the next is asked, too.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(20);
    private int _first;

    /// <summary>Begins at once, whether somebody listens yet or not. Whoever does gets a <see cref="MissingException"/> when nobody can speak.</summary>
    public IAsyncEnumerable<Sound> Say(string text, CancellationToken cancellationToken)
    {
        var parts = Channel.CreateUnbounded<Sound>();
        _ = SayAsync(text, parts.Writer, cancellationToken);
        return parts.Reader.ReadAllAsync(cancellationToken);
    }

    private async Task SayAsync(string text, ChannelWriter<Sound> parts, CancellationToken cancellationToken)
    {
        try
        {
            while (!await SaidAsync(text, parts, cancellationToken))
            {
                continue;
            }

            parts.TryComplete();
        }
        catch (Exception e)
        {
            parts.TryComplete(e);
        }
    }

    /// <summary>False when whoever began fell silent in the middle: the next says it from its beginning, for half a sentence may mean something else.</summary>
    private async Task<bool> SaidAsync(string text, ChannelWriter<Sound> parts, CancellationToken cancellationToken)
    {
        await using var speaker = await FirstAsync(text, cancellationToken);
        try
        {
            do
            {
                await parts.WriteAsync(speaker.Part, cancellationToken);
            } while (await speaker.GoOnAsync().WaitAsync(Longest, time, cancellationToken));
            return true;
        }
        catch (Exception) when (speaker.Engine + 1 < engines.Count && !cancellationToken.IsCancellationRequested)
        {
            _first = speaker.Engine + 1;
            return false;
        }
    }

    /// <summary>Who begins to speak first.</summary>
    private async Task<Speaker> FirstAsync(string text, CancellationToken cancellationToken)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        List<Speaker> asked = [];
        List<string> why = [];
        try
        {
            for (var next = _first; next < engines.Count || asked.Count > 0; )
            {
                var last = next >= engines.Count - 1;
                if (next < engines.Count)
                {
                    asked.Add(new(next, engines[next++], text, speed, cancellationToken));
                }

                var late = Task.Delay(last ? Longest : Patience, time, enough.Token);
                while (
                    asked.Count > 0
                    && await Task.WhenAny([.. asked.Select(a => a.Begun), late]) is var done
                    && done != late
                )
                {
                    var one = asked.Find(a => a.Begun == done)!;
                    asked.Remove(one);
                    if (one.Begun is { IsCompletedSuccessfully: true, Result: true })
                    {
                        _first = one.Engine;
                        return one;
                    }

                    why.Add(one.Begun.Exception?.InnerException?.Message ?? $"{engines[one.Engine].Name} gave up.");
                    await one.DisposeAsync();
                }

                cancellationToken.ThrowIfCancellationRequested();
                if (last && asked.Count > 0)
                {
                    break;
                }
            }
        }
        finally
        {
            await enough.CancelAsync();
            foreach (var one in asked)
            {
                _ = one.DisposeAsync().AsTask();
            }
        }

        throw new MissingException(why.Count > 0 ? string.Join(' ', why) : "Those who speak do not answer.");
    }

    /// <summary>One who was asked to say something.</summary>
    private sealed class Speaker : IAsyncDisposable
    {
        private readonly CancellationTokenSource _enough;
        private readonly IAsyncEnumerator<Sound> _parts;
        private Task<bool> _next;

        public Speaker(int engine, ITextToSpeech by, string text, double speed, CancellationToken cancellationToken)
        {
            _enough = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            _parts = by.SayAsync(text, speed, _enough.Token).GetAsyncEnumerator(_enough.Token);
            (Engine, Begun) = (engine, _next = _parts.MoveNextAsync().AsTask());
        }

        public int Engine { get; }

        /// <summary>Whether there is a first part.</summary>
        public Task<bool> Begun { get; }

        public Sound Part => _parts.Current;

        public Task<bool> GoOnAsync() => _next = _parts.MoveNextAsync().AsTask();

        public async ValueTask DisposeAsync()
        {
            await _enough.CancelAsync();
            // It cannot be disposed while it works.
            await ((Task)_next).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await _parts.DisposeAsync();
            _enough.Dispose();
        }
    }
}
