using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Search.Embeddings;
using Jarvis.Server.Search.Ranking;

namespace Jarvis.Server.Search;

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
    private readonly Lazy<Task<VectorIndex?>> _vectors;

    public CapabilityIndex(Func<CapabilityRanker> createRanker, EmbeddingModel model, EmbeddingCache cache)
    {
        var disposal = _disposal.Token;
        _model = model;
        _ranker = new(createRanker);
        _vectors = new(() =>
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
        _model.IsAvailable ? _vectors.Value.WaitAsync(cancellationToken) : Task.CompletedTask;

    /// <summary>Builds the word index in the background, so that the first chat message does not wait for it.</summary>
    public void StartWarmUp() => _ = Task.Run(() => SearchByWords("status", _ => true, 1), _disposal.Token);

    /// <summary>Starts to load the embeddings in the background, and returns whether they are ready.</summary>
    public bool TryUseEmbeddings() => _model.IsAvailable && _vectors.Value.IsCompletedSuccessfully;

    /// <summary>Returns the best matches for a message by words alone. It never loads the embedding model.</summary>
    public IReadOnlyList<CapabilityMatch> SearchByWords(string text, Func<Capability, bool> isAllowed, int limit) =>
        Rank(text, null, completesWords: false, isAllowed, limit);

    /// <summary>Returns the best matches for a message. It searches by meaning only once the embeddings are ready.</summary>
    /// <param name="text">The message, preferably with names replaced by the placeholders of the examples.</param>
    /// <param name="isAllowed">Selects the entries to search. See <see cref="CapabilityFilter"/>.</param>
    /// <param name="limit">The maximum number of matches.</param>
    public async ValueTask<IReadOnlyList<CapabilityMatch>> SearchAsync(
        string text,
        Func<Capability, bool> isAllowed,
        int limit
    ) => Rank(text, TryUseEmbeddings() ? await _vectors.Value : null, completesWords: false, isAllowed, limit);

    /// <summary>
    /// Returns the best matches for keywords or unfinished input. It never waits: a sentence is searched by meaning only
    /// once the embeddings of the entries are ready.
    /// </summary>
    public async ValueTask<IReadOnlyList<CapabilityMatch>> SuggestAsync(
        string text,
        Func<Capability, bool> isAllowed,
        int limit
    )
    {
        var isSentence = Terms.SplitWords(text).Count() >= MinSentenceWords;
        var usesVectors = isSentence && TryUseEmbeddings();
        return Rank(text, usesVectors ? await _vectors.Value : null, completesWords: true, isAllowed, limit);
    }

    public void Dispose()
    {
        if (!_disposal.IsCancellationRequested)
        {
            _disposal.Cancel();
            _disposal.Dispose();
        }
    }

    private VectorIndex? LoadVectors(EmbeddingCache cache, CancellationToken cancellationToken)
    {
        var vectors = VectorIndex.Create(Capabilities, cache, cancellationToken);
        // Stored embeddings are read without the model, which the next search would then have to wait for.
        return _model.Encode("") is null ? null : vectors;
    }

    private List<CapabilityMatch> Rank(
        string text,
        VectorIndex? vectors,
        bool completesWords,
        Func<Capability, bool> isAllowed,
        int limit
    )
    {
        var query = ShortText.Cut(text, MaxQueryLength);
        return _ranker.Value.Rank(query, vectors?.Score(query, _model), completesWords, isAllowed, limit);
    }
}
