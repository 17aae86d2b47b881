using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class IntentParserTests(ITestOutputHelper output)
{
    [Fact]
    public async Task At_least_95_percent_of_phrasings_are_parsed_correctly()
    {
        var rows = ReadPhraseFile("builtin.tsv");
        var mismatches = await FindMismatchesAsync(rows);
        output.WriteLine(
            $"{rows.Count - mismatches.Count} of {rows.Count} phrasings understood, {100.0 * (rows.Count - mismatches.Count) / rows.Count:0.0} %\n{string.Join('\n', mismatches)}"
        );

        Assert.True(rows.Count >= 300);
        Assert.True(mismatches.Count <= rows.Count / 20, string.Join('\n', mismatches));
    }

    [Fact]
    public void No_question_is_parsed_as_a_request()
    {
        var questions = ReadPhraseFile("wishes.tsv").Where(r => r[1] == "question").ToList();

        Assert.True(questions.Count >= 200);
        Assert.All(questions, row => Assert.DoesNotContain(GetActions(Parse(row[0])), c => c.IsExact));
    }

    [Fact]
    public void Polite_requests_are_parsed_as_exact_actions()
    {
        var requests = ReadPhraseFile("wishes.tsv").Where(r => r[1] == "request").ToList();

        Assert.True(requests.Count >= 100);
        Assert.All(requests, row => Assert.Contains(GetActions(Parse(row[0])), c => c.IsExact));
    }

    [Theory]
    [InlineData(
        SentenceType.Request,
        "run apt update in nas",
        "please run hostname in vm 104",
        "install htop on pve1",
        "could you install docker in plex?",
        "upgrade pve2",
        "can you update the packages on pve1",
        "fix plex",
        "plex hangs, please fix it",
        "clean up old kernels on pve2",
        "free up space on pve2",
        "update all containers",
        "silence the alert of nas for an hour"
    )]
    [InlineData(
        SentenceType.Question,
        "is htop installed on pve1?",
        "how do I install docker in plex?",
        "should I upgrade pve2?",
        "can pve2 be upgraded?",
        "is there an update for pve1",
        "did the update run on pve1?",
        "what would it take to fix plex?",
        "why did the upgrade of pve2 fail?",
        "any updates for nas?",
        "when did apt last run in nas?",
        "who can write to /tmp on pve1?",
        "free space on local-zfs",
        "backup schedule for nas",
        "update history of pve1",
        "could you write a summary of last night's backups?",
        "run me through the backups",
        "bring me up to speed on plex",
        "don't upgrade pve2",
        "refresh my memory: is plex running?"
    )]
    [InlineData(
        SentenceType.Request,
        "upgrade node pve2",
        "install updates on pve1",
        "update packages on pve1",
        "acknowledge incident 3",
        "restart failed services on pve1",
        "upgrade pve2, will you?"
    )]
    [InlineData(
        SentenceType.Question,
        "Upgrade did not work on pve2. Why?",
        "Sync was slow last night. What happened?",
        "update broke plex",
        "Restart took ages on nas. Why?",
        "upgrade is stuck",
        "free storage on pve1"
    )]
    [InlineData(
        SentenceType.Question,
        "I want to see if an update is available for pve1",
        "I need help because the upgrade is stuck on pve2",
        "Update packages failed on pve1. Why?",
        "Upgrade node pve2 did not work. Why?"
    )]
    internal void Actions_that_need_a_model_are_still_classified_as_requests_or_questions(
        SentenceType expected,
        params string[] messages
    ) =>
        Assert.All(messages, s =>
            Assert.True(
                expected is SentenceType.Request == new Utterance(s, Lab.Clusters).SentenceType is SentenceType.Request,
                s
            )
        );

    [Theory]
    [InlineData(
        "should I upgrade pve2?",
        "can I update pve1?",
        "did the update run on pve1?",
        "is there an update for pve1",
        "updates on pve1",
        "update on plex?",
        "update me on plex",
        "how do I restart pveproxy on pve1?",
        "did pveproxy restart on pve1"
    )]
    [InlineData(
        "don't upgrade pve2",
        "never update plex",
        "upgrade pve2 tomorrow",
        "upgrade pve2 if it is empty",
        "upgrade the kernel on pve2",
        "update docker in plex",
        "upgrade pve2 failed",
        "upgrade nas",
        "install htop on pve1"
    )]
    [InlineData(
        "restart cron on every node but pve1",
        "upgrade every node but pve1",
        "upgrade pve3 and reboot if needed?",
        "upgrade pve1, restart cron",
        "run apt update, apt upgrade on pve1",
        "refresh the status of pve1"
    )]
    public void Maintenance_runs_only_for_an_unqualified_request(params string[] messages) =>
        Assert.All(messages, s => Assert.DoesNotContain(GetActions(Parse(s)), c => c.IsExact));

    [Theory]
    [InlineData("install htop on pve1")]
    [InlineData("update nas")]
    [InlineData("restart db for web")]
    public async Task A_request_is_not_answered_with_a_read(string text) =>
        Assert.IsNotType<Intent.ToolCalls>(
            await MatchLab.ResolveAsync(new Utterance(text, Lab.Clusters), DialogueContext.Empty)
        );

    [Fact]
    public void No_question_is_classified_as_a_request_for_a_model()
    {
        var questions = ReadPhraseFile("wishes.tsv")
            .Where(r => r[1] == "question")
            .Select(r => r[0])
            .Concat(
                ReadPhraseFile("builtin.tsv")
                    .Where(r => r[1].StartsWith("get_", StringComparison.Ordinal))
                    .Select(r => r[0])
                    .Where(r => Vocabulary.FindAction(TokenizedText.Parse(r).Words) is null)
            );

        Assert.DoesNotContain(questions, q => new Utterance(q, Lab.Clusters).SentenceType is SentenceType.Request);
    }

    [Fact]
    public async Task Follow_ups_are_resolved_from_the_conversation_context()
    {
        var rows = ReadPhraseFile("dialogues.tsv");
        var mismatches = await FindMismatchesAsync(rows);
        output.WriteLine(
            $"{rows.Count - mismatches.Count} of {rows.Count} follow-ups understood\n{string.Join('\n', mismatches)}"
        );

        Assert.True(rows.Count >= 30);
        Assert.True(mismatches.Count <= rows.Count / 20, string.Join('\n', mismatches));
    }

    [Theory]
    [InlineData(
        "give web 3 GB of memory and give db 4 cores",
        """update_guest {"guest":"web","memory_mib":3072} ; update_guest {"guest":"db","cores":4}"""
    )]
    [InlineData(
        "give web 4 cores and give it 3 GB of memory",
        """update_guest {"guest":"web","memory_mib":3072,"cores":4}"""
    )]
    [InlineData(
        "rename web to www, then rename db to sql",
        """update_guest {"guest":"web","name":"www"} ; update_guest {"guest":"db","name":"sql"}"""
    )]
    [InlineData(
        "migrate web to pve2 and migrate nas to pve3",
        """migrate_guest {"guest":"web","target_node":"pve2"} ; migrate_guest {"guest":"nas","target_node":"pve3"}"""
    )]
    [InlineData(
        "migrate web and migrate nas to pve3",
        """migrate_guest {"guest":"web","target_node":"pve3"} ; migrate_guest {"guest":"nas","target_node":"pve3"}"""
    )]
    [InlineData(
        "migrate web now and migrate nas to pve3",
        """migrate_guest {"guest":"web","target_node":"pve3"} ; migrate_guest {"guest":"nas","target_node":"pve3"}"""
    )]
    [InlineData(
        "migrate web to pve3 and migrate nas too",
        """migrate_guest {"guest":"web","target_node":"pve3"} ; migrate_guest {"guest":"nas","target_node":"pve3"}"""
    )]
    public void A_repeated_verb_has_its_own_value(string message, string expected) =>
        Assert.Equal(expected, Describe(Parse(message)));

    [Theory]
    [InlineData("add 2 GB of memory to web and add 4 GB to plex")]
    [InlineData("add 2 GB to plex and add 4 GB of memory to web")]
    [InlineData("give plex 20 GB more disk and give web 10 GB more")]
    [InlineData("give web 2 cores, give db 3 GB of memory and give plex 4 GB")]
    public void A_repeated_verb_that_leaves_out_its_resource_changes_nothing(string message) =>
        Assert.Empty(GetActions(Parse(message)));

    [Fact]
    public void A_guest_is_found_by_name_among_5_000_guests()
    {
        var lab = Lab.Clusters[0];
        var largeCluster = lab with
        {
            Guests =
            [
                .. lab.Guests,
                .. Enumerable
                    .Range(0, 5_000)
                    .Select(i =>
                        lab.Guests[0] with
                        {
                            Vmid = 1_000 + i,
                            Name = $"customer-{i:0000}-{(i % 3 == 0 ? "db" : "app")}",
                            Tags = [$"team-{i % 40}"],
                        }
                    ),
            ],
        };

        var intent = IntentParser.Parse(
            new("start customer-4321-app", [largeCluster]),
            DialogueContext.Empty,
            Lab.Now,
            Lab.HomeNames
        );

        Assert.Equal("""start_vm {"guest":"customer-4321-app"}""", Describe(intent));
    }

    /// <summary>The label "-" means that the parser must not understand the phrase. The index may still match it.</summary>
    private static async Task<List<string>> FindMismatchesAsync(List<string[]> rows)
    {
        var mismatches = new List<string>();
        foreach (var row in rows)
        {
            var (context, intent) = (DialogueContext.Empty, (Intent)new Intent.Unrecognized());
            foreach (var text in row[0].Split(" >> "))
            {
                intent = row[1] is "-"
                    ? IntentParser.Parse(new(text, Lab.Clusters), context, Lab.Now, Lab.HomeNames)
                    : await MatchLab.ResolveAsync(new Utterance(text, Lab.Clusters), context);
                context = ApplyTurn(context, intent);
            }

            if (!AreSameCalls(row[1], Describe(intent)))
            {
                mismatches.Add($"{row[0]}\n   expected {row[1]}\n   actual   {Describe(intent)}");
            }
        }

        return mismatches;
    }

    private static DialogueContext ApplyTurn(DialogueContext before, Intent intent) =>
        intent switch
        {
            Intent.ToolCalls calls => before.After(calls) with
            {
                Match = calls.Match,
                Proposal = calls.ExtraFacets.Contains(Facets.Hypothetical) ? calls : null,
                LastActions = calls is { Action: not null, IsExact: true, Requests: [var call] }
                    ?
                    [
                        new(
                            call.Tool,
                            JsonElement.Parse(call.Arguments.ToJsonString()),
                            call.Tool,
                            ToolStatus.Completed
                        ),
                    ]
                    : before.LastActions,
            },
            _ => before,
        };

    // Saving or deleting a memory does not count as an action on the resources that it mentions.
    private static IEnumerable<Intent.ToolCalls> GetActions(Intent intent) =>
        intent is Intent.ToolCalls { Action: not (null or ActionKind.Remember or ActionKind.Forget) } calls
            ? [calls]
            : [];

    private static Intent Parse(string phrase) =>
        IntentParser.Parse(new(phrase, Lab.Clusters), DialogueContext.Empty, Lab.Now, Lab.HomeNames);

    private static string Describe(Intent intent) =>
        intent switch
        {
            Intent.ToolCalls calls when calls.ExtraFacets.Contains(Facets.Hypothetical) => "would "
                + DescribeCalls(calls),
            Intent.ToolCalls calls => (calls is { Action: not null, IsExact: false } ? "~ " : "")
                + DescribeCalls(calls),
            _ => "-",
        };

    private static string DescribeCalls(Intent.ToolCalls calls) =>
        string.Join(" ; ", calls.Requests.Select(c => $"{c.Tool} {c.Arguments.ToJsonString()}"));

    private static bool AreSameCalls(string expected, string actual)
    {
        var (a, b) = (expected.Split(" ; "), actual.Split(" ; "));
        return a.Length == b.Length
            && a.Zip(b)
                .All(p =>
                    ParseCall(p.First) is var x
                    && ParseCall(p.Second) is var y
                    && x.Tool == y.Tool
                    && JsonNode.DeepEquals(x.Arguments, y.Arguments)
                );

        static (string Tool, JsonNode? Arguments) ParseCall(string call) =>
            call.IndexOf('{') is > 0 and var at ? (call[..at].Trim(), JsonNode.Parse(call[at..])) : (call, null);
    }

    private static List<string[]> ReadPhraseFile(string file)
    {
        using var stream = typeof(IntentParserTests).Assembly.GetManifestResourceStream(file)!;
        using var reader = new StreamReader(stream);
        return [.. reader.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(l => l.Split('\t'))];
    }
}
