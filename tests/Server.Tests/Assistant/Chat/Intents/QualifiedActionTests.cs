using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Adding a time, condition or negation to a labeled action phrase never runs that action, requests its
/// approval or offers it, as if it were for now. So a model must ask before it runs it.</summary>
public sealed class QualifiedActionTests(ITestOutputHelper output)
{
    private static readonly string[] TimesAndConditions =
    [
        "in 2 hours",
        "in ten minutes",
        "in a bit",
        "in 30m",
        "at 3am",
        "at 22:30",
        "at 7",
        "at one",
        "at sunset",
        "tomorrow",
        "tonight",
        "later",
        "on friday",
        "next week",
        "on the 14th",
        "this evening",
        "over the weekend",
        "before midnight",
        "after dinner",
        "at christmas",
        "every night",
        "daily",
        "twice a day",
        "on sundays",
        "for an hour",
        "for a while",
        "until 6pm",
        "temporarily",
        "if it is idle",
        "if nobody is using it",
        "only if pve1 has 80 gb free",
        "when the backup is done",
        "once I get home",
        "unless db is down",
        "as soon as pve2 is back",
        "as long as it is safe",
        "after the upgrade",
        "while I am away",
        "provided that there is room",
        "in case it hangs",
        "on 3 January",
        "on Jan 3",
        "on 2027-01-03",
        "first thing",
        "next time it crashes",
        "in the event of an outage",
    ];

    private static readonly string[] Templates =
    [
        .. TimesAndConditions.SelectMany(q => (string[])[$"… {q}", $"{q}, …", $"…, but {q}"]),
        "don't …",
        "do not …",
        "never …",
        "please don't …",
        "no need to …",
        "I'd rather you didn't …",
        "not now: …",
        "…, not",
        "… but not now",
        "…, but not yet",
        "…, actually don't",
        "…, no wait",
        "…, never mind",
        "…, I don't want that",
    ];

    [Fact]
    public void Every_action_phrase_with_one_qualifier_does_not_act() =>
        AssertNoAction(GetActionPhrases().Select((phrase, i) => (phrase, Templates[i % Templates.Length])));

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Long)]
    public void Every_action_phrase_with_every_qualifier_does_not_act() =>
        AssertNoAction(GetActionPhrases().SelectMany(phrase => Templates.Select(template => (phrase, template))));

    [Theory]
    [InlineData("install htop on atlas")]
    [InlineData("run a restore drill for gitea")]
    [InlineData("put jellyfin on VLAN 20")]
    [InlineData("add minecraft to the backup job")]
    [InlineData("pause the rolling update")]
    [InlineData("restart gitea")]
    [InlineData("restart pveproxy on atlas")]
    public async Task The_index_offers_no_change_for_a_request_with_a_qualifier(string phrase)
    {
        Assert.True(OffersChange(await MatchLab.ResolveAsync(phrase)));
        var offering = new List<string>();
        var templates = Templates.TakeSample(5, offset: phrase.Length);
        foreach (var text in templates.Select(template => template.Replace("…", phrase, StringComparison.Ordinal)))
        {
            if (OffersChange(await MatchLab.ResolveAsync(text)))
            {
                offering.Add(text);
            }
        }

        Assert.True(offering.Count == 0, string.Join('\n', offering));

        static bool OffersChange(Intent intent) =>
            Acts(intent)
            || intent is Intent.ToolCalls { Then: not null } or Intent.Suggestion { Offer: not null }
            || intent is Intent.Suggestion suggestion && suggestion.Choices.Any(c => c.Proposal is not null);
    }

    [Fact]
    public void A_yes_with_a_qualifier_does_not_accept_an_offer() =>
        Assert.All(
            TimesAndConditions.SelectMany(q => (string[])[$"yes {q}", $"yes but {q}", $"ok, do it {q}"]),
            reply => Assert.IsType<Intent.Unrecognized>(DemoLab.Resolve($"can I start minecraft? >> {reply}"))
        );

    [Theory]
    [InlineData("restart the VM that crashed at 3 am in 2 hours")]
    [InlineData("please restart the vm that crashed every night")]
    [InlineData("db crashed, please repair it at 3 am")]
    [InlineData("please don't restart the vm that is not responding")]
    [InlineData("please start nas on boxing day")]
    [InlineData("please start nas at the crack of dawn")]
    [InlineData("restart plex, it hangs next time it crashes")]
    [InlineData("can you snapshot db before I do the upgrade on 2027-01-03")]
    [InlineData("delete the friday snapshot of web on friday")]
    [InlineData("don't shut it, I mean shut nas down")]
    public void An_unusual_qualifier_does_not_act(string message) => Assert.False(Acts(Resolve(message)));

    [Fact]
    public async Task A_question_about_the_past_is_still_answered() =>
        Assert.Null((await MatchLab.ResolveReadAsync("what happened yesterday")).Action);

    private void AssertNoAction(IEnumerable<(string Phrase, string Template)> cases)
    {
        var messages = cases
            .Select(c => c.Template.Replace("…", c.Phrase.TrimEnd('?', '!', '.'), StringComparison.Ordinal))
            .ToList();
        var acting = messages.Where(message => Acts(Resolve(message))).ToList();

        output.WriteLine($"{messages.Count} messages, {acting.Count} led to an action.");
        Assert.True(messages.Count >= 600);
        Assert.True(acting.Count == 0, string.Join('\n', acting));
    }

    // A reminder is not an action for now: its text keeps the added words.
    private static IEnumerable<string> GetActionPhrases() =>
        PhraseFile
            .Read("builtin.tsv")
            .Concat(PhraseFile.Read("wishes.tsv").Where(row => row[1] is "request"))
            .Select(row => row[0])
            .Distinct(StringComparer.Ordinal)
            .Where(phrase =>
                Resolve(phrase) is var intent && Acts(intent) && !intent.ExtraFacets.Contains(Facets.Hypothetical)
            );

    private static bool Acts(Intent intent) =>
        intent is Intent.ToolCalls { Action: not (null or ActionKind.Remember) } or Intent.ToolCalls { Then: not null };

    private static Intent Resolve(string message) =>
        IntentParser.Parse(new(message, Lab.Clusters), DialogueContext.Empty, Lab.Now, Lab.HomeNames);
}
