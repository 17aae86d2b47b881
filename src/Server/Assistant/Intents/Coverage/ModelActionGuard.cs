using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Intents.Coverage;

/// <summary>Decides whether a model may act on a message now. If not, the gate turns the model's calls into offers.</summary>
internal static class ModelActionGuard
{
    public static bool AllowsAction(Utterance message, Intent intent) =>
        intent switch
        {
            Intent.ToolCalls { Requests: [{ Tool: ScheduleIntentParser.Tool }] } => false,
            Intent.ToolCalls { IsExact: true, Action: not (null or ActionKind.Remember or ActionKind.Forget) } => true,
            _ when message.SentenceType is not SentenceType.Request => false,
            // The parser has accounted for every word of this action.
            Intent.ToolCalls { Action: not null } or Intent.ToolCalls { GrowByGib: not null } => true,
            // The user postponed an offered action: "sure, tomorrow".
            Intent.Unrecognized { DefersAction: true, Miss: null } => false,
            // A recognized action is negated, unless the negation describes its target: "that is not responding".
            Intent.Unrecognized { DefersAction: true, Miss.Kind: MissKind.Negation } => HasDescription(message)
                && !HasQualifier(message, "negation"),
            Intent.Unrecognized { Miss: { Kind: MissKind.Words, MayDeferAction: true } }
                when !HasDescription(message) => false,
            _ => !HasQualifier(message, "guard.negation"),
        };

    /// <summary>Whether a model may request a schedule, which always waits for the user's approval.</summary>
    public static bool AllowsScheduling(Utterance message, Intent intent) =>
        message.SentenceType is SentenceType.Request
        || intent is Intent.ToolCalls { Requests: [{ Tool: ScheduleIntentParser.Tool }] };

    private static bool HasDescription(Utterance message) =>
        message.Lexicon.Matches("guard.description", Token.Split(message, message.NamedResources));

    /// <summary>
    /// Returns true if the message has a time phrase, condition or negation that the lexicon does not list as a
    /// courtesy or a description.
    /// </summary>
    private static bool HasQualifier(Utterance message, string negationSection)
    {
        var tokens = Token.Split(message, message.NamedResources);
        var qualifiers = message.Lexicon.Mark(tokens, "time", "condition", negationSection);
        return qualifiers.Count > 0 && !qualifiers.IsSubsetOf(message.Lexicon.Mark(tokens, "any", "guard.description"));
    }
}
