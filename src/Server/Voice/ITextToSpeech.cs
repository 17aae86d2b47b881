using System.Runtime.CompilerServices;

namespace Jarvis.Server.Voice;

/// <summary>One that speaks.</summary>
internal interface ITextToSpeech
{
    /// <summary>What people know it as; no two that sound different have the same.</summary>
    string Name { get; }

    /// <summary>The sound of a sentence, in parts as they are made.</summary>
    /// <param name="text">The sentence.</param>
    /// <param name="speed">1 for the usual one; not everybody can speak at another.</param>
    /// <param name="cancellationToken">Ends it early.</param>
    /// <exception cref="MissingException">It is not installed.</exception>
    /// <exception cref="HttpRequestException">It cannot be reached, or refuses.</exception>
    /// <exception cref="InvalidDataException">It gave something else than sound.</exception>
    IAsyncEnumerable<Sound> SayAsync(string text, double speed, CancellationToken cancellationToken);

    /// <summary>Something is soon to be said, at this speed.</summary>
    void Prepare(double speed) { }
}

/// <summary>Speaks by espeak-ng, which knows how to say anything and sounds like it.</summary>
internal sealed class Espeak(string voice) : ITextToSpeech
{
    private const int WordsAMinute = 175;

    public string Name => $"espeak-ng {voice}";

    public async IAsyncEnumerable<Sound> SayAsync(
        string text,
        double speed,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        yield return Sound.Read(
            await Programs.RunAsync(
                "espeak-ng",
                ["-v", voice, "-s", $"{WordsAMinute * speed:0}", "--stdout", "--", text],
                cancellationToken
            )
        );
    }
}
