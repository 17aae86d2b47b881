using System.Numerics;
using System.Numerics.Tensors;

namespace Jarvis.Server.Voice;

/// <summary>Gives sound another number of samples a second, part by part. What so few cannot carry is filtered out; it would come back as noise.</summary>
internal sealed class Resampler
{
    /// <summary>Of the filter to each side: more hear higher sounds, and cost more.</summary>
    private const int ZeroCrossings = 16;
    private readonly int _up;
    private readonly int _down;
    private readonly int _half;
    private readonly float[][] _kernels;

    /// <summary>What samples to come are made from, too; before the first is a silence.</summary>
    private float[] _left;
    private long _leftFrom;
    private long _taken;
    private long _made;

    public Resampler(int from, int to)
    {
        var common = (int)BigInteger.GreatestCommonDivisor(to, from);
        (_up, _down) = (to / common, from / common);
        var cutoff = 0.95 * Math.Min(1, (double)to / from);
        _half = (int)(ZeroCrossings / cutoff);
        _kernels = [.. Enumerable.Range(0, _up).Select(phase => Kernel(_half, cutoff, (double)phase / _up))];
        _left = new float[_half];
    }

    /// <param name="samples">The next part.</param>
    /// <param name="last">Whether no more come.</param>
    public short[] Next(ReadOnlySpan<short> samples, bool last)
    {
        if (_up == _down)
        {
            return samples.ToArray();
        }

        var heard = new float[_left.Length + samples.Length + (last ? _half : 0)];
        _left.CopyTo(heard, 0);
        for (var i = 0; i < samples.Length; i++)
        {
            heard[_left.Length + i] = samples[i];
        }

        _taken += samples.Length;
        // Those whose whole surroundings were heard.
        var all = last ? _taken * _up / _down : Math.Max(_made, (_taken - _half) * _up / _down);
        var made = new short[all - _made];
        for (var i = 0; i < made.Length; i++)
        {
            var (before, phase) = Math.DivRem((_made + i) * _down, _up);
            made[i] = (short)
                Math.Clamp(
                    MathF.Round(
                        TensorPrimitives.Dot(_kernels[phase], heard.AsSpan((int)(before + 1 - _leftFrom), 2 * _half))
                    ),
                    short.MinValue,
                    short.MaxValue
                );
        }

        _made = all;
        var from = Math.Min(_made * _down / _up, _leftFrom + heard.Length);
        (_left, _leftFrom) = (heard[(int)(from - _leftFrom)..], from);
        return made;
    }

    /// <summary>A sinc under a Hann window: what each sample from <paramref name="half"/> before to as many after gives to an instant between two.</summary>
    private static float[] Kernel(int half, double cutoff, double instant)
    {
        var kernel = new float[2 * half];
        for (var i = 0; i < kernel.Length; i++)
        {
            var away = i - half + 1 - instant;
            kernel[i] = (float)(
                (away == 0 ? 1 : Math.Sin(Math.PI * cutoff * away) / (Math.PI * cutoff * away))
                * (0.5 + 0.5 * Math.Cos(Math.PI * away / half))
            );
        }

        TensorPrimitives.Divide(kernel, TensorPrimitives.Sum<float>(kernel), kernel);
        return kernel;
    }
}
