namespace Jarvis.Server.Voice;

/// <summary>Returns the speech probability of each 32 ms frame. Stateful: use one instance per stream.</summary>
internal sealed class SileroVad(SileroModel model)
{
    /// <summary>The number of 16 kHz samples per frame.</summary>
    public const int FrameSamples = 512;

    /// <summary>The model expects each frame to be preceded by the end of the previous frame.</summary>
    private const int ContextSamples = 64;
    private readonly float[] _input = new float[ContextSamples + FrameSamples];
    private readonly float[] _state = new float[SileroModel.StateLength];

    /// <summary>Returns the speech probability, from 0 to 1, of the next <see cref="FrameSamples"/> samples.</summary>
    public float GetSpeechProbability(ReadOnlySpan<short> frame)
    {
        _input.AsSpan(FrameSamples, ContextSamples).CopyTo(_input);
        for (var i = 0; i < FrameSamples; i++)
        {
            _input[ContextSamples + i] = frame[i] / 32768f;
        }

        return model.Run(_input, _state);
    }
}
