using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Parses all actions in a message: "stop plex and start jellyfin" is two actions, "stop plex and start it again" is
/// one.
/// </summary>
internal static class ActionRequestParser
{
    /// <summary>Returns null if the message has no supported action at or after the given word index.</summary>
    public static Intent? Parse(
        TokenizedText input,
        IReadOnlyList<Mention> mentions,
        IReadOnlyList<ClusterView> clusters,
        DateTimeOffset now,
        int from,
        bool isExact
    )
    {
        if (Vocabulary.FindAction(input.Words, from) is not { } first)
        {
            return null;
        }

        var included = mentions.Where(m => !IsExcluded(input, first.At, m)).ToList();
        if (included.FirstOrDefault(m => m.Or.Any(o => o.Guest is not null || o.Node is not null)) is { } ambiguous)
        {
            return AmbiguousName.Ask(ambiguous, clusters);
        }

        var parts = SplitActions(input, (Refine(first.Action, input), first.At));
        var actions = new List<Intent>();
        foreach (var (index, part) in parts.Index())
        {
            var start = index == 0 ? 0 : part.At;
            var end = index + 1 < parts.Count ? parts[index + 1].At : input.Words.Count;
            var words = input.WithWords([.. input.Words.Select((word, at) => at >= start && at < end ? word : "")]);
            var targets = included.FindAll(m => m.At >= start && m.At < end);
            // "Stop and delete jellyfin", "snapshot db and restart it".
            if (targets.All(m => m.Guest is null && m.Node is null))
            {
                targets = [.. index == 0 ? included : FindEarlierTargets(words, actions), .. targets];
            }

            var clause = new ActionClause(part.Action, words, targets, clusters)
            {
                Excluded = [.. mentions.Except(included)],
            };
            if (new ActionCallBuilder(clause, now).Build() is not { } action)
            {
                return null;
            }

            actions.Add(action);
        }

        isExact &= !input.WasCorrected && mentions.All(m => m.Exact);
        var combined = ActionClause.Combine(actions);
        return combined is Intent.ToolCalls calls ? calls with { IsExact = isExact } : combined;
    }

    /// <summary>The other words can change the meaning of a verb: "start at boot" is a configuration change.</summary>
    private static ActionKind Refine(ActionKind verb, TokenizedText input) =>
        verb switch
        {
            _ when input.HasPhrase(GuestChangeCallBuilder.StartAtBootPhrases) => ActionKind.Change,
            ActionKind.Destroy or ActionKind.Resize when input.HasAny("tag") => ActionKind.Change,
            ActionKind.Start or ActionKind.Shutdown when PhrasePatterns.Matches("amount.level", input.Words) =>
                ActionKind.Change,
            ActionKind.Change when input.HasPhrase("name of", "name to", "hostname of", "hostname to") =>
                ActionKind.Rename,
            ActionKind.Start when input.HasPhrase("back to") => ActionKind.Rollback,
            _ => verb,
        };

    // A clause without a name continues with the one before it. Only a plural refers to all earlier clauses.
    private static IEnumerable<Mention> FindEarlierTargets(TokenizedText words, List<Intent> actions)
    {
        var isPlural = words.HasAny("them", "both", "all");
        var targets = actions
            .OfType<Intent.ToolCalls>()
            .TakeLast(isPlural ? actions.Count : 1)
            .SelectMany(action => action.OtherTargets.Prepend(action.Target))
            .OfType<Mention>()
            .DistinctBy(mention => (mention.Cluster, mention.Guest?.Vmid, mention.Called))
            .Select(mention => mention with { At = 0, Length = 0 });
        return !isPlural && words.HasAny("it") ? targets.TakeLast(1) : targets;
    }

    // Each further action follows a comma, "and" or "then". "Off and on again" is one restart.
    private static List<(ActionKind Action, int At)> SplitActions(
        TokenizedText input,
        (ActionKind Action, int At) first
    )
    {
        List<(ActionKind Action, int At)> parts = [first];
        for (var index = first.At + 1; index < input.Words.Count; index++)
        {
            if (
                input.Words[index - 1] is not ("and" or "then") && input.Breaks[index] is ' '
                || !Vocabulary.StartsAction(input.Words, index)
                || input.Words[index].EndsWith("ed", StringComparison.Ordinal)
            )
            {
                continue;
            }

            var next = Vocabulary.FindAction(input.Words, index)!.Value;
            var previous = input.Words.Take(index).Skip(parts[^1].At).ToList();
            var namesTarget = previous.Contains(TokenizedText.NamePlaceholder);
            // In "snapshot db, stop it and start web", the stop has a target of its own.
            var refersBack =
                parts.Count > 1 && !namesTarget && previous.Exists(word => word is "it" or "them" or "both");
            var isRestart =
                parts[^1].Action is ActionKind.Shutdown or ActionKind.Stop
                && next.Action is ActionKind.Start or ActionKind.Restart
                && (!input.Words.Skip(index).Contains(TokenizedText.NamePlaceholder) || !(namesTarget || refersBack));
            if (isRestart)
            {
                parts[^1] = (ActionKind.Restart, parts[^1].At);
            }
            else if (
                next.Action != parts[^1].Action
                || refersBack
                || AreIndependent(next.Action, previous, ReadClause(input, index))
            )
            {
                parts.Add(next);
            }
        }

        if (
            parts is [{ Action: ActionKind.Shutdown }]
            && input.HasPhrase("and on", "and back on", "and then on", "then on again", "off on")
        )
        {
            parts[0] = (ActionKind.Restart, parts[0].At);
        }

        return parts;
    }

    /// <summary>
    /// Whether two clauses with the same verb can each be read alone, as in "give web 3 GB of memory and give db 4 cores".
    /// The second one in "add 2 GB of memory to web and add 4 GB to db" cannot: alone, it would grow a disk.
    /// </summary>
    private static bool AreIndependent(ActionKind action, List<string> first, List<string> second)
    {
        List<string>[] clauses = [first, second];
        return clauses.All(words => words.Contains(TokenizedText.NamePlaceholder))
            && action switch
            {
                ActionKind.Change or ActionKind.Resize => clauses.All(NamesResource),
                ActionKind.Migrate or ActionKind.Rename or ActionKind.Clone => clauses.All(words =>
                    words.Exists(word => word is "to" or "onto" or "as")
                ),
                _ => false,
            };

        static bool NamesResource(List<string> words) =>
            PhrasePatterns.Matches("value.disk", words)
            || PhrasePatterns.Matches("value.memory", words)
            || PhrasePatterns.Matches("value.cores", words);
    }

    private static List<string> ReadClause(TokenizedText input, int from) =>
        [
            .. input
                .Words.Skip(from)
                .TakeWhile(
                    (word, offset) =>
                        offset == 0 || (word is not ("and" or "then") && input.Breaks[from + offset] is ' ')
                ),
        ];

    // "All but db", "web, not db", "restart plex but don't stop nas".
    private static bool IsExcluded(TokenizedText input, int actionIndex, Mention mention) =>
        mention.Length > 0
        && input
            .Words.Take(mention.At)
            .Skip(actionIndex + 1)
            .Any(w => w is "not" or "never" or "except" or "excluding" or "but" or "besides");
}
