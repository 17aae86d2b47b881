namespace Jarvis.Monitoring.Problems;

/// <summary>The conditions of the checks that look at history and usage.</summary>
internal static class ScanRules
{
    public const int FrequentCrashCount = 3;
    private const int MaxListedPackages = 5;
    private const double FullWithinDays = 90;
    private const double MinOversizedMemory = 4L << 30;
    private static readonly TimeSpan MaxClockDrift = TimeSpan.FromSeconds(10);

    public static bool CrashesOften(int crashesInWeek) => crashesInWeek >= FrequentCrashCount;

    /// <summary>Returns no evidence if the node is up to date.</summary>
    public static IReadOnlyList<Evidence> DescribeUpdates(IReadOnlyList<string> packages) =>
        packages.Count == 0
            ? []
            :
            [
                new("packages", FormattableString.Invariant($"{packages.Count}")),
                .. packages.Take(MaxListedPackages).Select(package => new Evidence(package, "update available")),
            ];

    public static bool IsClockWrong(ClockDrift drift) => drift.Offset.Duration() > MaxClockDrift;

    public static bool FillsSoon(Forecast forecast, long freeBytes) => forecast.DaysLeft(freeBytes) <= FullWithinDays;

    public static List<ExistingSnapshot> FindOldSnapshots(
        IEnumerable<ExistingSnapshot> snapshots,
        DateTimeOffset now
    ) => [.. snapshots.Where(snapshot => now - snapshot.At > HealthScan.OldSnapshotAge)];

    public static bool IsOversized(double peakMemory, long assignedMemory) =>
        peakMemory > 0 && assignedMemory >= MinOversizedMemory && peakMemory < assignedMemory * 0.3;

    public static bool IsStarved(double averageCpu) => averageCpu > 0.85;
}
