using System.Globalization;
using System.Text;
using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Builds the system prompt from the rules, the cluster state, memories and the conversation summary.
/// </summary>
internal sealed class SystemPromptBuilder(
    LiveClusters clusters,
    HealthSource health,
    LabOutline outline,
    SshHostResolver sshHosts,
    TimeProvider time
)
{
    /// <summary>Extra instructions for an answer that is read aloud.</summary>
    public const string VoiceInstructions =
        "# This answer is spoken\nThe operator is talking to you and will hear the answer. "
        + "Use at most 80 words in whole sentences, without Markdown, lists or code.";

    /// <summary>Extra instructions for an answer in a chat service.</summary>
    public const string MessengerInstructions =
        "# This answer is read on a phone\nWrite short plain text, without Markdown or tables. "
        + "The user also gets a chart of each metric history that you read. Never ask for the approval passphrase.";
    private const int MaxStateLength = 1_200;

    [Limit("Characters about nodes, storages and guests in a model's prompt")]
    private const int MaxOutlineLength = 2_000;
    private const int MaxProblems = 8;
    private const int MaxNodeNames = 10;

    private static readonly Lazy<string> Rules = new(() =>
        EmbeddedText
            .Read(typeof(SystemPromptBuilder), "SystemPrompt.md")
            .ReplaceLineEndings("\n")
            .TrimEnd()
            .Replace("{MaxRounds}", $"{TurnLimits.MaxRounds}", StringComparison.Ordinal)
            .Replace("{MaxCalls}", $"{TurnLimits.MaxCalls}", StringComparison.Ordinal)
            .Replace("{MaxSteps}", $"{JobLimits.MaxSteps}", StringComparison.Ordinal)
    );

    /// <summary>Builds the prompt for the current cluster state.</summary>
    /// <param name="memory">Relevant memories, one per line.</param>
    /// <param name="summary">The summary of the turns that are no longer sent.</param>
    public SystemPromptParts Build(string? memory, string? summary)
    {
        List<ClusterView> views = [.. clusters.All.Select(c => c.Current.View)];
        return Build(views, time.GetUtcNow(), memory, summary, DescribeDetails);

        string DescribeDetails(ClusterView view)
        {
            var resources = view.Header.ObservedAt is null
                ? ""
                : $"\n{outline.Describe(view, MaxOutlineLength / views.Count)}";
            return resources
                + DescribeHealth(view)
                + DescribeSsh(view, node => sshHosts.CanRunCommandsOn(view.Key, node));
        }
    }

    /// <summary>Says where commands can run, which a model would otherwise learn only from a refusal.</summary>
    internal static string DescribeSsh(ClusterView view, Func<string, bool> hasSsh)
    {
        const string Consequence = "so no commands, file tools or upgrades run on";
        var without = view.Nodes.Select(node => node.Name).Where(node => !hasSsh(node)).ToList();
        if (without.Count == 0)
        {
            return view.Nodes.Count == 0 ? "" : "\nSSH is set up for all nodes.";
        }

        return without.Count == view.Nodes.Count
            ? $"\nSSH is not set up, {Consequence} nodes or in containers. VMs need only the guest agent."
            : $"\nSSH is not set up for {DisplayFormat.List(without, MaxNodeNames)}, {Consequence} these nodes or in their containers.";
    }

    private string DescribeHealth(ClusterView view)
    {
        if (clusters.Find(view.Key) is not { } cluster)
        {
            return "";
        }

        var state = health.GetHealth(cluster).State;
        return string.Create(
            CultureInfo.InvariantCulture,
            $"\nHealth: {state.Level}. {state.Summary} Open problems: {state.ProblemCount}; not checked: {state.UncheckedCount}."
        );
    }

    internal static SystemPromptParts Build(
        IReadOnlyList<ClusterView> views,
        DateTimeOffset now,
        string? memory,
        string? summary,
        Func<ClusterView, string>? describeDetails = null
    )
    {
        var currentState = BuildCurrentState(views, now, describeDetails);
        if (memory is not null)
        {
            currentState += $"\n\n# What you remember\n{memory}";
        }

        if (summary is not null)
        {
            currentState += $"\n\n# Earlier in this conversation\n{summary}";
        }

        return new(Rules.Value, currentState);
    }

    private static string BuildCurrentState(
        IReadOnlyList<ClusterView> views,
        DateTimeOffset now,
        Func<ClusterView, string>? describeDetails
    )
    {
        var header =
            $"# Current state (from the server, not the operator)\nIt is {Timestamps.Localize(Timestamps.Format(now), TimeZoneInfo.Utc)}.";
        return views.Count == 0
            ? $"{header} No cluster is connected yet."
            : string.Concat([
                header,
                .. views.Select(v =>
                    Truncate(DescribeCluster(v), MaxStateLength / views.Count) + describeDetails?.Invoke(v)
                ),
            ]);
    }

    private static string DescribeCluster(ClusterView view)
    {
        var header = view.Header;
        var text = new StringBuilder();
        text.Append(CultureInfo.InvariantCulture, $"\n\n## Cluster {header.Name} (key {view.Key})\n");
        if (header.ObservedAt is not { } observedAt)
        {
            return text.Append("No data yet: the cluster has not been polled.").ToString();
        }

        if (header.UnreachableSince is { } unreachableSince)
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $"UNREACHABLE since {Timestamps.Format(unreachableSince)}. The data below is from {Timestamps.Format(observedAt)}.\n"
            );
        }

        text.Append(
            header.Quorate switch
            {
                true => "Quorate. ",
                false => "NO QUORUM. ",
                null => "Quorum unknown. ",
            }
        );
        var guests = view.Guests.Where(g => !g.Missing && !g.Template).ToList();
        text.Append(
            CultureInfo.InvariantCulture,
            $"{Plural.Format(guests.Count, "guest")}, {guests.Count(g => g.Status is GuestStatus.Running)} running. Proxmox VE {header.Version}.\n"
        );
        var problems = FindProblems(view).ToList();
        if (problems.Count > 0)
        {
            text.Append("Notable: ")
                .AppendJoin("; ", problems.Take(MaxProblems))
                .Append(problems.Count > MaxProblems ? $"; and {problems.Count - MaxProblems} more" : "")
                .Append(".\n");
        }

        return text.ToString().TrimEnd();
    }

    private static IEnumerable<string> FindProblems(ClusterView view)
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
                !s.Missing
                && s is { Used: { } used, Total: > 0 and var total }
                && used > ProblemFinder.FullShare * total
            )
        )
        {
            yield return $"storage {storage.Id} is {DisplayFormat.Percent((double)storage.Used!.Value / storage.Total!.Value)} full";
        }

        foreach (var guest in view.Guests.Where(g => HaltReasons.IsFault(g.Halt)))
        {
            yield return $"guest {guest.Vmid} {guest.Name} is {HaltReasons.Describe(guest.Halt)}";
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
                $"task \"{TaskNames.Describe(task.Type, task.Target)}\" on {task.Node} failed at {Timestamps.Format(task.StartedAt)}"
            );
        }
    }

    private static string Truncate(string text, int maxLength) =>
        text.Length <= maxLength ? text : $"{ShortText.Cut(text, maxLength)}… (truncated)";
}
