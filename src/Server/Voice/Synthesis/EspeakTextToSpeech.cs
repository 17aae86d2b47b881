using System.Runtime.CompilerServices;

namespace Jarvis.Server.Voice;

/// <summary>Text-to-speech with espeak-ng, which can pronounce any text but sounds robotic.</summary>
internal sealed class EspeakTextToSpeech(string voice) : ITextToSpeech
{
    private const int WordsPerMinute = 175;

    public string Name => $"espeak-ng {voice}";

    public async IAsyncEnumerable<PcmAudio> SynthesizeAsync(
        string text,
        double speed,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        yield return PcmAudio.FromWav(
            await SpeechProcess.RunAsync(
                "espeak-ng",
                ["-v", voice, "-s", $"{WordsPerMinute * speed:0}", "--stdout", "--", text],
                cancellationToken
            )
        );
    }
}
