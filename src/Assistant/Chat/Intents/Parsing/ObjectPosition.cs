using System.Collections.Frozen;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Tells a guest from a form of address, because the installer's container is named jarvis: "snapshot web and jarvis",
/// but "give web a restart jarvis". If in doubt, the word is not an object.
/// </summary>
internal static class ObjectPosition
{
    private static readonly FrozenSet<string> WordsBeforeObject = WordLists.GetSet("words-before-object");
    private static readonly FrozenSet<string> WordsBeforeVerb = WordLists.GetSet("words-before-verb");
    private static readonly FrozenSet<string> VerbsWithOn = WordLists.GetSet("verbs-with-on");
    private static readonly FrozenSet<string> GuestNouns = WordLists.GetSet("guest-nouns");
    private static readonly FrozenSet<string> OtherActionVerbs = WordLists.GetSet("other-action-verbs");

    /// <summary>Whether the last word is the object of the words before it.</summary>
    public static bool IsLast(IReadOnlyList<string> words) => ExpectsObject(words, words.Count - 2);

    private static bool ExpectsObject(IReadOnlyList<string> words, int index) =>
        words.ElementAtOrDefault(index) switch
        {
            null => false,
            "on" when !words.Any(VerbsWithOn.Contains) => true,
            "on" or "up" or "down" or "off" or "back" => index > 0 && IsLeadingVerb(words, index - 1, 2),
            var word when WordsBeforeObject.Contains(word) => true,
            var word when GuestNouns.Contains(word) => ExpectsObject(words, index - 1),
            _ => IsLeadingVerb(words, index, 1),
        };

    // In "take a snapshot" and "plex restart", the action already has its object.
    private static bool IsLeadingVerb(IReadOnlyList<string> words, int index, int length) =>
        (index == 0 || WordsBeforeVerb.Contains(words[index - 1]))
        && (Vocabulary.StartsAction([.. words.Skip(index).Take(length)], 0) || OtherActionVerbs.Contains(words[index]));
}
