using Jarvis.Safety;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Platform.Tools;
using Jarvis.Server.Search;
using Jarvis.Server.Search.Ranking;

namespace Jarvis.Server.Assistant.Matching;

/// <summary>A capability that the index found for a message, and how well the message fits its parameters.</summary>
internal sealed class Candidate
{
    private const double IgnoredNamePenalty = 0.12;
    private const double RowFilterPenalty = 0.06;
    private const double MissingTargetPenalty = 0.06;
    private const double MissingValuePenalty = 0.04;
    private const double WrongSentenceTypePenalty = 0.08;
    private const double UnknownWordsPenalty = 0.12;
    private const double GuessedNamePenalty = 0.03;
    private const double PlaceBonus = 0.08;
    private const double ParserAgreementBonus = 0.03;

    private readonly List<string> _reversals;

    /// <param name="match">The capability and its similarity to the message.</param>
    /// <param name="vocabulary">The words of the capability.</param>
    /// <param name="tool">The capability's tool, or null for a page, a setting or a manual page.</param>
    /// <param name="request">The message.</param>
    /// <param name="parsedTool">The tool of the parser's interpretation, which did not account for every word.</param>
    public Candidate(
        CapabilityMatch match,
        CapabilityVocabulary vocabulary,
        Tool? tool,
        MatchRequest request,
        string? parsedTool
    )
    {
        (Capability, Tool, Request) = (match.Capability, tool, request);
        Vocabulary = vocabulary;
        var parameters = tool is null ? [] : ToolParameter.List(tool);
        Parameters = parameters;
        Arguments = tool is null
            ? new([], [], [], new HashSet<int>())
            : new ArgumentFiller(request, Vocabulary).Fill(parameters);
        _reversals = IsChange && !Vocabulary.IsUndoing ? request.FindReversals(Arguments.UsedTokens) : [];
        if (_reversals.Count > 0)
        {
            // In "remove jellyfin from the job", jellyfin is not the job's new selection.
            foreach (var parameter in Parameters.Where(IsOptionalValue))
            {
                Arguments.Values.Remove(parameter.Name);
            }
        }

        var words = request.Message.Tokenized.Words;
        UnusedNames =
        [
            .. request.Message.NamedResources.Where(name =>
                !Arguments.Targets.Any(target => target.At == name.At && target.Length > 0)
                && !Vocabulary.Contains(string.Join(' ', words.Skip(name.At).Take(name.Length)))
            ),
        ];
        Similarity = match.Score;
        Score = match.Score - GetPenalty() + (parsedTool == Capability.Id ? ParserAgreementBonus : 0);
        Score += IsRequestedPlace ? PlaceBonus : 0;
    }

    public Capability Capability { get; }

    public string Title => Tool is null ? Capability.Title : ToolTitles.DescribeAsChoice(Tool.Name);

    public Tool? Tool { get; }

    public MatchRequest Request { get; }

    public CapabilityVocabulary Vocabulary { get; }

    public IReadOnlyList<ToolParameter> Parameters { get; }

    public FilledArguments Arguments { get; }

    /// <summary>The resources that the message names and that are neither arguments nor words of the capability.</summary>
    public IReadOnlyList<Mention> UnusedNames { get; }

    public double Similarity { get; }

    /// <summary>The similarity, lowered for every part of the message that does not fit.</summary>
    public double Score { get; }

    /// <summary>Whether a user has to start the tool. Similarity alone must not send text to other systems either.</summary>
    public bool IsChange => Tool is { Tier: not Tier.Green } or { Sends: true };

    public MatchCoverage Coverage => field ??= new(this);

    /// <summary>The positions of the words of the message that are verbs of this change.</summary>
    public IReadOnlyList<int> Verbs =>
        field ??= IsChange ? Vocabulary.Change!.FindVerbs(Request.Message.Corrected) : [];

    public bool IsDeletion => IsChange && Vocabulary.Change!.IsDeletion;

    /// <summary>Whether this is a change that only resembles the message, whose words do not ask for it.</summary>
    public bool IsUnrequested =>
        IsChange && !AnswersQuestions && !(IsDeletion ? IsDeletionRequested : IsChangeRequested);

    /// <summary>Whether a period of the message becomes an argument.</summary>
    public bool TakesPeriod => !IsChange && Parameters.Any(parameter => parameter.IsPeriod);

    /// <summary>Whether this is a read without a target, in whose result a name still selects the rows.</summary>
    public bool ReadsAllRows =>
        Tool is not null && !IsChange && Arguments.Targets.Count == 0 && Arguments.Missing.Count == 0;

    /// <summary>
    /// Whether this is a section of the manual about a special case. Without examples, only its heading says what it
    /// answers: "Deleting snapshots for a migration".
    /// </summary>
    public bool IsSpecialCase =>
        Capability is { Kind: CapabilityKind.Manual, Examples.Count: 0 }
        && Terms.Parse(Capability.Heading ?? Capability.Title).Except(Terms.Parse(Request.SearchText)).Any();

    /// <summary>Whether the message rules out running this change now.</summary>
    public bool IsRuledOut =>
        IsChange
        && (
            Request.IsStatement
            || !_reversals.TrueForAll(Vocabulary.IsInExamples)
            || Request.HasQualifier(Arguments.UsedTokens, Vocabulary, OwnSchedule)
        );

    /// <summary>Whether the sentence type fits. Some changes answer questions, such as a refresh of package lists.</summary>
    public bool FitsSentenceType =>
        Capability.Kind switch
        {
            CapabilityKind.Manual => Request.IsHowTo || Request.Matches("match.manual"),
            CapabilityKind.Tool when Request.IsHowTo => !IsChange && Arguments.Targets.Count > 0,
            CapabilityKind.Tool when IsChange => !Request.IsQuestion || AnswersQuestions,
            _ => true,
        };

    /// <summary>Whether a change of the previous subject has a word that may be its real target: "clone foobar".</summary>
    public bool MayHaveWrongTarget
    {
        get
        {
            if (!IsChange || !Request.IsSubjectAssumed)
            {
                return false;
            }

            var namePositions = Request.Message.Lexicon.Mark(Request.Tokens, "name-position");
            return Request
                .Tokens.Where((_, index) => namePositions.Contains(index) || !Arguments.UsedTokens.Contains(index))
                .Any(token => token.Classes.Contains("<unknown>") && !Vocabulary.Contains(token.Text));
        }
    }

    /// <summary>Whether a read that lacks only a node can be run for every node.</summary>
    public bool CoversAllNodes =>
        !IsChange && Arguments.Missing is [{ Kind: ParameterKind.Node }] && UnusedNames.Count == 0;

    /// <summary>Whether a name of the message would have no effect on the call.</summary>
    public bool IgnoresName => UnusedNames.Count > 0 && !MatchAnswerFactory.SelectsRow(this) && !RepeatsForNodes;

    /// <summary>Whether a read for one node also has to run for the other nodes of the message.</summary>
    public bool RepeatsForNodes =>
        !IsChange
        && Arguments.Values.ContainsKey("node")
        && UnusedNames.Count > 0
        && UnusedNames.All(m => m.Node is not null);

    private bool AnswersQuestions => Tool is { Tier: Tier.Yellow } && RequestClassifier.AnswersQuestions(Capability);

    // "Start" alone is a verb of the rolling update too, so something else of the message has to fit.
    private bool IsChangeRequested =>
        Verbs.Count > 0
        && (
            Arguments.Targets.Count > 0
            || Request.Tokens.Any(token =>
                Request.ContentWords.Contains(token.Text)
                && (Verbs.Contains(token.Position) ? Vocabulary.IsInName(token.Text) : Vocabulary.Contains(token.Text))
            )
        );

    /// <summary>Whether the message has the verb, names the object or its path or device, and has no other word.</summary>
    private bool IsDeletionRequested
    {
        get
        {
            // "Get" starts "get rid of", but also any question.
            var readVerbs = Request
                .Message.Lexicon.Mark(Request.Tokens, "read")
                .Select(i => Request.Tokens[i].Position);
            var hasVerb = Verbs.Except(readVerbs).Any() || Request.Message.Tokenized.HasPhrase("get rid");
            var hasIdentifier = Parameters.Any(p =>
                p is { IsRequired: true, Kind: ParameterKind.Other }
                && Arguments.Values[p.Name]?.ToString().All(char.IsLetter) is false
            );
            return hasVerb
                && (hasIdentifier || Vocabulary.Change!.HasObject(Request))
                && !Request.IsSubjectAssumed
                && Arguments.Targets.All(target => target.Exact)
                && Coverage.IgnoredWords is null;
        }
    }

    /// <summary>Whether this is a page or setting, and the message asks where something is in Jarvis.</summary>
    private bool IsRequestedPlace =>
        Capability.Kind is CapabilityKind.Page or CapabilityKind.Setting
        && Request.Mentions.Count == 0
        && Request.Matches("match.place");

    /// <summary>The share of the message's content words that the capability neither describes nor takes as a value.</summary>
    private double UnknownShare
    {
        get
        {
            var values = Arguments.Values.ToJsonString();
            var unknown = Request.ContentWords.Count(word =>
                !Vocabulary.Contains(word) && !values.Contains(word, StringComparison.OrdinalIgnoreCase)
            );
            return (double)unknown / Math.Max(1, Request.ContentWords.Count);
        }
    }

    // A tool that schedules another tool is left to the schedule parser, which can fill in that tool.
    private ToolParameter? OwnSchedule =>
        Parameters.Any(p => p.Type is "object") ? null : Parameters.FirstOrDefault(p => p.Name is "schedule");

    private static bool IsOptionalValue(ToolParameter parameter) =>
        parameter is { IsRequired: false, Kind: not ParameterKind.Cluster };

    private double GetPenalty()
    {
        var missingTargets = CoversAllNodes ? 0 : Arguments.Missing.Count(p => p.Kind is not ParameterKind.Other);
        var lacksValue = Arguments.Missing.Any(p => p.Kind is ParameterKind.Other);
        // In the result of a read for the whole cluster, a name still selects the rows.
        var filtersRows =
            Tool is not null
            && !IsChange
            && Parameters.All(p => p.Kind is ParameterKind.Other or ParameterKind.Cluster);
        var namePenalty = filtersRows ? RowFilterPenalty : IgnoredNamePenalty;
        return (IgnoresName ? namePenalty : 0)
            + MissingTargetPenalty * Math.Min(1, missingTargets)
            + (lacksValue ? MissingValuePenalty : 0)
            + (FitsSentenceType ? 0 : WrongSentenceTypePenalty)
            + (Request.Mentions.All(m => m.Exact) ? 0 : GuessedNamePenalty)
            + UnknownWordsPenalty * UnknownShare;
    }
}
