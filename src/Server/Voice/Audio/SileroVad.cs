using System.Numerics.Tensors;

namespace Jarvis.Server.Voice.Audio;

/// <summary>The weights of the Silero VAD 5 voice activity model. They can be shared between streams.</summary>
internal sealed class SileroWeights
{
    private readonly Dictionary<string, float[]> _tensors;

    private SileroWeights(Dictionary<string, float[]> tensors) => _tensors = tensors;

    /// <exception cref="IOException">The file is missing or cannot be read.</exception>
    /// <exception cref="InvalidDataException">The file is not Silero VAD 5.</exception>
    public static SileroWeights Load(string file)
    {
        var weights = new SileroWeights(OnnxFile.ReadTensors(File.ReadAllBytes(file)));
        return
            weights._tensors.GetValueOrDefault("stft.forward_basis_buffer")
                is { Length: SileroVad.Bins * 2 * SileroVad.Window }
            ? weights
            : throw new InvalidDataException($"{file} is not Silero VAD 5.");
    }

    public float[] this[string name] => _tensors[name];
}

/// <summary>Returns the speech probability of each 32 ms frame. Stateful: use one instance per stream.</summary>
internal sealed class SileroVad(SileroWeights weights)
{
    /// <summary>The number of 16 kHz samples per frame.</summary>
    public const int FrameSamples = 512;
    internal const int Bins = 129;
    internal const int Window = 256;
    private const int Context = 64;
    private const int Hop = 128;
    private const int HiddenSize = 128;
    private const int Taps = 3;
    private readonly float[] _input = new float[Context + FrameSamples + Context];
    private readonly float[] _hidden = new float[HiddenSize];
    private readonly float[] _cell = new float[HiddenSize];

    /// <summary>Returns the speech probability, from 0 to 1, of the next <see cref="FrameSamples"/> samples.</summary>
    public float GetSpeechProbability(ReadOnlySpan<short> frame)
    {
        _input.AsSpan(FrameSamples, Context).CopyTo(_input);
        for (var i = 0; i < FrameSamples; i++)
        {
            _input[Context + i] = frame[i] / 32768f;
        }

        // Reflection padding completes the last window.
        for (var i = 0; i < Context; i++)
        {
            _input[Context + FrameSamples + i] = _input[Context + FrameSamples - 2 - i];
        }

        var x = ComputeSpectrum();
        for (var layer = 0; layer < 4; layer++)
        {
            x = Convolve(layer, x, layer is 1 or 2 ? 2 : 1);
        }

        StepLstm(x);
        var activated = new float[HiddenSize];
        TensorPrimitives.Max(_hidden, 0, activated);
        return Sigmoid(
            TensorPrimitives.Dot<float>(weights["decoder.decoder.2.weight"], activated)
                + weights["decoder.decoder.2.bias"][0]
        );
    }

    private float[] ComputeSpectrum()
    {
        var (basis, output) = (weights["stft.forward_basis_buffer"], new float[4 * Bins]);
        for (var i = 0; i < output.Length; i++)
        {
            var window = _input.AsSpan(i / Bins * Hop, Window);
            var bin = i % Bins;
            var (real, imaginary) = (
                TensorPrimitives.Dot(basis.AsSpan(bin * Window, Window), window),
                TensorPrimitives.Dot(basis.AsSpan((Bins + bin) * Window, Window), window)
            );
            output[i] = MathF.Sqrt(real * real + imaginary * imaginary);
        }

        return output;
    }

    private float[] Convolve(int layer, float[] x, int stride)
    {
        var (kernel, bias) = (
            weights[$"encoder.{layer}.reparam_conv.weight"],
            weights[$"encoder.{layer}.reparam_conv.bias"]
        );
        var channels = kernel.Length / bias.Length / Taps;
        var steps = x.Length / channels;
        var (output, patch) = (new float[(steps + stride - 1) / stride * bias.Length], new float[channels * Taps]);
        for (var step = 0; step < output.Length / bias.Length; step++)
        {
            for (var i = 0; i < patch.Length; i++)
            {
                patch[i] =
                    step * stride + i % Taps - 1 is var time and >= 0 && time < steps
                        ? x[time * channels + i / Taps]
                        : 0;
            }

            for (var o = 0; o < bias.Length; o++)
            {
                output[step * bias.Length + o] = MathF.Max(
                    0,
                    TensorPrimitives.Dot(kernel.AsSpan(o * patch.Length, patch.Length), patch) + bias[o]
                );
            }
        }

        return output;
    }

    /// <summary>Runs one LSTM step.</summary>
    private void StepLstm(float[] x)
    {
        var gates = new float[4 * HiddenSize];
        TensorPrimitives.Add(weights["decoder.rnn.bias_ih"], weights["decoder.rnn.bias_hh"], gates);
        for (var i = 0; i < gates.Length; i++)
        {
            gates[i] +=
                TensorPrimitives.Dot(weights["decoder.rnn.weight_ih"].AsSpan(i * HiddenSize, HiddenSize), x)
                + TensorPrimitives.Dot(weights["decoder.rnn.weight_hh"].AsSpan(i * HiddenSize, HiddenSize), _hidden);
        }

        for (var i = 0; i < HiddenSize; i++)
        {
            _cell[i] =
                Sigmoid(gates[HiddenSize + i]) * _cell[i] + Sigmoid(gates[i]) * MathF.Tanh(gates[2 * HiddenSize + i]);
            _hidden[i] = Sigmoid(gates[3 * HiddenSize + i]) * MathF.Tanh(_cell[i]);
        }
    }

    private static float Sigmoid(float x) => 1 / (1 + MathF.Exp(-x));
}
