using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Voice;

public sealed class VoiceActivityTests
{
    private const int Packet = Sound.Microphone / 50;
    private static readonly SileroWeights Weights = SileroWeights.Read(
        Path.Combine(Clips.Models, "silero_vad_v5.onnx")
    );

    [Theory]
    [InlineData("which guests are stopped", "slt")]
    [InlineData("how is the cluster", "slt")]
    [InlineData("how many guests are running", "rms")]
    [InlineData("is everything okay", "awb")]
    public async Task Silence_counts_from_the_last_sound(string said, string voice)
    {
        var clip = await Clips.SayAsync(said, voice);

        Assert.InRange(Counted(clip) - Last(clip), 0.3, 0.325);
    }

    [Fact]
    public async Task A_door_that_slammed_before_changes_nothing()
    {
        var faint = (await Clips.SayAsync("how is the cluster", "slt")).Select(s => (short)(s / 8)).ToArray();

        Assert.InRange(Counted([short.MaxValue, .. faint]) - Last(faint), 0.3, 0.325);
    }

    [Fact]
    public async Task Beside_a_fan_it_counts_from_the_last_speech()
    {
        var clip = await Clips.SayAsync("how is the cluster", "slt");

        Assert.InRange(Counted(SpokenCommands.Noisy(clip)) - Last(clip), 0.25, 0.45);
    }

    /// <summary>Seconds to its last sound.</summary>
    private static double Last(short[] clip)
    {
        var loudest = clip.Max(s => Math.Abs((int)s));
        return Array.FindLastIndex(clip, s => Math.Abs((int)s) > loudest / 50) / (double)Sound.Microphone;
    }

    /// <summary>Seconds after which it has been silent for 300 ms.</summary>
    private static double Counted(short[] clip)
    {
        var activity = new VoiceActivity(Weights);
        for (var at = 0; at < clip.Length; at += Packet)
        {
            activity.Hear(clip.AsSpan(at, Math.Min(Packet, clip.Length - at)));
            if (activity.Spoke && activity.Silent >= TimeSpan.FromMilliseconds(300))
            {
                return (at + Packet) / (double)Sound.Microphone;
            }
        }

        return double.NaN;
    }
}
