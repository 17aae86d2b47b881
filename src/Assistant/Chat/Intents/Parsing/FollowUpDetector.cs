namespace Jarvis.Assistant.Chat;

/// <summary>Recognizes a message that takes its meaning from the previous answer, whatever that answer was about.</summary>
internal static class FollowUpDetector
{
    public static bool IsFollowUp(Utterance message, Intent intent, string previousAnswer)
    {
        // A retraction and an undo refer to recorded actions, not to the answer.
        if (intent is Intent.Help or Intent.Greeting or { Notice: not null } || intent.ExtraFacets.Contains("undo"))
        {
            return false;
        }

        var tokens = Token.Split(message, message.NamedResources);
        var fillers = message.Lexicon.Mark(tokens, "any", "follow-up");
        var pronoun = ReferenceResolver.FindPronoun(message.Tokenized);
        var hasUnnamedTarget =
            intent is Intent.ToolCalls { Target: { } target }
            && message.NamedResources.All(name => name.Called != target.Called);
        return previousAnswer.TrimEnd().EndsWith('?')
            || message.Tokenized.IsFollowUp
            || message.Lexicon.Matches("follow-up.explicit", tokens)
            || Retraction.Find(message) is not null
            || fillers.Count + message.NamedResources.Count == tokens.Count
            || pronoun >= 0 && message.NamedResources.All(name => name.At > pronoun)
            || hasUnnamedTarget;
    }
}
