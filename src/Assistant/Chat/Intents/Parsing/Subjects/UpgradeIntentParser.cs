using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>Parses a request to upgrade the packages of one node or container, or to refresh those of a node.</summary>
internal static class UpgradeIntentParser
{
    /// <summary>Returns null if the message is a question or is about something else.</summary>
    /// <param name="original">The message with its names masked.</param>
    /// <param name="mentions">The resources that the message refers to.</param>
    /// <param name="clusters">The current cluster snapshots.</param>
    public static Intent.ToolCalls? Parse(
        TokenizedText original,
        IReadOnlyList<Mention> mentions,
        IReadOnlyList<ClusterView> clusters
    )
    {
        if (mentions is not [{ Or: [] } target] || target is { Node: null, Guest: not { Type: GuestType.Container } })
        {
            return null;
        }

        var reboot = target.Guest is null
            ? Lexicon.Default.MarkWords("upgrade_node:reboot_if_needed", original.Words)
            : [];
        var input = original.WithWords([.. original.Words.Where((_, index) => !reboot.Contains(index))]);
        var tool = (PhrasePatterns.Matches("packages.refresh", input.Words), target.Guest) switch
        {
            (true, null) when reboot.Count == 0 => "refresh_updates",
            (false, var guest) when PhrasePatterns.Matches("packages.upgrade", input.Words) => guest is null
                ? "upgrade_node"
                : ScheduleIntentParser.UpdateTool,
            _ => null,
        };
        var verbs = input.Words.Select(
            (word, index) => word is "refresh" || (word, index) is ("apt", 0) ? "set" : word
        );
        var sentenceType = SentenceTypeClassifier
            .Classify(Vocabulary.NormalizeActionVerbs(input.WithWords([.. verbs])))
            .Type;
        if (tool is null || Vocabulary.FindAction(input.Words) is not null || sentenceType is SentenceType.Question)
        {
            return null;
        }

        var arguments = target.Guest is null
            ? TargetArguments.InCluster(
                target,
                clusters,
                ("node", target.Called),
                ("reboot_if_needed", reboot.Count > 0 ? true : null)
            )
            : TargetArguments.ForGuest(target, clusters);
        var isExact = sentenceType is SentenceType.Request && target.Exact && !original.WasCorrected;
        return new([new(tool, arguments)], isExact) { Target = target, Action = ActionKind.Change };
    }
}
