namespace Jarvis.Assistant.Chat;

/// <summary>Why a message was not understood.</summary>
internal enum MissKind
{
    Words,
    Time,
    Condition,
    Negation,
    HowTo,
}

/// <summary>Describes the part of a message that was not understood.</summary>
internal sealed class MissReply
{
    public const string HelpHint = "Say “help” for what I can do.";

    private readonly IReadOnlyList<Token> _tokens;
    private readonly HashSet<int> _qualifier = [];

    public MissReply(Utterance message, WordCoverage coverage)
    {
        Message = message;
        Coverage = coverage;
        _tokens = coverage.Tokens;
        if (AddQualifier("how-to", _ => _tokens.Count))
        {
            Kind = MissKind.HowTo;
        }
        else if (AddQualifier("condition", match => ReasonClauses.FindEnd(_tokens, match.End - 1, message.Lexicon)))
        {
            Kind = MissKind.Condition;
        }
        else if (AddQualifier("time", match => match.End))
        {
            Kind = MissKind.Time;
        }
        else if (!coverage.IsComplete && message.Lexicon.Mark(_tokens, "negation").IsSupersetOf(coverage.Unaccounted))
        {
            Kind = MissKind.Negation;
        }
    }

    public MissKind Kind { get; }

    public WordCoverage Coverage { get; }

    /// <summary>The message, without a retraction that preceded it.</summary>
    public Utterance Message { get; }

    /// <summary>Whether the message asks for an action that must not run now as it is.</summary>
    public bool DefersAction => Coverage.IsAction && Kind is MissKind.Time or MissKind.Condition or MissKind.Negation;

    public string Summary => $"I did not understand {Quote(SelectWords())}.";

    /// <summary>The word that is used like the name of a resource, if the message names none that exists.</summary>
    public string? UnknownName => FindUnknownName();

    /// <summary>Returns null unless the words that were not understood are the object of the action.</summary>
    public string? DescribeUnknownObject(Intent parsed)
    {
        var unaccounted = Coverage.Unaccounted;
        var inner = Message.Lexicon.Mark(_tokens, "inner-object").Intersect(unaccounted).ToList();
        return parsed switch
        {
            _ when Kind is not MissKind.Words || !Coverage.IsAction => null,
            _ when unaccounted is [var first, ..] && inner.Contains(first) =>
                $"I can only do that to whole guests and nodes, not {Quote(inner)}.",
            Intent.DirectReply { Subject: null } question
                when unaccounted is [var index]
                    && Vocabulary.FindUnknownWords(Message.Masked).Contains(_tokens[index].Text) =>
                $"I found no guest called {Quote(unaccounted)}. {question.Text}",
            _ => null,
        };
    }

    /// <param name="parsed">The interpretation that left words unaccounted for.</param>
    /// <param name="isReply">Whether the message replies to a proposed action.</param>
    public string Describe(Intent? parsed, bool isReply)
    {
        var isAction = isReply || Coverage.IsAction || Message.SentenceType is not SentenceType.Question;
        return Kind switch
        {
            MissKind.HowTo => $"I cannot answer {Quote(_qualifier)}: advice needs a language model. {HelpHint}",
            _ when UnknownGuestId.Find(Message) is { } id => $"I found no guest with ID {id}. {HelpHint}",
            MissKind.Time when isAction => $"I cannot schedule that for {Quote(_qualifier)}, so nothing was done. "
                + "Name only the action, its target and a time such as “at 3” or “every night at 2”.",
            MissKind.Condition when isAction =>
                $"I cannot check or wait for a condition ({Quote(_qualifier)}), so nothing was done. Ask again when it should run.",
            _ when UnknownName is { } name => $"I found no guest, node or storage named “{name}”. {HelpHint}",
            MissKind.Words when Message.SentenceType is SentenceType.Request && parsed is not Intent.ToolCalls =>
                "I found no action for that, so nothing was done. Ask again with the name or ID of each guest or "
                    + $"node, or use the Proxmox web UI. {HelpHint}",
            _ when isAction => $"I did not understand {Quote(SelectWords())}, so nothing was done. {HelpHint}",
            _ => $"I cannot answer that. I am the built-in assistant, not a language model. {HelpHint}",
        };
    }

    private bool AddQualifier(string section, Func<WordMatch, int> getEnd)
    {
        var lexicon = Message.Lexicon;
        // In "the nightly backup" and "older than 30 days", the time describes a thing.
        var unaccounted = Coverage.Unaccounted.Except(lexicon.Mark(_tokens, "guard.description")).ToHashSet();
        foreach (var match in lexicon.Find(section, _tokens).Where(m => m.Marked.Any(unaccounted.Contains)))
        {
            _qualifier.UnionWith(Enumerable.Range(match.Start, getEnd(match) - match.Start));
        }

        return _qualifier.Count > 0;
    }

    private string? FindUnknownName()
    {
        var unknown = Coverage.Unaccounted.Where(Message.Lexicon.Mark(_tokens, "name-position").Contains).ToList();
        if (unknown is not [var index] || _tokens.Any(t => t.Name is not null))
        {
            return null;
        }

        // In "a container, 4 cores", the number is an amount. Other unknown words and numbers have to be quoted too.
        var isName =
            _tokens[index].Break is ' '
            && !(index + 1 < _tokens.Count && Vocabulary.IsUnit(_tokens[index + 1].Text))
            && Coverage.Unaccounted.All(i => i == index || _tokens[i].Classes.Count == 0);
        return isName ? _tokens[index].Text : null;
    }

    private IEnumerable<int> SelectWords() =>
        Coverage.IsComplete ? Enumerable.Range(0, _tokens.Count) : Coverage.Unaccounted.Concat(_qualifier);

    private string Quote(IEnumerable<int> indexes) => Quotation.Create(_tokens, indexes) ?? "that";
}
