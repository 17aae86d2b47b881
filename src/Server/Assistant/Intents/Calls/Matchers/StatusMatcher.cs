using System.Collections.Frozen;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Intents.Calls.Matchers;

/// <summary>Matches questions about the current state of guests, nodes and the cluster.</summary>
internal sealed class StatusMatcher(QueryContext context)
{
    private static readonly string[] SlownessWords = WordLists.Get("slowness-words");
    private static readonly string[] AttentionPhrases = WordLists.Get("attention-phrases");
    private static readonly string[] OverviewWords = WordLists.Get("overview-words");
    private static readonly string[] OverviewPhrases = WordLists.Get("overview-phrases");
    private static readonly string[] ConfigWords = WordLists.Get("config-words");
    private static readonly string[] UptimePhrases = WordLists.Get("uptime-phrases");
    private static readonly FrozenSet<string> StateWords = WordLists.GetSet("state-words");

    public Intent.ToolCalls? MatchSlowness()
    {
        if (!context.Input.HasAny(SlownessWords) && context.Input.Words is not (["why"] or ["why", "not"]))
        {
            return null;
        }

        if (context.Guest is { } guest)
        {
            return new TopicQueryBuilder(context).BuildSlowGuestQuery(guest);
        }

        var guests = new ToolCallRequest("get_cluster_resources", new() { ["type"] = "vm" });
        if (context.Node is not { } node)
        {
            return new([new("get_cluster_status", []), guests], Topic.Slow, true)
            {
                Focus = new() { Measure = Topic.Cpu },
            };
        }

        var focus = new AnswerFocus { Node = node.Node!.Name, Measure = Topic.Cpu };
        return new([new("get_node_status", context.ArgumentsForNode(node)), guests], Topic.Slow, true)
        {
            Target = node,
            Focus = context.Input.HasAny("memory", "ram")
                ? focus with
                {
                    Measure = Topic.Memory,
                    Details = ["arc"],
                }
                : focus,
        };
    }

    /// <summary>Builds a lookup for every named guest: "are web and db running?".</summary>
    public Intent.ToolCalls? MatchGuests()
    {
        var targets = context
            .Mentions.Where(m => m.Guest is not null && m.Exact)
            .DistinctBy(m => (m.Cluster, m.Guest!.Vmid))
            .Take(QueryContext.MaxTargets)
            .ToList();
        if (context.Guest is null || targets.Count < 2)
        {
            return context.Guest is { } singleGuest ? BuildGuestQuery(singleGuest) : null;
        }

        var queries = targets.Select(BuildGuestQuery).OfType<Intent.ToolCalls>().ToList();
        return queries[0] with
        {
            Requests = [.. queries.SelectMany(c => c.Requests)],
            OtherTargets = [.. targets.Skip(1)],
        };
    }

    public Intent.ToolCalls? MatchNodes()
    {
        var targets = context
            .Mentions.Where(m => m.Node is not null && m.Guest is null)
            .DistinctBy(m => (m.Cluster, m.Node!.Name))
            .Take(QueryContext.MaxTargets)
            .ToList();
        if (targets.Count < 2)
        {
            return BuildNodeQuery(context.Node);
        }

        var queries = targets.Select(BuildNodeQuery).OfType<Intent.ToolCalls>().ToList();
        return queries[0] with
        {
            Requests = [.. queries.SelectMany(c => c.Requests)],
            OtherTargets = [.. targets.Skip(1)],
        };
    }

    public Intent.ToolCalls? MatchClusterOverview()
    {
        if (
            context.Input.HasAny("problem", "problems", "issue", "issues", "trouble", "wrong", "broken")
            || context.Input.HasPhrase(AttentionPhrases)
        )
        {
            return new([new("get_problems", []), new("get_cluster_status", [])], Topic.ActiveProblems, true);
        }

        if (context.Input.HasAny(OverviewWords) || context.Input.HasPhrase(OverviewPhrases))
        {
            return QueryContext.BuildRead("get_cluster_status", ParseClusterTopic(), null, []);
        }

        return null;
    }

    private Intent.ToolCalls? BuildGuestQuery(Mention guest)
    {
        return AddExpectedState(new TopicQueryBuilder(context).BuildForTopic(ParseGuestTopic(), guest));
    }

    private Topic ParseGuestTopic()
    {
        if (context.Input.HasAny("disk", "disks", "drive", "drives", "volume", "volumes", "space"))
        {
            return context.Input.HasAny("usage", "space", "full", "free", "left", "used", "filling")
                ? Topic.Full
                : Topic.Disk;
        }

        if (context.Input.HasAny(ConfigWords) && !context.Input.HasAny("running"))
        {
            return Topic.Settings;
        }

        if (context.Input.HasAny("ip", "ips", "address", "addresses"))
        {
            return Topic.Address;
        }

        if (context.Input.HasAny("memory", "ram"))
        {
            return Topic.Memory;
        }

        if (context.Input.HasAny("cpu", "processor", "load", "busy"))
        {
            return Topic.Cpu;
        }

        if (context.Input.HasAny("network", "traffic"))
        {
            return Topic.Network;
        }

        if (context.Input.HasAny("uptime") || context.Input.HasPhrase(UptimePhrases))
        {
            return Topic.Uptime;
        }

        if (
            context.Input.HasAny("where")
            || context.Input.HasPhrase("which node", "what node", "which host", "what host", "which server", "on which")
        )
        {
            return Topic.Place;
        }

        return Topic.Status;
    }

    private Intent.ToolCalls? BuildNodeQuery(Mention? mention) =>
        AddExpectedState(new TopicQueryBuilder(context).BuildForTopic(ParseNodeStatusTopic(), mention));

    private Topic ParseNodeStatusTopic()
    {
        if (context.Input.HasAny("memory", "ram"))
        {
            return Topic.Memory;
        }

        if (context.Input.HasAny("cpu", "load", "busy", "processor"))
        {
            return Topic.Cpu;
        }

        if (context.Input.HasAny("uptime") || context.Input.HasPhrase("how long", "since when", "been up"))
        {
            return Topic.Uptime;
        }

        return context.Input.HasAny("version", "kernel") ? Topic.Version : Topic.Status;
    }

    private Topic ParseClusterTopic()
    {
        if (context.Input.HasAny("quorum", "quorate"))
        {
            return Topic.Quorum;
        }

        return context.Input.HasAny("version") ? Topic.Version : Topic.Status;
    }

    private Intent.ToolCalls? AddExpectedState(Intent.ToolCalls? calls) =>
        calls is null ? null : calls with { Focus = calls.Focus with { ExpectedState = ParseExpectedState() } };

    // "Yes" or "No" would be ambiguous after a negation, an alternative, or a node that the guest is not on.
    private string? ParseExpectedState() =>
        context.Input.HasAny("not", "or", "why", "where", "which", "what", "how")
        || context.Guest?.Guest is { } guest && context.Node?.Node is { } node && guest.Node != node.Name
            ? null
            : FindStateWord();

    private string? FindStateWord() => context.Input.Words.FirstOrDefault(w => StateWords.Contains(w));
}
