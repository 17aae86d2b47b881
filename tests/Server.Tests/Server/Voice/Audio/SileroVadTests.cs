using System.Runtime.InteropServices;
using Jarvis.Platform.Core;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Server.Voice;

public sealed class SileroVadTests
{
    private static readonly Lazy<SileroModel> Model = new(() => SileroModel.Load(SpeechClips.ModelFolder));

    [Fact]
    public void Probabilities_match_the_reference_values()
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
        var sileroVad = new SileroVad(Model.Value);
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

    [Fact]
    public void Telemetry_is_disabled_in_the_environment_that_native_code_reads()
    {
        OnnxEnvironment.Initialize();

        Assert.Equal("1", Marshal.PtrToStringUTF8(getenv("ORT_DISABLE_TELEMETRY\0"u8.ToArray())));
    }

    [Fact]
    public void A_stream_that_outlives_the_model_fails_with_an_exception()
    {
        var model = SileroModel.Load(SpeechClips.ModelFolder);
        var sileroVad = new SileroVad(model);

        model.Dispose();

        Assert.Throws<ObjectDisposedException>(() => sileroVad.GetSpeechProbability(new short[SileroVad.FrameSamples]));
    }

    [DllImport("libc", ExactSpelling = true)]
    private static extern nint getenv(byte[] name);
}
