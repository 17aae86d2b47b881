using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using Jarvis.Server.Cluster;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Agent;

/// <summary>What a model is told with a conversation: the rules before it, which never change, and with the last question what is so at the
/// moment. So all that stands before that question is what was sent the last time, which providers and local models need not read again.</summary>
internal sealed record Briefing(string Rules, string Moment)
{
    public int Tokens => ContextBudget.TokensOf(Rules) + ContextBudget.TokensOf(Moment);

    /// <summary>A conversation as it is sent.</summary>
    public IReadOnlyList<ChatMessage> With(IReadOnlyList<ChatMessage> said)
    {
        List<ChatMessage> all = [new(ChatRole.System, Rules), .. said];
        var asked = 1 + ContextBudget.LastQuestion(said);
        if (asked < all.Count)
        {
            all[asked] = new(all[asked].Role, [.. all[asked].Contents, new TextContent(Moment)]);
        }

        return all;
    }
}

/// <summary>Writes what models are told.</summary>
internal sealed class SystemPrompt(LiveClusters clusters, IHealthSource health, TimeProvider time)
{
    /// <summary>What one is told whose answer is heard, not read.</summary>
    public const string Spoken =
        "# This answer is spoken\nThe operator speaks with you and hears the answer: at most 80 words, in whole sentences, without Markdown, lists or code.";
    private const int MostOfMoment = 2_100;
    private const int MostProblems = 8;
    private const int MostNames = 60;

    /// <summary>Each is told of many times before it changes.</summary>
    private readonly ConditionalWeakTable<ClusterView, string> _known = [];

    private static readonly Lazy<string> Rules = new(() =>
    {
        using var stream = typeof(SystemPrompt).Assembly.GetManifestResourceStream("SystemPrompt.md")!;
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd().ReplaceLineEndings("\n").TrimEnd();
    });

    /// <param name="memory">What is remembered that may matter, whole lines.</param>
    /// <param name="summary">What was said before the turns that are sent.</param>
    public Briefing Of(string? memory, string? summary) =>
        Of(
            [.. clusters.All.Select(c => c.Current.View)],
            time.GetUtcNow(),
            memory,
            summary,
            view => _known.GetValue(view, Told),
            DescribeHealth
        );

    private string DescribeHealth(ClusterView view)
    {
        if (clusters.Find(view.Key) is not { } cluster)
        {
            return "";
        }

        var state = health.GetHealth(cluster).State;
        return string.Create(
            CultureInfo.InvariantCulture,
            $"\nHealth: {state.Level}. {state.Summary} Open alerts: {state.AlertCount}; not checked: {state.UncheckedCount}."
        );
    }

    internal static Briefing Of(
        IReadOnlyList<ClusterView> views,
        DateTimeOffset now,
        string? memory,
        string? summary,
        Func<ClusterView, string>? told = null,
        Func<ClusterView, string>? describeHealth = null
    )
    {
        var moment = Moment(views, now, told ?? Told, describeHealth);
        if (memory is not null)
        {
            moment += $"\n\n# What you remember\n{memory}";
        }

        if (summary is not null)
        {
            moment += $"\n\n# Earlier in this conversation\n{summary}";
        }

        return new(Rules.Value, moment);
    }

    private static string Moment(
        IReadOnlyList<ClusterView> views,
        DateTimeOffset now,
        Func<ClusterView, string> told,
        Func<ClusterView, string>? describeHealth
    )
    {
        var head = string.Create(
            CultureInfo.InvariantCulture,
            $"# The moment (told by the server, not by the operator)\nIt is {now:yyyy-MM-dd HH:mm} UTC."
        );
        return views.Count == 0
            ? $"{head} No cluster is connected yet."
            : string.Concat([
                head,
                .. views.Select(v => Cut(told(v), MostOfMoment / views.Count) + describeHealth?.Invoke(v)),
            ]);
    }

    private static string Told(ClusterView view)
    {
        var (head, text) = (view.Header, new StringBuilder());
        text.Append(CultureInfo.InvariantCulture, $"\n\n## Cluster {head.Name} (key {view.Key})\n");
        if (head.ObservedAt is not { } seen)
        {
            return text.Append("It has not been read yet: nothing is known of it.").ToString();
        }

        if (head.BlindSince is { } blind)
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $"It CANNOT BE READ since {blind:HH:mm} UTC; what follows is of {seen:HH:mm}.\n"
            );
        }

        text.Append(
            head.Quorate switch
            {
                true => "Quorate. ",
                false => "NO QUORUM. ",
                null => "Quorum unknown. ",
            }
        );
        var guests = view.Guests.Where(g => !g.Missing && !g.Template).ToList();
        text.Append(
            CultureInfo.InvariantCulture,
            $"{guests.Count} guests, {guests.Count(g => g.Status is GuestStatus.Running)} running. Proxmox VE {head.Version}.\n"
        );
        // Before the lists, which may be cut.
        var problems = Problems(view).ToList();
        if (problems.Count > 0)
        {
            text.Append("Problems: ")
                .AppendJoin("; ", problems.Take(MostProblems))
                .Append(problems.Count > MostProblems ? $"; and {problems.Count - MostProblems} more" : "")
                .Append(".\n");
        }

        text.Append("Nodes: ");
        text.AppendJoin(
                "; ",
                view.Nodes.Select(n =>
                    n.Status is NodeStatus.Online
                        ? string.Create(
                            CultureInfo.InvariantCulture,
                            $"{n.Name} online, cpu {Share(n.Cpu)}, memory {Share(n.Memory, n.MaxMemory)}"
                        )
                        : $"{n.Name} {n.Status.ToString().ToUpperInvariant()}"
                )
            )
            .Append(".\n");
        text.Append("Storages: ")
            .AppendJoin(
                "; ",
                view.Storages.Where(s => !s.Missing)
                    .Select(s =>
                        $"{s.Id} {(s.Status is StorageStatus.Available ? Share(s.Used, s.Total) + " used" : s.Status.ToString().ToUpperInvariant())}"
                    )
            )
            .Append(".\n");
        text.Append("Guests: ")
            .AppendJoin(
                ", ",
                guests
                    .OrderBy(g => g.Vmid)
                    .Take(MostNames)
                    .Select(g =>
                        $"{g.Vmid} {g.Name}{(g.Status is GuestStatus.Running ? "" : $" ({(g.Status is GuestStatus.Paused ? Halts.InWords(g.Halt) : g.Status.ToString().ToLowerInvariant())})")}"
                    )
            );
        if (guests.Count > MostNames)
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $", and {guests.Count - MostNames} more (find_resource finds them)"
            );
        }

        return text.Append('.').ToString();
    }

    private static IEnumerable<string> Problems(ClusterView view)
    {
        foreach (var node in view.Nodes.Where(n => n.Status is not NodeStatus.Online))
        {
            yield return $"node {node.Name} is {node.Status.ToString().ToLowerInvariant()}";
        }

        foreach (var storage in view.Storages.Where(s => !s.Missing && s.Status is StorageStatus.Unavailable))
        {
            yield return $"storage {storage.Id} is unavailable";
        }

        foreach (
            var storage in view.Storages.Where(s =>
                !s.Missing && s is { Used: { } used, Total: > 0 and var total } && used > 0.9 * total
            )
        )
        {
            yield return $"storage {storage.Id} is {Share(storage.Used, storage.Total)} full";
        }

        foreach (var guest in view.Guests.Where(g => Halts.IsFault(g.Halt)))
        {
            yield return $"guest {guest.Vmid} {guest.Name} is {Halts.InWords(guest.Halt)}";
        }

        foreach (var guest in view.Guests.Where(g => !g.Missing && g.Lock is not null))
        {
            yield return $"guest {guest.Vmid} {guest.Name} is locked ({guest.Lock})";
        }

        foreach (
            var task in view.Tasks.Where(t => t.State is TaskState.Failed).OrderByDescending(t => t.StartedAt).Take(3)
        )
        {
            yield return string.Create(
                CultureInfo.InvariantCulture,
                $"task {task.Type} of {task.Target} on {task.Node} failed at {task.StartedAt:MM-dd HH:mm}"
            );
        }
    }

    private static string Share(double? of) =>
        of is { } share ? string.Create(CultureInfo.InvariantCulture, $"{share * 100:0} %") : "unknown";

    private static string Share(long? used, long? of) =>
        used is { } u && of is > 0 and var all ? Share((double)u / all) : "unknown";

    private static string Cut(string text, int most) => text.Length <= most ? text : $"{text[..most]}… (cut)";
}
