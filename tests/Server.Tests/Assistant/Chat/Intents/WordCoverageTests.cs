using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>An interpretation is used only if it accounts for every word; a miss names the rest.</summary>
public sealed class WordCoverageTests
{
    [Fact]
    public async Task Every_demo_phrase_has_its_labelled_interpretation()
    {
        var mismatches = new List<string>();
        foreach (var row in PhraseFile.Read("demo-phrases.tsv"))
        {
            // These labels describe the parser's own result, which the index may improve on.
            var intent = row[1] is "-" or "?" ? DemoLab.Resolve(row[0]) : await MatchLab.ResolveAsync(row[0]);
            var actual = DemoLab.Describe(intent);
            if (actual != row[1])
            {
                mismatches.Add($"{row[0]}: expected {row[1]}, got {actual}");
            }
        }

        Assert.True(mismatches.Count == 0, string.Join('\n', mismatches));
    }

    [Theory]
    [InlineData(
        "start windows-11 next week",
        "I cannot schedule that for “next week”, so nothing was done. Name only the action, its target and a time such as “at 3” or “every night at 2”."
    )]
    [InlineData(
        "start windows-11 only if atlas has 80 gb free",
        "I cannot check or wait for a condition (“only if atlas has 80 gb free”), so nothing was done. Ask again when it should run."
    )]
    [InlineData(
        "can I restart gitea? >> yes but tomorrow",
        "I cannot schedule that for “tomorrow”, so nothing was done. Name only the action, its target and a time such as “at 3” or “every night at 2”."
    )]
    [InlineData(
        "how do i pass a gpu through to jellyfin",
        "I cannot answer “how do i pass a gpu through to jellyfin”: advice needs a language model. Say “help” for what I can do."
    )]
    [InlineData("is sonarr running", "I found no guest, node or storage named “sonarr”. Say “help” for what I can do.")]
    public void A_miss_names_the_part_that_was_not_understood(string conversation, string reply) =>
        Assert.Equal(reply, Assert.IsType<Intent.Unrecognized>(DemoLab.Resolve(conversation)).Reply);

    [Theory]
    [InlineData("nextcloud is back up btw, it was just my wifi")]
    [InlineData("nextcloud is finally back up")]
    [InlineData("nextcloud came back up")]
    [InlineData("nextcloud should be back up now")]
    [InlineData("gitea and grafana are back up, thanks")]
    [InlineData("gitea was slow to start")]
    [InlineData("gitea had a restart")]
    public void A_statement_about_a_guest_is_not_an_action(string text) =>
        Assert.False(DemoLab.Resolve(text) is Intent.ToolCalls { Action: not null });

    [Theory]
    [InlineData("Snapshot the whole media pool apart from frigate")]
    [InlineData("whatever you do dont reboot postgres, im in the middle of an import")]
    [InlineData("Set windows-11 to 12 GB RAM but don't start it yet")]
    [InlineData("stop ci-runner.. actually no wait, theres still a build going, leave it")]
    [InlineData("whats the difference between stop and shutdown")]
    [InlineData("What breaks if I reboot atlas?")]
    [InlineData("I really need to stop buying mini PCs on ebay")]
    public async Task A_miss_suggests_no_action_that_was_ruled_out_or_has_no_named_guest(string text)
    {
        var intent = await MatchLab.ResolveAsync(text);

        Assert.IsType<Intent.Unrecognized>(DemoLab.Resolve(text));
        Assert.False(intent is Intent.Suggestion { Offer: not null } or Intent.ToolCalls { Then: not null });
        Assert.All((intent as Intent.Suggestion)?.Choices ?? [], choice => Assert.Null(choice.Proposal));
    }

    [Fact]
    public async Task A_miss_suggests_the_requested_action_for_the_named_guest()
    {
        var suggestion = Assert.IsType<Intent.Suggestion>(await MatchLab.ResolveAsync("restart postgres zorblax"));

        Assert.Equal("Reboot VM: postgres (121)", suggestion.Offer?.DialogTitle ?? suggestion.Choices[0].Label);
    }

    [Fact]
    public async Task Every_example_of_the_help_is_understood()
    {
        foreach (var phrase in HelpText.Create(DemoLab.Clusters).Split('“').Skip(1).Select(part => part.Split('”')[0]))
        {
            // The chat tries the parsers of schedules and standing requests in addition to the intent parser.
            var intent = StandingRequestParser.Parse(new(phrase, DemoLab.Clusters), previous: null)
                ?? ScheduleIntentTests.Parse(phrase)
                ?? await MatchLab.ResolveAsync(phrase);
            Assert.True(intent is Intent.ToolCalls, phrase);
        }
    }

    [Fact]
    public void An_unknown_word_in_a_request_prevents_the_action()
    {
        string[] requests = ["start minecraft", "back up gitea to pbs", "turn on the porch light", "drain hermes"];
        var variants =
            from request in requests
            let words = request.Split(' ')
            from position in Enumerable.Range(0, words.Length + 1)
            select string.Join(' ', words.Take(position).Append("zorblax").Concat(words.Skip(position)));

        Assert.All(variants, text => Assert.IsNotType<Intent.ToolCalls>(DemoLab.Resolve(text)));
    }

    [Fact]
    public void An_amount_is_not_reported_as_an_unknown_name() =>
        Assert.DoesNotContain(
            "I found no guest",
            Assert.IsType<Intent.Unrecognized>(DemoLab.Resolve("zorblax for a new container, 4 cores 8gb")).Reply,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("set immich to 2.5 cores")]
    [InlineData("set immich to 2.5 cores and 8 gb ram")]
    public void A_fractional_number_of_cores_is_not_truncated(string message) =>
        Assert.IsNotType<Intent.ToolCalls>(DemoLab.Resolve(message));

    [Fact]
    public void The_end_of_a_long_message_is_not_ignored()
    {
        var intent = DemoLab.Resolve($"start minecraft{new string(' ', 2_000)}tomorrow");

        Assert.Contains("too long", Assert.IsType<Intent.Unrecognized>(intent).Reply, StringComparison.Ordinal);
    }

    [Fact]
    public void An_undefined_word_list_is_reported_by_name() =>
        Assert.Equal(
            "The lexicon does not define {colours}.",
            Assert.Throws<FormatException>(() => new Lexicon("[any]\n{colours}")).Message
        );
}
