namespace Jarvis.Proxmox;

/// <summary>Short-lived response cache. Concurrent callers of the same key share one request.</summary>
/// <param name="time">The clock for the age of responses.</param>
/// <param name="maxEntries">The size at which the half of the entries that expires first is removed.</param>
public sealed class ResponseCache(TimeProvider time, int maxEntries = 512)
{
    private static readonly TimeSpan SweepInterval = TimeSpan.FromSeconds(1);

    private readonly Lock gate = new();
    private readonly Dictionary<(string Key, Type Result), Entry> entries = [];
    private long lastSweep = time.GetTimestamp();

    /// <summary>Returns the request that is in flight, or that succeeded and is recent enough. Otherwise null.</summary>
    public Task<T>? Find<T>(string key, TimeSpan maxAge)
    {
        lock (gate)
        {
            if (!entries.TryGetValue((key, typeof(T)), out var entry))
            {
                return null;
            }

            var isFresh = entry.Response.IsCompletedSuccessfully && time.GetElapsedTime(entry.Started) <= maxAge;
            return isFresh || !entry.Response.IsCompleted ? (Task<T>)entry.Response : null;
        }
    }

    /// <summary>Returns the request that failed and is recent enough. Otherwise null.</summary>
    public Task<T>? FindFailure<T>(string key, TimeSpan maxAge)
    {
        lock (gate)
        {
            var hasFailed = entries.TryGetValue((key, typeof(T)), out var entry) && entry.Response.IsFaulted;
            return hasFailed && time.GetElapsedTime(entry.Started) < maxAge ? (Task<T>)entry.Response : null;
        }
    }

    /// <summary>Returns what <see cref="Find"/> does, or else starts a new request.</summary>
    /// <param name="key">The request's path and query.</param>
    /// <param name="maxAge">The age that the caller accepts. The response is kept for that long.</param>
    /// <param name="minRetention">The time for which the response is kept for other callers, if that is longer.</param>
    /// <param name="fetch">Sends the request.</param>
    public Task<T> GetAsync<T>(string key, TimeSpan maxAge, TimeSpan minRetention, Func<Task<T>> fetch)
    {
        lock (gate)
        {
            if (Find<T>(key, maxAge) is { } cached)
            {
                return cached;
            }

            var earlierRetention = entries.GetValueOrDefault((key, typeof(T))).Retention;
            TimeSpan[] retentions = [maxAge, minRetention, earlierRetention];
            RemoveExpired();
            EvictIfFull();
            var started = time.GetTimestamp();
            var response = Task.Run(fetch);
            entries[(key, typeof(T))] = new(response, started, retentions.Max());
            return response;
        }
    }

    /// <summary>Removes all entries, including requests in flight, because a write may have made them stale.</summary>
    public void Clear()
    {
        lock (gate)
        {
            entries.Clear();
        }
    }

    /// <summary>Like <see cref="Clear"/>, for the keys that start with a prefix.</summary>
    public void RemoveByPrefix(string prefix)
    {
        lock (gate)
        {
            foreach (var key in entries.Keys.Where(key => key.Key.StartsWith(prefix, StringComparison.Ordinal)))
            {
                entries.Remove(key);
            }
        }
    }

    /// <summary>Responses can be large or hold secrets, so they do not stay until the cache is full.</summary>
    private void RemoveExpired()
    {
        if (time.GetElapsedTime(lastSweep) < SweepInterval)
        {
            return;
        }

        lastSweep = time.GetTimestamp();
        foreach (var (key, entry) in entries)
        {
            if (entry.Response.IsCompleted && time.GetElapsedTime(entry.Started) > entry.Retention)
            {
                entries.Remove(key);
            }
        }
    }

    private void EvictIfFull()
    {
        if (entries.Count < maxEntries)
        {
            return;
        }

        foreach (var (key, _) in entries.OrderBy(pair => GetRemainingTime(pair.Value)).Take(maxEntries / 2).ToArray())
        {
            entries.Remove(key);
        }
    }

    private TimeSpan GetRemainingTime(Entry entry) =>
        entry.Response.IsCompleted ? entry.Retention - time.GetElapsedTime(entry.Started) : TimeSpan.MaxValue;

    private readonly record struct Entry(Task Response, long Started, TimeSpan Retention);
}
