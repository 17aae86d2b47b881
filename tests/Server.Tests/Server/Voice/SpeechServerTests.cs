using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Voice;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Server.Voice;

[WithWorkers(WorkerGroups.Assistant)]
public sealed class SpeechServerTests
{
    /// <summary>The fallback takes over within this time.</summary>
    private static readonly TimeSpan FailoverDeadline = TimeSpan.FromMilliseconds(500);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static TheoryData<TranscriptionContract, SpeechServerBehavior> TranscriptionCases =>
        new(
            from contract in Enum.GetValues<TranscriptionContract>()
            from behavior in Enum.GetValues<SpeechServerBehavior>()
            select (contract, behavior)
        );

    public static TheoryData<SpeechContract, SpeechServerBehavior> SynthesisCases =>
        new(
            from contract in Enum.GetValues<SpeechContract>()
            from behavior in Enum.GetValues<SpeechServerBehavior>()
            select (contract, behavior)
        );

    [Theory]
    [MemberData(nameof(TranscriptionCases))]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_server_transcript_wins_if_the_server_responds(
        TranscriptionContract contract,
        SpeechServerBehavior behavior
    )
    {
        await using var server = await FakeSpeechServer.StartAsync(behavior);
        using var key = await WriteKeyFileAsync();
        var transcriber = new RemoteTranscriber(
            TestHttpClients.Factory,
            new()
            {
                TranscriptionUrl = server.Address,
                TranscriptionContract = contract,
                TranscriptionKeyFile = key.File("key"),
            }
        );
        using var pool = new SpeechRecognizerPool(() => Lab.Clusters, () => Lab.HomeNames, TimeProvider.System);
        var time = new FakeTimeProvider();
        using var capture = new SpeechCapture(await pool.RentAsync(Stop), pool, transcriber, time);
        capture.Append(await SpeechClips.SynthesizeAsync("is plex running"));

        var transcription = capture.FinishAsync(useServer: true, Stop);
        if (behavior is SpeechServerBehavior.Slow)
        {
            time.Advance(FailoverDeadline);
        }

        Assert.Equal(
            behavior is SpeechServerBehavior.Healthy
                ? (FakeSpeechServer.Text, "Whisper")
                : ("is plex running", "PocketSphinx"),
            (await transcription is var result ? result.Text : "", result.Engine)
        );
    }

    [Theory]
    [MemberData(nameof(SynthesisCases))]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_server_synthesizes_speech_and_the_next_engine_takes_over_if_it_fails(
        SpeechContract contract,
        SpeechServerBehavior behavior
    )
    {
        await using var server = await FakeSpeechServer.StartAsync(behavior, contract);
        using var key = await WriteKeyFileAsync();
        var remote = new RemoteTextToSpeech(
            TestHttpClients.Factory,
            new()
            {
                SpeechUrl = server.Address,
                SpeechContract = contract,
                SpeechKeyFile = key.File("key"),
            }
        );
        var time = new FakeTimeProvider();
        var synthesizer = new FailoverSpeechSynthesizer([remote, new FliteTextToSpeech("slt")], time);

        var synthesis = synthesizer.Synthesize("Hello.", Stop).ConcatAsync();
        if (behavior is SpeechServerBehavior.Slow)
        {
            time.Advance(FailoverDeadline);
        }

        var audio = await synthesis;

        Assert.Equal(
            behavior is SpeechServerBehavior.Healthy,
            audio.Samples.SequenceEqual(FakeSpeechServer.Audio.Samples)
        );
        Assert.True(audio.Length > TimeSpan.FromMilliseconds(200));
        // The engine that took over is used for the rest of the answer.
        if (behavior is not SpeechServerBehavior.Healthy)
        {
            Assert.Equal(audio.Samples, (await synthesizer.Synthesize("Hello.", Stop).ConcatAsync()).Samples);
        }
    }

    [Fact]
    public async Task The_error_gives_the_reason_when_no_engine_works()
    {
        await using var server = await FakeSpeechServer.StartAsync(SpeechServerBehavior.Failing);
        var remote = new RemoteTextToSpeech(TestHttpClients.Factory, new() { SpeechUrl = server.Address });

        var failure = await Assert.ThrowsAsync<VoiceUnavailableException>(() =>
            new FailoverSpeechSynthesizer([remote, remote], TimeProvider.System)
                .Synthesize("Hello.", Stop)
                .ConcatAsync()
        );

        Assert.Contains("returned HTTP 503", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Paid_speech_stays_within_the_spending_caps()
    {
        await using var server = await FakeSpeechServer.StartAsync(SpeechServerBehavior.Healthy);
        await using var jarvis = await TestServer.StartAsync([("Agent:DailyUsd", "0.1")]);
        using var key = await WriteKeyFileAsync();
        var spendLedger = jarvis.Services.GetRequiredService<SpendLedger>();
        var remote = new RemoteTextToSpeech(
            TestHttpClients.Factory,
            new()
            {
                SpeechUrl = server.Address,
                SpeechKeyFile = key.File("key"),
                SpeechUsdPerMillion = 10_000,
            },
            spendLedger
        );
        var transcriber = new RemoteTranscriber(
            TestHttpClients.Factory,
            new()
            {
                TranscriptionUrl = server.Address,
                TranscriptionKeyFile = key.File("key"),
                TranscriptionUsdPerMinute = 0.3m,
            },
            spendLedger
        );
        var sixSeconds = new PcmAudio(new short[6 * PcmAudio.MicrophoneRate], PcmAudio.MicrophoneRate);

        // A rejected request costs nothing.
        Assert.False(await UsesPaidServerAsync("Refused."));
        Assert.True(await UsesPaidServerAsync("Hello."));
        await transcriber.TranscribeAsync(sixSeconds, Stop);

        Assert.False(await UsesPaidServerAsync("Hello."));
        Assert.Contains(
            "0.09 USD of 0.10 USD is spent",
            (
                await Assert.ThrowsAsync<HttpRequestException>(() => transcriber.TranscribeAsync(sixSeconds, Stop))
            ).Message,
            StringComparison.Ordinal
        );

        async Task<bool> UsesPaidServerAsync(string text) =>
            (
                await new FailoverSpeechSynthesizer([remote, new EspeakTextToSpeech("en-us")], jarvis.Time)
                    .Synthesize(text, Stop)
                    .ConcatAsync()
            ).Samples.SequenceEqual(FakeSpeechServer.Audio.Samples);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_utterance_cancelled_during_transcription_is_not_sent_to_the_assistant()
    {
        await using var server = await FakeSpeechServer.StartAsync(SpeechServerBehavior.Slow);
        await using var rig = await TestVoiceDevice.StartRigAsync(
            ("Voice:TranscriptionUrl", server.Address.ToString())
        );
        await using var device = await TestVoiceDevice.ConnectAsync(rig);
        await device.SpeakAsync(await SpeechClips.SynthesizeAsync("start v m one oh five"));
        await device.InvokeAsync("End");
        await device.UntilAsync(() => device.State == "transcribing");

        await device.InvokeAsync("Cancel");

        await device.UntilAsync(() => device.State == "idle");
        await device.SayAsync(rig, "how is the cluster");
        Assert.Equal(
            "how is the cluster",
            Assert
                .Single((await rig.Cluster.RequestAsync("/api/chat/sessions")).EnumerateArray())
                .GetProperty("title")
                .GetString()
        );
    }

    private static async Task<TestFolder> WriteKeyFileAsync()
    {
        var folder = new TestFolder();
        await File.WriteAllTextAsync(folder.File("key"), FakeSpeechServer.Key, Stop);
        return folder;
    }
}
