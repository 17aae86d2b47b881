using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Numerics.Tensors;

namespace Jarvis.Server.Assistant.Memory;

/// <summary>
/// A memory and its search score. Results that are not <c>Related</c> are below the relevance threshold and are only
/// the next best.
/// </summary>
internal sealed record MemorySearchResult(MemoryEntry Memory, double Score, bool IsRelevant);

/// <summary>Ranks memories for a query, mainly by embedding similarity, then by matching words and recency.</summary>
internal sealed class MemorySearch(MemoryStore memoryStore, EmbeddingGenerator embeddings, TimeProvider time)
{
    private const double WordWeight = 0.02;
    private const double SynonymWeight = 0.06;
    private const double NoSynonymBonus = 0.02;
    private const double ResourceNameWeight = 0.2;
    private const double RecencyWeight = 0.05;
    private const double RecencyDecayDays = 30;

    /// <summary>
    /// Added to the document count for the inverse document frequency, so that words still score when there are few
    /// memories.
    /// </summary>
    private const double IdfSmoothing = 50;
    private const int MaxEmbeddingsPerSearch = 32;
    private const int EmbeddingBatchSize = 500;
    private const int MaxQueryLength = 2_000;
    private const int MaxQueryWords = 40;
    private const int MaxUnsavedEmbeddings = 3_000;

    private const double MinSemanticScore = 0.4;
    private const double MinWordScore = 0.15;
    private const double MinFractionOfBestScore = 0.6;

    private static readonly FrozenSet<string> StopWords = FrozenSet.ToFrozenSet(
        (
            "a about all am an and any are as at be been but by can could did do does for from had has "
            + "have how i if in is it its me my of on or our please shall should so tell that the their them "
            + "there these they this those to up us was we were what "
            + "when where which who why will with would you your know remember"
        ).Split(' '),
        StringComparer.OrdinalIgnoreCase
    );

    /// <summary>Embeddings of new and edited memories, by text, until the hourly job stores them.</summary>
    private readonly ConcurrentDictionary<string, Lazy<float[]?>> _unsaved = new(StringComparer.Ordinal);

    /// <summary>Returns the matching memories, best first.</summary>
    /// <param name="userName">The user whose memories are searched.</param>
    /// <param name="query">The query in natural language.</param>
    /// <param name="names">The cluster resources that the query names. Memories that name them too rank higher.</param>
    /// <param name="limit">The maximum number of results.</param>
    /// <param name="cancellationToken">Cancels the search.</param>
    public async Task<IReadOnlyList<MemorySearchResult>> FindAsync(
        string userName,
        string query,
        IReadOnlyCollection<string> names,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var rows = await memoryStore.GetAcceptedAsync(userName, cancellationToken);
        return await RankAsync(rows, query, names, limit, cancellationToken);
    }

    /// <summary>
    /// Computes and saves all missing embeddings, including those of memories that predate the installation of the
    /// encoder.
    /// </summary>
    public async Task UpdateEmbeddingsAsync(CancellationToken cancellationToken)
    {
        while (
            embeddings.IsAvailable
            && await UpdateEmbeddingsAsync(EmbeddingBatchSize, cancellationToken) == EmbeddingBatchSize
        )
        {
            // A full batch means that more rows may be left.
        }

        _unsaved.Clear();
    }

    /// <summary>Like <see cref="FindAsync"/>, for memories that the caller has already read.</summary>
    public async Task<IReadOnlyList<MemorySearchResult>> RankAsync(
        IReadOnlyList<EmbeddedMemory> rows,
        string query,
        IReadOnlyCollection<string> names,
        int limit,
        CancellationToken cancellationToken
    )
    {
        if (rows.Count == 0)
        {
            return [];
        }

        if (query.Length > MaxQueryLength)
        {
            query = query[..MaxQueryLength];
        }

        var words = BuildIndexQueries(ExtractKeywords(query));
        var wordSearch = memoryStore.SearchIndexAsync(words.Select(w => w.Expression), cancellationToken);
        var queryEmbedding = embeddings.Generate(query);
        if (queryEmbedding is not null)
        {
            rows = AddMissingEmbeddings(rows, cancellationToken);
        }

        var wordMatches = await wordSearch;
        var (now, scores) = (time.GetUtcNow(), new Dictionary<long, double>(rows.Count));
        foreach (var (memory, embedding) in rows)
        {
            var similarity =
                queryEmbedding is null || embedding is null
                    ? 0
                    : TensorPrimitives.Dot<float>(queryEmbedding, embedding);
            scores[memory.Id] =
                similarity
                + (names.Any(n => ContainsName(memory.Text, n)) ? ResourceNameWeight : 0)
                + RecencyWeight * Math.Exp(-(now - memory.At).TotalDays / RecencyDecayDays);
        }

        foreach (var (word, ids) in words.Zip(wordMatches))
        {
            // Rare words weigh more (inverse document frequency).
            var matchingIds = ids.Where(scores.ContainsKey).ToList();
            foreach (var id in matchingIds)
            {
                scores[id] += word.Weight * Math.Log((rows.Count + IdfSmoothing) / matchingIds.Count);
            }
        }

        var minScore = queryEmbedding?.AsSpan().ContainsAnyExcept(0) is true ? MinSemanticScore : MinWordScore;
        var relativeMinScore = scores.Values.Max() * MinFractionOfBestScore;
        return
        [
            .. rows.Select(r => new MemorySearchResult(
                    r.Memory,
                    scores[r.Memory.Id],
                    scores[r.Memory.Id] >= Math.Max(r.Embedding is null ? MinWordScore : minScore, relativeMinScore)
                ))
                .OrderByDescending(r => r.Score)
                .Take(limit),
        ];
    }

    /// <summary>Concurrent searches share each computation, and none waits for a database write.</summary>
    private List<EmbeddedMemory> AddMissingEmbeddings(
        IReadOnlyList<EmbeddedMemory> rows,
        CancellationToken cancellationToken
    )
    {
        if (_unsaved.Count > MaxUnsavedEmbeddings)
        {
            _unsaved.Clear();
        }

        var result = new List<EmbeddedMemory>(rows.Count);
        var remaining = MaxEmbeddingsPerSearch;
        foreach (var row in rows)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (row.Embedding is null && (_unsaved.ContainsKey(row.Memory.Text) || remaining-- > 0))
            {
                result.Add(new(row.Memory, GetEmbedding(row.Memory.Text)));
            }
            else
            {
                result.Add(row);
            }
        }

        return result;
    }

    private float[]? GetEmbedding(string text) =>
        _unsaved.GetOrAdd(text, key => new Lazy<float[]?>(() => embeddings.Generate(key))).Value;

    private async Task<int> UpdateEmbeddingsAsync(int limit, CancellationToken cancellationToken)
    {
        var rows = await memoryStore.GetWithoutEmbeddingAsync(limit, cancellationToken);
        var computed = new List<(long, string, float[])>();
        foreach (var (id, text) in rows)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var embedding = _unsaved.TryGetValue(text, out var unsaved) ? unsaved.Value : embeddings.Generate(text);
            if (embedding is { } vector)
            {
                computed.Add((id, text, vector));
            }
        }

        if (computed.Count > 0)
        {
            await memoryStore.SaveEmbeddingsAsync(computed, cancellationToken);
        }

        return computed.Count;
    }

    /// <summary>Returns the distinct words of the query without stop words.</summary>
    private static List<string> ExtractKeywords(string query) =>
        [
            .. query
                .Split(
                    [.. query.Where(c => !char.IsLetterOrDigit(c)).Distinct()],
                    StringSplitOptions.RemoveEmptyEntries
                )
                .Where(w => !StopWords.Contains(w))
                .Distinct(StringComparer.OrdinalIgnoreCase)
                .Take(MaxQueryWords),
        ];

    /// <summary>Builds weighted full-text expressions for the words and their synonyms.</summary>
    private static List<(string Expression, double Weight)> BuildIndexQueries(List<string> words) =>
        [
            .. words.Select(w =>
                ($"\"{w}\"", Synonyms.GetIndexQueries(w).Count > 0 ? WordWeight : WordWeight + NoSynonymBonus)
            ),
            .. words.SelectMany(Synonyms.GetIndexQueries).Distinct().Select(s => (s, SynonymWeight)),
        ];

    private static bool ContainsName(string text, string name)
    {
        for (
            var index = text.IndexOf(name, StringComparison.OrdinalIgnoreCase);
            index >= 0;
            index = text.IndexOf(name, index + 1, StringComparison.OrdinalIgnoreCase)
        )
        {
            var end = index + name.Length;
            if (
                (index == 0 || !char.IsLetterOrDigit(text[index - 1]))
                && (end == text.Length || !char.IsLetterOrDigit(text[end]))
            )
            {
                return true;
            }
        }

        return false;
    }
}
