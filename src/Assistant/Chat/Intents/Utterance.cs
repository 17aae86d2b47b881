using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// A user message together with the current cluster snapshots. Caches its parsing results, which several components use
/// before a model is called.
/// </summary>
internal sealed class Utterance(string text, IReadOnlyList<ClusterView> clusters)
{
    private SentenceType? _sentenceType;

    public TokenizedText Tokenized { get; } = TokenizedText.Parse(text);

    public IReadOnlyList<ClusterView> Clusters => clusters;

    /// <summary>The key of the cluster in which the names are meant, if the user gave it outside this text.</summary>
    public string? ChosenCluster { get; init; }

    /// <summary>The clusters in which names are looked up.</summary>
    public IReadOnlyList<ClusterView> SearchedClusters =>
        field ??= [.. clusters.Where(c => ChosenCluster is null || c.Key == ChosenCluster)];

    public Lexicon Lexicon { get; } = Lexicon.Default;

    /// <summary>The user's time zone, if it is known.</summary>
    public string? TimeZone { get; init; }

    /// <summary>Converts to the user's time zone, in which "today" and "at 3pm" are meant.</summary>
    public DateTimeOffset ToLocal(DateTimeOffset time) =>
        TimeZone is null ? time : TimeZoneInfo.ConvertTime(time, TimeZones.Parse(TimeZone));

    /// <summary>The cluster resources that the message names exactly.</summary>
    public IReadOnlyList<Mention> NamedResources => field ??= MentionFinder.FindAll(Tokenized, SearchedClusters);

    /// <summary>The words with the names masked.</summary>
    public TokenizedText Masked => field ??= Tokenized.MaskNames(NamedResources);

    /// <summary>The masked words with typos corrected.</summary>
    public TokenizedText Corrected => field ??= Vocabulary.CorrectSpelling(Masked);

    /// <summary>Whether the message requests an action, including actions that only a model can interpret.</summary>
    public SentenceType SentenceType =>
        _sentenceType ??=
            SentenceTypeClassifier.Classify(Corrected).Type is SentenceType.Request
                ? SentenceType.Request
                : SentenceTypeClassifier.Classify(Vocabulary.NormalizeActionVerbs(Corrected)).Type;

    public Utterance WithText(string other, string? chosenCluster = null) =>
        new(other, clusters) { TimeZone = TimeZone, ChosenCluster = chosenCluster ?? ChosenCluster };

    /// <summary>A part of this message as a message of its own, with the same politeness and question mark.</summary>
    public Utterance WithTokens(IEnumerable<Token> tokens) =>
        WithText(
            $"{(Tokenized.IsPolite ? "please " : "")}{Token.Join(tokens)}{(Tokenized.HasQuestionMark ? "?" : "")}"
        );
}
