using System.Collections.Frozen;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Loop;

/// <summary>The properties of a provider that matter for routing.</summary>
internal sealed record RoutableProvider(string Name, bool CallsTools, bool IsFree);

/// <summary>The providers in order of preference, and the reasons to show to the user.</summary>
internal sealed record RoutingDecision(
    IReadOnlyList<string> Preference,
    IReadOnlyList<string> Reasons,
    bool IsAboutCluster
);

/// <summary>
/// Classifies a message as cluster-related or general conversation from its keywords, resource names and the previous
/// turn. Cluster messages go to models that can call tools, and conversation goes to free models first.
/// <see cref="ProviderSelector"/> uses the result to choose the model.
/// </summary>
internal static class MessageTopicClassifier
{
    private const int ClusterThreshold = 2;
    private const int MaxNounScore = 3;
    private const int MaxFollowUpWords = 6;

    private static readonly FrozenSet<string> ClusterNouns = WordLists.GetSet("routing-cluster-nouns");

    // Nouns that almost always refer to the cluster.
    private static readonly FrozenSet<string> DistinctiveNouns = WordLists.GetSet("routing-distinctive-nouns");

    private static readonly FrozenSet<string> HereAndNowWords = WordLists.GetSet("routing-here-and-now-words");

    private static readonly FrozenSet<string> QuestionWords = WordLists.GetSet("routing-question-words");

    private static readonly string[] GeneralKnowledgePhrases = WordLists.Get("routing-general-knowledge-phrases");

    private static readonly string[] Greetings = WordLists.Get("routing-greetings");

    private static readonly string[] CurrentStatePhrases = WordLists.Get("routing-current-state-phrases");

    /// <summary>Words that describe the state of a running system.</summary>
    private static readonly FrozenSet<string> StateWords = WordLists.GetSet("routing-state-words");

    /// <summary>Words that compare or evaluate a product or technique in general.</summary>
    private static readonly FrozenSet<string> ComparisonWords = WordLists.GetSet("routing-comparison-words");

    private static readonly string[] SmallTalkPhrases = WordLists.Get("routing-small-talk-phrases");

    private static readonly string[] OverallStatusPhrases = WordLists.Get("routing-overall-status-phrases");

    private static readonly FrozenSet<string> PleasantryOpeners = WordLists.GetSet("routing-pleasantry-openers");

    private static readonly FrozenSet<string> SpecificQuestionWords = WordLists.GetSet(
        "routing-specific-question-words"
    );

    public static RoutingDecision Decide(
        Utterance message,
        Intent intent,
        HomeEntityNames homeNames,
        bool previousTurnUsedTools,
        string? chosen,
        IReadOnlyList<RoutableProvider> available
    )
    {
        // A message that was only partly understood is still about the cluster.
        intent = (intent as Intent.Unrecognized)?.Partial ?? intent;
        var (score, reasons) = Score(message, intent, homeNames, previousTurnUsedTools);
        var isAboutCluster =
            score >= ClusterThreshold || intent is Intent.ToolCalls { Action: not null, Target: not null };
        // A cluster message never goes to a model that cannot call tools.
        var order = isAboutCluster ? available.Where(a => a.CallsTools) : available.OrderByDescending(a => a.IsFree);
        // If the user chose a free model, never fall back to a paid one or send the message there.
        if (chosen is not null)
        {
            return new(
                [
                    chosen,
                    .. order
                        .Where(a =>
                            a.Name != chosen
                            && (a.IsFree || available.FirstOrDefault(c => c.Name == chosen) is not { IsFree: true })
                        )
                        .Select(a => a.Name),
                ],
                ["You selected this provider."],
                isAboutCluster
            );
        }

        var reason = isAboutCluster
            ? $"The message is about the cluster: {string.Join(", ", reasons)}."
            : "The message is general conversation: it does not mention the cluster.";
        return new([.. order.Select(a => a.Name)], [reason], isAboutCluster);
    }

    private static (int Score, List<string> Reasons) Score(
        Utterance message,
        Intent intent,
        HomeEntityNames homeNames,
        bool previousTurnUsedTools
    )
    {
        var text = message.Tokenized;
        var mentions = message.NamedResources;
        var corrected = message.Corrected;
        var clusters = message.Clusters;
        var words = corrected.Words;
        var score = 0;
        var reasons = new List<string>();
        Add(mentions.Count > 0 ? 3 : 0, $"it names {string.Join(" and ", mentions.Select(m => m.Called).Distinct())}");
        var device = (
            HomeEntityNames.FindIn(text, homeNames.Cameras, clusters)
            ?? HomeEntityNames.FindIn(text, homeNames.Entities, clusters)
        )?.Entity;
        Add(device is null ? 0 : 2, $"it names the smart home device {device?.Name}");
        var hasSimilarName =
            mentions.Count == 0
            && Enumerable
                .Range(0, text.Words.Count)
                .Any(i =>
                    !ClusterNouns.Contains(text.Words[i]) && MentionFinder.FindSimilar(text, i, clusters) is not null
                );
        Add(hasSimilarName ? 2 : 0, "a word resembles a resource name");
        var isRequest = message.SentenceType is SentenceType.Request;
        // General knowledge questions use cluster terms too. Only the name of an actual resource outweighs that.
        var isAbstract =
            intent is not (Intent.ToolCalls { Action: not null } or Intent.Hypothetical)
            && (!isRequest || text.HasAny("vs", "versus"))
            && IsAbstract(corrected, mentions);
        var isSmallTalk =
            isAbstract
            || text.HasPhrase(GeneralKnowledgePhrases) && !text.HasPhrase(CurrentStatePhrases)
            || text.HasPhrase(Greetings) && mentions.Count == 0 && !words.Any(ClusterNouns.Contains)
            || text.HasPhrase(SmallTalkPhrases)
            || IsPleasantry(text.Text)
            || mentions.Count == 0 && IsDefinition(text);
        var isCovered = IntentParser.HasOnlyKnownWords(message);
        var hasUnknownWords = Vocabulary.FindUnknownWords(corrected).Count > 0;
        Add(
            !isSmallTalk
            && (mentions.Count > 0 || isCovered)
            && intent is Intent.ToolCalls or Intent.Hypothetical or Intent.DirectReply
                ? 2
                : 0,
            "it matches a known request"
        );
        var nouns = words.Where(ClusterNouns.Contains).Distinct().ToList();
        var hasDistinctiveNoun =
            nouns.Any(DistinctiveNouns.Contains) || text.HasPhrase("virtual machine", "virtual machines");
        Add(
            Math.Min(nouns.Count, MaxNounScore)
                + (hasDistinctiveNoun ? 1 : 0)
                + (nouns.Count > 0 && text.Words.Count <= 2 ? 1 : 0),
            $"it mentions {string.Join(", ", nouns)}"
        );
        Add(
            (isRequest || Vocabulary.FindAction(words) is not null) && nouns.Count + mentions.Count > 0 ? 1 : 0,
            "it requests an action"
        );
        Add(nouns.Count > 0 && words.Any(QuestionWords.Contains) ? 1 : 0, "it asks about a state");
        Add(
            (words.Any(HereAndNowWords.Contains) || text.HasAny("anything", "already")) && nouns.Count > 0 ? 1 : 0,
            "it refers to your current setup"
        );
        Add(text.HasPhrase(OverallStatusPhrases) ? 2 : 0, "it asks for the overall status");
        Add(
            words.Any(StateWords.Contains)
            && (
                text.HasAny("anything", "everything", "something")
                || text.HasAny("the", "my", "our", "there", "any", "am")
                    && (nouns.Count > 0 || text.HasAny("website", "site", "database", "app", "box", "boxes", "share"))
            )
                ? 2
                : 0,
            "it describes the state of a resource"
        );
        Add(
            words
                .Index()
                .Any(noun =>
                    ClusterNouns.Contains(noun.Item)
                    && words.Take(noun.Index).TakeLast(2).Any(w => w is "the" or "that" or "this" or "which")
                )
                ? 1
                : 0,
            "it refers to a specific resource"
        );
        Add(
            !isSmallTalk && intent is Intent.ToolCalls && !isCovered && !hasUnknownWords ? 1 : 0,
            "it resembles a known request"
        );
        if (
            previousTurnUsedTools
            && words.Count <= MaxFollowUpWords
            && !text.HasPhrase(SmallTalkPhrases)
            && !text.HasPhrase(Greetings)
        )
        {
            Add(2, "it follows up on the previous lookup");
        }

        // An unknown word is probably the real topic, especially in a how-to question.
        if (
            mentions.Count == 0
            && device is null
            && !(hasSimilarName && isRequest)
            && !previousTurnUsedTools
            && hasUnknownWords
        )
        {
            if (text.StartsWithAny("how do i", "how can i", "how to", "should i"))
            {
                score -= 3;
            }
            else if (!hasDistinctiveNoun && !words.Any(StateWords.Contains) && !text.StartsWithAny("what happened"))
            {
                score -= 1;
            }
        }

        if (isAbstract)
        {
            score -= 6;
        }
        else if (isSmallTalk)
        {
            score -= mentions.Count > 0 ? 2 : 4;
        }

        return (score, reasons);

        void Add(int weight, string reason)
        {
            if (weight <= 0)
            {
                return;
            }

            score += weight;
            reasons.Add(reason);
        }
    }

    // "Is plex better than jellyfin?" and "what does a scrub do?" need no tools, unless they refer to this cluster.
    private static bool IsAbstract(TokenizedText text, IReadOnlyList<Mention> mentions)
    {
        if (
            text.Words.Any(HereAndNowWords.Contains)
            || mentions.Any(m => m.Node is not null)
            || mentions.Count > 0 && text.Words.Any(StateWords.Contains)
            || text.HasPhrase(CurrentStatePhrases)
        )
        {
            return false;
        }

        return text.Words.Any(ComparisonWords.Contains)
            || text.HasPhrase("same as", "free to", "free for", "any good", "needed for", "who needs")
            || text.StartsWithAny("what does", "what do") && text.Words[^1] is "do" or "mean" or "stand" or "for"
            // The subject is an unknown word: "how do spiders build a web?"
            || text.Words.SkipWhile(w => w is "how" or "why" or "where" or "when").Take(2).ToList()
                is ["do", var subject]
                && Vocabulary.FindUnknownWords(text).Contains(subject)
            // An indefinite article refers to such things in general, not to one in this cluster.
            || mentions.Count == 0
                && !text.HasAny("the", "there", "room", "have", "has", "we")
                && !text.Words.Any(StateWords.Contains)
                && text.HasPhrase("does a", "does an", "is a", "is an", "in a", "for a");
    }

    // "Thanks a lot!" is not a follow-up question.
    private static bool IsPleasantry(string message) =>
        message.ToLowerInvariant().Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            is { Length: <= 4 } words
        && PleasantryOpeners.Contains(words[0].TrimEnd(',', '!', '.'))
        && !words.Skip(1).Any(w => ClusterNouns.Contains(w) && w is not "job" || w is "down" or "tagged");

    // "What is docker?" asks for a definition, while "what is running?" asks about this cluster.
    private static bool IsDefinition(TokenizedText text) =>
        text.StartsWithAny("what is", "what are", "what does", "what do")
            && !text
                .Words.Skip(2)
                .Any(w =>
                    SpecificQuestionWords.Contains(w)
                    || StateWords.Contains(w)
                    || HereAndNowWords.Contains(w)
                    || w.Length > 4 && Vocabulary.IsKnownWord(w) && !ClusterNouns.Contains(w)
                )
        || text.StartsWithAny("how do", "how does") && text.Words[^1] is "work";
}
