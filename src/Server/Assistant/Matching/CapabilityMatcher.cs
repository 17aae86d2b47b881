using System.Collections.Concurrent;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Intents.Coverage;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Search;

namespace Jarvis.Server.Assistant.Matching;

/// <summary>
/// Answers a message that the parser did not understand from the capability index. The result is a read, an offer, a
/// link or a list of choices, and never an action.
/// </summary>
internal sealed class CapabilityMatcher(
    CapabilityIndex index,
    CapabilityFilter filter,
    ToolCatalogue catalog,
    TimeProvider time
)
{
    private const int SearchLimit = 16;

    [Limit("Choices that the built-in assistant offers for an unclear message")]
    private const int MaxChoices = 3;
    private const int MaxReplyWords = 4;

    private const double MinChoiceScore = 0.35;

    /// <summary>A match is used without asking if it reaches one of these scores with that lead over its rival.</summary>
    private static readonly (double Score, double Lead)[] ConfidenceLevels = [(0.5, 0.025), (0.42, 0.08)];

    private readonly ConcurrentDictionary<Capability, CapabilityVocabulary> _vocabularies = new();
    private readonly Lazy<EnglishDetector> _english = new(() => new(index.Capabilities));

    /// <summary>Returns the parser's intent if it answers the message, or if nothing in the index is close.</summary>
    public async Task<Intent> ResolveAsync(ParsedMessage parsed, Caller caller, CancellationToken cancellationToken)
    {
        var (message, intent, context, homeNames) = parsed;
        var answers = new MatchAnswerFactory(catalog, caller, filter.Create(caller));
        if (intent is Intent.ToolCalls { Action: not null } or Intent.Hypothetical || intent.Notice is not null)
        {
            return intent;
        }

        if (context.Match is { } state && Continue(state, parsed) is { } followUp)
        {
            return followUp;
        }

        if (
            !(
                intent is Intent.Unrecognized { Miss: not null, IsSmallTalk: false }
                || intent.IsDeadEnd
                || HasDoubtfulName(message, intent)
            )
        )
        {
            return intent;
        }

        // Any match would act on another guest, or take the ID for a value. A single word after an offer replies to it.
        if (
            UnknownGuestId.Find(message) is not null
            || context.Proposal is not null && message.Tokenized.Words.Count == 1
        )
        {
            return intent;
        }

        if (ProxmoxCommand.IsCommand(message))
        {
            return new Intent.Unrecognized { Reply = ProxmoxCommand.UnsupportedReply, Subject = intent.Subject };
        }

        var scope = new ClusterScope(message);
        if (scope.AskForKey() is { } question)
        {
            return question;
        }

        // In "put db on VLAN 20 in Office", the cluster only selects the guest.
        var withoutPlace = scope.RemovePlace();
        var subjects = ReferenceResolver.Resolve(withoutPlace, context) ?? [];
        if (subjects.Any(m => m is { Guest: not null, Exact: true } && m.Cluster == withoutPlace.ChosenCluster))
        {
            message = withoutPlace;
        }

        var miss = intent as Intent.Unrecognized;
        var readings = MatchRequest
            .CreateReadings(message, context, homeNames, message.ToLocal(time.GetUtcNow()))
            .ToList();
        var ranked = await RankAsync(readings, miss?.Partial as Intent.ToolCalls, cancellationToken);
        if (intent is not Intent.ToolCalls && _english.Value.IsForeign(readings[0], ranked.FirstOrDefault()))
        {
            return new Intent.Unrecognized
            {
                Reply =
                    $"{miss?.Miss?.Summary} I am the built-in assistant, not a language model, and I know only English.",
                Subject = intent.Subject,
            };
        }

        if (
            ranked is not [var best, ..]
            || best.Score < MinChoiceScore
            || miss is { DefersAction: true } && !best.IsChange
        )
        {
            return intent;
        }

        // The parser's reply already names the time, the condition or the name that does not exist.
        var lacksNamedTarget =
            miss?.Miss?.UnknownName is { } name
            && !best.Vocabulary.Contains(name)
            && !best.Arguments.Values.ToJsonString().Contains(name, StringComparison.OrdinalIgnoreCase);
        var isOnlyAnotherLookup =
            intent is Intent.ToolCalls
            && !best.IsChange
            && (intent.IsDeadEnd || best.Request.Mentions.Count > 0 || best.Tool is null);
        if (best.IsRuledOut || lacksNamedTarget || isOnlyAnotherLookup)
        {
            return intent;
        }

        if (best.IsChange && best.FitsSentenceType && AmbiguousName.AskForCluster(message) is { } clusterQuestion)
        {
            return clusterQuestion;
        }

        if (RefuseOtherClusters(withoutPlace, best) is { } refusal)
        {
            return refusal;
        }

        ranked.RemoveAll(candidate => RefuseOtherClusters(withoutPlace, candidate) is not null);
        if (IsConfident(best, ranked))
        {
            return answers.Create(best, ranked);
        }

        var summary = best.Coverage is { IsSufficient: false, IgnoredWords: { } ignored }
            ? $"I did not understand {ignored}."
            : miss?.Miss?.Summary;
        var choices = ranked.Where(c => c.Score >= MinChoiceScore && answers.IsChoice(c)).Take(MaxChoices).ToList();
        return miss is null or { DefersAction: true } || choices.Count == 0
            ? intent
            : MatchAnswerFactory.CreateChoices(
                $"{summary} The closest matches: {DisplayFormat.List(choices.Select(c => $"“{c.Title}”"))}.",
                choices
            ) with
            {
                Subject = miss.Subject,
            };
    }

    private static Intent.DirectReply? RefuseOtherClusters(Utterance message, Candidate candidate) =>
        candidate.IsChange
            ? ClusterScope.RefuseOtherClusters(message, candidate.Arguments.Targets.Select(target => target.Cluster))
            : null;

    // A guest named backup-server may not be what "is the backup server healthy?" asks about.
    private static bool HasDoubtfulName(Utterance message, Intent intent) =>
        intent is Intent.ToolCalls { Symptom: null, GrowByGib: null, Target: { Length: > 1 } name }
        && message
            .Tokenized.Words.Skip(name.At)
            .Take(name.Length)
            .All(word => word.All(char.IsLetter) && message.Lexicon.Contains(word));

    private static bool IsConfident(Candidate best, List<Candidate> ranked)
    {
        // A page and the tool behind it are the same answer, and of several links any will do.
        var rival = best.Tool is null
            ? null
            : ranked.Skip(1).FirstOrDefault(c => c is { Tool: not null, FitsSentenceType: true, IsUnrequested: false });
        return best
                is { FitsSentenceType: true, IsUnrequested: false, IsSpecialCase: false, Coverage.IsSufficient: true }
            && !(best.IsChange && best.IgnoresName)
            && Array.Exists(ConfidenceLevels, level =>
                best.Score >= level.Score && best.Score - (rival?.Score ?? 0) >= level.Lead
            );
    }

    private async Task<List<Candidate>> RankAsync(
        IEnumerable<MatchRequest> readings,
        Intent.ToolCalls? partial,
        CancellationToken cancellationToken
    )
    {
        var parsedTool = partial is { Requests: [var first, ..], Topic: not Topic.Status } ? first.Tool : null;
        var candidates = new List<Candidate>();
        foreach (
            var request in readings.Where(r => r.Mentions.Count > 0 || r.ContentWords.Count > 0 || r.Matches("period"))
        )
        {
            // Entries that the caller may not use are ranked too, so that a similar read is not taken for the answer.
            var matches = await index.SearchAsync(request.SearchText, _ => true, SearchLimit, cancellationToken);
            candidates.AddRange(
                matches
                    .Select(match => new Candidate(
                        match,
                        GetVocabulary(match.Capability),
                        FindTool(match.Capability),
                        request,
                        parsedTool
                    ))
                    .Where(candidate => FitsGuestType(candidate) && !candidate.MayHaveWrongTarget)
            );
        }

        return [.. candidates.OrderByDescending(c => c.Score).DistinctBy(c => (c.Capability.Kind, c.Capability.Id))];
    }

    private CapabilityVocabulary GetVocabulary(Capability capability) =>
        _vocabularies.GetOrAdd(capability, key => new(key));

    private Tool? FindTool(Capability capability) =>
        capability.Kind is CapabilityKind.Tool ? catalog.Find(capability.Id) : null;

    // A tool whose name ends in _vm or _container takes only that type of guest.
    private static bool FitsGuestType(Candidate candidate) =>
        candidate.Arguments.Targets.FirstOrDefault(m => m.Guest is not null)?.Guest is not { } guest
        || !candidate.Arguments.Values.ContainsKey("guest")
        || !candidate.Capability.Id.EndsWith(
            guest.Type is GuestType.Vm ? "_container" : "_vm",
            StringComparison.Ordinal
        );

    /// <summary>Handles a button's label, "yes" after an offer, "and hermes?", a period, and the value that was asked for.</summary>
    private Intent? Continue(MatchState state, ParsedMessage parsed)
    {
        var message = parsed.Utterance;
        if (state.Choices.TryGetValue(message.Tokenized.Text.Trim(), out var chosen))
        {
            return chosen;
        }

        if (
            state.HasOffer
            && parsed.Intent is Intent.Unrecognized or Intent.ToolCalls
            && ConfirmationParser.IsYes(message.Tokenized)
        )
        {
            return new Intent.DirectReply(
                "A reply in the chat does not start this change. Use its button to review and run it."
            );
        }

        if (state.Read is not { } read)
        {
            return null;
        }

        var previous = read.Request;
        if (read.TakesPeriod && FollowUpParser.FindPeriod(message) is { } period)
        {
            var question = message.WithText(FollowUpParser.ChangePeriod(previous.Message, period));
            var subjects = previous.Mentions.Select(m => m with { At = 0, Length = 0 }).ToList();
            return MatchAnswerFactory.CreateRead(Rebind(question, subjects), isFollowUp: true);
        }

        var tokens = Token.Split(message, message.NamedResources);
        var isOnlyNames =
            message.NamedResources.Count > 0
            && message.Lexicon.Mark(tokens, "follow-up", "follow-up.explicit").Count + message.NamedResources.Count
                == tokens.Count;
        if (isOnlyNames)
        {
            // The new names come first, so they replace earlier ones of the same kind.
            List<Mention> names = [.. message.NamedResources.Select(m => m with { At = 0, Length = 0 })];
            var repeated = Rebind(previous.Message, [.. names, .. previous.Mentions]);
            return names.TrueForAll(repeated.Arguments.Targets.Contains)
                ? MatchAnswerFactory.CreateRead(repeated, isFollowUp: true)
                : null;
        }

        if (
            read.Arguments.Missing.Count == 0
            || read.CoversAllNodes
            || tokens.Count > MaxReplyWords
            || parsed.Intent is Intent.ToolCalls
        )
        {
            return null;
        }

        var completed = Rebind(
            previous.Message.WithText($"{previous.Message.Tokenized.Text} {message.Tokenized.Text}"),
            previous.Mentions
        );
        return completed.Arguments.Missing.Count < read.Arguments.Missing.Count
            ? MatchAnswerFactory.CreateRead(completed, isFollowUp: true)
            : null;

        Candidate Rebind(Utterance text, IReadOnlyList<Mention> mentions) =>
            new(
                new(read.Capability, read.Similarity),
                read.Vocabulary,
                read.Tool,
                new(text, mentions, parsed.HomeNames, text.ToLocal(time.GetUtcNow())),
                null
            );
    }
}
