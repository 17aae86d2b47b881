using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>The words and names of a message that belong to one action.</summary>
internal sealed record ActionClause(
    ActionKind Kind,
    TokenizedText Input,
    IReadOnlyList<Mention> Mentions,
    IReadOnlyList<ClusterView> Clusters
)
{
    /// <summary>The targets that the message excludes from the action.</summary>
    public IReadOnlyList<Mention> Excluded { get; init; } = [];

    // A destination is a node or storage that follows "to", "onto" or "on" in a message that also names a guest.
    public bool IsDestination(Mention mention) =>
        Input.FindPreposition(mention.At) is "to" or "onto" or "on"
        && (mention.Node is not null || mention.Storage is not null)
        && Mentions.Any(m => m != mention && m.Guest is not null);

    /// <summary>Returns the nodes that directly follow one of the words.</summary>
    public List<Mention> FindNodesAfter(params string[] words) =>
        [.. Mentions.Where(m => m.Node is not null && words.Contains(Input.Words.ElementAtOrDefault(m.At - 1)))];

    /// <summary>Returns the word after the first label that has one, unless that word is a resource's name.</summary>
    public string? FindWordAfter(params string[] labels) =>
        labels
            .Select(label => Input.Words.ToList().LastIndexOf(label) + 1)
            .Where(index => index > 0 && index < Input.Words.Count && Mentions.All(m => m.At != index))
            .Select(index => Input.Words[index])
            .FirstOrDefault();

    /// <summary>Returns the name for a snapshot, a clone or a renamed guest.</summary>
    public string? FindNewName() =>
        Kind switch
        {
            _ when Input.HasPhrase("call it", "name it") => FindWordAfter("it"),
            ActionKind.Snapshot => FindWordAfter("called", "named", "as", "name"),
            ActionKind.Clone when Input.HasPhrase("call the", "name the") => FindWordAfter("one", "copy", "clone"),
            _ => FindWordAfter("called", "named", "as", "to", "name"),
        };

    /// <summary>Creates a call for a guest or in a resource's cluster. Arguments without a value are left out.</summary>
    public Intent.ToolCalls CreateChange(string tool, Mention target, params (string, JsonNode?)[] values)
    {
        var arguments = target.Guest is null
            ? TargetArguments.InCluster(target, Clusters, values)
            : TargetArguments.ForGuest(target, Clusters, values);
        return new([new(tool, arguments)], IsExact: true)
        {
            Target = target,
            Action = Kind,
            Preamble = TargetArguments.DescribeGuess([target]),
        };
    }

    /// <summary>Asks for a value that the next message can add to the change.</summary>
    public static Intent.DirectReply Ask(string question, Intent.ToolCalls change, string? parameter) =>
        new(question) { IncompleteCall = change.Requests[0], AskedParameter = parameter };

    /// <summary>Joins the calls of several changes. If one of them needs a lookup or an answer first, returns that one.</summary>
    public static Intent Combine(List<Intent> changes) =>
        changes.Find(change => change is not Intent.ToolCalls { Action: not null })
        ?? (Intent.ToolCalls)changes[0] with
        {
            Requests = [.. changes.Cast<Intent.ToolCalls>().SelectMany(change => change.Requests)],
        };
}
