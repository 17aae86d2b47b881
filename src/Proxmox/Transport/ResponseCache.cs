namespace Jarvis.Proxmox;

/// <summary>Short-lived response cache. Concurrent callers of the same key share one request.</summary>
/// <param name="time">The clock for the age of responses.</param>
/// <param name="maxEntries">The size at which the older half of the entries is removed.</param>
public sealed class ResponseCache(TimeProvider time, int maxEntries = 512)
{
    private readonly Lock gate = new();
    private readonly Dictionary<(string Key, Type Result), (Task Response, long Started)> entries = [];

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
    public Task<T> GetAsync<T>(string key, TimeSpan maxAge, Func<Task<T>> fetch)
    {
        lock (gate)
        {
            if (Find<T>(key, maxAge) is { } cached)
            {
                return cached;
            }

            EvictOldestIfFull();
            var started = time.GetTimestamp();
            var response = Task.Run(fetch);
            entries[(key, typeof(T))] = (response, started);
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

    private void EvictOldestIfFull()
    {
        if (entries.Count < maxEntries)
        {
            return;
        }

        foreach (var (key, _) in entries.OrderBy(pair => pair.Value.Started).Take(maxEntries / 2).ToArray())
        {
            entries.Remove(key);
        }
    }
}
