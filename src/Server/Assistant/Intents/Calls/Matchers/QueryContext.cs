using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents.Calls.Matchers;

/// <summary>A question, the resources that it names, and the helpers that all matchers use to build calls.</summary>
internal sealed record QueryContext(
    TokenizedText Input,
    IReadOnlyList<Mention> Mentions,
    IReadOnlyList<ClusterView> Clusters,
    DateTimeOffset Now
)
{
    public const int MaxTargets = 8;

    private static readonly string[] NetworkUsageWords = WordLists.Get("network-usage-words");
    private static readonly string[] SameNodePhrases = WordLists.Get("same-node-phrases");

    /// <summary>The first named guest, unless it only identifies a node: "on the same node as web".</summary>
    public Mention? Guest { get; } = RefersToSameNode(Input) ? null : Mentions.FirstOrDefault(m => m.Guest is not null);

    public Mention? Node { get; } =
        RefersToSameNode(Input) && Mentions.FirstOrDefault(m => m.Guest is not null) is { } neighbor
            ? GetNodeOfGuest(neighbor, Clusters)
            : Mentions.FirstOrDefault(m => m.Node is not null);

    public Mention? Storage { get; } = Mentions.FirstOrDefault(m => m.Storage is not null);

    // Detects a question about network or disk throughput that names no guest.
    public Topic? ParseThroughputMeasure()
    {
        if (Guest is not null || Input.HasAny("bridge", "vlan", "interface", "interfaces"))
        {
            return null;
        }

        if (Input.HasAny("traffic", "bandwidth") || Input.HasAny("network") && Input.HasAny(NetworkUsageWords))
        {
            return Topic.Network;
        }

        if (
            Input.HasAny("disk", "disks", "storage")
            && Input.HasAny("writing", "writes", "reading", "reads", "io", "i/o", "iops")
        )
        {
            return Topic.Disks;
        }

        return null;
    }

    public JsonObject ArgumentsForGuest(
        Mention mention,
        params ReadOnlySpan<(string Name, JsonNode? Value)> extraArguments
    ) => TargetArguments.ForGuest(mention, Clusters, extraArguments);

    public JsonObject ArgumentsForNode(Mention mention) =>
        Clusters.Count > 1
            ? new() { ["node"] = mention.Node!.Name, ["cluster"] = mention.Cluster }
            : new() { ["node"] = mention.Node!.Name };

    public static Intent.ToolCalls BuildRead(string tool, Topic topic, Mention? subject, JsonObject arguments) =>
        new([new(tool, arguments)], topic, subject?.Exact ?? true)
        {
            Target = subject,
            Preamble = subject is null ? null : TargetArguments.DescribeGuess([subject]),
        };

    private static bool RefersToSameNode(TokenizedText input) => input.HasPhrase(SameNodePhrases);

    private static Mention? GetNodeOfGuest(Mention guest, IReadOnlyList<ClusterView> clusters) =>
        clusters.First(c => c.Key == guest.Cluster).Nodes.FirstOrDefault(n => n.Name == guest.Guest!.Node) is { } node
            ? new(guest.At, guest.Length, guest.Exact, guest.Cluster, Node: node)
            : null;
}
