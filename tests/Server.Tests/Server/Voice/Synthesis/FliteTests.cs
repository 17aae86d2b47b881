using System.Runtime.CompilerServices;
using Jarvis.Server.Voice;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Server.Voice;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class FliteTests
{
    /// <summary>flite synthesizes this in three chunks.</summary>
    private const string Sentence = "Done: twenty four guests run. Do you want more? All three nodes are online";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(1.0, 1)]
    [InlineData(1.0, 1.25)]
    [InlineData(null, 1.25)]
    public async Task Streamed_chunks_match_the_audio_that_flite_writes_to_a_file(double? prepared, double speed)
    {
        var reference = await SynthesizeToFileAsync(speed);
        using var toSpeech = new FliteTextToSpeech("slt");
        if (prepared is { } expected)
        {
            toSpeech.Prepare(expected);
        }

        var chunks = await toSpeech.SynthesizeAsync(Sentence, speed, Stop).ToListAsync(Stop);

        Assert.InRange(chunks[0].Length.TotalSeconds, 0.02, 1);
        Assert.Equal(reference.Samples, PcmAudio.Concat(chunks).Samples);
        Assert.All(chunks, p => Assert.Equal(reference.Rate, p.Rate));
    }

    [Fact]
    public async Task Synthesis_without_audio_throws()
    {
        using var toSpeech = new FliteTextToSpeech("nobody");
        toSpeech.Prepare(1);
        await Assert.ThrowsAsync<InvalidDataException>(() => toSpeech.SynthesizeAsync("", 1, Stop).ConcatAsync());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task When_an_engine_fails_mid_sentence_the_next_repeats_it_and_takes_over(bool hangs)
    {
        using var toSpeech = new FliteTextToSpeech("slt");
        var (time, reference) = (new FakeTimeProvider(), await SynthesizeToFileAsync(1));
        var synthesizer = new FailoverSpeechSynthesizer([new FailingEngine(hangs, time), toSpeech], time);

        Assert.Equal(
            [.. FailingEngine.Chunk, .. reference.Samples],
            (await synthesizer.Synthesize(Sentence, Stop).ToListAsync(Stop)).SelectMany(p => p.Samples)
        );
        Assert.Equal(
            reference.Samples,
            (await synthesizer.Synthesize(Sentence, Stop).ToListAsync(Stop)).SelectMany(p => p.Samples)
        );
    }

    [Theory]
    [InlineData(8_000, PcmAudio.OutputRate)]
    [InlineData(16_000, PcmAudio.OutputRate)]
    [InlineData(22_050, PcmAudio.MicrophoneRate)]
    [InlineData(48_000, PcmAudio.MicrophoneRate)]
    public void Resampling_in_chunks_matches_resampling_at_once(int from, int to)
    {
        var random = new Random(1);
        var pcmAudio = new PcmAudio(
            [.. Enumerable.Range(0, 10_007).Select(_ => (short)random.Next(-9_000, 9_000))],
            from
        );
        var resampler = new Resampler(from, to);
        List<short> output = [];
        for (var offset = 0; offset < pcmAudio.Samples.Length; )
        {
            var next = Math.Min(pcmAudio.Samples.Length, offset + random.Next(0, 900));
            output.AddRange(resampler.Process(pcmAudio.Samples.AsSpan(offset..next), isLast: false));
            offset = next;
        }

        output.AddRange(resampler.Process([], isLast: true));

        Assert.Equal((int)(10_007L * to / from), output.Count);
        Assert.Equal(pcmAudio.Resample(to).Samples, output);
    }

    private static async Task<PcmAudio> SynthesizeToFileAsync(double speed)
    {
        using var folder = new TestFolder();
        var (text, sound) = (folder.File("text"), folder.File("sound.wav"));
        await File.WriteAllTextAsync(text, Sentence, Stop);
        await SpeechProcess.RunAsync(
            "flite",
            [
                "-voice",
                "slt",
                "--setf",
                FormattableString.Invariant($"duration_stretch={1 / speed:0.###}"),
                "-f",
                text,
                "-o",
                sound,
            ],
            Stop
        );
        return PcmAudio.FromWav(await File.ReadAllBytesAsync(sound, Stop));
    }

    private sealed class FailingEngine(bool hangs, FakeTimeProvider time) : ITextToSpeech
    {
        public static short[] Chunk { get; } = [1, 2, 3];

        public string Name => "breaks";

        public async IAsyncEnumerable<PcmAudio> SynthesizeAsync(
            string text,
            double speed,
            [EnumeratorCancellation] CancellationToken cancellationToken
        )
        {
            yield return new(Chunk, PcmAudio.MicrophoneRate);
            // The clock runs only while this engine hangs, so the next engine never times out.
            while (hangs)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(10), TimeProvider.System, cancellationToken);
                time.Advance(TimeSpan.FromSeconds(5));
            }

            throw new InvalidDataException("It broke.");
        }
    }
}
