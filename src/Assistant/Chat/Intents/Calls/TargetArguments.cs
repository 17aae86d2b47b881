using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>Identifies the guest or node of a tool call, with its cluster if there are several.</summary>
internal static class TargetArguments
{
    /// <summary>Identifies a guest by name, or by ID if the name is not unique.</summary>
    public static JsonObject ForGuest(
        Mention mention,
        IReadOnlyList<ClusterView> clusters,
        params ReadOnlySpan<(string Name, JsonNode? Value)> extraArguments
    )
    {
        var guest = mention.Guest!;
        var hasUniqueName =
            clusters.First(c => c.Key == mention.Cluster).Guests.Count(g => !g.Missing && g.Name == guest.Name) == 1
            && !guest.Name.All(char.IsAsciiDigit);
        return InCluster(mention, clusters, [("guest", hasUniqueName ? guest.Name : guest.Vmid), .. extraArguments]);
    }

    /// <summary>Returns the arguments that have a value, with the cluster of the resource.</summary>
    public static JsonObject InCluster(
        Mention mention,
        IReadOnlyList<ClusterView> clusters,
        params ReadOnlySpan<(string Name, JsonNode? Value)> extraArguments
    ) => Create([.. extraArguments, ("cluster", clusters.Count > 1 ? mention.Cluster : null)]);

    /// <summary>Returns the arguments that have a value.</summary>
    public static JsonObject Create(params (string Name, JsonNode? Value)[] arguments) =>
        new(arguments.Where(a => a.Value is not null).Select(a => KeyValuePair.Create(a.Name, a.Value)));

    /// <summary>Names the assumed target if a name matched only approximately; otherwise returns null.</summary>
    public static string? DescribeGuess(IReadOnlyList<Mention> mentions) =>
        mentions.FirstOrDefault(m => !m.Exact) is { } guessed
            ? $"I assume you mean {guessed.Guest?.Name ?? guessed.Node?.Name ?? guessed.Storage?.Name}."
            : null;
}
