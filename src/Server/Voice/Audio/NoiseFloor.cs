using System.Numerics.Tensors;

namespace Jarvis.Server.Voice;

/// <summary>
/// Adds faint background noise to speech. The acoustic model was trained on noisy audio and mistakes the digital
/// silence in a clean recording for other sounds.
/// </summary>
internal sealed class NoiseFloor
{
    private const int FrameSamples = PcmAudio.MicrophoneRate / 50;
    private static readonly float[] Noise = CreateNoise();
    private float _peakLevel;
    private int _noiseIndex;

    /// <summary>
    /// Rewinds to decode the same audio again or, if <paramref name="newUtterance"/> is true, to start a new utterance.
    /// </summary>
    public void Reset(bool newUtterance)
    {
        _noiseIndex = 0;
        if (newUtterance)
        {
            _peakLevel = 0;
        }
    }

    /// <param name="samples">The next samples of the utterance.</param>
    /// <param name="relativeLevel">The noise level relative to the loudest frame so far.</param>
    public short[] Apply(short[] samples, float relativeLevel)
    {
        var output = new short[samples.Length];
        var frame = new float[FrameSamples];
        for (var start = 0; start < samples.Length; start += FrameSamples)
        {
            var input = frame.AsSpan(0, Math.Min(FrameSamples, samples.Length - start));
            for (var i = 0; i < input.Length; i++)
            {
                input[i] = samples[start + i];
            }

            _peakLevel = Math.Max(_peakLevel, TensorPrimitives.Norm<float>(input) / MathF.Sqrt(input.Length));
            for (var i = 0; i < input.Length; i++)
            {
                output[start + i] = (short)
                    Math.Clamp(
                        input[i] + relativeLevel * _peakLevel * Noise[_noiseIndex++ % Noise.Length],
                        short.MinValue,
                        short.MaxValue
                    );
            }
        }

        return output;
    }

    /// <summary>Uses a fixed seed, so that recognition is deterministic.</summary>
    private static float[] CreateNoise()
    {
        var random = new Random(1);
        return [.. Enumerable.Range(0, PcmAudio.MicrophoneRate).Select(_ => 2 * random.NextSingle() - 1)];
    }
}
