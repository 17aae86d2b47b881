namespace Jarvis.Integrations.Clusters;

internal static class TimestampLimits
{
    /// <summary>The last second of the year 9999, which is the most that <see cref="DateTimeOffset"/> holds.</summary>
    public const long MaxUnixSeconds = 253_402_300_799;
}
