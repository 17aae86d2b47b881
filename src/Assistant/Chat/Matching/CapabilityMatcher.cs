using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Answers from the capability index every message that the parser does not take for a change. The result is a read,
/// a proposal, a link or a list of choices, and never runs an action.
/// </summary>
internal sealed class CapabilityMatcher(
    CapabilityIndex index,
    CapabilityFilter filter,
    ToolCatalogue catalog,
    TimeProvider time
)
{
    [Limit("Choices that the built-in assistant offers for an unclear message")]
    private const int MaxChoices = 3;

    /// <summary>A match is used without asking if it reaches one of these scores with that lead over its rival.</summary>
    private static readonly (double Score, double Lead)[] ConfidenceLevels = [(0.5, 0.025), (0.42, 0.08)];

    private Task? _warmUp;

    private CandidateRanker Ranker => field ??= new(index, catalog);

    private EnglishDetector English => field ??= new(index.Capabilities);

    /// <summary>Matches a question once, while the user types, so that the first message does not wait for the index.</summary>
    public void StartWarmUp() =>
        _warmUp ??= Task.Run(() =>
        {
            var message = new Utterance("which guests were not running last night?", []);
            var intent = IntentParser.Parse(message, DialogueContext.Empty, time.GetUtcNow());
            var parsed = new ParsedMessage(message, intent, DialogueContext.Empty, HomeEntityNames.None);
            var readings = MatchReadings.Create(parsed, time.GetUtcNow());
            return English.IsForeign(readings[0], Ranker.Rank(readings).FirstOrDefault());
        });

    /// <inheritdoc cref="PlanEditor.Edit"/>
    public Intent? EditPlan(Utterance message, DialogueContext context) =>
        new PlanEditor(Ranker).Edit(message, context, message.ToLocal(time.GetUtcNow()));

    /// <summary>
    /// Returns the read that the words of a message clearly ask for, or else the parser's intent. This runs before a
    /// model is chosen, and does not use the embedding model.
    /// </summary>
    public Intent ResolveRead(ParsedMessage parsed, Caller caller) =>
        CreateProposer(parsed, caller).Propose() is null
            ? new ReadChooser(Ranker, CreateAnswers(caller), parsed, time.GetUtcNow()).Select() ?? parsed.Intent
            : parsed.Intent;

    /// <summary>
    /// Answers what <see cref="ResolveRead"/> left open, if no model does. Returns the given intent if it answers the
    /// message, or if nothing in the index is close.
    /// </summary>
    public Intent Resolve(ParsedMessage parsed, Caller caller)
    {
        var (message, intent, context, _) = parsed;
        var byMeaning = index.TryUseEmbeddings();
        if (intent is Intent.ToolCalls { Action: not null } || intent.Notice is not null)
        {
            return intent;
        }

        if (context.PendingReply is Intent.Suggestion && ConfirmationParser.IsYes(message.Tokenized))
        {
            return new Intent.DirectReply(
                "A reply in the chat does not start this change. Use its button to review and run it."
            );
        }

        if (
            (SettingRequests.Resolve(message, caller, catalog) ?? CreateProposer(parsed, caller).Propose()) is
            { } proposal
        )
        {
            return proposal;
        }

        var isOpen = intent is Intent.Unrecognized { Miss: not null, IsSmallTalk: false } || intent.IsDeadEnd;
        if (!isOpen || !ReadChooser.CanMatch(message, context))
        {
            return intent;
        }

        if (ProxmoxCommand.IsCommand(message))
        {
            return new Intent.Unrecognized { Reply = ProxmoxCommand.UnsupportedReply, Subject = intent.Subject };
        }

        var isRemark =
            message.SentenceType is not SentenceType.Request && intent is Intent.Unrecognized { DefersAction: false };
        if (isRemark && SmallTalk.Reply(message) is { } reply)
        {
            return reply with { Subject = intent.Subject ?? context.Target };
        }

        var miss = intent as Intent.Unrecognized;
        var readings = MatchReadings.Create(parsed, time.GetUtcNow());
        var ranked = Ranker.Rank(readings, byMeaning);
        if (English.IsForeign(readings[0], ranked.FirstOrDefault()))
        {
            return new Intent.Unrecognized
            {
                Reply =
                    $"{miss?.Miss?.Summary} I am the built-in assistant, not a language model, and I know only English.",
                Subject = intent.Subject,
            };
        }

        var answers = CreateAnswers(caller);
        var minScore = byMeaning ? ReadChooser.MinMeaningScore : ReadChooser.MinScore;
        var read = miss is null ? null : ReadChooser.Choose(ranked, miss, minScore, answers);
        var fallback = new Fallback(Ranker, answers, ranked);
        var request = readings.Find(r => r.App is { IsGuestName: false }) ?? readings.First(r => !r.IsSubjectAssumed);
        if (
            isRemark
            && read is not { Score: >= ReadChooser.MinPartScore }
            && (fallback.ExplainWithoutSubject(request) ?? fallback.Continue(request, context.Match?.Read, read))
                is { } closest
        )
        {
            return closest;
        }

        if (read is not null)
        {
            return answers.Create(read, ranked);
        }

        var other = new ClusterScope(message).AskForKey() ?? ResolveOther(parsed, ranked, answers);
        other = CreateProposer(parsed, caller).ProposeWithoutStrayWords(other) ?? other;
        return other is Intent.Unrecognized { DefersAction: false } open ? fallback.Create(request, open) : other;
    }

    /// <summary>Offers a change, links to a page or the manual, or lists the closest matches.</summary>
    private static Intent ResolveOther(ParsedMessage parsed, List<Candidate> ranked, MatchAnswerFactory answers)
    {
        var intent = parsed.Intent;
        var miss = intent as Intent.Unrecognized;
        var isRequest = parsed.Utterance.SentenceType is SentenceType.Request;
        // The many values of "new vm on atlas called test, 8G" can mislead the index, so its form selects the tool.
        var byForm = ranked.Find(c => c.Form.Count > 0 && !c.IsRuledOut && c.Coverage.Quote() is null);
        var best = byForm ?? ranked.Find(c => c.Score >= MatchAnswerFactory.MinChoiceScore && !(isRequest && c.IsRead));
        // The parser's reply already names the time, the condition or the name that does not exist.
        if (
            best is not { IsRuledOut: false }
            || best.Lacks(miss?.Miss?.UnknownName)
            || (!best.IsChange && intent is Intent.ToolCalls or Intent.Unrecognized { DefersAction: true })
        )
        {
            return intent;
        }

        if (best.IsChange && AmbiguousName.AskForCluster(parsed.Utterance) is { } question)
        {
            return question;
        }

        var withoutPlace = new ClusterScope(parsed.Utterance).RemovePlace();
        if (RefuseOtherClusters(withoutPlace, best) is { } refusal)
        {
            return refusal;
        }

        ranked.RemoveAll(candidate => RefuseOtherClusters(withoutPlace, candidate) is not null);
        if (best == byForm || IsConfident(best, ranked))
        {
            return answers.Create(best, ranked);
        }

        var choices = ranked.Where(answers.IsChoice).Take(MaxChoices).ToList();
        if (miss is null or { DefersAction: true } || !choices.Exists(c => c.IsChange))
        {
            return intent;
        }

        var summary = isRequest
            ? "I found no action that does exactly that, so nothing was done."
            : "I am not sure what you mean.";
        var titles = DisplayFormat.List(choices.Select(c => $"“{c.Title}”"));
        var text = $"{summary} I am the built-in assistant, not a language model. The closest matches: {titles}.";
        return MatchAnswerFactory.CreateChoices(text, choices) with { Subject = miss.Subject };
    }

    private static Intent.DirectReply? RefuseOtherClusters(Utterance message, Candidate candidate) =>
        candidate.IsChange
            ? ClusterScope.RefuseOtherClusters(message, candidate.Request.Mentions.Select(m => m.Cluster))
            : null;

    private static bool IsConfident(Candidate best, List<Candidate> ranked)
    {
        // A page and the tool behind it are the same answer, of several links any will do, and no read was chosen.
        var rival = best.Tool is null ? null : ranked.Find(c => c != best && c is { Tool: not null, IsRival: true });
        return best.IsRival
            && (best.Capability.Kind is CapabilityKind.Manual || best.Coverage.IsSufficient)
            && Array.Exists(ConfidenceLevels, level =>
                best.Score >= level.Score && best.Score - (rival?.Score ?? 0) >= level.Lead
            );
    }

    private ChangeProposer CreateProposer(ParsedMessage parsed, Caller caller) => new(parsed, caller, time.GetUtcNow());

    private MatchAnswerFactory CreateAnswers(Caller caller) => new(catalog, caller, filter);
}
