using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Server.Voice;

/// <summary>Spoken commands for the simulated three-node cluster, and the voices that say them.</summary>
internal static class SpokenCommands
{
    /// <summary>The flite voices and, named by language, the espeak-ng voices.</summary>
    public static IReadOnlyList<string> Voices { get; } = ["slt", "en-us", "rms", "en-gb", "kal16", "awb"];

    /// <summary>
    /// The spoken text, the expected transcript and the expected tool calls. The transcript is empty for speech that is
    /// not a command.
    /// </summary>
    public static IReadOnlyList<(string Output, string Heard, string Tools)> All { get; } = Read();

    /// <summary>
    /// Returns microphone audio of the text, with the given number of silent samples before and after.
    /// </summary>
    public static async Task<short[]> SynthesizeAsync(
        string text,
        string voice,
        int silence,
        CancellationToken cancellationToken
    )
    {
        ITextToSpeech engine = voice.Contains('-', StringComparison.Ordinal)
            ? new EspeakTextToSpeech(voice)
            : new FliteTextToSpeech(voice);
        var samples = (await engine.SynthesizeAsync(text, 1, cancellationToken).ConcatAsync())
            .Resample(PcmAudio.MicrophoneRate)
            .Samples;
        return [.. new short[silence], .. samples, .. new short[silence]];
    }

    public static async Task<PcmAudio> ConcatAsync(this IAsyncEnumerable<PcmAudio> chunks) =>
        PcmAudio.Concat(await chunks.ToListAsync());

    /// <summary>Adds fan noise 20 dB below the voice.</summary>
    public static short[] AddNoise(short[] clip)
    {
        var random = new Random(7);
        var strength = 0.1 * Math.Sqrt(clip.Where(s => Math.Abs((int)s) > 200).Average(s => (double)s * s));
        var noise = 0.0;
        return
        [
            .. clip.Select(s =>
                (short)
                    Math.Clamp(
                        s + strength * (noise = 0.7 * noise + 1.24 * (2 * random.NextDouble() - 1)),
                        short.MinValue,
                        short.MaxValue
                    )
            ),
        ];
    }

    /// <summary>Returns the number of deleted, inserted and substituted words.</summary>
    public static int CountWordErrors(string expected, string actual)
    {
        var (words, actualWords) = (expected.Split(' '), actual.Split(' '));
        var row = Enumerable.Range(0, actualWords.Length + 1).ToArray();
        foreach (var word in words)
        {
            var (before, first) = (row.ToArray(), row[0] + 1);
            row[0] = first;
            for (var i = 1; i < row.Length; i++)
            {
                row[i] = Math.Min(
                    Math.Min(before[i], row[i - 1]) + 1,
                    before[i - 1] + (word == actualWords[i - 1] ? 0 : 1)
                );
            }
        }

        return row[^1];
    }

    private static IReadOnlyList<(string Output, string Heard, string Tools)> Read()
    {
        using var stream = typeof(SpokenCommands).Assembly.GetManifestResourceStream(
            "Jarvis.Server.Tests.Voice.commands.tsv"
        )!;
        using var reader = new StreamReader(stream);
        return
        [
            .. reader
                .ReadToEnd()
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(l => l.Split('\t'))
                .Select(l => (l[0], l[1], l[2])),
        ];
    }
}
