using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Capacity;

/// <summary>Idle and oversized guests. <c>WithoutHistory</c> counts the running guests that could not be checked.</summary>
public sealed record RightsizingReport(
    string Cluster,
    IReadOnlyList<GuestRightsizing> Items,
    [Unit(UnitKind.Count)] int NotShown,
    [Unit(UnitKind.Count)] int Checked,
    [Unit(UnitKind.Count)] int WithoutHistory
)
{
    /// <summary>The longest usage history among the guests. Null if none has one.</summary>
    [Unit(UnitKind.Days)]
    public double? PeriodDays { get; init; }
}

/// <summary>A guest's size and peak usage. A suggestion is null if that resource is not oversized.</summary>
public sealed record GuestRightsizing(
    [Unit(UnitKind.GuestId)] int Vmid,
    string Name,
    bool Idle,
    [Unit(UnitKind.Count)] double Cpus,
    [Unit(UnitKind.Fraction)] double PeakCpuFraction,
    [Unit(UnitKind.Count)] int? SuggestedCpus,
    [Unit(UnitKind.Bytes)] long MemoryBytes,
    [Unit(UnitKind.Bytes)] long PeakMemoryBytes,
    [Unit(UnitKind.Bytes)] long? SuggestedMemoryBytes
);

/// <summary>Finds the guests that use much less than they are allocated.</summary>
internal static class RightsizingCalculator
{
    [Limit("Guests in the list of idle and oversized guests")]
    private const int MaxItems = 100;

    [Limit("Peak CPU usage below which a guest is idle")]
    private const double IdleCpuFraction = 0.03;

    [Limit("Mean network traffic below which a guest is idle, in bytes per second")]
    private const double IdleBytesPerSecond = 5_000;

    [Limit("Multiple of its peak usage that a guest is assumed to need")]
    private const double SafetyFactor = 1.5;

    [Limit("Fewest vCPUs that are suggested for a guest")]
    private const int MinSuggestedCpus = 2;
    private const long MemoryStep = 512L << 20;

    [Limit("Smallest saving of memory that is suggested")]
    private const long MinMemorySaving = 1L << 30;

    public static RightsizingReport CreateReport(
        string cluster,
        IReadOnlyList<(GuestView Guest, UsageSamples? Samples)> guests
    )
    {
        var results = guests.Select(g => Check(g.Guest, g.Samples)).OfType<GuestRightsizing>().ToList();
        var findings = results
            .Where(r => r.Idle || r.SuggestedCpus is not null || r.SuggestedMemoryBytes is not null)
            .OrderByDescending(r => r.MemoryBytes - r.SuggestedMemoryBytes)
            .ToList();
        return new(
            cluster,
            [.. findings.Take(MaxItems)],
            Math.Max(0, findings.Count - MaxItems),
            results.Count,
            guests.Count - results.Count
        )
        {
            PeriodDays = guests.Max(g => GetPeriodDays(g.Samples)),
        };
    }

    private static double? GetPeriodDays(UsageSamples? samples)
    {
        var times = samples?.Times.Zip(samples.Memory).Where(point => point.Second is not null).ToList() ?? [];
        return times.Count == 0 ? null : Math.Round((times[^1].First - times[0].First).TotalDays);
    }

    private static GuestRightsizing? Check(GuestView guest, UsageSamples? samples)
    {
        if (
            guest is not { MaxCpu: { } cpus, MaxMemory: { } memory }
            || samples?.Cpu.Max() is not { } peakCpu
            || samples.Memory.Max() is not { } peakMemory
        )
        {
            return null;
        }

        // Averages hide a spike that is happening now.
        peakMemory = Math.Max(peakMemory, guest.Memory ?? 0);
        var neededCpus = Math.Max(MinSuggestedCpus, (int)Math.Ceiling(peakCpu * cpus * SafetyFactor));
        var neededMemory = Math.Max(1, (long)Math.Ceiling(peakMemory * SafetyFactor / MemoryStep)) * MemoryStep;
        return new(
            guest.Vmid,
            guest.Name,
            peakCpu < IdleCpuFraction && samples.NetIn.Average() + samples.NetOut.Average() < IdleBytesPerSecond,
            cpus,
            peakCpu,
            neededCpus <= cpus / 2 ? neededCpus : null,
            memory,
            (long)peakMemory,
            neededMemory <= memory / 2 && memory - neededMemory >= MinMemorySaving ? neededMemory : null
        );
    }
}
