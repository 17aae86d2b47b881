using System.Numerics;
using System.Numerics.Tensors;

namespace Jarvis.Server.Voice;

/// <summary>Streaming sample-rate converter with an anti-aliasing filter.</summary>
internal sealed class Resampler
{
    /// <summary>
    /// Zero crossings on each side of the filter. More preserve higher frequencies but cost more CPU.
    /// </summary>
    private const int ZeroCrossings = 16;
    private readonly int _up;
    private readonly int _down;
    private readonly int _halfWidth;
    private readonly float[][] _kernels;

    /// <summary>Input that later output still depends on. It starts as silence.</summary>
    private float[] _history;
    private long _historyStart;
    private long _inputCount;
    private long _outputCount;

    public Resampler(int from, int to)
    {
        var divisor = (int)BigInteger.GreatestCommonDivisor(to, from);
        _up = to / divisor;
        _down = from / divisor;
        var cutoff = 0.95 * Math.Min(1, (double)to / from);
        _halfWidth = (int)(ZeroCrossings / cutoff);
        _kernels = [.. Enumerable.Range(0, _up).Select(phase => CreateKernel(_halfWidth, cutoff, (double)phase / _up))];
        _history = new float[_halfWidth];
    }

    /// <param name="samples">The next chunk.</param>
    /// <param name="isLast">Whether this is the final chunk.</param>
    public short[] Process(ReadOnlySpan<short> samples, bool isLast)
    {
        if (_up == _down)
        {
            return samples.ToArray();
        }

        var input = new float[_history.Length + samples.Length + (isLast ? _halfWidth : 0)];
        _history.CopyTo(input, 0);
        for (var i = 0; i < samples.Length; i++)
        {
            input[_history.Length + i] = samples[i];
        }

        _inputCount += samples.Length;
        // Produce only the samples whose whole filter window is available.
        var outputEnd = isLast
            ? _inputCount * _up / _down
            : Math.Max(_outputCount, (_inputCount - _halfWidth) * _up / _down);
        var output = new short[outputEnd - _outputCount];
        for (var i = 0; i < output.Length; i++)
        {
            var (inputIndex, phase) = Math.DivRem((_outputCount + i) * _down, _up);
            output[i] = (short)
                Math.Clamp(
                    MathF.Round(
                        TensorPrimitives.Dot(
                            _kernels[phase],
                            input.AsSpan((int)(inputIndex + 1 - _historyStart), 2 * _halfWidth)
                        )
                    ),
                    short.MinValue,
                    short.MaxValue
                );
        }

        _outputCount = outputEnd;
        var historyStart = Math.Min(_outputCount * _down / _up, _historyStart + input.Length);
        _history = input[(int)(historyStart - _historyStart)..];
        _historyStart = historyStart;
        return output;
    }

    /// <summary>
    /// Creates a Hann-windowed sinc kernel with <paramref name="halfWidth"/> taps on each side of a fractional sample
    /// position.
    /// </summary>
    private static float[] CreateKernel(int halfWidth, double cutoff, double phaseOffset)
    {
        var kernel = new float[2 * halfWidth];
        for (var i = 0; i < kernel.Length; i++)
        {
            var distance = i - halfWidth + 1 - phaseOffset;
            kernel[i] = (float)(
                (distance == 0 ? 1 : Math.Sin(Math.PI * cutoff * distance) / (Math.PI * cutoff * distance))
                * (0.5 + 0.5 * Math.Cos(Math.PI * distance / halfWidth))
            );
        }

        TensorPrimitives.Divide(kernel, TensorPrimitives.Sum<float>(kernel), kernel);
        return kernel;
    }
}
