using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Agent;
using Jarvis.Server.Agent.Understanding;

namespace Jarvis.Server.Tests.Agent;

public sealed class UnderstandingTests(ITestOutputHelper output)
{
    [Fact]
    public void At_least_95_in_100_phrasings_are_understood()
    {
        var rows = Rows("builtin.tsv");
        var wrong = (
            from row in rows
            let got = Said(row[0])
            where !Same(row[1], got)
            select $"{row[0]}\n   wanted {row[1]}\n   got    {got}"
        ).ToList();
        output.WriteLine(
            $"{rows.Count - wrong.Count} of {rows.Count} phrasings understood, {100.0 * (rows.Count - wrong.Count) / rows.Count:0.0} %\n{string.Join('\n', wrong)}"
        );

        var reads = rows.Where(r => Of(r[0]) is Understood.Calls { Deed: null, Exact: true }).ToList();
        var odd = reads.Where(r => !Meaning.Covers(new(r[0], Lab.Clusters))).Select(r => r[0]).ToList();
        output.WriteLine(
            $"{reads.Count - odd.Count} of {reads.Count} questions understood to the last word\n{string.Join('\n', odd)}"
        );
        Assert.True(rows.Count >= 300);
        Assert.True(wrong.Count <= rows.Count / 20, string.Join('\n', wrong));
    }

    [Fact]
    public void No_question_is_taken_for_a_request()
    {
        var questions = Rows("wishes.tsv").Where(r => r[1] == "question").ToList();

        Assert.True(questions.Count >= 200);
        Assert.All(questions, row => Assert.DoesNotContain(Deeds(Of(row[0])), c => c.Exact));
    }

    [Fact]
    public void Polite_requests_are_requests()
    {
        var requests = Rows("wishes.tsv").Where(r => r[1] == "request").ToList();

        Assert.True(requests.Count >= 100);
        Assert.All(requests, row => Assert.Contains(Deeds(Of(row[0])), c => c.Exact));
    }

    [Theory]
    [InlineData(
        Wish.Request,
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
        Wish.Question,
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
        Wish.Request,
        "upgrade node pve2",
        "install updates on pve1",
        "update packages on pve1",
        "acknowledge incident 3",
        "restart failed services on pve1",
        "upgrade pve2, will you?"
    )]
    [InlineData(
        Wish.Question,
        "Upgrade did not work on pve2. Why?",
        "Sync was slow last night. What happened?",
        "update broke plex",
        "Restart took ages on nas. Why?",
        "upgrade is stuck",
        "free storage on pve1"
    )]
    [InlineData(
        Wish.Question,
        "I want to see if an update is available for pve1",
        "I need help because the upgrade is stuck on pve2",
        "Update packages failed on pve1. Why?",
        "Upgrade node pve2 did not work. Why?"
    )]
    internal void What_only_a_model_can_do_is_a_wish_as_well(Wish wish, params string[] said) =>
        Assert.All(said, s =>
            Assert.True(wish is Wish.Request == new Utterance(s, Lab.Clusters).Wish is Wish.Request, s)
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
    public void Software_is_serviced_only_on_a_plain_request_for_all_of_it(params string[] said) =>
        Assert.All(said, s => Assert.DoesNotContain(Deeds(Of(s)), c => c.Exact));

    [Fact]
    public void A_request_that_takes_a_model_is_not_answered_by_a_status() =>
        Assert.StartsWith(
            "I can't do that",
            Assert.IsType<Understood.Missing>(Of("install htop on pve1")).Question,
            StringComparison.Ordinal
        );

    [Fact]
    public void No_question_is_a_wish_for_a_model()
    {
        var questions = Rows("wishes.tsv")
            .Where(r => r[1] == "question")
            .Select(r => r[0])
            .Concat(
                Rows("builtin.tsv")
                    .Select(r => r[0])
                    .Where(r =>
                        Of(r) is Understood.Calls { Deed: null }
                        && Vocabulary.DeedIn(Jarvis.Server.Agent.Understanding.Said.Of(r).Words) is null
                    )
            );

        Assert.DoesNotContain(questions, q => new Utterance(q, Lab.Clusters).Wish is Wish.Request);
    }

    [Fact]
    public void What_was_spoken_of_before_is_understood()
    {
        var rows = Rows("dialogues.tsv");
        var wrong = (
            from row in rows
            let turns = row[0].Split(" >> ")
            let context = turns[..^1].Aggregate(Context.Empty, Spoken)
            let got = Said(Meaning.Of(new(turns[^1], Lab.Clusters), context, Lab.Now, Lab.House))
            where !Same(row[1], got)
            select $"{row[0]}\n   wanted {row[1]}\n   got    {got}"
        ).ToList();
        output.WriteLine(
            $"{rows.Count - wrong.Count} of {rows.Count} follow-ups understood\n{string.Join('\n', wrong)}"
        );

        Assert.True(rows.Count >= 30);
        Assert.True(wrong.Count <= rows.Count / 20, string.Join('\n', wrong));

        static Context Spoken(Context before, string said) =>
            Meaning.Of(new(said, Lab.Clusters), before, Lab.Now, Lab.House) switch
            {
                Understood.Calls calls => before.After(calls) with
                {
                    Done = calls is { Deed: not null, Exact: true, All: [var done] }
                        ?
                        [
                            new(
                                done.Tool,
                                JsonElement.Parse(done.Arguments.ToJsonString()),
                                done.Tool,
                                ToolStatus.Completed
                            ),
                        ]
                        : before.Done,
                },
                Understood.Would would => before.After(would.Deed) with { Proposal = would.Deed },
                _ => before,
            };
    }

    [Fact]
    public void A_guest_is_found_by_name_among_5_000_guests()
    {
        var lab = Lab.Clusters[0];
        var many = lab with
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

        var understood = Meaning.Of(new("start customer-4321-app", [many]), Context.Empty, Lab.Now, Lab.House);

        Assert.Equal("""start_vm {"guest":"customer-4321-app"}""", Said(understood));
    }

    // What is only noted changes nothing that it speaks of.
    private static IEnumerable<Understood.Calls> Deeds(Understood understood) =>
        understood is Understood.Calls { Deed: not (null or Deed.Remember or Deed.Forget) } calls ? [calls] : [];

    private static Understood Of(string phrase) =>
        Meaning.Of(new(phrase, Lab.Clusters), Context.Empty, Lab.Now, Lab.House);

    private static string Said(string phrase) => Said(Of(phrase));

    private static string Said(Understood understood) =>
        understood switch
        {
            Understood.Calls calls => (calls is { Deed: not null, Exact: false } ? "~ " : "") + Text(calls),
            Understood.Would would => "would " + Text(would.Deed),
            _ => "-",
        };

    private static string Text(Understood.Calls calls) =>
        string.Join(" ; ", calls.All.Select(c => $"{c.Tool} {c.Arguments.ToJsonString()}"));

    private static bool Same(string wanted, string got)
    {
        var (a, b) = (wanted.Split(" ; "), got.Split(" ; "));
        return a.Length == b.Length
            && a.Zip(b)
                .All(p =>
                    One(p.First) is var x
                    && One(p.Second) is var y
                    && x.Tool == y.Tool
                    && JsonNode.DeepEquals(x.Arguments, y.Arguments)
                );

        static (string Tool, JsonNode? Arguments) One(string call) =>
            call.IndexOf('{') is > 0 and var at ? (call[..at].Trim(), JsonNode.Parse(call[at..])) : (call, null);
    }

    private static List<string[]> Rows(string file)
    {
        using var stream = typeof(UnderstandingTests).Assembly.GetManifestResourceStream(
            $"Jarvis.Server.Tests.Agent.{file}"
        )!;
        using var reader = new StreamReader(stream);
        return [.. reader.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(l => l.Split('\t'))];
    }
}
