namespace Jarvis.Proxmox;

/// <summary>Short-lived response cache. Concurrent callers of the same path share one request.</summary>
internal sealed class ResponseCache(TimeProvider time)
{
    private const int MaxEntries = 512;
    private readonly Lock gate = new();
    private readonly Dictionary<string, Entry> entries = [];

    public Task<T> GetAsync<T>(string path, TimeSpan maxAge, Func<Task<T>> fetch)
    {
        lock (gate)
        {
            if (
                entries.TryGetValue(path, out var cached)
                && cached.Response is Task<T> response
                && IsUsable(cached, maxAge)
            )
            {
                return response;
            }

            EvictOldestIfFull();
            var entry = entries[path] = new Entry(time.GetTimestamp());
            var fetched = FetchAsync(path, entry, fetch);
            entry.Response = fetched;
            return fetched;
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

    private bool IsUsable(Entry entry, TimeSpan maxAge) =>
        !entry.Response!.IsCompleted
        || (entry.Response.IsCompletedSuccessfully && time.GetElapsedTime(entry.Started) <= maxAge);

    private async Task<T> FetchAsync<T>(string path, Entry entry, Func<Task<T>> fetch)
    {
        await Task.Yield();
        try
        {
            return await fetch();
        }
        catch
        {
            lock (gate)
            {
                if (entries.TryGetValue(path, out var cached) && cached == entry)
                {
                    entries.Remove(path);
                }
            }

            throw;
        }
    }

    private void EvictOldestIfFull()
    {
        if (entries.Count < MaxEntries)
        {
            return;
        }

        foreach (var (path, _) in entries.OrderBy(pair => pair.Value.Started).Take(MaxEntries / 2).ToArray())
        {
            entries.Remove(path);
        }
    }

    private sealed class Entry(long started)
    {
        public long Started { get; } = started;

        public Task? Response { get; set; }
    }
}
