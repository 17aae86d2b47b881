using System.Text.RegularExpressions;

namespace Jarvis.Assistant.Chat;

/// <summary>The words of a message that may be its request.</summary>
/// <param name="Message">Those words as a message of their own.</param>
/// <param name="Context">The context in which their pronouns are meant.</param>
/// <param name="IgnoredWords">The other words, in quotation marks.</param>
internal sealed record RequestPart(Utterance Message, DialogueContext Context, string? IgnoredWords)
{
    /// <summary>Turns the intent of the part into a proposal that names what was left out.</summary>
    public Intent ToProposal(Intent intent) =>
        (intent is Intent.ToolCalls calls ? calls with { IsExact = false } : intent) with
        {
            IgnoredWords = intent.IgnoredWords is { } words ? $"{words} and {IgnoredWords}" : IgnoredWords,
        };
}

/// <summary>
/// Separates a request from the remarks around it. Words that may negate, defer or condition the request, or that may be
/// its object, are never left out.
/// </summary>
internal sealed partial class RemarkSplitter
{
    private const int MaxClauses = 6;
    private const int MaxStrayWords = 4;

    private readonly Utterance _message;
    private readonly DialogueContext _context;
    private readonly IReadOnlyList<Token> _tokens;

    /// <summary>The words that decline another action: "no need to snapshot".</summary>
    private readonly HashSet<int> _dismissed;

    public RemarkSplitter(Utterance message, DialogueContext context)
    {
        (_message, _context) = (message, context);
        _tokens = Token.Split(message, message.NamedResources);
        _dismissed = Lexicon.Mark(_tokens, "dismissal");
    }

    private Lexicon Lexicon => _message.Lexicon;

    /// <summary>Tokens have no dashes before them, so a part would lose a minus sign or an option.</summary>
    [GeneratedRegex(@"[\s=:(][-−–]+\w")]
    private static partial Regex Sign { get; }

    /// <summary>Returns the runs of whole clauses, the longest first.</summary>
    public IEnumerable<RequestPart> ListClauses()
    {
        var starts = Lexicon.Find("remark.start", _tokens).Select(m => m.Marked.FirstOrDefault(m.Start)).ToHashSet();
        var bounds = Enumerable.Range(0, _tokens.Count + 1).Where(IsBound).ToList();
        var qualifiers = FindQualifiers();
        var parts =
            from start in bounds
            from end in bounds
            where start < end && end - start < _tokens.Count
            orderby end - start descending
            let remarks = Enumerable.Range(0, _tokens.Count).Where(index => index < start || index >= end).ToList()
            where !qualifiers.Overlaps(remarks)
            select CreatePart(remarks);
        return bounds.Count <= MaxClauses + 1 && MayHaveRequest() ? parts : [];

        bool IsBound(int index) =>
            index == 0
            || index == _tokens.Count
            || _tokens[index].Break is not ' '
            || starts.Contains(index)
            || _dismissed.Contains(index) != _dismissed.Contains(index - 1);
    }

    /// <summary>Returns the message without the words that the parser did not account for: "restart the damn VM".</summary>
    public RequestPart? RemoveStrayWords(WordCoverage coverage)
    {
        var positions = coverage.Unaccounted.Select(index => coverage.Tokens[index].Position).ToHashSet();
        var stray = Enumerable.Range(0, _tokens.Count).Where(i => positions.Contains(_tokens[i].Position)).ToList();
        var essential = FindQualifiers();
        essential.UnionWith(Lexicon.Mark(_tokens, "remark.object").Except(Lexicon.Mark(_tokens, "not:remark.object")));
        essential.UnionWith(Lexicon.Mark(_tokens, "reason.forbidden", "time", "negation"));
        var isHarmless = stray.TrueForAll(index => !essential.Contains(index) && !IsMeaningful(_tokens[index]));
        return isHarmless && stray.Count is > 0 and <= MaxStrayWords && MayHaveRequest() ? CreatePart(stray) : null;
    }

    private static bool IsMeaningful(Token token) =>
        token.Name is not null
        || token.Text.Any(char.IsAsciiDigit)
        || (Vocabulary.IsKnownWord(token.Corrected) && !Vocabulary.IsStopWord(token.Text));

    private bool MayHaveRequest() =>
        !Sign.IsMatch(_message.Tokenized.Text)
        && _message.WithTokens(_tokens.Where((_, index) => !_dismissed.Contains(index))).SentenceType
            is not SentenceType.Question;

    private RequestPart CreatePart(List<int> remarks)
    {
        var context = _context.ForNextMessage();
        if (_message.NamedResources.Count > 0 || remarks.Contains(0))
        {
            // In "done with foo, turn it off", the pronoun does not mean the subject of an earlier message.
            var names = ReferenceResolver.Resolve(_message, DialogueContext.Empty);
            context = context with { Target = names is [{ Guest: not null } only] ? only : null, OtherTargets = [] };
        }

        var request = _message.WithTokens(_tokens.Where((_, index) => !remarks.Contains(index)));
        return new(request, context, Quotation.Create(_tokens, remarks));
    }

    /// <summary>Finds times, conditions, negations and further requests. A statement may have a time or a negation.</summary>
    private HashSet<int> FindQualifiers()
    {
        var qualifiers = Lexicon.Mark(_tokens, "time", "negation", "guard.unknown-time");
        foreach (var statement in Lexicon.Find("remark.statement", _tokens))
        {
            var end = ReasonClauses.FindEnd(_tokens, statement.Start, Lexicon);
            qualifiers.ExceptWith(Enumerable.Range(statement.Start, end - statement.Start));
        }

        qualifiers.UnionWith(Lexicon.Mark(_tokens, "condition", "match.exclusion"));
        qualifiers.ExceptWith(Lexicon.Mark(_tokens, "guard.description", "reason"));
        qualifiers.UnionWith(Lexicon.Mark(_tokens, "retraction", "remark.forbidden"));
        qualifiers.ExceptWith(Lexicon.Mark(_tokens, "remark.harmless", "dismissal"));
        return qualifiers;
    }
}
