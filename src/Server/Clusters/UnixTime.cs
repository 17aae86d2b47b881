namespace Jarvis.Server.Clusters;

internal static class UnixTime
{
    /// <summary>The last second of the year 9999, which is the most that <see cref="DateTimeOffset"/> holds.</summary>
    public const long MaxSeconds = 253_402_300_799;
}
