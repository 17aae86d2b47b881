namespace Jarvis.Assistant.Chat;

/// <summary>Continues the previous read: "and hermes?", "what about last week", "why?", or the value that it asked for.</summary>
internal sealed class ReadFollowUp(
    CandidateRanker ranker,
    MatchAnswerFactory answers,
    ParsedMessage parsed,
    DateTimeOffset now
)
{
    private const double PreviousReadBonus = 0.2;
    private const int MaxReplyWords = 4;

    private Utterance Message => parsed.Utterance;

    /// <summary>Returns null if the message stands alone.</summary>
    public Intent? Resolve()
    {
        if (parsed.Context.Match?.Read is not { } previous)
        {
            return null;
        }

        var refersToOther = Message.Tokenized.HasPhrase("the other");
        var mentions = (ReferenceResolver.Resolve(Message, parsed.Context) ?? []).Where(m =>
            m.Length > 0 || refersToOther
        );
        var request = Read(Message, [.. mentions]);
        if (request.Clusters.Count == 0)
        {
            request = request with { Clusters = previous.Request.Clusters };
        }

        var asksWhy = request.Find("follow-up.why").Exists(m => m.End - m.Start == request.Tokens.Count);
        return asksWhy ? Explain(previous) : Repeat(previous, request) ?? Refine(previous, request);
    }

    private Intent? Repeat(Candidate previous, MatchRequest request)
    {
        var next = ranker.Bind(previous.Capability.Id, request, previous)!;
        var period = request.Mark("period");
        var rest = request
            .Tokens.Index()
            .Where(token => token.Item.Name is null && !request.IsCluster(token.Item))
            .Select(token => token.Index)
            .Except(request.Mark("follow-up", "follow-up.explicit", "match.follow-up"))
            .Except(period)
            .ToList();
        // "Nodes" alone is a new question, and "and the nodes?" changes the previous one.
        var isMarked = Message.Tokenized.IsFollowUp || request.Matches("match.follow-up");
        var hasNewValues = rest.Count > 0 && isMarked && rest.TrueForAll(next.Arguments.UsedTokens.Contains);
        var hasNewSubject = request.Mentions.Count > 0 || period.Count > 0 || request.Tokens.Any(request.IsCluster);
        var usesNames = request.Mentions.All(next.Arguments.Targets.Concat(next.RowNames).Contains);
        var hasAskedValue = !previous.IsComplete && next.IsComplete && request.Tokens.Count <= MaxReplyWords;
        if (!(hasNewValues || hasAskedValue || (rest.Count == 0 && hasNewSubject)) || !usesNames)
        {
            return null;
        }

        if (period.Count == 0 || next.Arguments.UsesPeriod)
        {
            return answers.Create(next, []);
        }

        // The present value and its history are different reads.
        var time = Token.Join(period.Order().Select(index => request.Tokens[index]));
        var ranked = ranker.Rank([Rephrase(next, $"{GetWording(previous)} {time}")]);
        var history = ranked.Find(c => c is { IsRead: true, IsComplete: true, Arguments.UsesPeriod: true });
        var knowsWording = history?.Request.ContentWords.All(history.Vocabulary.Contains) is true;
        return history is { Score: >= ReadChooser.MinScore } && knowsWording
            ? answers.Create(history, ranked)
            : new Intent.Unrecognized
            {
                Reply = $"I cannot look that up for “{time}”. Try “what happened {time}?”.",
                Subject = parsed.Context.Target,
            };
    }

    // "Which of them uses the most memory?" keeps the filters of the previous list.
    private Intent? Refine(Candidate previous, MatchRequest request)
    {
        if (Message.NamedResources.Count > 0 || !request.Matches("follow-up.refinement"))
        {
            return null;
        }

        var types = previous.Question.Mark("value.guest_type.vm", "value.guest_type.container");
        var text = $"{Message.Tokenized.Text} {Token.Join(types.Select(index => previous.Question.Tokens[index]))}";
        var question = Rephrase(previous, text);
        var ranked = ranker.Rank([question]);
        var best = ranked
            .Where(c => c.IsRead)
            .MaxBy(c => c.Similarity + (c.Tool == previous.Tool ? PreviousReadBonus : 0));
        var tool = best is { Similarity: >= ReadChooser.MinScore } ? best : previous;
        return
            ranker.Bind(tool.Capability.Id, question, previous) is { IsComplete: true } next
            && answers.Create(next, ranked) is Intent.ToolCalls calls
            ? calls with
            {
                IsExact = false,
            }
            : null;
    }

    private Intent Explain(Candidate previous) =>
        Complaint.Answer(Rephrase(previous, $"why {GetWording(previous)}"), ranker, answers, [])
        ?? new Intent.Unrecognized
        {
            Reply = "I cannot explain that without a language model. Try “what happened today?”.",
            Subject = parsed.Context.Target,
        };

    /// <summary>Returns the question without its names and its period.</summary>
    private static string GetWording(Candidate read)
    {
        var period = read.Question.Mark("period");
        return Token.Join(read.Question.Tokens.Where((token, index) => token.Name is null && !period.Contains(index)));
    }

    private MatchRequest Rephrase(Candidate read, string text)
    {
        var subjects = read.Arguments.Targets.Concat(read.RowNames).Select(name => name with { At = 0, Length = 0 });
        return Read(Message.WithText(text), [.. subjects]) with { Clusters = read.Request.Clusters };
    }

    private MatchRequest Read(Utterance text, IReadOnlyList<Mention> mentions) =>
        new(text, mentions, parsed.HomeNames, text.ToLocal(now));
}
