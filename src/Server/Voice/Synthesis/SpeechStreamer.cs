using System.Runtime.InteropServices;
using System.Threading.Channels;

namespace Jarvis.Server.Voice;

/// <summary>
/// Streams an answer as audio while it is still being generated. Sentences are sent in order, and the next two are
/// synthesized in advance.
/// </summary>
internal sealed class SpeechStreamer(
    FailoverSpeechSynthesizer synthesizer,
    AudioFormat format,
    string runId,
    Func<VoiceEvent, ValueTask> send
)
{
    private const int PrefetchSentences = 2;

    /// <summary>The duration of the audio sent so far.</summary>
    public TimeSpan SpokenDuration { get; private set; }

    /// <exception cref="VoiceUnavailableException">No text-to-speech engine works.</exception>
    public async Task SpeakAsync(IAsyncEnumerable<string> sentences, CancellationToken cancellationToken)
    {
        var queue = Channel.CreateBounded<IAsyncEnumerable<PcmAudio>>(PrefetchSentences);
        _ = SynthesizeAheadAsync();
        using var opusEncoder = format is AudioFormat.Opus ? OpusEncoder.Create() : null;
        var sentence = 0;
        await foreach (var chunks in queue.Reader.ReadAllAsync(cancellationToken))
        {
            await SendAsync(chunks, sentence++, opusEncoder);
        }

        await send(new VoiceEvent.SpeechEnd(runId));

        async Task SynthesizeAheadAsync()
        {
            try
            {
                await foreach (var text in sentences.WithCancellation(cancellationToken))
                {
                    await queue.Writer.WriteAsync(synthesizer.Synthesize(text, cancellationToken), cancellationToken);
                }

                queue.Writer.TryComplete();
            }
            catch (Exception e)
            {
                queue.Writer.TryComplete(e);
            }
        }
    }

    private async Task SendAsync(IAsyncEnumerable<PcmAudio> chunks, int sentence, OpusEncoder? opusEncoder)
    {
        var packet = 0;
        var pending = (short[])[];
        var rate = 0;
        Resampler? resampler = null;
        await foreach (var chunk in chunks)
        {
            // The sample rate can change if another engine takes over.
            if (resampler is null || chunk.Rate != rate)
            {
                if (resampler is not null)
                {
                    await SendFramesAsync(resampler.Process([], isLast: true));
                }

                rate = chunk.Rate;
                resampler = new(chunk.Rate, PcmAudio.OutputRate);
            }

            await SendFramesAsync(resampler.Process(chunk.Samples, isLast: false));
            SpokenDuration += chunk.Length;
        }

        // Pad the last packet with silence.
        if (resampler is not null)
        {
            await SendFramesAsync([.. resampler.Process([], isLast: true), .. new short[OpusEncoder.FrameSamples - 1]]);
        }

        async Task SendFramesAsync(short[] samples)
        {
            pending = [.. pending, .. samples];
            var offset = 0;
            for (; offset + OpusEncoder.FrameSamples <= pending.Length; offset += OpusEncoder.FrameSamples)
            {
                var frame = pending[offset..(offset + OpusEncoder.FrameSamples)];
                await send(
                    new VoiceEvent.Speech(
                        runId,
                        sentence,
                        packet++,
                        opusEncoder?.Encode(frame) ?? MemoryMarshal.AsBytes(frame.AsSpan()).ToArray()
                    )
                );
            }

            pending = pending[offset..];
        }
    }
}
