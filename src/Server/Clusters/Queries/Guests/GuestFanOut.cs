using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Clusters.Queries.Guests;

/// <summary>Reads many guests, with the nodes taking turns, so that a node which hangs does not hold up the others.</summary>
internal static class GuestFanOut
{
    public static async Task ForEachAsync(
        IEnumerable<GuestView> guests,
        int maxParallel,
        int maxPerNode,
        Func<GuestView, CancellationToken, Task> read,
        CancellationToken cancellationToken
    )
    {
        using var slots = new SemaphoreSlim(maxParallel);
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = maxPerNode,
            CancellationToken = cancellationToken,
        };
        await Task.WhenAll(
            guests.GroupBy(guest => guest.Node).Select(onNode => Parallel.ForEachAsync(onNode, options, ReadAsync))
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
}
