using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Voice;

/// <summary>What people say to the simulated cluster of three nodes, and who says it.</summary>
internal static class SpokenCommands
{
    /// <summary>Those of flite and, called by their language, of espeak-ng.</summary>
    public static IReadOnlyList<string> Voices { get; } = ["slt", "en-us", "rms", "en-gb", "kal16", "awb"];

    /// <summary>What is said, what is to be heard, and the tools that are to be called; nothing is to be heard of what is meant for others.</summary>
    public static IReadOnlyList<(string Said, string Heard, string Tools)> All { get; } = Read();

    /// <summary>As a microphone hears it, with a silence of so many samples before and after.</summary>
    public static async Task<short[]> SayAsync(
        string text,
        string voice,
        int silence,
        CancellationToken cancellationToken
    )
    {
        ITextToSpeech engine = voice.Contains('-', StringComparison.Ordinal) ? new Espeak(voice) : new Flite(voice);
        var said = (await engine.SayAsync(text, 1, cancellationToken).WholeAsync()).At(Sound.Microphone).Samples;
        return [.. new short[silence], .. said, .. new short[silence]];
    }

    public static async Task<Sound> WholeAsync(this IAsyncEnumerable<Sound> parts) =>
        Sound.Of(await parts.ToListAsync());

    /// <summary>With a fan beside the microphone, 20 dB below the voice.</summary>
    public static short[] Noisy(short[] clip)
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

    /// <summary>How many words were left out, added or taken for others.</summary>
    public static int Errors(string said, string heard)
    {
        var (words, others) = (said.Split(' '), heard.Split(' '));
        var row = Enumerable.Range(0, others.Length + 1).ToArray();
        foreach (var word in words)
        {
            var (before, first) = (row.ToArray(), row[0] + 1);
            row[0] = first;
            for (var i = 1; i < row.Length; i++)
            {
                row[i] = Math.Min(Math.Min(before[i], row[i - 1]) + 1, before[i - 1] + (word == others[i - 1] ? 0 : 1));
            }
        }

        return row[^1];
    }

    private static IReadOnlyList<(string Said, string Heard, string Tools)> Read()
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
