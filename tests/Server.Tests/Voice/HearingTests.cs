using Jarvis.Server.Agent.Understanding;
using Jarvis.Server.Cluster;
using Jarvis.Server.Tests.Agent;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Voice;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class HearingTests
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
    public async Task What_is_said_about_what_there_is_is_understood(string said, string heard)
    {
        using var ears = new Ears(() => Lab.Clusters, () => Lab.House);
        foreach (var voice in Voices.Take(Bench.Long ? 4 : 3))
        {
            var understood = await HearAsync(ears, said, voice);
            Assert.Equal((voice, heard), (voice, understood.Text));
            Assert.InRange(understood.Confidence, Capture.Sure, 1);
        }
    }

    [Theory]
    [InlineData("start jellyfin")]
    [InlineData("stop jellyfin")]
    [InlineData("restart plex")]
    public async Task Who_does_not_say_the_r_in_start_starts_things_too(string said)
    {
        using var ears = new Ears(() => Lab.Clusters, () => Lab.House);
        foreach (var voice in (string[])["en-gb", "slt"])
        {
            Assert.Equal((voice, said), (voice, (await HearAsync(ears, said, voice)).Text));
        }
    }

    [Theory]
    [InlineData("the quick brown fox jumps over the lazy dog")]
    [InlineData("i would like to order a large pizza with mushrooms")]
    [InlineData("my grandmother was born in a small village near the sea")]
    public async Task What_is_said_about_anything_else_is_not_taken_for_a_command(string said)
    {
        using var ears = new Ears(() => Lab.Clusters, () => Lab.House);
        foreach (var voice in Voices)
        {
            Assert.InRange((await HearAsync(ears, said, voice)).Confidence, 0, Capture.Sure - 0.1);
        }
    }

    [Fact]
    public async Task Words_that_leave_out_half_of_what_was_said_are_not_taken_for_a_command()
    {
        using var ears = new Ears(() => Lab.Clusters, () => Lab.House);
        var clip = SpokenCommands.Noisy(
            await Clips.SayAsync("he opened the window and looked down at the busy street")
        );

        Assert.InRange((await HearAsync(ears, clip)).Confidence, 0, Capture.Sure - 0.1);
    }

    [Fact]
    public async Task The_words_of_a_screen_are_told_from_one_another()
    {
        using var ears = new Ears(() => Lab.Clusters, () => Lab.House);
        var words = Challenges.Words;
        var wrong = new List<string>();
        foreach (var voice in Voices.Take(Bench.Long ? 3 : 1))
        {
            foreach (var further in Bench.Long ? [1, 7, 20] : (int[])[1])
            {
                foreach (var (i, word) in words.Index())
                {
                    var said = $"{word} {words[(i + further) % words.Count]}";
                    if (
                        (await HearAsync(ears, await Clips.SayAsync(said, voice), codes: (true, true))).Text
                            is var heard
                        && heard != said
                    )
                    {
                        wrong.Add($"{voice}: {said} was {heard}");
                    }
                }
            }
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    [Fact]
    public async Task Words_of_a_screen_are_heard_only_where_they_are_expected()
    {
        using var ears = new Ears(() => Lab.Clusters, () => Lab.House);
        var clip = SpokenCommands.Noisy(await Clips.SayAsync("how is the cluster", "rms"));
        Assert.Equal("how is the cluster", (await HearAsync(ears, clip)).Text);

        // Whoever says something else then is understood, too, and so is who says them later.
        foreach (var expected in (bool[])[true, false])
        {
            foreach (var said in (string[])["how is web doing", "is plex running", "list the nodes", "velvet mustard"])
            {
                Assert.Equal(
                    (expected, said),
                    (expected, (await HearAsync(ears, await Clips.SayAsync(said), (true, expected))).Text)
                );
            }
        }
    }

    [Fact]
    public async Task What_was_heard_before_changes_nothing()
    {
        using var ears = new Ears(() => Lab.Clusters, () => Lab.House);
        var (clip, other) = (
            await Clips.SayAsync("how is the cluster", silence: Sound.Microphone / 10),
            await Clips.SayAsync("is plex running", "kal16")
        );
        HashSet<Heard> heard = [];
        for (var i = 0; i < 6; i++)
        {
            heard.Add(await HearAsync(ears, clip));
            // Somebody else speaks, and breaks off at some word.
            using var capture = new Capture(
                await ears.TakeAsync(TestContext.Current.CancellationToken),
                ears,
                null,
                TimeProvider.System
            );
            foreach (var part in other.Chunk(320).Take(20 + 10 * i))
            {
                capture.Hear(part);
            }
        }

        Assert.Equal("how is the cluster", Assert.Single(heard).Text);
    }

    [Fact]
    public async Task Where_there_is_nothing_of_a_kind_all_else_is_understood()
    {
        using var ears = new Ears(() => [Lab.Clusters[0] with { Storages = [], Nodes = [] }], () => HouseNames.None);
        foreach (
            var said in (string[])
                ["start jellyfin", "how much space is left", "how long has plex been running", "what is wrong"]
        )
        {
            Assert.Equal(said, (await HearAsync(ears, said)).Text);
        }
    }

    [Fact]
    public async Task What_comes_to_the_cluster_is_heard_by_its_name()
    {
        var clusters = Lab.Clusters;
        using var ears = new Ears(() => clusters, () => Lab.House);
        Assert.NotEqual("start grafana", (await HearAsync(ears, "start grafana")).Text);

        clusters =
        [
            clusters[0] with
            {
                Guests = [.. clusters[0].Guests, clusters[0].Guests[0] with { Vmid = 120, Name = "Grafana" }],
            },
        ];

        Assert.Equal("start grafana", (await HearAsync(ears, "start grafana")).Text);
    }

    [Fact]
    public async Task What_starts_and_stops_does_not_make_the_recognition_anew()
    {
        var clusters = Lab.Clusters;
        using var ears = new Ears(() => clusters, () => Lab.House);
        var before = await ears.TakeAsync(TestContext.Current.CancellationToken);
        var vocabulary = before.Vocabulary;
        ears.GiveBack(before);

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

        var after = await ears.TakeAsync(TestContext.Current.CancellationToken);
        Assert.Same(vocabulary, after.Vocabulary);
        ears.GiveBack(after);
    }

    [Fact]
    public void Every_phrase_that_is_listened_for_means_something()
    {
        var names = Phrases.Names(Lab.Clusters, Lab.House);
        // "Yes" means something once something was offered.
        var offered = Context.Empty with { Proposal = new([], Topic.Deed, true) };
        var strange =
            from phrase in Phrases.All
            where
                !phrase.StartsWith(Phrases.Wake, StringComparison.Ordinal)
                && !phrase.Contains("{code}", StringComparison.Ordinal)
            let said = names.Aggregate(phrase, (text, place) =>
                text.Replace(place.Key, place.Value[0], StringComparison.Ordinal)
            )
            where
                !VoiceSession.Silence.IsMatch(said)
                && Meaning.Of(new(said, Lab.Clusters), Context.Empty, Lab.Now, Lab.House) is Understood.Nothing
                && Meaning.Of(new(said, Lab.Clusters), offered, Lab.Now, Lab.House) is Understood.Nothing
            select said;
        Assert.Empty(strange);
    }

    private static async Task<Heard> HearAsync(Ears ears, string said, string voice = "slt") =>
        await HearAsync(ears, await Clips.SayAsync(said, voice));

    private static async Task<Heard> HearAsync(Ears ears, short[] clip, (bool MayCome, bool Expected) codes = default)
    {
        using var capture = new Capture(
            await ears.TakeAsync(TestContext.Current.CancellationToken),
            ears,
            null,
            TimeProvider.System,
            codes
        );
        foreach (var part in clip.Chunk(320))
        {
            capture.Hear(part);
        }

        return await capture.EndAsync(ask: false, TestContext.Current.CancellationToken);
    }
}
