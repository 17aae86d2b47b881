namespace Jarvis.Assistant.Chat;

/// <summary>
/// Distinguishes a plain "yes" from a message that only starts like one: "yes, start plex" and "sure, tomorrow" do not
/// confirm an offer.
/// </summary>
internal static class ConfirmationParser
{
    // If two phrases start with the same word, the longer one comes first.
    private static readonly string[] YesPhrases = WordLists.Get("yes-phrases");

    private static readonly string[] CourtesyPhrases = WordLists.Get("courtesy-phrases");

    /// <summary>Whether the message would confirm any offer.</summary>
    public static bool IsYes(TokenizedText input) => IsConfirmation(input, new([new("", [])], true));

    public static bool IsConfirmation(TokenizedText input, Intent.ToolCalls offer)
    {
        if (input.HasQuestionMark)
        {
            return false;
        }

        var rest = input;
        var agrees = false;
        while (YesPhrases.Concat(CourtesyPhrases).FirstOrDefault(p => rest.StartsWithAny(p)) is { } phrase)
        {
            agrees |= YesPhrases.Contains(phrase);
            rest = rest.Slice(phrase.Split(' ').Length, rest.Words.Count);
        }

        return agrees && (rest.Words.Count == 0 || RepeatsOffer(rest.Words, offer));
    }

    // "Start it" and "shut it down" confirm only the action that was offered. For an offer from a model, only the tool
    // names are known.
    private static bool RepeatsOffer(IReadOnlyList<string> words, Intent.ToolCalls offer) =>
        words
            is [var verb, "it" or "that" or "them", ..]
                and ([_, _] or [_, _, "up" or "down" or "on" or "off" or "back"])
        && (
            Vocabulary.FindAction(words)?.Action is { } action and not ActionKind.Change && action == offer.Action
            || offer.Requests.All(w =>
                w.Tool.Split('_')[0] is var toolVerb && (toolVerb == verb || toolVerb == verb + words[^1])
            )
        );
}
