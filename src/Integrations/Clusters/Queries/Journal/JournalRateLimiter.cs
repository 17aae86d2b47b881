namespace Jarvis.Integrations.Clusters;

/// <summary>Limits each user's journal requests, because every one starts a process on the node.</summary>
internal sealed class JournalRateLimiter(TimeProvider time)
{
    [Limit("Journal requests per user and minute")]
    public const int MaxRequestsPerMinute = 120;

    private readonly Dictionary<string, int> _requests = new(StringComparer.Ordinal);
    private readonly Lock _lock = new();
    private long _windowStart = time.GetTimestamp();

    public bool TryAcquire(string user)
    {
        lock (_lock)
        {
            if (time.GetElapsedTime(_windowStart) >= TimeSpan.FromMinutes(1))
            {
                _requests.Clear();
                _windowStart = time.GetTimestamp();
            }

            _requests[user] = _requests.GetValueOrDefault(user) + 1;
            return _requests[user] <= MaxRequestsPerMinute;
        }
    }
}
