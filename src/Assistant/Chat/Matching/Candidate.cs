using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>A capability that the index found for a message, and how well the message fits its parameters.</summary>
internal sealed class Candidate
{
    private const double IgnoredNamePenalty = 0.12;
    private const double MissingTargetPenalty = 0.06;
    private const double MissingValuePenalty = 0.04;
    private const double IncompleteReadPenalty = 0.15;
    private const double FanOutPenalty = 0.02;
    private const double AssumedSubjectPenalty = 0.01;
    private const double DroppedSubjectPenalty = 0.2;
    private const double SharedNamePenalty = 0.1;
    private const double IgnoredQualifierPenalty = 0.08;
    private const double NoExamplesPenalty = 0.12;
    private const double WrongSentenceTypePenalty = 0.08;
    private const double UnknownWordsPenalty = 0.12;
    private const double GuessedNamePenalty = 0.03;
    private const double MinGuessSimilarity = 0.65;
    private const double ExampleSimilarity = 0.95;
    private const double PlaceBonus = 0.08;

    /// <param name="match">The capability and its similarity to the message.</param>
    /// <param name="vocabulary">The words of the capability.</param>
    /// <param name="tool">The capability's tool, or null for a page, a setting or a manual page.</param>
    /// <param name="request">The message.</param>
    /// <param name="previous">The read that the message follows up on, if any.</param>
    public Candidate(
        CapabilityMatch match,
        CapabilityVocabulary vocabulary,
        Tool? tool,
        MatchRequest request,
        Candidate? previous
    )
    {
        (Capability, Tool, Request) = (match.Capability, tool, request);
        Vocabulary = vocabulary;
        Parameters = tool is null ? [] : ToolParameter.List(tool);
        Question = previous?.Question ?? request;
        Arguments = tool switch
        {
            null => new([], [], [], new HashSet<int>()),
            { Name: Complaint.Tool } => Complaint.Fill(request, Parameters),
            _ => new ArgumentFiller(request, vocabulary, tool).Fill(Parameters),
        };
        var words = request.Message.Tokenized.Words;
        UnusedNames =
        [
            .. request.Message.NamedResources.Where(name =>
                !Arguments.Targets.Any(target => target.At == name.At && target.Length > 0)
                && !request.IsClusterAt(name.At)
                && request.Value?.Covers(name.At) is not true
                && !Vocabulary.Contains(string.Join(' ', words.Skip(name.At).Take(name.Length)))
            ),
        ];
        if (previous is not null)
        {
            Arguments = Arguments.Inherit(previous.Arguments, Parameters);
        }

        RowNames = previous is not null && request.Mentions.Count == 0 ? previous.RowNames : FindRowNames();
        Similarity = match.Score;
        Score = match.Score - GetPenalty() + (IsRequestedPlace ? PlaceBonus : 0);
    }

    public Capability Capability { get; }

    public string Title => Tool is null ? Capability.Title : ToolTitles.DescribeAsChoice(Tool.Name);

    public Tool? Tool { get; }

    public MatchRequest Request { get; }

    /// <summary>The message that chose the capability. After a follow-up, it differs from <see cref="Request"/>.</summary>
    public MatchRequest Question { get; }

    public CapabilityVocabulary Vocabulary { get; }

    public List<ToolParameter> Parameters { get; }

    public FilledArguments Arguments { get; }

    /// <summary>The resources that the message names and that are neither arguments nor words of the capability.</summary>
    public IReadOnlyList<Mention> UnusedNames { get; }

    /// <summary>The names that are no arguments of a read, and select the rows of its result.</summary>
    public IReadOnlyList<Mention> RowNames { get; }

    public double Similarity { get; }

    /// <summary>The similarity, lowered for every part of the message that does not fit.</summary>
    public double Score { get; }

    /// <summary>Whether a user has to start the tool. Similarity alone must not send text to other systems either.</summary>
    public bool IsChange => Tool is { Tier: not Tier.Green } or { Sends: true };

    public bool IsRead => Capability.IsRead;

    /// <summary>Whether the message says what it is about, or is as short as an example: "what is down?".</summary>
    public bool HasSubject => Request.HasTopic || Similarity >= ExampleSimilarity;

    /// <summary>Whether a read has its required arguments, or can run for every node or filters every storage.</summary>
    public bool IsComplete =>
        Arguments.Missing is [] or [{ Kind: ParameterKind.Node }]
        || (Arguments.Missing is [{ Kind: ParameterKind.Storage }] && Arguments.Values.Any(IsFilter));

    /// <summary>Only a tool that changes nothing gets a corrected word or a guessed value, and only if it takes one.</summary>
    public bool FitsReading =>
        Request.Value switch
        {
            // In "clone foobar", the unknown word may be the target, and not the previous subject.
            null when Request.IsSubjectAssumed => Request.UnknownWords.All(Vocabulary.Contains),
            null => IsLookup || !Request.UsesCorrections,
            { Placeholder: MatchRequest.AnyName } name when !HasValue(name.Value) => false,
            // Any unknown word would fit "where is {name}", so the other words have to be close to an example.
            { Placeholder: MatchRequest.AnyName } when Request.Mentions.All(m => (m.Tag ?? m.Pool) is null) => IsLookup
                && Similarity >= MinGuessSimilarity,
            var value => IsLookup && Vocabulary.HasPlaceholder(value.Placeholder),
        };

    public MatchCoverage Coverage => field ??= new(this);

    /// <summary>The positions of the words of the message that are verbs of this change.</summary>
    public IReadOnlyList<int> Verbs => field ??= IsChange ? Vocabulary.FindVerbs(Request.Message.Corrected) : [];

    public bool IsDeletion => IsChange && Vocabulary.IsDeletion;

    /// <summary>Whether this is a change that only resembles the message, whose words do not ask for it.</summary>
    public bool IsUnrequested => IsChange && !AnswersQuestions && !(IsDeletion ? IsDeletionRequested : IsRequested);

    /// <summary>Whether this is a change or a link that the message may ask for instead of a read.</summary>
    public bool IsRival => !IsRead && FitsSentenceType && !IsUnrequested;

    /// <summary>The tokens that have one of the forms which the lexicon's section <c>offer.TOOL</c> lists for a change.</summary>
    public HashSet<int> Form =>
        field ??=
            IsChange && !Request.IsQuestion && Request.Matches(FormSection) && !Request.Matches($"not:{FormSection}")
                ? Request.Mark(FormSection, $"{FormSection}.details")
                : [];

    /// <summary>Whether the message rules out running this change now.</summary>
    public bool IsRuledOut =>
        IsChange
        && (
            Request.IsStatement
            || IsReversed
            || Request.HasQualifier([.. Arguments.UsedTokens, .. Form], Vocabulary, OwnSchedule)
        );

    /// <summary>Whether the sentence type fits. Some changes answer questions, such as a refresh of package lists.</summary>
    public bool FitsSentenceType =>
        Capability.Kind switch
        {
            CapabilityKind.Manual => Request.IsHowTo || Request.IsAdvice || Request.Matches("match.manual"),
            CapabilityKind.Tool when Request.Matches($"not:match.{Capability.Id}") => false,
            CapabilityKind.Tool when Request.IsHowTo => !IsChange && Arguments.Targets.Any(target => target.Exact),
            CapabilityKind.Tool when IsChange => !Request.IsQuestion || AnswersQuestions,
            _ => true,
        };

    /// <summary>Whether a name of the message would have no effect on the call.</summary>
    public bool IgnoresName => !UnusedNames.All(IsExpected) && !MatchAnswerFactory.SelectsRow(this);

    /// <summary>The share of the message's content words that the capability neither describes nor takes as a value.</summary>
    public double UnknownShare
    {
        get
        {
            var used = IsLookup ? Arguments.UsedTokens.Select(index => Request.Tokens[index].Text) : [];
            var unknown = Request.ContentWords.Count(word => Lacks(word) && !used.Contains(word));
            return (double)unknown / Math.Max(1, Request.ContentWords.Count);
        }
    }

    private bool IsLookup => Tool is not null && !IsChange;

    private bool AnswersQuestions => Tool is { Tier: Tier.Yellow } && RequestClassifier.AnswersQuestions(Capability);

    private string FormSection => $"offer.{Capability.Id}";

    // "Start" alone is a verb of the rolling update too, so something else of the message has to fit.
    private bool IsRequested =>
        Verbs.Count > 0
        && (
            Arguments.Targets.Count > 0
            || Request.Tokens.Any(token =>
                Request.ContentWords.Contains(token.Text)
                && (Verbs.Contains(token.Position) ? Vocabulary.IsInName(token.Text) : Vocabulary.Contains(token.Text))
            )
        );

    /// <summary>Whether the message has the verb, names the object or its path or device, and has no other word.</summary>
    private bool IsDeletionRequested =>
        Verbs.Count > 0
        && (Arguments.UsedTokens.Count > 0 || Vocabulary.HasObject(Request))
        && !Request.IsSubjectAssumed
        && Arguments.Targets.All(target => target.Exact)
        && Coverage.Quote() is null;

    /// <summary>Whether a word such as "remove" or "off" asks for the opposite of the change, or of one of its options.</summary>
    private bool IsReversed =>
        !Vocabulary.IsUndoing
        && Request
            .Mark("match.reversal")
            .Except(Arguments.UsedTokens.Concat(Form))
            .Any(index => !Vocabulary.IsInExamples(Request.Tokens[index].Text) || Parameters.Exists(IsGivenOption));

    /// <summary>Whether this is a page or setting, and the message asks where something is in Jarvis.</summary>
    private bool IsRequestedPlace =>
        Capability.Kind is CapabilityKind.Page or CapabilityKind.Setting
        && Request.Mentions.Count == 0
        && Request.Matches("match.place");

    // A tool that schedules another tool is left to the schedule parser, which can fill in that tool.
    private ToolParameter? OwnSchedule =>
        Parameters.Any(p => p.Type is "object") ? null : Parameters.FirstOrDefault(p => p.Name is "schedule");

    /// <summary>Whether the word is neither one of the capability nor part of an argument or cluster. False for null.</summary>
    public bool Lacks(string? word) =>
        word is not null
        && !Vocabulary.Contains(word)
        && !HasValue(word)
        && !Request.Tokens.Any(token => token.Text == word && Request.IsCluster(token));

    private static bool IsFilter(KeyValuePair<string, JsonNode?> argument) => argument.Key is not "node";

    private bool IsGivenOption(ToolParameter parameter) =>
        parameter is { IsRequired: false, Kind: not ParameterKind.Cluster }
        && Arguments.Values.ContainsKey(parameter.Name);

    private bool HasValue(string word) =>
        Arguments.Values.ToJsonString().Contains(word, StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether the examples of a read have such a name, although it has no parameter for it.</summary>
    private bool IsExpected(Mention name) =>
        IsLookup
        && Request.Mentions.FirstOrDefault(m => m.Length > 0 && m.At == name.At) is { } reading
        && !Request.IsNegated(reading)
        && Vocabulary.HasPlaceholder(MatchRequest.GetPlaceholder(reading));

    private List<Mention> FindRowNames()
    {
        var readsOneGuest = Arguments.Bindings.Any(binding => binding.Resource is { Guest: not null, Storage: null });
        var names =
            from name in Request.Mentions
            where !Arguments.Targets.Contains(name) && !Request.IsNegated(name)
            where name is { Exact: true, Length: > 0 } || Vocabulary.HasPlaceholder(MatchRequest.GetPlaceholder(name))
            select name;
        return !IsLookup || Request.IsSubjectAssumed || readsOneGuest ? [] : [.. names];
    }

    private double GetPenalty() =>
        (IgnoresName ? IgnoredNamePenalty : 0)
        + (IsLookup ? GetLookupPenalty() : GetMissingPenalty())
        + (Capability.Examples.Count == 0 ? NoExamplesPenalty : 0)
        + (FitsSentenceType ? 0 : WrongSentenceTypePenalty)
        + (Request.Mentions.All(m => m.Exact) ? 0 : GuessedNamePenalty)
        + (UnknownWordsPenalty * UnknownShare);

    private double GetMissingPenalty() =>
        (Arguments.Missing.Any(p => p.Kind is not ParameterKind.Other) ? MissingTargetPenalty : 0)
        + (Arguments.Missing.Any(p => p.Kind is ParameterKind.Other) ? MissingValuePenalty : 0);

    // The previous subject only replaces a read of all nodes or guests, and a guest keeps the name that its app shares.
    private double GetLookupPenalty() =>
        (IsComplete ? 0 : IncompleteReadPenalty)
        + (Arguments.Missing.Count > 0 || Arguments.UsesSelector ? FanOutPenalty : 0)
        + (IgnoredParts.HasQualifier(this) ? IgnoredQualifierPenalty : 0)
        + (Request.IsSubjectAssumed ? AssumedSubjectPenalty : 0)
        + (Request.IsSubjectDropped ? DroppedSubjectPenalty : 0)
        + (Request.App is { IsGuestName: true } ? SharedNamePenalty : 0);
}
