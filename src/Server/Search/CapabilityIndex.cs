using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Outbound;
using Jarvis.Server.Search.Embeddings;
using Jarvis.Server.Search.Ranking;

namespace Jarvis.Server.Search;

/// <summary>
/// Searches the tools, pages, settings and manual by words and by meaning. Nothing is read or loaded before the first
/// search. Without the embedding model, it searches by words only.
/// </summary>
internal sealed class CapabilityIndex : IDisposable
{
    [Limit("Characters in a search")]
    public const int MaxQueryLength = 500;

    /// <summary>Shorter queries are keywords, for which the embedding model is not worth loading.</summary>
    private const int MinSentenceWords = 3;

    private readonly CancellationTokenSource _disposal = new();
    private readonly TaskCompletionSource _embeddingStarted = new(TaskCreationOptions.RunContinuationsAsynchronously);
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
                () => VectorIndex.Create(Capabilities, cache, () => _embeddingStarted.TrySetResult(), disposal),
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

    /// <summary>
    /// Returns the best matches for a message. It waits for stored embeddings to be read, but searches by words while
    /// any are being computed.
    /// </summary>
    /// <param name="text">The message, preferably with names replaced by the placeholders of the examples.</param>
    /// <param name="isAllowed">Selects the entries to search. See <see cref="CapabilityFilter"/>.</param>
    /// <param name="limit">The maximum number of matches.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public async ValueTask<IReadOnlyList<CapabilityMatch>> SearchAsync(
        string text,
        Func<Capability, bool> isAllowed,
        int limit,
        CancellationToken cancellationToken
    )
    {
        VectorIndex? vectors = null;
        if (_model.IsAvailable)
        {
            using var work = ExternalWork.Begin();
            await Task.WhenAny(_vectors.Value, _embeddingStarted.Task).WaitAsync(cancellationToken);
            vectors = _vectors.Value.IsCompleted ? await _vectors.Value : null;
        }

        return Rank(text, vectors, completesWords: false, isAllowed, limit);
    }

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
        var usesVectors = isSentence && _model.IsAvailable && _vectors.Value.IsCompletedSuccessfully;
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
