using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Reports;
using Jarvis.Platform.Core;
using static System.FormattableString;

namespace Jarvis.Maintenance.Backups;

/// <summary>Adds the week's backup tasks and the evaluator's verdicts to the weekly report.</summary>
internal sealed class BackupReportSection(BackupCoverageService coverage, BackupTaskHistory history)
    : IWeeklyReportSection
{
    public async Task<WeeklyClusterReport> AddToAsync(
        WeeklyClusterReport report,
        LiveCluster cluster,
        ReportPeriod period,
        CancellationToken cancellationToken
    )
    {
        var guests = (await coverage.GetAsync([cluster], cancellationToken)).Items;
        var runs = history
            .GetRuns(cluster)
            .Where(run => run.Task.StartedAt >= period.From && !run.WasCancelled)
            .ToList();
        var startsBySuccess = runs.ToLookup(run => run.Succeeded, run => run.Task.StartedAt);
        return report with
        {
            Days =
            [
                .. report.Days.Select(day =>
                    day with
                    {
                        BackupsSucceeded = period.Count(startsBySuccess[true], day.Date),
                        BackupsFailed = period.Count(startsBySuccess[false], day.Date),
                    }
                ),
            ],
            Backups = Summarize(
                [.. guests.Select(guest => (ResourceRef.FormatGuest(guest.Name, guest.Vmid), guest.Protection))],
                runs.Count(run => run.Succeeded),
                runs.Count(run => !run.Succeeded)
            ),
        };
    }

    internal static WeeklyBackups Summarize(
        IReadOnlyList<(string Name, BackupProtection Protection)> guests,
        int succeeded,
        int failed
    )
    {
        var counted = guests.Where(guest => guest.Protection is not BackupProtection.Ignored).ToList();
        var protectedCount = counted.Count(guest => guest.Protection is BackupProtection.Ok);
        var unknownCount = counted.Count(guest => guest.Protection is BackupProtection.Unknown);
        var hasTasks = succeeded + failed > 0;
        string?[] sentences =
        [
            hasTasks
                ? Invariant($"{succeeded} of {Plural.Format(succeeded + failed, "backup task")} succeeded.")
                : "No backup task was found for this period.",
            counted.Count > unknownCount
                ? Invariant($"Guests with a good, recent backup: {protectedCount} of {counted.Count}.")
                : null,
            unknownCount > 0 ? $"The backups of {Plural.Format(unknownCount, "guest")} are unknown." : null,
        ];
        return new(
            string.Join(' ', sentences.OfType<string>()),
            hasTasks ? succeeded : null,
            hasTasks ? failed : null,
            [
                .. counted
                    .Where(guest => guest.Protection is not (BackupProtection.Ok or BackupProtection.Unknown))
                    .Select(guest => guest.Name),
            ]
        )
        {
            ProtectedGuests = protectedCount,
            UnknownGuests = unknownCount,
        };
    }
}
