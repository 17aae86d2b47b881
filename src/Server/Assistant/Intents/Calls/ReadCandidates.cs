using Jarvis.Server.Assistant.Intents.Coverage;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Intents.Calls;

/// <summary>Lists the lookups that could answer a question whose first interpretation dropped words.</summary>
internal sealed class ReadCandidates(Utterance message, IReadOnlyList<Mention> mentions, DateTimeOffset now)
{
    private const int MaxParts = 8;
    private const int MaxFollowUpWords = 6;

    /// <summary>Cached, because many candidates use the same tool.</summary>
    private readonly Dictionary<string, List<string>> _detailsByTool = new(StringComparer.Ordinal);

    private Lexicon Lexicon => message.Lexicon;

    private IReadOnlyList<Token> Tokens => field ??= Token.Split(message, mentions);

    /// <summary>Answers several questions in one reply.</summary>
    public static Intent.ToolCalls Combine(IReadOnlyList<Intent.ToolCalls> parts) =>
        new([.. parts.SelectMany(p => p.Requests)], parts[0].Topic, parts.All(p => p.IsExact))
        {
            Parts = parts,
            Target = parts[0].Target,
            OtherTargets = [.. parts.Select(p => p.Target).OfType<Mention>().DistinctBy(m => m.Called).Skip(1)],
        };

    /// <summary>Adds what the message asks for beyond the topic: details, a period, and a group of guests.</summary>
    public Intent Refine(Intent intent) =>
        intent is Intent.ToolCalls { Action: null, Requests: [_, ..] } read ? Refine(read) : intent;

    /// <summary>In order of preference.</summary>
    public IEnumerable<Intent.ToolCalls> List(DialogueContext context)
    {
        Intent.ToolCalls?[] queries =
        [
            CapacityQuery.Parse(message, Tokens, mentions),
            GuestQuery.Parse(message, Tokens, mentions),
        ];
        var candidates = queries.OfType<Intent.ToolCalls>().Concat(ListFor(mentions)).Concat(ListForEachName());
        if (mentions.Count > 0)
        {
            return candidates;
        }

        // A single word such as "okay" or "fine" is a reply, not a question about the previous subject.
        var isFollowUp = context.Target is not null && Tokens.Count is > 1 and <= MaxFollowUpWords;
        return candidates.Concat(isFollowUp ? ListFor([context.Target!]) : []).Concat(ListForEachNode());
    }

    private Intent.ToolCalls Refine(Intent.ToolCalls read)
    {
        var details = GetDetails(read.Requests[0].Tool);
        var focus = read.Focus with { Details = [.. details.Union(read.Focus.Details)] };
        if (
            read.Requests[0].Tool is "get_recent_tasks"
            && QuantityParser.ParsePeriodStart(message.Corrected, now) is { } from
        )
        {
            focus = focus with { Period = (from, QuantityParser.ParsePeriodEnd(message.Corrected, now)) };
        }

        if (read.Topic is Topic.Ranking && read.Requests[0].Arguments["type"]?.ToString() is "vm")
        {
            focus = LimitToGroup(focus, mentions.FirstOrDefault(m => m.Guest is null && (m.Tag ?? m.Pool) is not null));
        }
        else if (read is { Requests: [{ Tool: "get_backups" }], Target: null })
        {
            focus = LimitToGroup(focus, null);
        }
        else if (
            read.Requests[0].Tool is "get_vms" or "get_containers"
            || read.Target is null && read.Requests[0].Arguments["content"]?.ToString() is "vztmpl"
        )
        {
            var type = GuestQuery.ParseType(Lexicon, Tokens);
            var templates =
                from cluster in message.Clusters
                from guest in cluster.Guests
                where guest.Template && !guest.Missing && (type is null || guest.Type == type)
                select (cluster.Key, guest);
            focus = focus with { Templates = [.. templates] };
        }

        return read with
        {
            Focus = focus,
        };
    }

    /// <summary>Returns the details of a tool's result that the message asks for.</summary>
    private List<string> GetDetails(string tool)
    {
        if (!_detailsByTool.TryGetValue(tool, out var details))
        {
            var prefix = $"{tool}+";
            details = Lexicon
                .Sections.Where(s => s.StartsWith(prefix, StringComparison.Ordinal) && Lexicon.Matches(s, Tokens))
                .Select(s => s[prefix.Length..])
                .ToList();
            _detailsByTool[tool] = details;
        }

        return details;
    }

    // These tool results have neither the guest type nor the tags, so the cluster snapshot selects the guests.
    private AnswerFocus LimitToGroup(AnswerFocus focus, Mention? tagOrPool)
    {
        var type = GuestQuery.ParseType(Lexicon, Tokens);
        if (tagOrPool is null && type is null)
        {
            return focus;
        }

        var guests =
            from cluster in message.Clusters
            from guest in cluster.Guests
            where
                (type is null || guest.Type == type)
                && (tagOrPool is null || GuestQuery.IsIn(guest, tagOrPool, message.Tokenized))
            select $"{cluster.Key}/{guest.Vmid}";
        return focus with
        {
            Type = type,
            GuestIds = guests.ToHashSet(StringComparer.Ordinal),
            UsedNames = tagOrPool is null ? [] : [tagOrPool.Called],
        };
    }

    // The message itself with these names, then the standard question of every topic.
    private IEnumerable<Intent.ToolCalls> ListFor(IReadOnlyList<Mention> names, string section = "candidates")
    {
        var period = Token.Join(Lexicon.Mark(Tokens, "period").Order().Select(i => Tokens[i]));
        var unplaced = names.Select(m => m with { At = 0, Length = 0 }).ToList();
        var fromMessage = new QueryCallBuilder(message.Corrected, unplaced, message.Clusters, now).ListCandidates();
        var standard = Lexicon
            .GetEntries(section)
            .Select(question =>
                new QueryCallBuilder(
                    TokenizedText.Parse($"{question} {period}"),
                    unplaced,
                    message.Clusters,
                    now
                ).Build()
            );
        return (section is "candidates" ? fromMessage.Concat(standard) : standard)
            .OfType<Intent.ToolCalls>()
            .Where(c => c.Requests.Count > 0)
            .DistinctBy(GetDeduplicationKey)
            .Select(Refine);
    }

    // "Snapshots of gitea and paperless": the same question for each name.
    private IEnumerable<Intent.ToolCalls> ListForEachName()
    {
        var names = mentions.DistinctBy(m => m.Called).ToList();
        var isOneKind =
            names.TrueForAll(m => m.Guest is not null)
            || names.TrueForAll(m => m.Node is not null)
            || names.TrueForAll(m => m.Storage is not null);
        return !isOneKind || names.Count is < 2 or > MaxParts ? [] : ListForEach(names, "candidates");
    }

    private IEnumerable<Intent.ToolCalls> ListForEachNode()
    {
        var nodes = message
            .Clusters.SelectMany(c =>
                c.Nodes.Where(n => !n.Missing).Select(n => new Mention(0, 0, true, c.Key, Node: n))
            )
            .ToList();
        return nodes.Count is 0 or > MaxParts
            ? []
            : ListForEach(nodes, "candidates.each-node")
                .Select(c => c with { Target = null, ExtraFacets = ["each-node"] });
    }

    private IEnumerable<Intent.ToolCalls> ListForEach(List<Mention> names, string section)
    {
        var lists = names.Select(name => ListFor([name], section).ToList()).ToList();
        foreach (var first in lists[0])
        {
            var parts = lists
                .Select(list => list.Find(c => c.Topic == first.Topic && c.Requests[0].Tool == first.Requests[0].Tool))
                .OfType<Intent.ToolCalls>()
                .ToList();
            if (parts.Count == names.Count)
            {
                yield return Combine(parts);
            }
        }
    }

    private static string GetDeduplicationKey(Intent.ToolCalls calls) =>
        $"{calls.Topic} {calls.Focus.Measure} {calls.Focus.LowestFirst} {calls.Requests[0].Tool} {calls.Requests[0].Arguments.ToJsonString()}";
}
