using System.Numerics.Tensors;

namespace Jarvis.Server.Voice;

/// <summary>The weights of Silero VAD 5, which tells speech from all else. They can be shared.</summary>
internal sealed class SileroWeights
{
    private readonly Dictionary<string, float[]> _tensors;

    private SileroWeights(Dictionary<string, float[]> tensors) => _tensors = tensors;

    /// <exception cref="IOException">The file is missing or cannot be read.</exception>
    /// <exception cref="InvalidDataException">It is another file.</exception>
    public static SileroWeights Read(string file)
    {
        var weights = new SileroWeights(OnnxFile.Tensors(File.ReadAllBytes(file)));
        return
            weights._tensors.GetValueOrDefault("stft.forward_basis_buffer")
                is { Length: Silero.Bins * 2 * Silero.Window }
            ? weights
            : throw new InvalidDataException($"{file} is not Silero VAD 5.");
    }

    public float[] this[string name] => _tensors[name];
}

/// <summary>How likely each 32 ms of one voice's way through time are speech. It remembers what came before.</summary>
internal sealed class Silero(SileroWeights weights)
{
    /// <summary>Samples at 16 kHz that are judged at once.</summary>
    public const int Frame = 512;
    internal const int Bins = 129;
    internal const int Window = 256;
    private const int Context = 64;
    private const int Hop = 128;
    private const int Size = 128;
    private const int Taps = 3;
    private readonly float[] _heard = new float[Context + Frame + Context];
    private readonly float[] _hidden = new float[Size];
    private readonly float[] _cell = new float[Size];

    /// <summary>Between 0 and 1, for the next <see cref="Frame"/> samples.</summary>
    public float Judge(ReadOnlySpan<short> frame)
    {
        _heard.AsSpan(Frame, Context).CopyTo(_heard);
        for (var i = 0; i < Frame; i++)
        {
            _heard[Context + i] = frame[i] / 32768f;
        }

        // The end is mirrored, so that the last window is whole.
        for (var i = 0; i < Context; i++)
        {
            _heard[Context + Frame + i] = _heard[Context + Frame - 2 - i];
        }

        var x = Spectrum();
        for (var layer = 0; layer < 4; layer++)
        {
            x = Convolve(layer, x, layer is 1 or 2 ? 2 : 1);
        }

        Remember(x);
        var spoken = new float[Size];
        TensorPrimitives.Max(_hidden, 0, spoken);
        return Sigmoid(
            TensorPrimitives.Dot<float>(weights["decoder.decoder.2.weight"], spoken)
                + weights["decoder.decoder.2.bias"][0]
        );
    }

    private float[] Spectrum()
    {
        var (basis, made) = (weights["stft.forward_basis_buffer"], new float[4 * Bins]);
        for (var i = 0; i < made.Length; i++)
        {
            var window = _heard.AsSpan(i / Bins * Hop, Window);
            var bin = i % Bins;
            var (real, imaginary) = (
                TensorPrimitives.Dot(basis.AsSpan(bin * Window, Window), window),
                TensorPrimitives.Dot(basis.AsSpan((Bins + bin) * Window, Window), window)
            );
            made[i] = MathF.Sqrt(real * real + imaginary * imaginary);
        }

        return made;
    }

    private float[] Convolve(int layer, float[] x, int stride)
    {
        var (kernel, bias) = (
            weights[$"encoder.{layer}.reparam_conv.weight"],
            weights[$"encoder.{layer}.reparam_conv.bias"]
        );
        var channels = kernel.Length / bias.Length / Taps;
        var times = x.Length / channels;
        var (made, seen) = (new float[(times + stride - 1) / stride * bias.Length], new float[channels * Taps]);
        for (var at = 0; at < made.Length / bias.Length; at++)
        {
            for (var i = 0; i < seen.Length; i++)
            {
                seen[i] =
                    at * stride + i % Taps - 1 is var time and >= 0 && time < times ? x[time * channels + i / Taps] : 0;
            }

            for (var o = 0; o < bias.Length; o++)
            {
                made[at * bias.Length + o] = MathF.Max(
                    0,
                    TensorPrimitives.Dot(kernel.AsSpan(o * seen.Length, seen.Length), seen) + bias[o]
                );
            }
        }

        return made;
    }

    /// <summary>One step of a long short-term memory.</summary>
    private void Remember(float[] x)
    {
        var gates = new float[4 * Size];
        TensorPrimitives.Add(weights["decoder.rnn.bias_ih"], weights["decoder.rnn.bias_hh"], gates);
        for (var i = 0; i < gates.Length; i++)
        {
            gates[i] +=
                TensorPrimitives.Dot(weights["decoder.rnn.weight_ih"].AsSpan(i * Size, Size), x)
                + TensorPrimitives.Dot(weights["decoder.rnn.weight_hh"].AsSpan(i * Size, Size), _hidden);
        }

        for (var i = 0; i < Size; i++)
        {
            _cell[i] = Sigmoid(gates[Size + i]) * _cell[i] + Sigmoid(gates[i]) * MathF.Tanh(gates[2 * Size + i]);
            _hidden[i] = Sigmoid(gates[3 * Size + i]) * MathF.Tanh(_cell[i]);
        }
    }

    private static float Sigmoid(float x) => 1 / (1 + MathF.Exp(-x));
}
