using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Voice;

public sealed class SileroTests
{
    private static readonly Lazy<SileroWeights> Weights = new(() =>
        SileroWeights.Read(Path.Combine(Clips.Models, "silero_vad_v5.onnx"))
    );

    [Fact]
    public void It_judges_as_the_model_does_in_ONNX_Runtime()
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
        var silero = new Silero(Weights.Value);
        var hum = Enumerable
            .Range(0, expected.Length * Silero.Frame)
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

        var judged = hum.Chunk(Silero.Frame).Select(f => silero.Judge(f)).ToList();

        Assert.All(expected.Zip(judged), pair => Assert.Equal(pair.First, pair.Second, 0.001f));
    }
}
