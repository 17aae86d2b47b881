namespace Jarvis.Server.Voice;

/// <summary>Where speech begins and ends in what a microphone hears.</summary>
internal sealed class VoiceActivity(SileroWeights weights)
{
    private const float Enter = 0.5f;
    private const float Leave = 0.35f;

    /// <summary>What is so many times fainter than the loudest of a speech counts as silence.</summary>
    private const int Faint = 50;

    /// <summary>So many samples of silence the model may still take for speech.</summary>
    private const int Slow = 2 * Silero.Frame;
    private readonly Silero _silero = new(weights);
    private readonly short[] _frame = new short[Silero.Frame];
    private int _filled;
    private int _silent;
    private int _loudest;
    private int _faint;

    public bool IsSpeech { get; private set; }

    /// <summary>Whether anybody spoke since the last <see cref="Forget"/>.</summary>
    public bool Spoke { get; private set; }

    /// <summary>How long nobody has spoken any more, with what came since the last frame that was judged: since the last sound, or where it is never silent
    /// since the middle of the last frame that has speech.</summary>
    public TimeSpan Silent
    {
        get
        {
            if (_silent == 0)
            {
                return TimeSpan.Zero;
            }

            var judged = _silent + _filled;
            return TimeSpan.FromSeconds(
                (double)Math.Clamp(_faint, judged + Silero.Frame / 2, judged + Slow) / Sound.Microphone
            );
        }
    }

    public void Hear(ReadOnlySpan<short> samples)
    {
        foreach (var sample in samples)
        {
            var level = Math.Abs((int)sample);
            _loudest = Math.Max(Spoke ? _loudest : 0, level);
            _faint = level * Faint > _loudest ? 0 : _faint + 1;
        }

        while (samples.Length > 0)
        {
            var part = samples[..Math.Min(samples.Length, Silero.Frame - _filled)];
            part.CopyTo(_frame.AsSpan(_filled));
            _filled += part.Length;
            samples = samples[part.Length..];
            if (_filled < Silero.Frame)
            {
                return;
            }

            _filled = 0;
            IsSpeech = _silero.Judge(_frame) > (IsSpeech ? Leave : Enter);
            Spoke |= IsSpeech;
            _silent = IsSpeech ? 0 : _silent + Silero.Frame;
        }
    }

    public void Forget() => (Spoke, _silent) = (false, 0);
}
