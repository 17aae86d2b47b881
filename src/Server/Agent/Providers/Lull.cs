namespace Jarvis.Server.Agent.Providers;

/// <summary>While a model reads, nobody waits for us. A garbage collection that is nearly due is made then, or it would fall into the next
/// question. Static, as the collector is one for the process.</summary>
internal static class Lull
{
    /// <summary>What a request may take to be on its way in full; a collection before that would hold it up.</summary>
    private static readonly TimeSpan Sending = TimeSpan.FromMilliseconds(10);
    private static readonly ITimer Collector = NewCollector();

    /// <summary>A model is being asked.</summary>
    public static void Begin() => Collector.Change(Sending, Timeout.InfiniteTimeSpan);

    /// <summary>A question has come.</summary>
    public static void End() => Collector.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

    private static ITimer NewCollector()
    {
        // It would keep the first request for ever.
        using (ExecutionContext.SuppressFlow())
        {
            return TimeProvider.System.CreateTimer(
                _ => GC.Collect(0, GCCollectionMode.Optimized),
                null,
                Timeout.InfiniteTimeSpan,
                Timeout.InfiniteTimeSpan
            );
        }
    }
}
