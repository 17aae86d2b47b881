namespace Jarvis.Assistant.Chat;

/// <summary>A match of a pattern: the token range it spans, and the tokens in it that it accounts for.</summary>
internal sealed record WordMatch(int Start, int End, IReadOnlyList<int> Marked);

/// <summary>One entry of the lexicon. The header of <c>lexicon.txt</c> describes the syntax.</summary>
internal sealed class WordPattern
{
    private const int MaxGapLength = 5;
    private const int NoMatch = -1;
    private readonly Element[] _elements;

    public WordPattern(string text)
    {
        _elements = [.. text.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(ParseElement)];
    }

    private enum ElementKind
    {
        Word,
        ClauseStart,
        ClauseEnd,
        Gap,
        Rest,
    }

    public bool IsOneWord => _elements.Length == 1;

    public IEnumerable<string> Words => _elements.SelectMany(e => e.Words);

    /// <summary>The pattern can only match a message that contains one of these words or word classes.</summary>
    public IEnumerable<string> RequiredWords =>
        _elements.FirstOrDefault(e => e is { Kind: ElementKind.Word, IsOptional: false, IsAny: false })?.Words ?? [];

    /// <summary>Adds the match at every position where the pattern matches.</summary>
    public void FindAll(IReadOnlyList<Token> tokens, List<WordMatch> matches)
    {
        var marked = new List<int>();
        for (var start = 0; start < tokens.Count; start++)
        {
            var end = Match(tokens, 0, start, marked);
            if (end > start)
            {
                matches.Add(new(start, end, [.. marked]));
            }

            marked.Clear();
        }
    }

    private int Match(IReadOnlyList<Token> tokens, int index, int position, List<int> marked)
    {
        if (index == _elements.Length)
        {
            return position;
        }

        var element = _elements[index];
        switch (element.Kind)
        {
            case ElementKind.ClauseStart:
            case ElementKind.ClauseEnd:
                var isBoundary = position == 0 || position == tokens.Count || tokens[position].Break is not ' ';
                return isBoundary ? Match(tokens, index + 1, position, marked) : NoMatch;
            case ElementKind.Gap:
                for (var next = position; next <= Math.Min(tokens.Count, position + MaxGapLength); next++)
                {
                    if (Match(tokens, index + 1, next, marked) is not NoMatch and var afterGap)
                    {
                        return afterGap;
                    }
                }

                return NoMatch;
            case ElementKind.Rest:
                marked.AddRange(Enumerable.Range(position, tokens.Count - position));
                return tokens.Count;
        }

        if (position < tokens.Count && element.Accepts(tokens[position]))
        {
            var count = marked.Count;
            if (!element.IsContext && (tokens[position].Name is null || element.Words.Contains(Token.SparedClass)))
            {
                marked.Add(position);
            }

            if (Match(tokens, index + 1, position + 1, marked) is not NoMatch and var end)
            {
                return end;
            }

            marked.RemoveRange(count, marked.Count - count);
        }

        return element.IsOptional ? Match(tokens, index + 1, position, marked) : NoMatch;
    }

    private static Element ParseElement(string text)
    {
        var kind = text switch
        {
            "^" => ElementKind.ClauseStart,
            "$" => ElementKind.ClauseEnd,
            "..." => ElementKind.Gap,
            "<rest>" => ElementKind.Rest,
            _ => ElementKind.Word,
        };
        var words = text.TrimEnd('?').Trim('(', ')').Split('|').ToHashSet(StringComparer.Ordinal);
        return new(kind, words, text.EndsWith('?'), text.StartsWith('('), words.Contains("<any>"));
    }

    private sealed record Element(ElementKind Kind, HashSet<string> Words, bool IsOptional, bool IsContext, bool IsAny)
    {
        // A name is not read as a word, even if a guest is called "spare" or "files".
        public bool Accepts(Token token) =>
            IsAny
            || token.Name is null && (Words.Contains(token.Text) || Words.Contains(token.Corrected))
            || token.Classes.Count > 0 && Words.Overlaps(token.Classes);
    }
}
