using System.Collections.Frozen;

namespace Jarvis.Server.Assistant.Intents.Parsing;

/// <summary>Recognizes action words that only describe a guest, as in "nextcloud is back up".</summary>
internal static class StatementDetector
{
    private static readonly FrozenSet<string> LinkingVerbs = WordLists.GetSet("linking-verbs");

    private static readonly FrozenSet<string> OtherVerbs = WordLists.GetSet("other-verbs");

    private static readonly FrozenSet<string> Adverbs = WordLists.GetSet("adverbs");

    /// <summary>Whether the word at this index follows a verb such as "is" or "came".</summary>
    public static bool IsPredicate(IReadOnlyList<string> words, int index) =>
        words.Take(index).LastOrDefault(w => w.Length > 0 && !Adverbs.Contains(w)) is { } verb
        && LinkingVerbs.Contains(verb);

    /// <summary>Whether the action word at this index is part of a statement: "gitea was slow to start". In "gitea is
    /// slow restart it" the action word starts a request.</summary>
    public static bool IsPartOfStatement(IReadOnlyList<string> words, int index) =>
        IsPredicate(words, index)
        || index > 0
            && words[index - 1] is "to" or "a" or "an" or "the" or "its" or "did" or "does"
            && words
                .Take(index)
                .SkipWhile(w => w is not TokenizedText.NamePlaceholder)
                .Skip(1)
                .FirstOrDefault(w => !Adverbs.Contains(w))
                is { } verb
            && (LinkingVerbs.Contains(verb) || OtherVerbs.Contains(verb));
}
