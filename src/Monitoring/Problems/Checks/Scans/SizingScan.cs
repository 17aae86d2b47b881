using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Finds guests with far more memory than they use, and guests that have been CPU-bound for two weeks.</summary>
internal sealed class SizingScan : IHealthScanStep
{
    private const int MaxGuests = 200;
    private const double Gib = 1L << 30;

    public async Task RunAsync(HealthScan scan, CancellationToken cancellationToken)
    {
        foreach (
            var guest in scan.GetGuests()
                .Where(g => g is { Status: GuestStatus.Running, MaxMemory: not null })
                .OrderByDescending(g => g.MaxMemory)
                .Take(MaxGuests)
        )
        {
            if (
                await scan.ReadHistoryAsync(guest.Ref, [Metric.Cpu, Metric.Memory], cancellationToken) is not { } series
            )
            {
                continue;
            }

            scan.Checked.Add(("oversized", guest.Ref));
            scan.Checked.Add(("starved", guest.Ref));
            var peakMemory = series.Values[Metric.Memory].Max() ?? 0;
            var assignedMemory = guest.MaxMemory!.Value;
            if (ScanRules.IsOversized(peakMemory, assignedMemory))
            {
                // Twice the peak usage, rounded up to whole GiB.
                var recommendedGib = (int)Math.Ceiling(2 * peakMemory / Gib);
                scan.AddRecommendation(
                    "oversized",
                    guest.Ref,
                    $"{guest.DisplayName} has far more memory than it uses.",
                    [new("peak usage in two weeks", Sizes.FormatGib(peakMemory), Sizes.FormatGib(assignedMemory))],
                    new(
                        "update_guest",
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $$"""{"guest":{{guest.Vmid}},"memory_mib":{{recommendedGib * 1024}}}"""
                        ),
                        $"Reduce the memory of {guest.DisplayName} to {recommendedGib} GiB"
                    )
                );
            }

            if (series.Values[Metric.Cpu].Average() is { } averageCpu && ScanRules.IsStarved(averageCpu))
            {
                var cores = (int)(guest.MaxCpu ?? 0);
                scan.AddRecommendation(
                    "starved",
                    guest.Ref,
                    $"{guest.DisplayName} needs more CPU.",
                    [
                        new(
                            "CPU usage, two-week average",
                            string.Create(CultureInfo.InvariantCulture, $"{averageCpu * 100:0}%"),
                            "85%"
                        ),
                    ],
                    cores == 0
                        ? null
                        : new(
                            "update_guest",
                            string.Create(
                                CultureInfo.InvariantCulture,
                                $$"""{"guest":{{guest.Vmid}},"cores":{{cores + 1}}}"""
                            ),
                            $"Increase {guest.DisplayName} to {cores + 1} cores"
                        )
                );
            }
        }
    }
}
