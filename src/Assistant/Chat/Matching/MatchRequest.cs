using System.Net;

namespace Jarvis.Assistant.Chat;

/// <summary>A message with one reading of the names in it, prepared for a search of the capability index.</summary>
internal sealed record MatchRequest(
    Utterance Message,
    IReadOnlyList<Mention> Mentions,
    HomeEntityNames HomeNames,
    DateTimeOffset Now
)
{
    public const string AnyName = "{name}";

    private readonly ClusterScope _scope = new(Message);

    public IReadOnlyList<Token> Tokens { get; } = Token.Split(Message, Mentions);

    /// <summary>Whether the subject is that of the previous message, although no word refers to it.</summary>
    public bool IsSubjectAssumed { get; init; }

    /// <summary>Whether this reading leaves out the previous subject, to which the message may refer.</summary>
    public bool IsSubjectDropped { get; init; }

    public bool UsesCorrections { get; init; }

    /// <summary>The words that this reading takes for the name of an app, a camera, a device or anything else.</summary>
    public NamedValue? Value { get; init; }

    public AppMention? App { get; init; }

    /// <summary>The keys of the clusters to which the message is limited. Empty if only one cluster exists.</summary>
    public IReadOnlyList<string> Clusters
    {
        get => field ?? [.. _scope.Clusters.Select(cluster => cluster.Key)];
        init;
    }

    public Mention? FirstMention => Mentions.Count > 0 ? Mentions[0] : null;

    /// <summary>The message with its names and numbers replaced by the placeholders that the examples use.</summary>
    public string SearchText
    {
        get
        {
            var fillers = Mark("match.filler");
            var words = Tokens.Where((_, index) => !fillers.Contains(index)).Select(ToSearchWord).ToList();
            // "And the disks?" has no pronoun that stands for its subject.
            if (!IsSubjectAssumed && ImplicitSubject is { } subject && !words.Contains(GetPlaceholder(subject)))
            {
                words.Add(GetPlaceholder(subject));
            }

            return string.Join(' ', words.Where(word => word.Length > 0));
        }
    }

    public IEnumerable<string> UnknownWords =>
        Tokens.Where(token => token.Classes.Contains("<unknown>")).Select(token => token.Text);

    /// <summary>Whether the message has more than question words and a time, unlike "how are you" and "what day is it".</summary>
    public bool HasTopic =>
        Tokens.Any(token =>
            token.Name is not null || !Vocabulary.IsStopWord(token.Text) && !Vocabulary.IsUnit(token.Text)
        );

    /// <summary>The words that are neither names nor fillers.</summary>
    public IReadOnlyList<string> ContentWords => field ??= FindContentWords();

    /// <summary>Whether the message asks for information. "Can you …?" is a request.</summary>
    public bool IsQuestion => Message.SentenceType is not SentenceType.Request && Matches("match.question");

    /// <summary>Whether the message only reports something, as in "nextcloud is back up".</summary>
    public bool IsStatement => Message.SentenceType is not SentenceType.Request && Matches("match.statement");

    public bool IsHowTo => Matches("match.how-to");

    public bool IsAsked => IsQuestion || Message.Tokenized.HasQuestionMark;

    /// <summary>Whether the message is about a guest, node, storage or app, without a guess.</summary>
    public bool HasResource => App is not null || Mentions.Any(m => m.Exact && IsResource(m));

    /// <summary>Whether the message has the form of a question for general knowledge: "is ZFS better than LVM?".</summary>
    public bool IsAdvice => !HasResource && Matches("match.advice");

    private Mention? ImplicitSubject => Mentions.FirstOrDefault(m => m.Length == 0);

    public static string GetPlaceholder(Mention name) =>
        name switch
        {
            { Guest: not null } => "{guest}",
            { Node: not null } => "{node}",
            { Storage: not null } => "{storage}",
            _ => AnyName,
        };

    /// <summary>Whether the name is a guest, node or storage, and not only a tag or pool.</summary>
    public static bool IsResource(Mention? name) => name is not null && GetPlaceholder(name) is not AnyName;

    public List<WordMatch> Find(string section) => Message.Lexicon.Find(section, Tokens);

    public bool Matches(string section) => Message.Lexicon.Matches(section, Tokens);

    /// <summary>Returns the indexes of the tokens that these sections of the lexicon account for.</summary>
    public HashSet<int> Mark(params IEnumerable<string> sections) => Message.Lexicon.Mark(Tokens, sections);

    /// <summary>Whether the word at this index is part of the name of a cluster.</summary>
    public bool IsClusterAt(int position) => Clusters.Count > 0 && _scope.Covers(position);

    public bool IsCluster(Token token) => IsClusterAt(token.Position);

    /// <summary>Whether the message asks for everything but this name: "which guests are not on atlas?".</summary>
    public bool IsNegated(Mention name) =>
        Find("match.negated-name").Exists(match => Tokens[match.End - 1].Name == name);

    /// <summary>Whether the name is a node that says where something is: "local on pve2".</summary>
    public bool IsLocation(Mention name) =>
        name.Node is not null && Message.Tokenized.FindPreposition(name.At) is "on" or "in" or "at" or "of";

    /// <summary>Returns the resources that a name can mean, within the named clusters if they have one.</summary>
    public List<Mention> ListMeanings(Mention name)
    {
        var meanings = name.Or.Prepend(name).ToList();
        var inScope = meanings.FindAll(meaning => Clusters.Contains(meaning.Cluster));
        return inScope.Count > 0 ? inScope : meanings;
    }

    /// <summary>Whether the message has a time, condition or negation that a change would ignore.</summary>
    /// <param name="used">The indexes of the tokens that became arguments of the change.</param>
    /// <param name="vocabulary">The words that describe the change.</param>
    /// <param name="schedule">The change's own schedule parameter, if it has one.</param>
    public bool HasQualifier(HashSet<int> used, CapabilityVocabulary vocabulary, ToolParameter? schedule)
    {
        var harmless = Mark("any", "guard.description", "match.description");
        harmless.UnionWith(used);
        // In "delete the schedule", the word names the object.
        harmless.UnionWith(
            Tokens.Index().Where(t => t.Item.Text is "schedule" && vocabulary.IsInName("schedule")).Select(t => t.Index)
        );
        if (schedule is not null)
        {
            harmless.UnionWith(Mark(schedule.IsRequired ? "time" : "match.new-schedule"));
        }

        // "Without downtime" and "roll back if it breaks" are what the tool does anyway, as its examples show.
        foreach (var match in Find("condition").Concat(Find("match.exclusion")))
        {
            var clause = string.Join(' ', Tokens.Skip(match.Start).Select(t => t.Text));
            if (vocabulary.HasExampleEndingIn(clause))
            {
                harmless.UnionWith(match.Marked);
            }
        }

        var qualifiers = Mark("time", "condition", "guard.negation", "match.exclusion");
        // An unknown phrase such as "on boxing day" may be a time.
        var unknownPhrases = Mark("guard.unknown-time").Where(index => !vocabulary.Contains(Tokens[index].Text));
        return !harmless.IsSupersetOf(qualifiers.Concat(unknownPhrases));
    }

    private List<string> FindContentWords()
    {
        var fillers = Mark("any", "read", "period", "match.how-to", "match.filler");
        return
        [
            .. Tokens
                .Where((t, i) => t.Name is null && !fillers.Contains(i) && !Vocabulary.IsStopWord(t.Text))
                .Where(t => !IsCluster(t) && Value?.Covers(t.Position) is not true)
                .Select(t => UsesCorrections ? t.Corrected : t.Text),
        ];
    }

    private string ToSearchWord(Token token)
    {
        var name = token.Name ?? (token.Text is "it" or "its" ? ImplicitSubject : null);
        return token.Text switch
        {
            _ when Value is { } value && value.Covers(token.Position) => value.At == token.Position
                ? value.Placeholder
                : "",
            // The cluster is the subject of "how is office?", and only a filter in any longer question.
            _ when IsCluster(token) => Tokens.All(t => IsCluster(t) || Vocabulary.IsStopWord(t.Text)) ? "cluster" : "",
            _ when name is not null => GetPlaceholder(name),
            _ when token.Classes.Contains("<size>") => "{number} GB",
            _ when token.Classes.Contains("<clock>") => "{clock}",
            _ when token.Classes.Contains("<duration>") => "{number} hours",
            not ("one" or "few" or "couple") when token.Classes.Contains("<number>") => "{number}",
            var text when text.Count(c => c is '.') == 3 && IPAddress.TryParse(text, out _) => "{address}",
            var text when text.StartsWith("upid:", StringComparison.Ordinal) => "UPID",
            "%" => "percent",
            _ => UsesCorrections ? token.Corrected : token.Text,
        };
    }
}
