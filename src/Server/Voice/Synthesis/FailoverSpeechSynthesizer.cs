using System.Threading.Channels;

namespace Jarvis.Server.Voice;

/// <summary>
/// Synthesizes one answer. The engine that starts it is used for the rest; if an engine fails or is slow, the next
/// takes over.
/// </summary>
internal sealed class FailoverSpeechSynthesizer(
    IReadOnlyList<ITextToSpeech> engines,
    TimeProvider time,
    double speed = 1
)
{
    /// <summary>How long an engine may take before the next one is started in parallel.</summary>
    [Limit("Time for a speech server to answer before a local engine takes over")]
    public static readonly TimeSpan HedgeDelay = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan EngineTimeout = TimeSpan.FromSeconds(20);
    private int _preferredEngine;

    /// <summary>
    /// Starts synthesis immediately, before the result is read. Reading throws <see cref="VoiceUnavailableException"/> if no
    /// engine works.
    /// </summary>
    public IAsyncEnumerable<PcmAudio> Synthesize(string text, CancellationToken cancellationToken)
    {
        var chunks = Channel.CreateUnbounded<PcmAudio>();
        _ = SynthesizeIntoAsync(text, chunks.Writer, cancellationToken);
        return chunks.Reader.ReadAllAsync(cancellationToken);
    }

    private async Task SynthesizeIntoAsync(
        string text,
        ChannelWriter<PcmAudio> chunks,
        CancellationToken cancellationToken
    )
    {
        try
        {
            while (!await TrySynthesizeAsync(text, chunks, cancellationToken))
            {
                continue;
            }

            chunks.TryComplete();
        }
        catch (Exception e)
        {
            chunks.TryComplete(e);
        }
    }

    /// <summary>
    /// Returns false if the engine failed mid-sentence. The next engine then repeats the whole sentence, because half a
    /// sentence may mean something else.
    /// </summary>
    private async Task<bool> TrySynthesizeAsync(
        string text,
        ChannelWriter<PcmAudio> chunks,
        CancellationToken cancellationToken
    )
    {
        await using var attempt = await RaceEnginesAsync(text, cancellationToken);
        try
        {
            do
            {
                await chunks.WriteAsync(attempt.Current, cancellationToken);
            } while (await attempt.MoveNextAsync().WaitAsync(EngineTimeout, time, cancellationToken));
            return true;
        }
        catch (Exception) when (attempt.EngineIndex + 1 < engines.Count && !cancellationToken.IsCancellationRequested)
        {
            _preferredEngine = attempt.EngineIndex + 1;
            return false;
        }
    }

    /// <summary>Returns the first engine that produces audio.</summary>
    private async Task<SynthesisAttempt> RaceEnginesAsync(string text, CancellationToken cancellationToken)
    {
        using var delayCancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        List<SynthesisAttempt> running = [];
        List<string> errors = [];
        try
        {
            for (var next = _preferredEngine; next < engines.Count || running.Count > 0; )
            {
                var isLast = next >= engines.Count - 1;
                if (next < engines.Count)
                {
                    running.Add(new(next, engines[next++], text, speed, cancellationToken));
                }

                var timeout = Task.Delay(isLast ? EngineTimeout : HedgeDelay, time, delayCancellation.Token);
                while (
                    running.Count > 0
                    && await Task.WhenAny([.. running.Select(a => a.FirstChunk), timeout]) is var done
                    && done != timeout
                )
                {
                    var candidate = running.Find(a => a.FirstChunk == done)!;
                    running.Remove(candidate);
                    if (candidate.FirstChunk is { IsCompletedSuccessfully: true, Result: true })
                    {
                        _preferredEngine = candidate.EngineIndex;
                        return candidate;
                    }

                    errors.Add(
                        candidate.FirstChunk.Exception?.InnerException?.Message
                            ?? $"{engines[candidate.EngineIndex].Name} produced no audio."
                    );
                    await candidate.DisposeAsync();
                }

                cancellationToken.ThrowIfCancellationRequested();
                if (isLast && running.Count > 0)
                {
                    break;
                }
            }
        }
        finally
        {
            await delayCancellation.CancelAsync();
            foreach (var candidate in running)
            {
                _ = candidate.DisposeAsync().AsTask();
            }
        }

        throw new VoiceUnavailableException(
            errors.Count > 0 ? string.Join(' ', errors) : "No text-to-speech engine responded."
        );
    }

    /// <summary>One engine's attempt at a sentence.</summary>
    private sealed class SynthesisAttempt : IAsyncDisposable
    {
        private readonly CancellationTokenSource _cancellation;
        private readonly IAsyncEnumerator<PcmAudio> _chunks;
        private Task<bool> _next;

        public SynthesisAttempt(
            int engineIndex,
            ITextToSpeech engine,
            string text,
            double speed,
            CancellationToken cancellationToken
        )
        {
            _cancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            _chunks = engine.SynthesizeAsync(text, speed, _cancellation.Token).GetAsyncEnumerator(_cancellation.Token);
            EngineIndex = engineIndex;
            FirstChunk = _next = _chunks.MoveNextAsync().AsTask();
        }

        public int EngineIndex { get; }

        /// <summary>Completes with true when the first chunk is available.</summary>
        public Task<bool> FirstChunk { get; }

        public PcmAudio Current => _chunks.Current;

        public Task<bool> MoveNextAsync() => _next = _chunks.MoveNextAsync().AsTask();

        public async ValueTask DisposeAsync()
        {
            await _cancellation.CancelAsync();
            // An async enumerator cannot be disposed while a call is pending.
            await ((Task)_next).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await _chunks.DisposeAsync();
            _cancellation.Dispose();
        }
    }
}
