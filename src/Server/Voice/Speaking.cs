using System.Runtime.InteropServices;
using System.Threading.Channels;

namespace Jarvis.Server.Voice;

/// <summary>Speaks an answer while it is still being given: its sentences in order, the next two made ahead.</summary>
internal sealed class Speaking(Mouth mouth, AudioFormat format, string run, Func<VoiceNews, ValueTask> tell)
{
    private const int Ahead = 2;

    /// <summary>How much was said.</summary>
    public TimeSpan Said { get; private set; }

    /// <exception cref="MissingException">Nobody can speak, and why.</exception>
    public async Task SayAsync(IAsyncEnumerable<string> sentences, CancellationToken cancellationToken)
    {
        var sounds = Channel.CreateBounded<IAsyncEnumerable<Sound>>(Ahead);
        _ = MakeAsync();
        using var opus = format is AudioFormat.Opus ? Opus.Open() : null;
        var sentence = 0;
        await foreach (var parts in sounds.Reader.ReadAllAsync(cancellationToken))
        {
            await SendAsync(parts, sentence++, opus);
        }

        await tell(new VoiceNews.SpeechEnd(run));

        async Task MakeAsync()
        {
            try
            {
                await foreach (var one in sentences.WithCancellation(cancellationToken))
                {
                    await sounds.Writer.WriteAsync(mouth.Say(one, cancellationToken), cancellationToken);
                }

                sounds.Writer.TryComplete();
            }
            catch (Exception e)
            {
                sounds.Writer.TryComplete(e);
            }
        }
    }

    private async Task SendAsync(IAsyncEnumerable<Sound> parts, int sentence, Opus? opus)
    {
        var (packet, left, rate, resampler) = (0, (short[])[], 0, (Resampler?)null);
        await foreach (var part in parts)
        {
            // Somebody else may go on with it.
            if (resampler is null || part.Rate != rate)
            {
                if (resampler is not null)
                {
                    await PackAsync(resampler.Next([], last: true));
                }

                (rate, resampler) = (part.Rate, new(part.Rate, Sound.Speech));
            }

            await PackAsync(resampler.Next(part.Samples, last: false));
            Said += part.Length;
        }

        // The last packet is filled up with silence.
        if (resampler is not null)
        {
            await PackAsync([.. resampler.Next([], last: true), .. new short[Opus.Frame - 1]]);
        }

        async Task PackAsync(short[] more)
        {
            left = [.. left, .. more];
            var at = 0;
            for (; at + Opus.Frame <= left.Length; at += Opus.Frame)
            {
                var frame = left[at..(at + Opus.Frame)];
                await tell(
                    new VoiceNews.Speech(
                        run,
                        sentence,
                        packet++,
                        opus?.Pack(frame) ?? MemoryMarshal.AsBytes(frame.AsSpan()).ToArray()
                    )
                );
            }

            left = left[at..];
        }
    }
}
