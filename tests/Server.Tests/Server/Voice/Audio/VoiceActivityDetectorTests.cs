using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Server.Voice;

public sealed class VoiceActivityDetectorTests
{
    private const int PacketSamples = PcmAudio.MicrophoneRate / 50;
    private static readonly SileroModel Model = SileroModel.Load(SpeechClips.ModelFolder);

    [Theory]
    [InlineData("which guests are stopped", "slt")]
    [InlineData("how is the cluster", "slt")]
    [InlineData("how many guests are running", "rms")]
    [InlineData("is everything okay", "awb")]
    public async Task Silence_is_measured_from_the_last_sound(string text, string voice)
    {
        var clip = await SpeechClips.SynthesizeAsync(text, voice);

        Assert.InRange(GetSilenceDetectedTime(clip) - GetLastSoundTime(clip), 0.3, 0.325);
    }

    [Fact]
    public async Task A_loud_noise_before_the_speech_has_no_effect()
    {
        var quiet = (await SpeechClips.SynthesizeAsync("how is the cluster", "slt"))
            .Select(s => (short)(s / 8))
            .ToArray();

        Assert.InRange(GetSilenceDetectedTime([short.MaxValue, .. quiet]) - GetLastSoundTime(quiet), 0.3, 0.325);
    }

    [Fact]
    public async Task With_fan_noise_silence_is_measured_from_the_last_speech()
    {
        var clip = await SpeechClips.SynthesizeAsync("how is the cluster", "slt");

        Assert.InRange(GetSilenceDetectedTime(SpokenCommands.AddNoise(clip)) - GetLastSoundTime(clip), 0.25, 0.45);
    }

    /// <summary>The time of the clip's last audible sample, in seconds.</summary>
    private static double GetLastSoundTime(short[] clip)
    {
        var loudest = clip.Max(s => Math.Abs((int)s));
        return Array.FindLastIndex(clip, s => Math.Abs((int)s) > loudest / 50) / (double)PcmAudio.MicrophoneRate;
    }

    /// <summary>The time, in seconds, at which the detector reports 300 ms of silence.</summary>
    private static double GetSilenceDetectedTime(short[] clip)
    {
        var activity = new VoiceActivityDetector(Model);
        for (var offset = 0; offset < clip.Length; offset += PacketSamples)
        {
            activity.Process(clip.AsSpan(offset, Math.Min(PacketSamples, clip.Length - offset)));
            if (activity.HasSpeech && activity.SilenceDuration >= TimeSpan.FromMilliseconds(300))
            {
                return (offset + PacketSamples) / (double)PcmAudio.MicrophoneRate;
            }
        }

        return double.NaN;
    }
}
