using Jarvis.Assistant.Chat;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class ResultSpeechTests
{
    private const string Cluster = """
        {"items":[{"cluster":"lab","name":"lab","quorate":true,"observedAt":"2027-01-01T00:00:00Z","version":"9.1.6",
          "health":{"uncheckedCount":2},"problems":["The cluster has no backups."],"guestsByStatus":{"running":27},
          "nodes":[{"name":"pve1","status":"online","cpuFraction":0.05}]}]}
        """;
    private const string Storages = """
        {"items":[{"cluster":"lab","name":"a"},{"cluster":"lab","name":"b"},{"cluster":"lab","name":"c"},
          {"cluster":"lab","name":"d"},{"cluster":"lab","name":"e"}]}
        """;

    [Theory]
    [InlineData("do we have quorum", "Quorum: yes|The cluster has no backups.|2 items could not be checked.")]
    [InlineData(
        "how many guests are running",
        "Guests: 27 running|The cluster has no backups.|2 items could not be checked."
    )]
    [InlineData(
        "how is the cluster",
        "The cluster has no backups.|2 items could not be checked.|Nodes: 1 online|Quorum: yes|Guests: 27 running|Proxmox VE: 9.1.6"
    )]
    [InlineData(
        "which proxmox does lab have",
        "Proxmox VE: 9.1.6|The cluster has no backups.|2 items could not be checked."
    )]
    [InlineData(
        "quorum and version",
        "The cluster has no backups.|2 items could not be checked.|Nodes: 1 online|Quorum: yes|Guests: 27 running|Proxmox VE: 9.1.6"
    )]
    [InlineData("how is the health of lab", "The cluster has no backups.|2 items could not be checked.")]
    public void The_warnings_and_the_facts_that_the_question_names_are_spoken(string question, string expected) =>
        Assert.Equal(expected, Speak("get_cluster_status", Cluster, question));

    [Theory]
    [InlineData(2, "which guests run", "web (100): running, node pve1|db (101): running, node pve1")]
    [InlineData(4, "which guests run", "web (100)|db (101)|nas (102)|plex (103)")]
    [InlineData(
        4,
        "where are they",
        "web (100): node pve1|db (101): node pve1|nas (102): node pve2|plex (103): node pve2"
    )]
    [InlineData(
        5,
        "list the guests",
        "web (100): running|db (101): running|nas (102): running|plex (103): running|jellyfin (104): stopped"
    )]
    public void Many_guests_are_spoken_only_with_what_sets_them_apart(int count, string question, string expected)
    {
        var items = Lab.Clusters[0]
            .Guests.Take(count)
            .Select(guest => new
            {
                cluster = "lab",
                guest.Vmid,
                guest.Name,
                guest.Node,
                guest.Status,
            });

        Assert.Equal(expected, Speak("get_vms", new { items }, question));
    }

    [Fact]
    public void Another_table_keeps_all_its_rows() =>
        Assert.Equal("a|b|c|d|e", Speak("get_storage", Storages, "how much space is left"));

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
