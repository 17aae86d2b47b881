using System.Net;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Voice;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Server.Voice;

[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Assistant)]
public sealed class VoiceHubTests
{
    [Fact]
    public async Task A_spoken_command_is_read_back_and_then_executed_and_answered_aloud()
    {
        await using var rig = await TestVoiceDevice.StartRigAsync();
        await using var device = await TestVoiceDevice.ConnectAsync(rig);

        var transcript = await device.SayAsync(rig, "please start v m one oh five");

        Assert.Equal("please start vm 105", transcript);
        Assert.Equal(
            "Start spare (105)? Say yes to confirm.",
            (await device.GetLastLineAsync(rig)).GetProperty("text").GetString()
        );
        Assert.Contains(" stopped ", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);
        await device.ConfirmAsync(rig);
        await device.FinishActionsAsync(rig);
        Assert.Contains(" running ", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);
        var answer = device.DecodeSpeech();
        Assert.InRange(answer.Length.TotalSeconds, 1, 20);
        Assert.True(answer.Samples.Max() > 3_000, "The answer is silent.");
        device.AssertPacketsInOrder();

        // The device's conversation continues, and belongs to its user.
        await device.SayAsync(rig, "undo that", "rms");
        var conversation = Assert.Single((await rig.Cluster.RequestAsync("/api/chat/sessions")).EnumerateArray());
        var lines = (await rig.Cluster.RequestAsync($"/api/chat/sessions/{conversation.GetProperty("id").GetString()}"))
            .GetProperty("lines")
            .EnumerateArray();
        Assert.Equal(
            ["please start vm 105", "yes please", "undo that"],
            lines.Where(l => l.GetProperty("role").GetString() == "user").Select(l => l.GetProperty("text").GetString())
        );
    }

    [Fact]
    public async Task A_table_is_shown_but_not_read_aloud()
    {
        await using var rig = await TestVoiceDevice.StartRigAsync();
        await using var device = await TestVoiceDevice.ConnectAsync(rig);

        Assert.Equal("do we have quorum", await device.SayAsync(rig, "do we have quorum"));

        var text = (await device.GetLastLineAsync(rig)).GetProperty("text").GetString();
        Assert.Contains("- pve1: online", text, StringComparison.Ordinal);
        Assert.InRange(device.DecodeSpeech().Length.TotalSeconds, 1, 12);
    }

    [Fact]
    public async Task A_question_that_is_heard_as_a_request_changes_nothing()
    {
        await using var rig = await TestVoiceDevice.StartRigAsync();
        await using var device = await TestVoiceDevice.ConnectAsync(rig);

        var transcript = await device.SayAsync(rig, "did you back up cache");

        Assert.EndsWith("you back up cache", transcript, StringComparison.Ordinal);
        var answer = await device.GetLastLineAsync(rig);
        Assert.Equal("Back up cache (103)? Say yes to confirm.", answer.GetProperty("text").GetString());
        Assert.Empty(answer.GetProperty("tools").EnumerateArray());
    }

    [Fact]
    public async Task A_long_action_is_acknowledged_at_once_and_its_result_is_spoken()
    {
        await using var rig = await TestVoiceDevice.StartRigWithBackgroundActionsAsync();
        await using var device = await TestVoiceDevice.ConnectAsync(rig);

        Assert.Equal("back up cache", await device.SayAsync(rig, "back up cache"));
        await device.ConfirmAsync(rig);

        var answer = (await rig.Cluster.RequestAsync($"/api/chat/sessions/{device.Session}"))
            .GetProperty("lines")
            .EnumerateArray()
            .Last();
        Assert.Contains("In progress: back up cache", answer.GetProperty("text").GetString(), StringComparison.Ordinal);
        Assert.InRange(answer.GetProperty("tools")[0].GetProperty("milliseconds").GetDouble(), 1_400, 5_000);

        device.Reset();
        // Text-to-speech timeouts use the same clock, so it is advanced quickly only until the backup has finished.
        await rig.WaitForSuccessAsync(
            await rig.Cluster.RequestAsync(
                $"/api/tools/runs/{answer.GetProperty("tools")[0].GetProperty("auditId").GetString()}"
            )
        );
        await device.RunUntilAsync(rig, () => device.SpeechEndCount == 3);
        Assert.InRange(device.DecodeSpeech().Length.TotalSeconds, 0.5, 4);
        Assert.Equal(
            "Backed up cache (103). Verified: nfs has a new backup of cache (103).",
            (await rig.Cluster.RequestAsync($"/api/chat/sessions/{device.Session}"))
                .GetProperty("lines")
                .EnumerateArray()
                .Last()
                .GetProperty("text")
                .GetString()
        );
    }

    [Fact]
    public async Task A_red_call_is_approved_only_by_the_displayed_words_and_only_once()
    {
        await using var rig = await StartWithChallengesAsync("amber falcon", "velvet mustard", "tiger window");
        await using var device = await TestVoiceDevice.ConnectAsync(rig);
        var before = await rig.GetGuestStatesAsync();

        await device.SayAsync(rig, "shut down v m one oh four");
        var first = await GetChallengeAsync(rig);
        Assert.Equal("falcon amber", await device.SayAsync(rig, "falcon amber"));
        Assert.Equal(before, await rig.GetGuestStatesAsync());

        // The wrong answer consumed the challenge, so the right words are too late.
        Assert.Equal(first, await device.SayAsync(rig, first));
        Assert.Equal(before, await rig.GetGuestStatesAsync());

        await device.SayAsync(rig, "shut down v m one oh four");
        var words = await GetChallengeAsync(rig);
        Assert.Equal(words, await device.SayAsync(rig, words));
        await WaitForStoppedAsync(rig, 104);
        Assert.Equal(
            HttpStatusCode.NoContent,
            (await rig.SendAsync("", path: "/api/voice/challenge", method: HttpMethod.Get)).Status
        );

        // Replaying the words does not approve another call.
        var after = await rig.GetGuestStatesAsync();
        await device.SayAsync(rig, "shut down v m one hundred");
        Assert.NotEqual(words, await GetChallengeAsync(rig));
        Assert.Equal(words, await device.SayAsync(rig, words));
        Assert.Equal(after, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task A_models_request_goes_on_by_voice()
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var rig = await TestVoiceDevice.StartRigAsync([
            .. await LlmRig.CreateSettingsAsync(llm),
            ("Agent:FastPath", "false"),
        ]);
        await using var device = await TestVoiceDevice.ConnectAsync(rig);
        llm.Add(
            new LlmReply(new LlmBlock.ToolCall("c1", "start_vm", """{"guest":105}""")),
            new LlmReply(new LlmBlock.ToolCall("c2", "stop_vm", """{"guest":104}"""))
        );
        await device.SayAsync(rig, "shut down v m one oh four");

        // Let the plan finish playing.
        await rig.AdvanceOneMinuteAsync();
        Assert.Equal("yes please", await device.SayAsync(rig, "yes please"));

        // The challenge is created when the next step's plan is read aloud.
        while (
            (await rig.SendAsync("", path: "/api/voice/challenge", method: HttpMethod.Get)).Status != HttpStatusCode.OK
        )
        {
            await rig.TickAsync();
        }

        Assert.Contains(" running ", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);
        var approval = Assert.Single((await rig.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
        Assert.Equal("stop_vm", approval.GetProperty("tool").GetString());
    }

    [Fact]
    public async Task One_spoken_yes_confirms_the_changes_of_one_response()
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var rig = await TestVoiceDevice.StartRigAsync([
            .. await LlmRig.CreateSettingsAsync(llm),
            ("Agent:FastPath", "false"),
        ]);
        await using var device = await TestVoiceDevice.ConnectAsync(rig);
        llm.Add(
            new LlmReply(
                new LlmBlock.ToolCall("c1", "start_vm", """{"guest":105}"""),
                new LlmBlock.ToolCall("c2", "start_container", """{"guest":106}""")
            )
        );
        llm.Fallback = static _ => new(new LlmBlock.Output("That is all."));
        await device.SayAsync(rig, "shut down v m one oh four");

        // Let the plan finish playing.
        await rig.AdvanceOneMinuteAsync();
        await device.SayAsync(rig, "yes please");
        while ((await rig.Cluster.RequestAsync("/api/tools/runs")).GetArrayLength() > 0)
        {
            await rig.TickAsync();
        }

        var states = await rig.GetGuestStatesAsync();
        Assert.All([states[105], states[106]], state => Assert.Contains(" running ", state, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_challenge_expires_after_a_minute()
    {
        await using var rig = await StartWithChallengesAsync("velvet mustard");
        await using var device = await TestVoiceDevice.ConnectAsync(rig);
        var before = await rig.GetGuestStatesAsync();
        await device.SayAsync(rig, "shut down v m one oh four");
        var words = await GetChallengeAsync(rig);

        await rig.AdvanceOneMinuteAsync();

        Assert.Equal(
            HttpStatusCode.NoContent,
            (await rig.SendAsync("", path: "/api/voice/challenge", method: HttpMethod.Get)).Status
        );
        Assert.Equal(words, await device.SayAsync(rig, words));
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task The_assistants_own_speech_cannot_approve_a_call()
    {
        await using var rig = await StartWithChallengesAsync("velvet mustard");
        await using var device = await TestVoiceDevice.ConnectAsync(rig);
        await device.InvokeAsync("Start", "wake", "opus");
        await device.SendAsync(await SpeechClips.SynthesizeAsync("hey jarvis shut down v m one oh four"));
        await device.RunUntilAsync(rig, () => device.LastEndedRun is not null);
        var clip = await SpeechClips.SynthesizeAsync("velvet mustard");
        var before = await rig.GetGuestStatesAsync();

        // The clock is stopped, so the answer still counts as playing.
        await device.SendAsync(clip);
        await device.UntilAsync(() => device is { Turns: 2, State: "listening" });
        Assert.Equal(before, await rig.GetGuestStatesAsync());

        rig.Cluster.Server.Time.Advance(device.DecodeSpeech().Length + TimeSpan.FromSeconds(1));
        await device.SendAsync(clip);
        await device.RunUntilAsync(rig, () => device is { Turns: 3, SpeechEndCount: >= 2 });
        Assert.Equal("velvet mustard", device.Transcript);
        await WaitForStoppedAsync(rig, 104);
    }

    [Fact]
    public async Task A_room_device_can_run_actions_but_cannot_approve_them()
    {
        await using var rig = await TestVoiceDevice.StartRigAsync();
        await rig.Cluster.Server.AddAccountAsync("kitchen", AccountRole.Device, "some password");
        await using var device = await TestVoiceDevice.ConnectAsync(
            rig,
            await rig.Cluster.Server.SignInAsync("kitchen", "some password")
        );

        Assert.Equal("start vm 105", await device.SayAsync(rig, "start v m one oh five"));
        await device.ConfirmAsync(rig);
        await device.FinishActionsAsync(rig);
        Assert.Contains(" running ", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);

        Assert.Equal("shut down vm 104", await device.SayAsync(rig, "shut down v m one oh four"));
        Assert.Single((await rig.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
        Assert.Null(rig.Cluster.Server.Services.GetRequiredService<VoiceChallengeService>().GetOpen("kitchen"));
    }

    [Fact]
    public async Task Speaking_interrupts_the_answer_and_drops_the_rest_of_it()
    {
        await using var rig = await TestVoiceDevice.StartRigAsync();
        await using var device = await TestVoiceDevice.ConnectAsync(rig);
        await device.SpeakAsync(await SpeechClips.SynthesizeAsync("how is the cluster"));
        await device.InvokeAsync("End");
        await device.RunUntilAsync(rig, () => device.Speech.Count > 0);
        var interrupted = device.Speech[0].Run;

        await device.SayAsync(rig, "is v m one oh four running");

        // Packets already sent when the button was pressed may still arrive, but no later ones.
        Assert.NotEqual(interrupted, device.Speech[^1].Run);
        Assert.All(device.Speech.SkipWhile(s => s.Run == interrupted), s => Assert.NotEqual(interrupted, s.Run));
    }

    [Fact]
    public async Task Silence_and_unrelated_speech_send_nothing_to_the_assistant()
    {
        await using var rig = await TestVoiceDevice.StartRigAsync();
        await using var device = await TestVoiceDevice.ConnectAsync(rig);

        await device.SpeakAsync(new short[PcmAudio.MicrophoneRate]);
        await device.InvokeAsync("End");
        await device.UntilAsync(() => device.ErrorCode is not null);
        Assert.Equal("NOTHING_HEARD", device.ErrorCode);

        await device.SayAsync(rig, "the quick brown fox jumps over the lazy dog");
        Assert.Equal("NOT_UNDERSTOOD", device.ErrorCode);
        Assert.Empty((await rig.Cluster.RequestAsync("/api/chat/sessions")).EnumerateArray());
    }

    [Fact]
    public async Task An_always_on_microphone_accepts_only_speech_that_starts_with_the_wake_phrase()
    {
        await using var rig = await TestVoiceDevice.StartRigAsync();
        await using var device = await TestVoiceDevice.ConnectAsync(rig);
        var before = await rig.GetGuestStatesAsync();
        await device.InvokeAsync("Start", "wake", "opus");
        short[] audio =
        [
            .. await SpeechClips.SynthesizeAsync("start v m one oh five"),
            .. await SpeechClips.SynthesizeAsync("hey jarvis is v m one oh four running"),
        ];

        await device.SendAsync(audio);

        await device.RunUntilAsync(rig, () => device.LastEndedRun is not null);
        Assert.Equal("is vm 104 running", device.Transcript);
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Theory]
    [InlineData(0, 0, "BAD_AUDIO")]
    [InlineData(3, 0, "BAD_AUDIO")]
    [InlineData(8_002, 0, "BAD_AUDIO")]
    [InlineData(640, 1, "BAD_SEQUENCE")]
    public async Task Invalid_audio_is_rejected_with_an_error_code(int length, int seq, string code)
    {
        await using var rig = await TestVoiceDevice.StartRigAsync();
        await using var device = await TestVoiceDevice.ConnectAsync(rig);
        await device.InvokeAsync("Start", "push", "opus");

        await device.InvokeAsync("Audio", new byte[length], seq);

        await device.UntilAsync(() => device.ErrorCode is not null);
        Assert.Equal(code, device.ErrorCode);
    }

    [Fact]
    public void Challenge_words_are_random()
    {
        var challenges = Enumerable.Range(0, 100).Select(_ => VoiceChallengeService.ChooseRandomWords()).ToList();

        Assert.All(challenges, words =>
            Assert.Equal([true, true], words.Split(' ').Select(VoiceChallengeService.Words.Contains))
        );
        Assert.InRange(challenges.Distinct().Count(), 80, 100);
    }

    /// <summary>
    /// Starts a server with fixed challenge words, so that the test is deterministic. <see cref="SpeechRecognitionTests"/> covers
    /// the other words.
    /// </summary>
    private static async Task<ToolRig> StartWithChallengesAsync(params string[] words) =>
        new()
        {
            Cluster = await ClusterRig.StartAsync([1], [("Voice:ModelFolder", SpeechClips.ModelFolder)], b =>
                b.Services.AddSingleton(s => new VoiceChallengeService(
                    s.GetRequiredService<Jarvis.Safety.SafetyKernel>(),
                    s.GetRequiredService<TimeProvider>()
                )
                {
                    ChooseWords = new Queue<string>(words).Dequeue,
                })
            ),
        };

    private static async Task WaitForStoppedAsync(ToolRig rig, int guest)
    {
        while (!(await rig.GetGuestStatesAsync())[guest].Contains(" stopped ", StringComparison.Ordinal))
        {
            await rig.TickAsync();
        }
    }

    private static async Task<string> GetChallengeAsync(ToolRig rig)
    {
        var (status, challenge) = await rig.SendAsync("", path: "/api/voice/challenge", method: HttpMethod.Get);
        Assert.Equal(HttpStatusCode.OK, status);
        return challenge.GetProperty("words").GetString()!;
    }
}
