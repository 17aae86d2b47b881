using Jarvis.Server.Voice.Audio;

namespace Jarvis.Server.Tests.Voice.Audio;

public sealed class SileroVadTests
{
    private static readonly Lazy<SileroWeights> Weights = new(() =>
        SileroWeights.Load(Path.Combine(SpeechClips.ModelFolder, "silero_vad_v5.onnx"))
    );

    [Fact]
    public void Probabilities_match_those_of_ONNX_Runtime()
    {
        float[] expected =
        [
            0.55816f,
            0.53022f,
            0.45450f,
            0.59731f,
            0.84008f,
            0.83444f,
            0.53712f,
            0.70181f,
            0.84673f,
            0.85273f,
            0.83608f,
            0.90323f,
        ];
        var sileroVad = new SileroVad(Weights.Value);
        var hum = Enumerable
            .Range(0, expected.Length * SileroVad.FrameSamples)
            .Select(i => i / 16_000.0)
            .Select(t =>
                (short)(
                    9_000
                    * (
                        t * 120 % 1
                        - 0.5
                        + 0.4 * Math.Sin(2 * Math.PI * 700 * t)
                        + 0.2 * Math.Sin(2 * Math.PI * 1_200 * t)
                    )
                    * (0.5 + 0.5 * Math.Sin(2 * Math.PI * 4 * t))
                )
            )
            .ToArray();

        var probabilities = hum.Chunk(SileroVad.FrameSamples).Select(f => sileroVad.GetSpeechProbability(f)).ToList();

        Assert.All(expected.Zip(probabilities), pair => Assert.Equal(pair.First, pair.Second, 0.001f));
    }
}
