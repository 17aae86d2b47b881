namespace Jarvis.Assistant.Chat;

/// <summary>Finds clauses that only explain a request, such as "it keeps buffering" in "restart jellyfin, it keeps
/// buffering". Such a clause may contain unknown words, but no time, condition, amount, question or second request.</summary>
internal static class ReasonClauses
{
    private static readonly string[] Forbidden = ["time", "condition", "negation", "reason.forbidden"];

    /// <summary>The indexes of the tokens in such clauses.</summary>
    public static HashSet<int> Find(IReadOnlyList<Token> tokens, Lexicon lexicon)
    {
        var found = new HashSet<int>();
        var starts = lexicon.Find("reason.start", tokens);
        if (starts.Count == 0)
        {
            return found;
        }

        var allowed = lexicon.Mark(tokens, "reason");
        var forbidden = lexicon.Mark(tokens, Forbidden);
        foreach (var start in starts)
        {
            var clause = Enumerable.Range(start.Start, FindEnd(tokens, start.Start, lexicon) - start.Start).ToList();
            var rest = clause.Where(i => !allowed.Contains(i)).ToList();
            var words = rest.Select(i => tokens[i].Name is null ? tokens[i].Corrected : TokenizedText.NamePlaceholder)
                .ToList();
            if (!rest.Exists(forbidden.Contains) && Vocabulary.FindAction(words) is null)
            {
                found.UnionWith(clause);
            }
        }

        // A message that is only a statement explains nothing.
        return found.Count == tokens.Count ? [] : found;
    }

    /// <summary>The end of the clause that contains a token: the next punctuation, or the start of a request.</summary>
    public static int FindEnd(IReadOnlyList<Token> tokens, int start, Lexicon lexicon)
    {
        var requests = lexicon.Find("command.start", tokens).Select(m => m.Start).ToHashSet();
        var end = start + 1;
        while (end < tokens.Count && tokens[end].Break is ' ' && !requests.Contains(end))
        {
            end++;
        }

        return end;
    }

    /// <summary>Removes the explanations from a request, so that their words and names cannot change the action:
    /// "jellyfin is slow, restart postgres" restarts only postgres.</summary>
    public static (TokenizedText Words, IReadOnlyList<Mention> Mentions) Remove(
        Utterance message,
        TokenizedText input,
        IReadOnlyList<Mention> mentions
    )
    {
        var tokens = Token.Split(message, mentions);
        var reasons = Find(tokens, message.Lexicon);
        // "before I upgrade it" names a snapshot.
        var positions = reasons
            .Order()
            .Select(i => tokens[i])
            .TakeWhile(t => t.Text is not "before")
            .Select(t => t.Position)
            .ToHashSet();
        var outside = mentions.Where(m => m.Length == 0 || !positions.Contains(m.At)).ToList();
        var inside = mentions.Except(outside).ToList();
        var isPlural = input.HasAny("them", "both", "these", "those");
        var refersToReason =
            !outside.Exists(m => m.Guest is not null) && (isPlural || inside.DistinctBy(m => m.Called).Count() == 1);
        var words = input
            .Words.Select((word, i) => positions.Contains(i) && word is not TokenizedText.NamePlaceholder ? "" : word)
            .ToList();
        return (input.WithWords(words), refersToReason ? mentions : outside);
    }
}
