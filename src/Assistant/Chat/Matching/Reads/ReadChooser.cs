using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Search;

namespace Jarvis.Assistant.Chat;

/// <summary>Chooses the read for one message by the examples of the tools. It has no knowledge of single reads.</summary>
internal sealed class ReadChooser(
    CandidateRanker ranker,
    MatchAnswerFactory answers,
    ParsedMessage parsed,
    DateTimeOffset now
)
{
    /// <summary>A read is harmless, so the best one runs from this score by words, without a lead over the next.</summary>
    public const double MinScore = 0.45;

    /// <summary>The same by meaning. Messages that are off topic score lower.</summary>
    public const double MinMeaningScore = 0.31;

    /// <summary>From this score, the words decide alone. Below it, the meaning of the message counts too.</summary>
    private const double MinClearScore = 0.85;

    /// <summary>The score from which a read answers one part of a message, or the report of a fault.</summary>
    public const double MinPartScore = 0.6;

    /// <summary>A question that names a guest, node, storage or app is on topic, whatever its other words are.</summary>
    private const double NamedAllowance = 0.15;

    /// <summary>A remark, and a read that would only ask for a value or a setup, need a higher score.</summary>
    private const double DoubtMargin = 0.17;

    /// <summary>A request for advice shares its topic with a read, and is one only if it is close to an example.</summary>
    private const double MinAdviceScore = 0.7;

    private const double RivalMargin = 0.05;

    /// <summary>A page is mostly named after the read whose result it shows.</summary>
    private const double PageMargin = 0.2;

    [Limit("Questions in one message to the built-in assistant")]
    private const int MaxQuestions = 4;

    /// <summary>
    /// Any match would act on another guest than an unknown ID, or take the ID for a value. A single word after a
    /// proposal replies to it.
    /// </summary>
    public static bool CanMatch(Utterance message, DialogueContext context) =>
        UnknownGuestId.Find(message) is null && (context.Proposal is null || message.Tokenized.Words.Count != 1);

    /// <summary>Returns the best read, unless it scores too low or the message asks for something else.</summary>
    public static Candidate? Choose(
        List<Candidate> ranked,
        Intent.Unrecognized miss,
        double minScore,
        MatchAnswerFactory answers
    )
    {
        var reads = ranked.FindAll(c => c is { IsRead: true, FitsSentenceType: true, HasSubject: true });
        var read = reads.Find(c => c.Score >= GetMinScore(c, minScore, answers));
        if (read is null || reads[0].Score - read.Score > DoubtMargin / 2 || read.Lacks(miss.Miss?.UnknownName))
        {
            return null;
        }

        // The index cannot tell "update nas" from "updates of nas".
        var request = read.Request;
        var isAction = request.Message.SentenceType is SentenceType.Request && !request.Matches("match.filler");
        if (isAction || miss.DefersAction || (request.Matches("prohibition") && !request.IsAsked))
        {
            return null;
        }

        // A question is not answered with a form to fill in.
        var rivals = ranked.Where(c => c.IsRival && (!request.IsQuestion || c.Arguments.Missing.Count == 0));
        return rivals.All(rival => rival.Score - GetMargin(rival) <= read.Score) ? read : null;
    }

    /// <summary>Returns null if the message is not clearly a read.</summary>
    public Intent? Select()
    {
        var (message, intent, context, _) = parsed;
        if (context.Match?.Choices.GetValueOrDefault(message.Tokenized.Text.Trim()) is { } chosen)
        {
            return answers.Create(chosen, []) with { BypassesModel = true };
        }

        if (
            intent is not Intent.Unrecognized { Miss: { } details, IsSmallTalk: false } miss
            || !CanMatch(message, context)
            || ProxmoxCommand.IsCommand(message)
            || SmallTalk.Reply(message) is not null
        )
        {
            return null;
        }

        // In "no, I meant grafana", only the words after the retraction are the question.
        var question = details.Message == message ? parsed : Narrow(details.Message, miss.Subject);
        var read = new ReadFollowUp(ranker, answers, question, now).Resolve()
            ?? SelectDiagnosis(question, miss)
            ?? SelectParts(question, miss)
            ?? SelectWhole(question, miss);
        return read is null ? null : read with { Notice = miss.Notice };
    }

    private static double GetMinScore(Candidate read, double minScore, MatchAnswerFactory answers)
    {
        var request = read.Request;
        var isRemark = request.IsStatement && !request.IsAsked;
        var isNamed =
            (request.App is not null && request.IsAsked) || read.Arguments.Targets.Any(name => name.Length > 0);
        return minScore switch
        {
            _ when request.IsAdvice => Math.Max(minScore, MinAdviceScore),
            > MinScore => minScore,
            _ when !read.IsComplete || !answers.IsConfigured(read) || isRemark || request.IsHowTo => minScore
                + DoubtMargin,
            _ => isNamed ? minScore - NamedAllowance : minScore,
        };
    }

    private static double GetMargin(Candidate rival) =>
        rival.Capability.Kind is CapabilityKind.Page or CapabilityKind.Setting && !rival.Request.Matches("match.place")
            ? PageMargin
            : RivalMargin;

    private ParsedMessage Narrow(Utterance part, Mention? subject) =>
        parsed with
        {
            Utterance = part,
            Context = parsed.Context with { Target = subject ?? parsed.Context.Target },
            App = null,
        };

    private Intent? SelectWhole(ParsedMessage question, Intent.Unrecognized miss)
    {
        var ranked = ranker.Rank(MatchReadings.Create(question, now));
        // The search by meaning would get the retraction too, so the words decide after one.
        var minScore = question.Utterance == parsed.Utterance ? MinClearScore : MinScore;
        if (Choose(ranked, miss, minScore, answers) is { } read)
        {
            return answers.Create(read, ranked);
        }

        var resemblesTool = ranked.Exists(c => c.Tool is not null && c.Score >= MinScore);
        return resemblesTool ? miss with { ResemblesTool = true } : null;
    }

    private Intent? SelectDiagnosis(ParsedMessage question, Intent.Unrecognized miss)
    {
        var readings = MatchReadings.Create(question, now);
        // With another guest in the message, that guest is the subject and not the app.
        var guests = question.Utterance.NamedResources.Select(name => name.Guest).OfType<GuestView>();
        var isAboutApp =
            question.App is { IsGuestName: false } app && guests.All(guest => guest.Vmid == app.Host?.Guest?.Vmid);
        var request = isAboutApp ? readings.First(reading => reading.App is not null) : readings[0];
        var hasUnknownSubject =
            request.App is null
            && (miss.Miss?.UnknownName is not null || request.IsSubjectAssumed && request.UnknownWords.Any())
            && request.Mentions.All(name => name.Length == 0);
        var isAnsweredByApp = request.App is { NeedsDiagnosis: false } && !Complaint.IsAboutSlowApp(request);
        return isAnsweredByApp || hasUnknownSubject || !Complaint.IsIn(request)
            ? null
            : Complaint.Answer(request, ranker, answers, ranker.Rank(readings));
    }

    // "How is atlas, and how full is tank?"
    private Intent? SelectParts(ParsedMessage question, Intent.Unrecognized miss)
    {
        var message = question.Utterance;
        var tokens = Token.Split(message, message.NamedResources);
        var starts = message.Lexicon.Find("question.start", tokens).Select(m => m.Start).Append(0).Distinct().Order();
        List<int> bounds = [.. starts, tokens.Count];
        if (
            bounds.Count is < 3 or > MaxQuestions + 1
            || question.App is not null
            || message.Lexicon.Matches("question.dependent", tokens)
        )
        {
            return null;
        }

        var reads = new List<Intent.ToolCalls>();
        var unanswered = new List<int>();
        var subject = question.Context.Target;
        foreach (var (start, end) in bounds.Zip(bounds.Skip(1)))
        {
            var words = tokens.Take(end).Skip(start).SkipWhile(t => t.Text is "and" or "also" or "vs" or "versus");
            var part = message.WithText(Token.Join(words));
            var ranked = ranker.Rank(MatchReadings.Create(Narrow(part, subject), now));
            subject = part.NamedResources.ElementAtOrDefault(0) ?? subject;
            if (
                Choose(ranked, miss, MinPartScore, answers) is { } read
                && answers.Create(read, ranked) is Intent.ToolCalls calls
            )
            {
                reads.Add(calls);
            }
            else if (start > 0)
            {
                unanswered.AddRange(Enumerable.Range(start, end - start));
            }
            else if (
                part.NamedResources.Count > 0
                || message.Lexicon.Mark(tokens, "period", "negation").Any(index => index < end)
            )
            {
                // A remark that leads up to the question can be skipped, unless it has a name, a time or a negation.
                return null;
            }
        }

        return reads.Count == 0 ? null : ReadIntents.Combine(reads, Quotation.Create(tokens, unanswered));
    }
}
