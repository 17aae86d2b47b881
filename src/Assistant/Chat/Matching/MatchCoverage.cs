namespace Jarvis.Assistant.Chat;

/// <summary>
/// The parser's <see cref="WordCoverage"/> for a change or a link from the index, whose own words and arguments
/// account for further words.
/// </summary>
internal sealed class MatchCoverage
{
    private readonly Candidate _match;
    private readonly IReadOnlyList<Token> _tokens;
    private readonly List<int> _ignored;

    public MatchCoverage(Candidate match)
    {
        var request = match.Request;
        var call = new Intent.ToolCalls([new(match.Capability.Id, match.Arguments.Values)], true)
        {
            Action = match.IsChange ? ActionKind.Change : null,
        };
        var coverage = WordCoverage.Check(request.Message, call, request.Mentions, request.HomeNames);
        (_match, _tokens) = (match, coverage.Tokens);

        var fillers = request.Mark("any", "read", "match.how-to", "match.manual", "match.place");
        // A time that a change would ignore has already ruled it out.
        fillers.UnionWith(match.IsChange ? request.Mark("time") : []);
        var accounted = fillers.Concat(match.Arguments.UsedTokens).Concat(match.Form);
        var positions = accounted.Select(index => request.Tokens[index].Position).ToHashSet();
        _ignored =
        [
            .. coverage.Unaccounted.Where(i => !positions.Contains(_tokens[i].Position) && IsUnused(_tokens[i])),
        ];

        var ignoresEssential = _ignored.Exists(index => _tokens[index].Name is not null || IsVerb(_tokens[index]));
        var knowsSubject = request.ContentWords.Except(_ignored.Select(index => _tokens[index].Text)).Any();
        IsSufficient = !ignoresEssential && (knowsSubject || request.ContentWords.Count == 0) && !LacksReferent();
    }

    /// <summary>Whether the match uses every name and verb, and knows at least one word of the message.</summary>
    public bool IsSufficient { get; }

    /// <summary>Returns the parts of the message that the match does not honor, in quotation marks, or null.</summary>
    /// <param name="row">The text of a row that some of the words have selected.</param>
    public string? Quote(string row = "") =>
        Quotation.Create(
            _tokens,
            _ignored.Where(index => !row.Contains(_tokens[index].Text, StringComparison.OrdinalIgnoreCase))
        );

    // "Make a fresh one" and "switch that on" are about something earlier, and not about a change that has no target.
    private bool LacksReferent() =>
        _match is { IsChange: true, Arguments.Targets.Count: 0 }
        && !MatchAnswerFactory.SelectsRow(_match)
        && _match.Request.Message.Tokenized.HasAny("it", "that", "one", "them", "those")
        && !_tokens.Any(token => !_match.Verbs.Contains(token.Position) && _match.Vocabulary.IsInName(token.Text));

    private bool IsVerb(Token token) =>
        _match.Tool is not null && Vocabulary.StartsAction(_match.Request.Message.Corrected.Words, token.Position);

    private bool IsUnused(Token token) =>
        token.Name is not null
            ? _match.IgnoresName && _match.UnusedNames.Any(name => name.At == token.Position)
            : (!Vocabulary.IsStopWord(token.Text) || token.Text is "not" or "without")
                && !(Vocabulary.IsUnit(token.Text) && _match.Arguments.UsedTokens.Count > 0)
                && !_match.Vocabulary.Contains(token.Corrected)
                && !_match.Verbs.Contains(token.Position)
                && !_match.Request.IsCluster(token)
                && !_match.Arguments.Values.ToJsonString().Mentions(token.Text);
}
