using Jarvis.Server.Assistant.Answers;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Tests.Assistant.Intents;
using Jarvis.Server.Voice.Synthesis;

namespace Jarvis.Server.Tests.Assistant.Answers;

public sealed class ResultSpeechTests
{
    private const string Cluster = """
        {"items":[{"cluster":"lab","name":"lab","quorate":true,"observedAt":"2027-01-01T00:00:00Z","version":"9.1.6",
          "health":{"uncheckedCount":2},"problems":["The cluster has no backups."],"guestsByStatus":{"running":27},
          "nodes":[{"name":"pve1","status":"online","cpuFraction":0.05}]}]}
        """;

    [Theory]
    [InlineData("do we have quorum", "2 items could not be checked.|Quorum: yes")]
    [InlineData("how many guests are running", "2 items could not be checked.|Guests: 27 running")]
    [InlineData(
        "how is the cluster",
        "The cluster has no backups.|2 items could not be checked.|Nodes: 1 online|Quorum: yes|Guests: 27 running"
    )]
    public void The_warnings_and_the_facts_that_the_question_names_are_spoken(string question, string expected) =>
        Assert.Equal(expected, Speak("get_cluster_status", Cluster, question));

    [Theory]
    [InlineData(2, 0, "web (100): running, node pve1|db (101): running, node pve1")]
    [InlineData(4, 0, "web (100)|db (101)|nas (102)|plex (103)")]
    [InlineData(4, 20, "web (100)|db (101)|nas (102)|plex (103)|20 more.")]
    public void Many_guests_are_only_named(int count, int notShown, string expected)
    {
        var items = Lab.Clusters[0]
            .Guests.Take(count)
            .Select(guest => new
            {
                cluster = "lab",
                guest.Vmid,
                guest.Name,
                guest.Node,
                status = "running",
            });

        Assert.Equal(expected, Speak("get_vms", new { items, notShown }, "which guests are running"));
    }

    /// <summary>Returns the spoken sentences after the headline.</summary>
    private static string Speak(string tool, object result, string question)
    {
        var view = Assert.Single(ReadAnswer.Present(tool, result).Views);
        TurnEvent[] events =
        [
            new TurnEvent.Routed(RuleBasedChatClient.Name, null, [], []),
            new TurnEvent.Token(view.Text),
            new TurnEvent.Presented([view with { SpokenText = ResultSpeech.Write(view, question) }]),
            new TurnEvent.Finished("stop"),
        ];
        var splitter = new SentenceSplitter();
        var sentences = events.SelectMany(splitter.Add).ToList();
        var headline = SentenceSplitter.Split(view.Headline);

        Assert.Equal(headline, sentences.Take(headline.Count));
        return string.Join('|', sentences.Skip(headline.Count));
    }
}
