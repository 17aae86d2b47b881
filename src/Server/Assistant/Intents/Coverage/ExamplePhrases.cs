using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents.Coverage;

/// <summary>Phrases that the built-in assistant understands, filled in with names from the user's cluster.</summary>
internal static class ExamplePhrases
{
    private const int MaxExamples = 2;

    /// <summary>Every example that changes nothing is a question or starts with one of these words.</summary>
    private static readonly string[] ReadVerbs = ["list ", "show "];

    /// <summary>An example is offered if the message matches the lexicon section <c>example.</c> plus its subject.</summary>
    public static readonly (string Subject, string Phrase)[] All =
    [
        ("start", "start {guest}"),
        ("shutdown", "shut down {guest}"),
        ("restart", "restart {guest}"),
        ("migrate", "migrate {guest} to {other-node}"),
        ("clone", "clone {guest} as test-copy"),
        ("resize", "add 10 GB to the disk of {guest}"),
        ("snapshot", "list the snapshots of {guest}"),
        ("snapshot", "snapshot {guest}"),
        ("backup", "when was {guest} last backed up?"),
        ("backup", "which guests have no backup?"),
        ("memory", "what uses the most memory on {node}?"),
        ("cpu", "what uses the most CPU on {node}?"),
        ("storage", "how full is {storage}?"),
        ("update", "are there updates for {node}?"),
        ("network", "show the network of {node}"),
        ("event", "what happened on {node} today?"),
        ("guest", "how is {guest}?"),
        ("guest", "show the config of {guest}"),
        ("node", "how is {node}?"),
        ("node", "what runs on {node}?"),
    ];

    /// <summary>The examples closest to a message. Names in the message are preferred. An action is suggested
    /// only if the message asks for one, names exactly one guest and rules nothing out.</summary>
    public static IEnumerable<string> Select(Utterance message, IReadOnlyList<Token> tokens)
    {
        var names = tokens.Select(t => t.Name).OfType<Mention>().ToList();
        var maySuggestAction =
            message.SentenceType is not SentenceType.Question
            && names.Where(m => m.Guest is not null).DistinctBy(m => m.Called).ToList() is [{ Exact: true }]
            && message.Lexicon.Mark(tokens, "negation", "exclusion").Count == 0;
        return All.Where(e => message.Lexicon.Matches($"example.{e.Subject}", tokens))
            .Select(e => e.Phrase)
            .Where(phrase => maySuggestAction || IsReadOnly(phrase))
            .Concat(["how is {guest}?", "what runs on {node}?"])
            .Select(phrase => Fill(phrase, message.Clusters, names))
            .OfType<string>()
            .Append("help")
            .Distinct(StringComparer.Ordinal)
            .Take(MaxExamples);
    }

    public static string GetHelp(IReadOnlyList<ClusterView> clusters) =>
        string.Join(
                '\n',
                "Without a language model I can:",
                FormatHelpLine("report on nodes, guests and storage", "how is {guest}?", "how full is {storage}?"),
                FormatHelpLine("list and compare", "which containers are stopped?", "what uses the most memory?"),
                FormatHelpLine(
                    "look up backups, snapshots, tasks, events, updates and disks",
                    "which guests have no backup?"
                ),
                FormatHelpLine(
                    "start, shut down, restart, snapshot, back up, migrate, clone and change guests",
                    "snapshot {guest}"
                ),
                FormatHelpLine("schedule an action", "snapshot {guest} every night at 2"),
                FormatHelpLine("restart, upgrade or drain a node", "upgrade {node}"),
                FormatHelpLine("use smart home devices and cameras", "who is at the door?"),
                FormatHelpLine("save notes and reminders", "remind me in 2 hours to check the backups"),
                "",
                "Risky actions wait for your approval. I cannot give how-to advice."
            )
            .Replace("{guest}", FindName(clusters, "{guest}") ?? "NAME", StringComparison.Ordinal)
            .Replace("{node}", FindName(clusters, "{node}") ?? "NODE", StringComparison.Ordinal)
            .Replace("{storage}", FindName(clusters, "{storage}") ?? "STORAGE", StringComparison.Ordinal);

    /// <summary>Null if the clusters have nothing of a kind that the phrase needs.</summary>
    public static string? Fill(string phrase, IReadOnlyList<ClusterView> clusters, IReadOnlyList<Mention> names)
    {
        var node = names.Select(m => m.Node?.Name).FirstOrDefault(n => n is not null);
        var guest = names.Select(m => m.Guest).FirstOrDefault(g => g is not null)
            ?? clusters.SelectMany(c => c.Guests).FirstOrDefault(g => !g.Missing && !g.Template);
        var otherNodes = clusters
            .Where(c => c.Nodes.Any(n => n.Name == guest?.Node))
            .SelectMany(c => c.Nodes)
            .Select(n => n.Name)
            .Where(name => name != guest?.Node);
        (string Placeholder, string? Name)[] values =
        [
            ("{guest}", guest?.Name),
            ("{node}", node ?? guest?.Node ?? clusters.SelectMany(c => c.Nodes).FirstOrDefault()?.Name),
            ("{other-node}", otherNodes.OrderByDescending(name => name == node).FirstOrDefault()),
            (
                "{storage}",
                names.Select(m => m.Storage?.Name).FirstOrDefault(n => n is not null)
                    ?? clusters.SelectMany(c => c.Storages).FirstOrDefault(s => !s.Missing)?.Name
            ),
        ];
        foreach (var (placeholder, name) in values)
        {
            if (name is null && phrase.Contains(placeholder, StringComparison.Ordinal))
            {
                return null;
            }

            phrase = phrase.Replace(placeholder, name, StringComparison.Ordinal);
        }

        return phrase;
    }

    private static bool IsReadOnly(string phrase) =>
        phrase.EndsWith('?') || ReadVerbs.Any(verb => phrase.StartsWith(verb, StringComparison.Ordinal));

    private static string? FindName(IReadOnlyList<ClusterView> clusters, string placeholder) =>
        Fill(placeholder, clusters, []);

    private static string FormatHelpLine(string ability, params string[] examples) =>
        $"- {ability}: {string.Join(", ", examples.Select(e => $"“{e}”"))}";
}
