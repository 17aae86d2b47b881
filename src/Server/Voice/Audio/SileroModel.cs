using Jarvis.Platform.Core;
using Microsoft.ML.OnnxRuntime;

namespace Jarvis.Server.Voice;

/// <summary>
/// Runs the Silero VAD 5 voice activity model on the calling thread. All audio streams share one instance.
/// </summary>
internal sealed class SileroModel : IDisposable
{
    public const string FileName = "silero_vad_v5.onnx";
    public const int StateLength = 2 * HiddenSize;
    private const int HiddenSize = 128;
    private static readonly string[] InputNames = ["input", "state", "sr"];
    private static readonly string[] OutputNames = ["output", "stateN"];
    private readonly InferenceSession _session;

    // Disposing the native session during a run would crash the process.
    private readonly Lock _lock = new();
    private bool _isDisposed;

    private SileroModel(InferenceSession session) => _session = session;

    /// <summary>Loads the model from a folder. The first call also loads ONNX Runtime.</summary>
    /// <exception cref="IOException">The file is missing or cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be read.</exception>
    /// <exception cref="InvalidDataException">The file is not Silero VAD 5.</exception>
    /// <exception cref="DllNotFoundException">ONNX Runtime is missing or damaged.</exception>
    public static SileroModel Load(string folder)
    {
        var file = Path.Combine(folder, FileName);
        var content = File.ReadAllBytes(file);
        OnnxEnvironment.Initialize();
        SileroModel? model = null;
        try
        {
            model = new(CreateSession(content));
            // A different ONNX model loads without an error and fails only when it is run.
            new SileroVad(model).GetSpeechProbability(new short[SileroVad.FrameSamples]);
            return model;
        }
        catch (Exception e) when (e is OnnxRuntimeException or ArgumentException)
        {
            model?.Dispose();
            throw new InvalidDataException($"{file} is damaged or is not Silero VAD 5.", e);
        }
    }

    /// <summary>Returns the speech probability of the samples and updates the stream's state in place.</summary>
    public float Run(float[] samples, float[] state)
    {
        lock (_lock)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            using var options = new RunOptions();
            using var samplesInput = OrtValue.CreateTensorValueFromMemory(samples, [1, samples.Length]);
            using var stateInput = OrtValue.CreateTensorValueFromMemory(state, [2, 1, HiddenSize]);
            using var sampleRateInput = OrtValue.CreateTensorValueFromMemory<long>([PcmAudio.MicrophoneRate], []);
            using var outputs = _session.Run(
                options,
                InputNames,
                [samplesInput, stateInput, sampleRateInput],
                OutputNames
            );
            outputs[1].GetTensorDataAsSpan<float>().CopyTo(state);
            return outputs[0].GetTensorDataAsSpan<float>()[0];
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _isDisposed = true;
            _session.Dispose();
        }
    }

    private static InferenceSession CreateSession(byte[] content)
    {
        using var options = OnnxEnvironment.CreateSessionOptions();
        return new(content, options);
    }
}
