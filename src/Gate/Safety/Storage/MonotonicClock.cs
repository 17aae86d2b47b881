namespace Jarvis.Safety;

/// <summary>
/// A clock for deadlines. It never moves backwards, even if the system clock is set back or the server restarts.
/// </summary>
internal sealed class MonotonicClock(TimeProvider time)
{
    private readonly Lock _lock = new();
    private DateTimeOffset _last = time.GetUtcNow();
    private long _lastTimestamp = time.GetTimestamp();

    public DateTimeOffset Now
    {
        get
        {
            lock (_lock)
            {
                var timestamp = time.GetTimestamp();
                var monotonic = _last + time.GetElapsedTime(_lastTimestamp, timestamp);
                var wall = time.GetUtcNow();
                _last = wall > monotonic ? wall : monotonic;
                _lastTimestamp = timestamp;
                return _last;
            }
        }
    }

    /// <summary>Advances the clock to at least the given time.</summary>
    public void AdvanceTo(DateTimeOffset minimum)
    {
        lock (_lock)
        {
            if (minimum > _last)
            {
                _last = minimum;
            }
        }
    }
}
