using System.Collections.Concurrent;
using System.Collections.Frozen;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// A memory and its search score. Results without <c>IsRelevant</c> are below the relevance threshold and are only
/// the next best.
/// </summary>
internal sealed record MemorySearchResult(MemoryEntry Memory, double Score, bool IsRelevant);

/// <summary>Ranks memories for a query, mainly by embedding similarity, then by matching words and recency.</summary>
internal sealed class MemorySearch(MemoryStore memoryStore, EmbeddingService embeddings, TimeProvider time)
    : IDisposable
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
    private const int RowsPerUpdate = 500;
    private const int MaxQueryLength = 2_000;
    private const int MaxQueryWords = 40;
    private const int MaxUnsavedEmbeddings = 3_000;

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
    private readonly ConcurrentDictionary<string, float[]> _unsaved = new(StringComparer.Ordinal);

    /// <summary>The users whose stored vectors come from another model, each with a vector of the current model.</summary>
    private readonly ConcurrentDictionary<string, float[]> _outdatedUsers = new(StringComparer.Ordinal);

    private readonly SemaphoreSlim _computing = new(1, 1);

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
        return await RankAsync(userName, rows, query, names, limit, cancellationToken);
    }

    /// <summary>
    /// Computes and saves all missing embeddings, and replaces those that a search found to be of another model.
    /// </summary>
    public async Task UpdateEmbeddingsAsync(CancellationToken cancellationToken)
    {
        IReadOnlyList<(long Id, string Text)> missing;
        do
        {
            missing = await memoryStore.GetWithoutEmbeddingAsync(RowsPerUpdate, cancellationToken);
            if (!await TrySaveEmbeddingsAsync(missing, cancellationToken))
            {
                return;
            }
        } while (missing.Count == RowsPerUpdate);

        foreach (var (userName, current) in _outdatedUsers)
        {
            var outdated = (await memoryStore.GetAcceptedAsync(userName, cancellationToken))
                .Where(row => !TaggedVector.IsSameModel(row.Embedding, current))
                .Select(row => (row.Memory.Id, row.Memory.Text));
            if (!await TrySaveEmbeddingsAsync(outdated, cancellationToken))
            {
                return;
            }

            _outdatedUsers.TryRemove(userName, out _);
        }

        _unsaved.Clear();
    }

    public void Dispose() => _computing.Dispose();

    /// <summary>Like <see cref="FindAsync"/>, for memories that the caller has already read.</summary>
    public async Task<IReadOnlyList<MemorySearchResult>> RankAsync(
        string userName,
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
        var queryEmbedding = (await embeddings.GenerateAsync([query], cancellationToken))?[0];
        if (queryEmbedding is not null)
        {
            rows = await WithComparableEmbeddingsAsync(userName, rows, queryEmbedding, cancellationToken);
        }

        var wordMatches = await wordSearch;
        var now = time.GetUtcNow();
        var scores = new Dictionary<long, double>(rows.Count);
        foreach (var (memory, embedding) in rows)
        {
            var similarity =
                queryEmbedding is null || embedding is null ? 0 : TaggedVector.GetSimilarity(queryEmbedding, embedding);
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

        var minScore = queryEmbedding?.AsSpan().ContainsAnyExcept(0) is true ? embeddings.MinScore : MinWordScore;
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

    /// <summary>Gives each row a vector of the query's model, or none if it has not been computed yet.</summary>
    private async Task<IReadOnlyList<EmbeddedMemory>> WithComparableEmbeddingsAsync(
        string userName,
        IReadOnlyList<EmbeddedMemory> rows,
        float[] query,
        CancellationToken cancellationToken
    )
    {
        var unusable = rows.Where(row => !TaggedVector.IsSameModel(row.Embedding, query)).ToList();
        if (unusable.Count == 0)
        {
            return rows;
        }

        if (unusable.Exists(row => row.Embedding is not null))
        {
            _outdatedUsers[userName] = query;
        }

        await ComputeOneBatchAsync(unusable.Select(row => row.Memory.Text), query, cancellationToken);
        return
        [
            .. rows.Select(row =>
                TaggedVector.IsSameModel(row.Embedding, query)
                    ? row
                    : new(row.Memory, FindUnsaved(row.Memory.Text, query))
            ),
        ];
    }

    /// <summary>Concurrent searches share each computation, and none waits for a database write.</summary>
    private async Task ComputeOneBatchAsync(
        IEnumerable<string> texts,
        float[] query,
        CancellationToken cancellationToken
    )
    {
        if (_unsaved.Count > MaxUnsavedEmbeddings)
        {
            _unsaved.Clear();
        }

        var batch = texts.Where(text => FindUnsaved(text, query) is null).Take(embeddings.BatchSize).ToList();
        if (batch.Count == 0)
        {
            return;
        }

        await _computing.WaitAsync(cancellationToken);
        try
        {
            batch.RemoveAll(text => FindUnsaved(text, query) is not null);
            if (batch.Count > 0 && await embeddings.GenerateAsync(batch, cancellationToken) is { } vectors)
            {
                foreach (var (text, vector) in batch.Zip(vectors))
                {
                    _unsaved[text] = vector;
                }
            }
        }
        finally
        {
            _computing.Release();
        }
    }

    private float[]? FindUnsaved(string text, float[] query) =>
        _unsaved.TryGetValue(text, out var vector) && TaggedVector.IsSameModel(vector, query) ? vector : null;

    /// <summary>Returns false if the generator failed. The embeddings that were computed until then are saved.</summary>
    private async Task<bool> TrySaveEmbeddingsAsync(
        IEnumerable<(long Id, string Text)> rows,
        CancellationToken cancellationToken
    )
    {
        var computed = new List<(long Id, string Text, float[] Vector)>();
        var pending = new List<(long Id, string Text)>();
        foreach (var (id, text) in rows)
        {
            if (_unsaved.TryGetValue(text, out var vector))
            {
                computed.Add((id, text, vector));
            }
            else
            {
                pending.Add((id, text));
            }
        }

        var succeeded = true;
        foreach (var batch in pending.Chunk(embeddings.BatchSize))
        {
            if (
                await embeddings.GenerateAsync([.. batch.Select(row => row.Text)], cancellationToken) is not { } vectors
            )
            {
                succeeded = false;
                break;
            }

            computed.AddRange(batch.Zip(vectors, (row, vector) => (row.Id, row.Text, vector)));
        }

        if (computed.Count > 0)
        {
            await memoryStore.SaveEmbeddingsAsync(computed, cancellationToken);
        }

        return succeeded;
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
