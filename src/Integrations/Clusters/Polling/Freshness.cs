namespace Jarvis.Integrations.Clusters;

/// <summary>Tracks the age of a reading with a monotonic clock.</summary>
internal sealed class Freshness(TimeProvider clock)
{
    private long? _lastReadTimestamp;

    /// <summary>Creates an instance that starts out fresh, which gives the first read time to complete.</summary>
    public static Freshness FromNow(TimeProvider clock)
    {
        var freshness = new Freshness(clock);
        freshness.Touch();
        return freshness;
    }

    public void Touch() => Touch(TimeSpan.Zero);

    /// <summary>Records a read that happened <paramref name="ago"/>.</summary>
    public void Touch(TimeSpan ago) =>
        _lastReadTimestamp = clock.GetTimestamp() - (long)(ago.TotalSeconds * clock.TimestampFrequency);

    public bool IsWithin(TimeSpan maxAge) =>
        _lastReadTimestamp is { } timestamp && clock.GetElapsedTime(timestamp) <= maxAge;
}
