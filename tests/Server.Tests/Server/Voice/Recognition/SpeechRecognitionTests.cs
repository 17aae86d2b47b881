using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Server.Voice;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class SpeechRecognitionTests
{
    private static readonly string[] Voices = Bench.Long
        ? ["slt", "rms", "kal16", "awb", "en-us", "en-gb"]
        : ["slt", "rms", "kal16"];

    [Theory]
    [InlineData("start jellyfin", "start jellyfin")]
    [InlineData("is plex running", "is plex running")]
    [InlineData("restart home assistant please", "restart home-assistant please")]
    [InlineData("shut down v m one oh seven", "shut down vm 107")]
    [InlineData("how much memory does pihole use", "how much memory does pihole use")]
    [InlineData("move plex to pve one", "move plex to pve1")]
    [InlineData("which guests have no backup", "which guests have no backup")]
    [InlineData("hey jarvis how is the cluster", "hey jarvis how is the cluster")]
    [InlineData("turn off the porch light", "turn off the porch\u00a0light")]
    [InlineData("close the living room blinds", "close the living\u00a0room\u00a0blinds")]
    [InlineData("set the heating to twenty one degrees", "set the heating to 21 degrees")]
    public async Task Commands_about_existing_guests_and_devices_are_recognized(string spoken, string recognized)
    {
        using var pool = new SpeechRecognizerPool(() => Lab.Clusters, () => Lab.HomeNames, TimeProvider.System);
        foreach (var voice in Voices.Take(Bench.Long ? 4 : 3))
        {
            var result = await RecognizeAsync(pool, spoken, voice);
            Assert.Equal((voice, recognized), (voice, result.Text));
            Assert.InRange(result.Confidence, SpeechCapture.MinConfidence, 1);
        }
    }

    [Theory]
    [InlineData("start jellyfin")]
    [InlineData("stop jellyfin")]
    [InlineData("restart plex")]
    public async Task Start_and_stop_are_distinguished_in_non_rhotic_accents(string spoken)
    {
        using var pool = new SpeechRecognizerPool(() => Lab.Clusters, () => Lab.HomeNames, TimeProvider.System);
        foreach (var voice in (string[])["en-gb", "slt"])
        {
            Assert.Equal((voice, spoken), (voice, (await RecognizeAsync(pool, spoken, voice)).Text));
        }
    }

    [Theory]
    [InlineData("please start container one oh six", "awb", "please start container 106")]
    [InlineData("please stop container one oh six", "awb", "please stop container 106")]
    [InlineData("could you restart plex please", "slt", "could you restart plex please")]
    public async Task An_action_is_recognized_whenever_the_recording_starts(
        string spoken,
        string voice,
        string recognized
    )
    {
        using var pool = new SpeechRecognizerPool(() => Lab.Clusters, () => Lab.HomeNames, TimeProvider.System);
        var speech = await SpokenCommands.SynthesizeAsync(spoken, voice, 0, TestContext.Current.CancellationToken);
        var silence = new short[PcmAudio.MicrophoneRate / 5];
        for (var i = 0; i < (Bench.Long ? 25 : 8); i++)
        {
            var delay = new short[53 * i];
            var result = await RecognizeAsync(pool, [.. silence, .. delay, .. speech, .. silence]);
            Assert.Equal((delay.Length, recognized), (delay.Length, result.Text));
        }
    }

    [Theory]
    [InlineData("start jellyfin", true)]
    [InlineData("hey jarvis could you stop vm 107 please", true)]
    [InlineData("turn off the porch\u00a0light", true)]
    [InlineData("is plex running", false)]
    [InlineData("stop", false)]
    [InlineData("please start", false)]
    [InlineData("", false)]
    public void Only_a_complete_request_counts_as_an_action(string sentence, bool isAction)
    {
        var grammar = new SpeechGrammar(PhraseTemplates.GetSlotValues(Lab.Clusters, Lab.HomeNames));

        Assert.Equal(isAction, grammar.IsAction(sentence));
    }

    [Theory]
    [InlineData("start plex", "start plex")]
    [InlineData("status of plex", "status of plex")]
    [InlineData("stop", "stop")]
    [InlineData("yes", "stop plex")]
    [InlineData("do it", "stop plex")]
    [InlineData("undo that", "stop plex")]
    [InlineData("hey jarvis go ahead", "stop plex")]
    [InlineData("please start", "stop plex")]
    public void The_last_pass_corrects_an_action_but_never_into_a_reply(string lastPass, string expected)
    {
        var grammar = new SpeechGrammar(PhraseTemplates.GetSlotValues(Lab.Clusters, Lab.HomeNames));

        Assert.Equal(expected, EmbeddedSpeechRecognizer.SelectText(grammar, "stop plex", lastPass));
    }

    [Theory]
    [InlineData("the quick brown fox jumps over the lazy dog")]
    [InlineData("i would like to order a large pizza with mushrooms")]
    [InlineData("my grandmother was born in a small village near the sea")]
    public async Task Unrelated_speech_is_not_accepted_as_a_command(string spoken)
    {
        using var pool = new SpeechRecognizerPool(() => Lab.Clusters, () => Lab.HomeNames, TimeProvider.System);
        foreach (var voice in Voices)
        {
            Assert.InRange(
                (await RecognizeAsync(pool, spoken, voice)).Confidence,
                0,
                SpeechCapture.MinConfidence - 0.1
            );
        }
    }

    [Fact]
    public async Task A_match_that_skips_half_of_the_speech_is_not_accepted()
    {
        using var pool = new SpeechRecognizerPool(() => Lab.Clusters, () => Lab.HomeNames, TimeProvider.System);
        var clip = SpokenCommands.AddNoise(
            await SpeechClips.SynthesizeAsync("he opened the window and looked down at the busy street")
        );

        Assert.InRange((await RecognizeAsync(pool, clip)).Confidence, 0, SpeechCapture.MinConfidence - 0.1);
    }

    [Fact]
    public async Task Challenge_words_are_distinguished_from_each_other()
    {
        using var pool = new SpeechRecognizerPool(() => Lab.Clusters, () => Lab.HomeNames, TimeProvider.System);
        var words = VoiceChallengeService.Words;
        var wrong = new List<string>();
        foreach (var voice in Voices.Take(Bench.Long ? 3 : 1))
        {
            foreach (var distance in Bench.Long ? [1, 7, 20] : (int[])[1])
            {
                foreach (var (i, word) in words.Index())
                {
                    var spoken = $"{word} {words[(i + distance) % words.Count]}";
                    if (
                        (
                            await RecognizeAsync(
                                pool,
                                await SpeechClips.SynthesizeAsync(spoken, voice),
                                challenge: (true, true)
                            )
                        ).Text
                            is var recognized
                        && recognized != spoken
                    )
                    {
                        wrong.Add($"{voice}: {spoken} was {recognized}");
                    }
                }
            }
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    [Fact]
    public async Task Challenge_words_are_recognized_only_when_they_are_possible()
    {
        using var pool = new SpeechRecognizerPool(() => Lab.Clusters, () => Lab.HomeNames, TimeProvider.System);
        var clip = SpokenCommands.AddNoise(await SpeechClips.SynthesizeAsync("how is the cluster", "rms"));
        Assert.Equal("how is the cluster", (await RecognizeAsync(pool, clip)).Text);

        // Commands are still recognized during a challenge, and so are challenge words said late.
        foreach (var expected in (bool[])[true, false])
        {
            foreach (
                var spoken in (string[])["how is web doing", "is plex running", "list the nodes", "velvet mustard"]
            )
            {
                Assert.Equal(
                    (expected, spoken),
                    (
                        expected,
                        (await RecognizeAsync(pool, await SpeechClips.SynthesizeAsync(spoken), (true, expected))).Text
                    )
                );
            }
        }
    }

    [Fact]
    public async Task Earlier_utterances_do_not_affect_the_result()
    {
        using var pool = new SpeechRecognizerPool(() => Lab.Clusters, () => Lab.HomeNames, TimeProvider.System);
        var (clip, other) = (
            await SpeechClips.SynthesizeAsync("how is the cluster", silence: PcmAudio.MicrophoneRate / 10),
            await SpeechClips.SynthesizeAsync("is plex running", "kal16")
        );
        HashSet<RecognitionResult> recognized = [];
        for (var i = 0; i < 6; i++)
        {
            recognized.Add(await RecognizeAsync(pool, clip));
            // Another speaker is interrupted at varying points.
            using var capture = new SpeechCapture(
                await pool.RentAsync(TestContext.Current.CancellationToken),
                pool,
                null,
                TimeProvider.System
            );
            foreach (var chunk in other.Chunk(320).Take(20 + 10 * i))
            {
                capture.Append(chunk);
            }
        }

        Assert.Equal("how is the cluster", Assert.Single(recognized).Text);
    }

    [Fact]
    public async Task Commands_are_recognized_when_some_slots_have_no_names()
    {
        using var pool = new SpeechRecognizerPool(
            () => [Lab.Clusters[0] with { Storages = [], Nodes = [] }],
            () => HomeEntityNames.None,
            TimeProvider.System
        );
        foreach (
            var spoken in (string[])
                ["start jellyfin", "how much space is left", "how long has plex been running", "what is wrong"]
        )
        {
            Assert.Equal(spoken, (await RecognizeAsync(pool, spoken)).Text);
        }
    }

    [Fact]
    public async Task A_new_guest_is_recognized_by_name()
    {
        var clusters = Lab.Clusters;
        using var pool = new SpeechRecognizerPool(() => clusters, () => Lab.HomeNames, TimeProvider.System);
        Assert.NotEqual("start grafana", (await RecognizeAsync(pool, "start grafana")).Text);

        clusters =
        [
            clusters[0] with
            {
                Guests = [.. clusters[0].Guests, clusters[0].Guests[0] with { Vmid = 120, Name = "Grafana" }],
            },
        ];

        Assert.Equal("start grafana", (await RecognizeAsync(pool, "start grafana")).Text);
    }

    [Fact]
    public async Task Starting_and_stopping_guests_does_not_rebuild_the_vocabulary()
    {
        var clusters = Lab.Clusters;
        using var pool = new SpeechRecognizerPool(() => clusters, () => Lab.HomeNames, TimeProvider.System);
        var before = await pool.RentAsync(TestContext.Current.CancellationToken);
        var vocabulary = before.Vocabulary;
        pool.Return(before);

        clusters =
        [
            clusters[0] with
            {
                Guests =
                [
                    .. clusters[0]
                        .Guests.Select(g =>
                            g with
                            {
                                Status = g.Status is GuestStatus.Running ? GuestStatus.Stopped : GuestStatus.Running,
                            }
                        ),
                ],
            },
            .. clusters.Skip(1),
        ];

        var after = await pool.RentAsync(TestContext.Current.CancellationToken);
        Assert.Same(vocabulary, after.Vocabulary);
        pool.Return(after);
    }

    [Fact]
    public async Task Every_phrase_in_the_grammar_parses_to_an_intent()
    {
        var names = PhraseTemplates.GetSlotValues(Lab.Clusters, Lab.HomeNames);
        // "Yes" has an intent only after a proposal.
        var offered = DialogueContext.Empty with { Proposal = new([], true) };
        var unparsed =
            from phrase in PhraseTemplates.AllSentences
            where
                !phrase.StartsWith(PhraseTemplates.WakePhrase, StringComparison.Ordinal)
                && !phrase.Contains("{code}", StringComparison.Ordinal)
            let spoken = names.Aggregate(phrase, (text, slot) =>
                text.Replace(slot.Key, slot.Value[0], StringComparison.Ordinal)
            )
            where
                !VoiceResponder.StopPattern.IsMatch(spoken)
                && IntentParser.Parse(new(spoken, Lab.Clusters), DialogueContext.Empty, Lab.Now, Lab.HomeNames)
                    is Intent.Unrecognized
                && IntentParser.Parse(new(spoken, Lab.Clusters), offered, Lab.Now, Lab.HomeNames) is Intent.Unrecognized
            select spoken;

        // A lookup that the parser leaves to the capability index must be found there.
        foreach (var spoken in unparsed)
        {
            var intent = await MatchLab.ResolveAsync(new Utterance(spoken, Lab.Clusters), DialogueContext.Empty);
            Assert.True(intent is Intent.ToolCalls, spoken);
        }
    }

    private static async Task<RecognitionResult> RecognizeAsync(
        SpeechRecognizerPool pool,
        string spoken,
        string voice = "slt"
    ) => await RecognizeAsync(pool, await SpeechClips.SynthesizeAsync(spoken, voice));

    private static async Task<RecognitionResult> RecognizeAsync(
        SpeechRecognizerPool pool,
        short[] clip,
        (bool MayCome, bool Expected) challenge = default
    )
    {
        using var capture = new SpeechCapture(
            await pool.RentAsync(TestContext.Current.CancellationToken),
            pool,
            null,
            TimeProvider.System,
            challenge
        );
        foreach (var chunk in clip.Chunk(320))
        {
            capture.Append(chunk);
        }

        return await capture.FinishAsync(useServer: false, TestContext.Current.CancellationToken);
    }
}
