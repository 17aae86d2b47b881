namespace Jarvis.Server.Voice;

/// <summary>Detects where speech starts and ends in microphone audio.</summary>
internal sealed class VoiceActivityDetector(SileroModel model)
{
    private const float StartThreshold = 0.5f;
    private const float StopThreshold = 0.35f;

    /// <summary>A sample this many times quieter than the utterance's peak counts as silence.</summary>
    private const int QuietRatio = 50;

    /// <summary>The number of silent samples that the model may still classify as speech.</summary>
    private const int ModelLagSamples = 2 * SileroVad.FrameSamples;
    private readonly SileroVad _silero = new(model);
    private readonly short[] _frame = new short[SileroVad.FrameSamples];
    private int _filled;
    private int _nonSpeechSamples;
    private int _peak;
    private int _quietSamples;

    public bool IsSpeech { get; private set; }

    /// <summary>Whether speech was detected since the last <see cref="Reset"/>.</summary>
    public bool HasSpeech { get; private set; }

    /// <summary>
    /// The time since speech ended, including samples after the last classified frame. Measured from the last audible
    /// sample or, with constant noise, from the middle of the last speech frame.
    /// </summary>
    public TimeSpan SilenceDuration
    {
        get
        {
            if (_nonSpeechSamples == 0)
            {
                return TimeSpan.Zero;
            }

            var sinceSpeechFrame = _nonSpeechSamples + _filled;
            return TimeSpan.FromSeconds(
                (double)
                    Math.Clamp(
                        _quietSamples,
                        sinceSpeechFrame + SileroVad.FrameSamples / 2,
                        sinceSpeechFrame + ModelLagSamples
                    ) / PcmAudio.MicrophoneRate
            );
        }
    }

    public void Process(ReadOnlySpan<short> samples)
    {
        foreach (var sample in samples)
        {
            var level = Math.Abs((int)sample);
            _peak = Math.Max(HasSpeech ? _peak : 0, level);
            _quietSamples = level * QuietRatio > _peak ? 0 : _quietSamples + 1;
        }

        while (samples.Length > 0)
        {
            var chunk = samples[..Math.Min(samples.Length, SileroVad.FrameSamples - _filled)];
            chunk.CopyTo(_frame.AsSpan(_filled));
            _filled += chunk.Length;
            samples = samples[chunk.Length..];
            if (_filled < SileroVad.FrameSamples)
            {
                return;
            }

            _filled = 0;
            IsSpeech = _silero.GetSpeechProbability(_frame) > (IsSpeech ? StopThreshold : StartThreshold);
            HasSpeech |= IsSpeech;
            _nonSpeechSamples = IsSpeech ? 0 : _nonSpeechSamples + SileroVad.FrameSamples;
        }
    }

    public void Reset()
    {
        HasSpeech = false;
        _nonSpeechSamples = 0;
    }
}
