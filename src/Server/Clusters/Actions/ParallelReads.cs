namespace Jarvis.Server.Clusters.Actions;

/// <summary>Reads many nodes or guests for a user who is waiting. The first exception ends all reads.</summary>
internal static class ParallelReads
{
    [Limit("Nodes or guests that a page, read or plan queries at the same time")]
    public const int Max = 12;

    public static Task ForEachAsync<T>(
        IEnumerable<T> items,
        Func<T, CancellationToken, ValueTask> read,
        CancellationToken cancellationToken
    ) => ForEachAsync(items, Max, read, cancellationToken);

    public static Task ForEachAsync<T>(
        IEnumerable<T> items,
        int maxParallel,
        Func<T, CancellationToken, ValueTask> read,
        CancellationToken cancellationToken
    ) =>
        Parallel.ForEachAsync(
            items,
            new ParallelOptions { MaxDegreeOfParallelism = maxParallel, CancellationToken = cancellationToken },
            read
        );

    /// <summary>Returns the results in the order of the items.</summary>
    public static async Task<TResult[]> SelectAsync<T, TResult>(
        IEnumerable<T> items,
        Func<T, CancellationToken, Task<TResult>> read,
        CancellationToken cancellationToken
    )
    {
        var indexed = items.Index().ToList();
        var results = new TResult[indexed.Count];
        await ForEachAsync(
            indexed,
            async (entry, token) => results[entry.Index] = await read(entry.Item, token),
            cancellationToken
        );
        return results;
    }
}
