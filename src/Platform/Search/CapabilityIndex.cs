using Jarvis.Platform.Core;

namespace Jarvis.Platform.Search;

/// <summary>
/// Searches the tools, pages, settings and manual by words and by meaning. The embedding model is loaded in the
/// background on demand. Until then, and without the model, it searches by words only.
/// </summary>
internal sealed class CapabilityIndex : IDisposable
{
    [Limit("Characters in a search")]
    public const int MaxQueryLength = 500;

    /// <summary>Shorter queries are keywords, for which the embedding model is not worth loading.</summary>
    private const int MinSentenceWords = 3;

    private readonly CancellationTokenSource _disposal = new();
    private readonly EmbeddingModel _model;
    private readonly Lazy<CapabilityRanker> _ranker;
    private readonly Lazy<Task> _loading;
    private volatile VectorIndex? _vectors;

    public CapabilityIndex(Func<CapabilityRanker> createRanker, EmbeddingModel model, EmbeddingCache cache)
    {
        var disposal = _disposal.Token;
        _model = model;
        _ranker = new(createRanker);
        _loading = new(() =>
            Task.Factory.StartNew(
                () => LoadVectors(cache, disposal),
                disposal,
                TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
                TaskScheduler.Default
            )
        );
    }

    public IReadOnlyList<Capability> Capabilities => _ranker.Value.Capabilities;

    /// <summary>Waits until all entries are embedded, so that the results of later searches do not depend on timing.</summary>
    public Task PrepareAsync(CancellationToken cancellationToken) =>
        _model.IsAvailable ? _loading.Value.WaitAsync(cancellationToken) : Task.CompletedTask;

    /// <summary>Starts to load the embeddings in the background, and returns whether they are ready.</summary>
    public bool TryUseEmbeddings() => _model.IsAvailable && _loading.Value.IsCompleted && _vectors is not null;

    /// <summary>Returns the best matches for a message. It searches by meaning only once the embeddings are ready.</summary>
    /// <param name="text">The message, preferably with names replaced by the placeholders of the examples.</param>
    /// <param name="isAllowed">Selects the entries to search. See <see cref="CapabilityFilter"/>.</param>
    /// <param name="limit">The maximum number of matches.</param>
    /// <param name="byMeaning">False searches by words alone, and never loads the embedding model.</param>
    public IReadOnlyList<CapabilityMatch> Search(
        string text,
        Func<Capability, bool> isAllowed,
        int limit,
        bool byMeaning = true
    ) => Rank(text, byMeaning, completesWords: false, isAllowed, limit);

    /// <summary>
    /// Returns the best matches for keywords or unfinished input. It never waits: a sentence is searched by meaning only
    /// once the embeddings of the entries are ready.
    /// </summary>
    public IReadOnlyList<CapabilityMatch> Suggest(string text, Func<Capability, bool> isAllowed, int limit) =>
        Rank(text, Terms.SplitWords(text).Count() >= MinSentenceWords, completesWords: true, isAllowed, limit);

    public void Dispose()
    {
        if (!_disposal.IsCancellationRequested)
        {
            _disposal.Cancel();
            _disposal.Dispose();
        }
    }

    private void LoadVectors(EmbeddingCache cache, CancellationToken cancellationToken)
    {
        var vectors = VectorIndex.Create(Capabilities, cache, cancellationToken);
        // Stored embeddings are read without the model, which the next search would then have to wait for.
        _vectors = _model.Encode("") is null ? null : vectors;
    }

    private List<CapabilityMatch> Rank(
        string text,
        bool byMeaning,
        bool completesWords,
        Func<Capability, bool> isAllowed,
        int limit
    )
    {
        var query = ShortText.Cut(text, MaxQueryLength);
        var meaningScores = byMeaning && TryUseEmbeddings() ? _vectors!.Score(query, _model) : null;
        return _ranker.Value.Rank(query, meaningScores, completesWords, isAllowed, limit);
    }
}
