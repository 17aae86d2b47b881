using Jarvis.Integrations.Clusters;
using Jarvis.Operations.ProxmoxSettings;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Turns a prediction of pruning into the rows and warnings of a plan.</summary>
internal static class PruningText
{
    private const int MaxNames = 10;

    [Limit("Backups that the plan of a backup job lists one by one before it prunes them")]
    private const int MaxRows = 50;

    /// <summary>Adds what a backup job deletes to its plan.</summary>
    /// <param name="plan">The plan.</param>
    /// <param name="forecast">The prediction for the job.</param>
    /// <param name="isJoining">Whether the guests only join the job. Those without backups then lose no data.</param>
    public static Plan AddTo(Plan plan, PruningForecast forecast, bool isJoining = false)
    {
        // The job's own settings do not show a change of the storage's retention.
        var inherited = forecast.Pruner.Retention is null ? forecast.Guests.Select(g => $"keeps {g.Retention}") : [];
        return plan with
        {
            Changes = [.. plan.Changes, .. ListRows([forecast])],
            WarningDetails = [.. ListWarnings(forecast, isJoining), .. plan.WarningDetails],
            Binds = [.. plan.Binds, .. inherited.Distinct()],
        };
    }

    /// <summary>Lists the backups that are protected first, and those that the next runs delete.</summary>
    public static List<Change> ListRows(IReadOnlyList<PruningForecast> forecasts)
    {
        var pruned = forecasts.SelectMany(forecast => forecast.Pruned).DistinctBy(backup => backup.VolId).ToList();
        List<Change> rows =
        [
            .. forecasts.SelectMany(forecast => forecast.AtRisk).Select(LastBackups.DescribeProtection).Distinct(),
            .. pruned.Take(MaxRows).Select(backup => DescribeDeletion(backup) with { IsDetail = true }),
        ];
        if (pruned.Count > MaxRows)
        {
            rows.Add(new(Plural.Format(pruned.Count - MaxRows, "more backup"), "kept", null) { IsDetail = true });
        }

        return rows;
    }

    public static Change DescribeDeletion(StorageVolume backup) =>
        new(backup.VolId, Sizes.FormatGib(backup.Size), null);

    /// <inheritdoc cref="AddTo"/>
    public static List<PlanWarning> ListWarnings(PruningForecast forecast, bool isJoining)
    {
        var isLoss = !isJoining || forecast.MayHaveHistory;
        List<PlanWarning> warnings =
        [
            .. DescribeConflicts(forecast).Select(text => Create(text, WarningSeverity.Warning)),
            .. DescribeDeletions(forecast).Select(text => Create(text, WarningSeverity.Note)),
            .. DescribeRetention(forecast).Select(text => Create(text, WarningSeverity.Note)),
        ];
        var reused = forecast.Guests.Where(guest => guest.AtRisk.Count > 0).Select(guest => guest.Guest).ToList();
        if (reused.Count > 0)
        {
            warnings.Add(
                $"An earlier guest had the ID of {ListNames(reused)}, and pruning deletes its backups too. "
                    + "Jarvis protects its last backup first."
            );
        }

        return [.. warnings, .. DescribeUnreadJobs(forecast)];

        PlanWarning Create(string text, WarningSeverity withoutLoss) =>
            isLoss ? SettingPlanText.Prunes with { Text = text } : new(text, withoutLoss);
    }

    public static IEnumerable<PlanWarning> DescribeUnreadJobs(PruningForecast forecast) =>
        forecast.JobsError is { } error ? [$"Could not check which backups the other backup jobs keep: {error}"] : [];

    /// <summary>Returns a sentence for each other job and kind of conflict.</summary>
    public static IEnumerable<string> DescribeConflicts(PruningForecast forecast) =>
        forecast
            .Conflicts.GroupBy(conflict => (conflict.Kind, conflict.Other.JobId, $"{conflict.Own}|{conflict.Theirs}"))
            .Select(same =>
                Describe(
                    forecast.Pruner,
                    same.First() with
                    {
                        Guests = [.. same.SelectMany(conflict => conflict.Guests).OrderBy(guest => guest.Vmid)],
                        DeletedCount = same.Sum(conflict => conflict.DeletedCount),
                    }
                )
            );

    public static string ListNames(IEnumerable<GuestView> guests) =>
        NameList.Format([.. guests.Select(guest => guest.DisplayName)], MaxNames);

    private static string Describe(Pruner pruner, RetentionConflict conflict)
    {
        var (kind, other, guests, own, theirs) = conflict;
        var subject = $"{ListNames(guests)} on {pruner.Storage}";
        var now = conflict.DeletedCount == 0 ? "" : $" {NameRun(pruner)} deletes {conflict.DeletedCount} of them.";
        return DisplayFormat.Capitalize(
            kind switch
            {
                ConflictKind.DeletesTheirs =>
                    $"{pruner.Name} keeps only {own} of {subject}, so it also deletes backups of {other.Name}, "
                        + $"which keeps {theirs}.{now}",
                ConflictKind.LosesOwn =>
                    $"{pruner.Name} cannot keep {own} of {subject}: {other.Name} keeps only {theirs}, and deletes "
                        + "the others. Use the same retention in both jobs, or another storage.",
                _ => $"{other.Name} keeps {theirs} of {subject}. The backups of {pruner.Name} count too, so its "
                    + "older ones are deleted sooner.",
            }
        );
    }

    private static string NameRun(Pruner pruner) => pruner.RunsNow ? "This run" : "Its next run";

    private static IEnumerable<string> DescribeDeletions(PruningForecast forecast)
    {
        var pruner = forecast.Pruner;
        var run = pruner.RunsNow ? "This run" : $"The next run of {pruner.Name}";
        var parts = forecast
            .Guests.Where(guest => guest.Pruned.Count > 0)
            .OrderByDescending(guest => guest.Pruned.Count)
            .Select(guest => $"{guest.Pruned.Count} of {guest.Guest.DisplayName} from {DescribeDates(guest.Pruned)}")
            .ToList();
        if (parts.Count > 0)
        {
            var count = Plural.Format(forecast.Pruned.Count(), "existing backup");
            yield return $"{run} deletes {count}: {NameList.Format(parts, MaxNames)}.";
        }

        var mayPrune = pruner.Prunes && (pruner.Retention is null || new BackupRetention(pruner.Retention).Limit > 0);
        if (forecast.Error is { } error && mayPrune)
        {
            yield return $"Could not check which backups {pruner.Name} deletes: {error.TrimEnd('.')}. They can include "
                + "the last backup of an earlier guest whose ID is in use again.";
        }
    }

    private static string DescribeDates(IReadOnlyList<StorageVolume> newestFirst)
    {
        var (oldest, newest) = (Format(newestFirst[^1]), Format(newestFirst[0]));
        return oldest == newest ? oldest : $"{oldest} to {newest}";

        static string Format(StorageVolume backup) =>
            Timestamps.FormatDate(DateTimeOffset.FromUnixTimeSeconds(backup.CTime!.Value));
    }

    /// <summary>Promises the retention only for the guests whose backups no other job deletes sooner.</summary>
    private static IEnumerable<string> DescribeRetention(PruningForecast forecast)
    {
        var overruled = forecast
            .Conflicts.Where(conflict => conflict.Kind is ConflictKind.LosesOwn)
            .SelectMany(conflict => conflict.Guests)
            .Select(guest => guest.Vmid)
            .ToHashSet();
        var retentions = forecast
            .Guests.Where(g => !overruled.Contains(g.Guest.Vmid))
            .Select(g => g.Retention)
            .ToList();
        if (forecast.Guests.Count == 0 && forecast.Pruner.Retention is { } setting)
        {
            retentions.Add(new(setting));
        }

        var subject = overruled.Count == 0 ? "each guest" : "each other guest";
        var name = DisplayFormat.Capitalize(forecast.Pruner.Name);
        return retentions
            .Where(retention => forecast.Pruner.Prunes && retention.Limit > 0)
            .Select(retention => $"{name} keeps {retention} of {subject}, and deletes older ones.")
            .Distinct();
    }
}
