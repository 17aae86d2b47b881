using System.Data.Common;
using System.Globalization;

namespace Jarvis.Monitoring.Problems;

/// <summary>Finds guests that crash repeatedly, which automatic restarts can hide.</summary>
internal sealed class CrashScan(AlertStore alerts) : IHealthScanStep
{
    private const int MaxAlerts = 1_000;
    private static readonly TimeSpan Week = TimeSpan.FromDays(7);

    public async Task RunAsync(HealthScan scan, CancellationToken cancellationToken)
    {
        try
        {
            var crashes = (await alerts.Entries.ListAsync(scan.Cluster.Key, null, null, MaxAlerts, cancellationToken))
                .Where(a => a.Kind == AlertKinds.GuestCrashed && scan.StartedAt - a.RaisedAt < Week)
                .ToLookup(a => a.Target);
            foreach (var guest in scan.GetGuests())
            {
                scan.Checked.Add(("crashes", guest.Ref));
                var guestCrashes = crashes[guest.Ref]
                    .Where(crash => !scan.Cluster.Ledger.IsEarlierRecord(guest.Vmid, crash.RaisedAt))
                    .ToList();
                if (!ScanRules.CrashesOften(guestCrashes.Count))
                {
                    continue;
                }

                scan.AddRecommendation(
                    "crashes",
                    guest.Ref,
                    $"{guest.DisplayName} crashes every few days.",
                    [
                        new(
                            "crashes in a week",
                            guestCrashes.Count.ToString(CultureInfo.InvariantCulture),
                            ScanRules.FrequentCrashCount.ToString(CultureInfo.InvariantCulture),
                            guestCrashes.Max(a => a.RaisedAt)
                        ),
                    ]
                );
            }
        }
        catch (DbException)
        {
            // The alert history cannot be read, so this check is skipped.
        }
    }
}
