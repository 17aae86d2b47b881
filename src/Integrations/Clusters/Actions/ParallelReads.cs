namespace Jarvis.Integrations.Clusters;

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

    /// <summary>Lets the nodes take turns, so that a node which hangs does not hold up the guests of the others.</summary>
    public static async Task ForEachGuestAsync(
        IEnumerable<GuestView> guests,
        int maxParallel,
        int maxPerNode,
        Func<GuestView, CancellationToken, Task> read,
        CancellationToken cancellationToken
    )
    {
        using var slots = new SemaphoreSlim(maxParallel);
        await Task.WhenAll(
            guests
                .GroupBy(guest => guest.Node)
                .Select(onNode => ForEachAsync(onNode, maxPerNode, ReadAsync, cancellationToken))
        );

        async ValueTask ReadAsync(GuestView guest, CancellationToken token)
        {
            await slots.WaitAsync(token);
            try
            {
                await read(guest, token);
            }
            finally
            {
                slots.Release();
            }
        }
    }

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
