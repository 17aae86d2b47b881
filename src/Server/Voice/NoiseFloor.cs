using System.Numerics.Tensors;

namespace Jarvis.Server.Voice;

/// <summary>Puts a faint noise under a voice, as every room has it: the acoustic model knows nothing else, and takes what is silent between the sounds
/// of a clean voice for another sound.</summary>
internal sealed class NoiseFloor
{
    /// <summary>How loud, beside the loudest that was heard so far.</summary>
    private const float Share = 0.02f;
    private const int Frame = Sound.Microphone / 50;
    private static readonly float[] Noise = Made();
    private float _loudest;
    private int _at;

    /// <summary>The same is heard once more, or with <paramref name="other"/> another voice.</summary>
    public void Begin(bool other)
    {
        _at = 0;
        if (other)
        {
            _loudest = 0;
        }
    }

    public short[] Under(short[] samples)
    {
        var made = new short[samples.Length];
        var frame = new float[Frame];
        for (var start = 0; start < samples.Length; start += Frame)
        {
            var heard = frame.AsSpan(0, Math.Min(Frame, samples.Length - start));
            for (var i = 0; i < heard.Length; i++)
            {
                heard[i] = samples[start + i];
            }

            _loudest = Math.Max(_loudest, TensorPrimitives.Norm<float>(heard) / MathF.Sqrt(heard.Length));
            for (var i = 0; i < heard.Length; i++)
            {
                made[start + i] = (short)
                    Math.Clamp(
                        heard[i] + Share * _loudest * Noise[_at++ % Noise.Length],
                        short.MinValue,
                        short.MaxValue
                    );
            }
        }

        return made;
    }

    /// <summary>Always the same, so that the same is always understood alike.</summary>
    private static float[] Made()
    {
        var random = new Random(1);
        return [.. Enumerable.Range(0, Sound.Microphone).Select(_ => 2 * random.NextSingle() - 1)];
    }
}
