using System.Collections.Frozen;
using Jarvis.Server.Assistant.Intents.Calls;
using Jarvis.Server.Assistant.Intents.Coverage;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Assistant.Intents.Parsing.Subjects;

namespace Jarvis.Server.Assistant.Intents;

/// <summary>
/// Determines the intent of a message from its words, the known resources and the conversation context. The result is
/// deterministic.
/// </summary>
internal static class IntentParser
{
    private const int MaxFollowUpWords = 6;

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
        if (ReminderIntentParser.Parse(original, now, message.TimeZone) is { } reminder)
        {
            return reminder;
        }

        if (MemoryIntentParser.Parse(original, context) is { } memoryIntent)
        {
            return memoryIntent;
        }

        if (ParseConversational(original, context) is { } conversationalIntent)
        {
            return conversationalIntent;
        }

        if (PendingApprovals.Parse(original) is { } approvals)
        {
            return approvals;
        }

        if (HomeIntentParser.Parse(original) is { } homeIntent)
        {
            return homeIntent;
        }

        if (CameraIntentParser.Parse(original, homeNames, clusters, now) is { } cameraIntent)
        {
            return cameraIntent;
        }

        if (HomeDeviceIntentParser.Parse(original, homeNames, clusters) is { } deviceIntent)
        {
            return deviceIntent;
        }

        if (mentions is null)
        {
            return new Intent.DirectReply("Which one do you mean? Give its name or ID.");
        }

        if (
            !original.HasQuestionMark
            && mentions is [{ Guest: not null, At: 0, Length: > 0 } subject]
            && original.Words.Count == subject.Length + 1
            && original.Words[^1] is "on" or "off"
        )
        {
            var verb = original.Words[^1] is "on" ? "start" : "shut down";
            return new Intent.DirectReply(
                $"That could be a request or a question. Say “{verb} {subject.Called}” or ask “is "
                    + $"{subject.Called} running?”."
            )
            {
                Subject = subject,
            };
        }

        // Names are masked. Pronouns that refer to an earlier subject stay in the text.
        var input = Vocabulary.CorrectSpelling(original.MaskNames([.. mentions.Where(m => m.Length > 0)]));
        if (MaintenanceIntentParser.Parse(input, mentions, clusters) is { } maintenanceIntent)
        {
            return maintenanceIntent;
        }

        var (sentenceType, requestStart) = SentenceTypeClassifier.Classify(input);
        if (sentenceType is not SentenceType.Question || IsHypothetical(input))
        {
            var (request, targets) = ReasonClauses.Remove(message, input, mentions);
            switch (
                ActionRequestParser.Parse(
                    request,
                    targets,
                    clusters,
                    now,
                    requestStart,
                    sentenceType is SentenceType.Request
                )
            )
            {
                case Intent.ToolCalls { Action: not null } calls when sentenceType is SentenceType.Question:
                    return new Intent.Hypothetical(calls);
                // "I want to copy some films, how full is tank?"
                case Intent.DirectReply
                    when input.HasQuestionMark
                        && mentions.All(m => m.Guest is null)
                        && input
                            .Words.Index()
                            .Any(w => w.Item is "how" or "what" or "which" && input.Breaks[w.Index] is not ' '):
                    break;
                case Intent.ToolCalls { Action: not null } action:
                    return action;
                case { } incomplete when sentenceType is not SentenceType.Question:
                    var actionFacet = incomplete is Intent.ToolCalls { Topic: Topic.Disk }
                        ? "resize_disk"
                        : $"request.{Facets.Format(Vocabulary.FindAction(request.Words, requestStart)!.Value.Action)}";
                    return incomplete with
                    {
                        ExtraFacets = [Facets.Action, "action.offer", actionFacet],
                        Subject = targets.FirstOrDefault(m => m.Guest is not null),
                    };
            }
        }

        var queryBuilder = new QueryCallBuilder(input, mentions, clusters, now);
        if (
            original.IsFollowUp
            && context.LastRead is { } previousRead
            && original.Words.Count <= MaxFollowUpWords
            && (
                queryBuilder.RepeatWithChanges(previousRead)
                ?? (input.Words.Any(IsContentWord) ? null : queryBuilder.BuildFollowUp(previousRead.Topic))
            )
                is { } followUp
        )
        {
            return followUp;
        }

        if (queryBuilder.Build() is { } query)
        {
            // "Install htop on pve1" must not be answered with the status of pve1.
            if (
                query is { Topic: Topic.Status, Target: not null }
                && Vocabulary.FindAction(input.Words) is null
                && message.SentenceType is SentenceType.Request
            )
            {
                var miss = new MissReply(message, WordCoverage.Check(message, query, mentions, homeNames));
                return new Intent.DirectReply(
                    $"I can't do that without a language model: I did not understand {miss.Quotes}, so nothing "
                        + $"was done. Say “help” for what I can do."
                )
                {
                    IsDeadEnd = true,
                };
            }

            var isProhibition = message.Lexicon.Matches("prohibition", Token.Split(message, mentions));
            if (sentenceType is not SentenceType.Question || !isProhibition || query.Preamble is not null)
            {
                return query;
            }

            // "Don't stop nas" asks for nothing. "Don't stop nas, is it up?" also asks a question.
            const string NoAction = "All right, no action was taken.";
            return
                input.HasQuestionMark
                || input.Words.Any(w => w is "is" or "how" or "what" or "show" or "tell" or "list")
                ? query with
                {
                    Preamble = NoAction,
                    ExtraFacets = ["prohibition"],
                }
                : new Intent.DirectReply(NoAction)
                {
                    Subject = query.Target,
                    ExtraFacets = [.. Facets.FromIntent(query), "prohibition"],
                };
        }

        // "Snapshots?" after a message about nas asks for the snapshots of nas.
        if (
            mentions.Count == 0
            && context.Target is { } previousSubject
            && original.Words.Count <= MaxFollowUpWords
            && new QueryCallBuilder(input, [previousSubject with { At = 0, Length = 0 }], clusters, now).Build()
                is { Topic: not Topic.Status } subjectQuery
        )
        {
            return subjectQuery;
        }

        return new Intent.Unrecognized();
    }

    /// <summary>
    /// Whether every word of the message is a name or a known word, so that the parser ignored nothing.
    /// </summary>
    public static bool HasOnlyKnownWords(Utterance message) =>
        message.Masked.Words.All(w => !IsContentWord(w) || Vocabulary.IsKnownWord(w) || w.All(c => !char.IsLetter(c)));

    private static Intent? ParseConversational(TokenizedText input, DialogueContext context)
    {
        if (input.Words.Count == 0)
        {
            return new Intent.Greeting();
        }

        if (
            input.Words is ["help", ..] and { Count: <= 2 }
            || input.Words.Count <= 5 && input.HasPhrase("what do you know")
            || input.HasPhrase(HelpPhrases)
        )
        {
            return new Intent.Help();
        }

        if (
            input.Words.Count <= 3
            && GreetingWords.Contains(input.Words[0])
            && input
                .Words.Skip(1)
                .All(w => w is "there" or "you" or "jarvis" or "sir" or "morning" or "evening" or "again")
        )
        {
            return new Intent.Greeting();
        }

        if (context.Proposal is { } proposal)
        {
            if (ConfirmationParser.IsConfirmation(input, proposal))
            {
                return proposal with { IsExact = true, BypassesModel = true, Notice = null };
            }

            if (
                input.Words is ["no", ..] and { Count: <= 3 }
                || input.StartsWithAny("cancel", "never mind", "nevermind", "forget it", "do not")
            )
            {
                return new Intent.DirectReply("All right, no action was taken.");
            }
        }

        return UndoIntentParser.IsUndoRequest(input)
            ? UndoIntentParser.Parse(input, context, IsHypothetical(input)) with
            {
                ExtraFacets = [Facets.Action, "undo"],
            }
            : null;
    }

    // "What if I rebooted pve2?" is hypothetical. "When was it restarted?" asks about a past action.
    private static bool IsHypothetical(TokenizedText input) => input.HasPhrase(HypotheticalPhrases);

    private static bool IsContentWord(string word) => word.Length > 0 && word != "·" && !Vocabulary.IsStopWord(word);
}
