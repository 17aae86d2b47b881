using System.Collections.Frozen;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Determines the change that a message asks for, from its words, the known resources and the conversation context. The
/// result is deterministic. A question stays unrecognized, because the capability index chooses its read.
/// </summary>
internal static class IntentParser
{
    private static readonly string[] HelpPhrases = WordLists.Get("help-phrases");
    private static readonly FrozenSet<string> GreetingWords = WordLists.GetSet("greeting-words");
    private static readonly string[] HypotheticalPhrases = WordLists.Get("hypothetical-phrases");

    public static Intent Parse(
        Utterance message,
        DialogueContext context,
        DateTimeOffset now,
        HomeEntityNames? homeNames = null
    ) => new IntentResolver(now, homeNames ?? HomeEntityNames.None).Resolve(message, context);

    /// <summary>The most likely interpretation. It may drop words, so <see cref="IntentResolver"/> checks it before use.</summary>
    public static Intent Interpret(
        Utterance message,
        IReadOnlyList<Mention>? mentions,
        DialogueContext context,
        DateTimeOffset now,
        HomeEntityNames homeNames
    )
    {
        var original = message.Tokenized;
        var clusters = message.Clusters;
        var intent = ReminderIntentParser.Parse(original, now, message.TimeZone)
            ?? MemoryIntentParser.Parse(original, context)
            ?? ParseConversational(original, context)
            ?? HomeIntentParser.Parse(original, homeNames, clusters);
        if (intent is not null || mentions is null)
        {
            return intent ?? new Intent.DirectReply("Which one do you mean? Give its name or ID.");
        }

        // Names are masked. Pronouns that refer to an earlier subject stay in the text.
        var input = Vocabulary.CorrectSpelling(original.MaskNames([.. mentions.Where(m => m.Length > 0)]));
        return UpgradeIntentParser.Parse(input, mentions, clusters)
            ?? ParseAction(message, input, mentions, now)
            ?? new Intent.Unrecognized();
    }

    private static Intent? ParseAction(
        Utterance message,
        TokenizedText input,
        IReadOnlyList<Mention> mentions,
        DateTimeOffset now
    )
    {
        var (type, start) = SentenceTypeClassifier.Classify(input);
        if (type is SentenceType.Question && !IsHypothetical(input))
        {
            return null;
        }

        var (request, targets) = ReasonClauses.Remove(message, input, mentions);
        var intent = ActionRequestParser.Parse(
            request,
            targets,
            message.Clusters,
            now,
            start,
            type is SentenceType.Request
        );
        switch (intent)
        {
            // "What if I rebooted pve2?" is answered by the read that predicts the loss of a node.
            case Intent.ToolCalls { Requests: [{ Tool: "reboot_node" or "shutdown_node" }] }
                when input.Words[0] is "what":
            // "Is db safe to delete?" asks for facts.
            case Intent.ToolCalls { Action: ActionKind.Destroy } when input.HasPhrase("safe to"):
            // "I want to copy some films, how full is tank?"
            case Intent.DirectReply when mentions.All(m => m.Guest is null) && EndsWithQuestion(input):
                return null;
            case Intent.ToolCalls { Action: not null } action:
                return type is SentenceType.Question ? action.AsHypothetical() : action;
            case { } incomplete when type is not SentenceType.Question:
                var actionFacet = incomplete is Intent.ToolCalls { Requests: [{ Tool: "get_guest_config" }] }
                    ? "resize_disk"
                    : $"request.{Facets.Format(Vocabulary.FindAction(request.Words, start)!.Value.Action)}";
                return incomplete with
                {
                    ExtraFacets = [Facets.Action, "action.offer", actionFacet],
                    Subject = targets.FirstOrDefault(m => m.Guest is not null),
                };
            default:
                return null;
        }
    }

    private static bool EndsWithQuestion(TokenizedText input) =>
        input.HasQuestionMark
        && input.Words.Index().Any(w => w.Item is "how" or "what" or "which" && input.Breaks[w.Index] is not ' ');

    private static Intent? ParseConversational(TokenizedText input, DialogueContext context)
    {
        if (input.Words is ["help"] or ["help", _] || input.HasPhrase(HelpPhrases))
        {
            return new Intent.Help();
        }

        if (input.Words is not ["there" or "you" or "again", ..] && input.Words.All(GreetingWords.Contains))
        {
            return new Intent.Greeting();
        }

        if (context.Proposal is { } proposal && ConfirmationParser.IsConfirmation(input, proposal))
        {
            return proposal with
            {
                IsExact = true,
                BypassesModel = true,
                Notice = null,
                IgnoredWords = null,
                Preamble = null,
            };
        }

        if (context.Proposal is not null && input.Words is ["no", ..] and { Count: <= 3 })
        {
            return new Intent.DirectReply("All right, no action was taken.");
        }

        var undo = UndoIntentParser.IsUndoRequest(input) ? UndoIntentParser.Parse(input, context) : null;
        return undo is null ? null : undo with { ExtraFacets = [Facets.Action, "undo", .. undo.ExtraFacets] };
    }

    // "What if I rebooted pve2?" is hypothetical. "When was it restarted?" asks about a past action.
    public static bool IsHypothetical(TokenizedText input) => input.HasPhrase(HypotheticalPhrases);
}
