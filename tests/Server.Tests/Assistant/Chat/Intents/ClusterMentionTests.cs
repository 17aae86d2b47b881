using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class ClusterMentionTests
{
    private static readonly ClusterView Office = Lab.Clusters[0] with
    {
        Key = "branch-2",
        Header = Lab.Clusters[0].Header with { Name = "Office Site" },
    };

    [Theory]
    [InlineData("start db in Office Site", "branch-2")]
    [InlineData("start db in branch-2", "branch-2")]
    [InlineData("start db in lab", "lab")]
    public void A_cluster_s_name_or_key_chooses_between_guests_of_the_same_name(string text, string cluster)
    {
        var intent = IntentParser.Parse(new Utterance(text, [Lab.Clusters[0], Office]), DialogueContext.Empty, Lab.Now);

        var call = Assert.Single(Assert.IsType<Intent.ToolCalls>(intent).Requests);
        Assert.Equal(("start_vm", cluster), (call.Tool, call.Arguments["cluster"]?.ToString()));
    }

    [Theory]
    [InlineData("Home Lab", "start db in home lab", "branch-2")]
    [InlineData("Home Lab", "start db in lab", "lab")]
    [InlineData("Lab Annex", "start db in lab annex", "branch-2")]
    public void The_longer_name_wins_when_it_contains_another_cluster_s_name(string name, string text, string cluster)
    {
        var other = Office with { Header = Office.Header with { Name = name } };

        var intent = IntentParser.Parse(new Utterance(text, [Lab.Clusters[0], other]), DialogueContext.Empty, Lab.Now);

        var call = Assert.Single(Assert.IsType<Intent.ToolCalls>(intent).Requests);
        Assert.Equal(("start_vm", cluster), (call.Tool, call.Arguments["cluster"]?.ToString()));
    }

    [Theory]
    [InlineData("Backup", "backup status", "get_backups", null)]
    [InlineData("Backup", "list the storage in backup", "get_storage", "branch-2")]
    [InlineData("Home", "who is home", "get_who_is_home", null)]
    [InlineData("Home", "list the vms at home", "get_vms", "branch-2")]
    [InlineData("Prod", "list the vms tagged prod", "get_vms", null)]
    [InlineData("Prod", "list the vms in prod", "get_vms", "branch-2")]
    [InlineData("Tank", "how full is tank", "get_storage", null)]
    [InlineData("Tank", "list the nodes of the tank cluster", "get_cluster_resources", "branch-2")]
    public async Task A_name_with_another_meaning_limits_a_lookup_only_where_it_means_the_cluster(
        string name,
        string text,
        string tool,
        string? cluster
    )
    {
        var other = Office with { Header = Office.Header with { Name = name } };

        var intent = await MatchLab.ResolveAsync(new Utterance(text, [Lab.Clusters[0], other]), DialogueContext.Empty);

        var call = Assert.Single(Assert.IsType<Intent.ToolCalls>(intent).Requests);
        Assert.Equal((tool, cluster), (call.Tool, call.Arguments["cluster"]?.ToString()));
    }

    [Fact]
    public void A_question_about_an_ambiguous_node_names_the_clusters()
    {
        var node = Office.Nodes[0].Name;

        var intent = IntentParser.Parse(
            new Utterance($"reboot {node}", [Lab.Clusters[0], Office]),
            DialogueContext.Empty,
            Lab.Now
        );

        Assert.Equal(
            $"Which one do you mean: {node} in {Lab.Clusters[0].Header.Name} or {node} in Office Site?",
            Assert.IsType<Intent.DirectReply>(intent).Text
        );
    }

    [Theory]
    [InlineData("start the office")]
    [InlineData("site office")]
    public void A_part_of_a_name_is_no_mention(string text) =>
        Assert.Null(ClusterMention.Find(TokenizedText.Parse(text), Office, [Office]));
}
