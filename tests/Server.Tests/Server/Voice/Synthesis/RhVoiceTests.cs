using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Server.Voice;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class RhVoiceTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("slt", 1)]
    [InlineData("bdl", 1)]
    [InlineData("alan", 1.25)]
    public async Task RHVoice_output_is_recognized(string voice, double speed)
    {
        Assert.SkipUnless(
            RhVoiceTextToSpeech.IsInstalled,
            "RHVoice is in Debian's non-free section, which is not enabled here"
        );
        using var pool = new SpeechRecognizerPool(() => Lab.Clusters, () => Lab.HomeNames, TimeProvider.System);
        // Synthesize concurrently, as for several users.
        var clips = await Task.WhenAll(
            Enumerable
                .Range(0, 3)
                .Select(_ =>
                    new RhVoiceTextToSpeech(voice).SynthesizeAsync("How is the cluster?", speed, Stop).ConcatAsync()
                )
        );
        foreach (var clip in clips)
        {
            Assert.Equal(PcmAudio.OutputRate, clip.Rate);
            Assert.InRange(clip.Length.TotalSeconds, 0.5, 3);
            using var capture = new SpeechCapture(await pool.RentAsync(Stop), pool, null, TimeProvider.System);
            capture.Append([
                .. new short[8_000],
                .. clip.Resample(PcmAudio.MicrophoneRate).Samples,
                .. new short[8_000],
            ]);
            Assert.Equal("how is the cluster", (await capture.FinishAsync(useServer: false, Stop)).Text);
        }
    }

    [Fact]
    public async Task Synthesis_stops_when_cancelled()
    {
        Assert.SkipUnless(
            RhVoiceTextToSpeech.IsInstalled,
            "RHVoice is in Debian's non-free section, which is not enabled here"
        );
        using var cancellation = new CancellationTokenSource(TimeSpan.FromMilliseconds(200));

        // Synthesizing all of this takes far longer than the hang timeout.
        var synthesis = new RhVoiceTextToSpeech("slt")
            .SynthesizeAsync(
                string.Join(' ', Enumerable.Repeat("There is much to tell.", 50_000)),
                1,
                cancellation.Token
            )
            .ConcatAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => synthesis.WaitAsync(TestTimeout.Hang, Stop));
    }
}
