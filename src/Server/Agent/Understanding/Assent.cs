namespace Jarvis.Server.Agent.Understanding;

/// <summary>Tells a plain yes from a message that only begins as one: "yes, start plex" and "sure, tomorrow" agree to nothing that was offered.</summary>
internal static class Assent
{
    // Of two that begin alike the longer stands first.
    private static readonly string[] Yes =
    [
        "yes",
        "yep",
        "yup",
        "yeah",
        "sure thing",
        "sure",
        "okay",
        "confirm",
        "confirmed",
        "proceed",
        "absolutely",
        "certainly",
        "of course",
        "correct",
        "affirmative",
        "do it",
        "do that",
        "do so",
        "do",
        "go ahead",
        "go for it",
        "go on",
        "make it so",
    ];

    private static readonly string[] Courtesy =
    [
        "thanks",
        "thank you",
        "thank",
        "cheers",
        "sir",
        "jarvis",
        "mate",
        "now",
        "then",
        "and",
        "just",
    ];

    public static bool Is(Said said, Understood.Calls offered)
    {
        if (said.Asks)
        {
            return false;
        }

        var (rest, agrees) = (said, false);
        while (Yes.Concat(Courtesy).FirstOrDefault(p => rest.Begins(p)) is { } phrase)
        {
            agrees |= Yes.Contains(phrase);
            rest = rest.Part(phrase.Split(' ').Length, rest.Words.Count);
        }

        return agrees && (rest.Words.Count == 0 || Repeats(rest.Words, offered));
    }

    // "Start it", "shut it down": the deed that was offered, and no other. Of a model's offer only the tools are known.
    private static bool Repeats(IReadOnlyList<string> words, Understood.Calls offered) =>
        words
            is [var verb, "it" or "that" or "them", ..]
                and ([_, _] or [_, _, "up" or "down" or "on" or "off" or "back"])
        && (
            Vocabulary.DeedIn(words)?.Deed is { } deed and not Deed.Change && deed == offered.Deed
            || offered.All.All(w => w.Tool.Split('_')[0] is var own && (own == verb || own == verb + words[^1]))
        );
}
