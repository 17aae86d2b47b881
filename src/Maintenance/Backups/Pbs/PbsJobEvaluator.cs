using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>Decides the status of one job. A reason is a clause in lower case, such as "datastore usb is not mounted".</summary>
internal sealed partial class PbsJobEvaluator(PbsJobType type, PbsJobRow row, PbsServerState server)
{
    /// <summary>The server starts a due job within a minute. The rest allows for clock differences.</summary>
    [Limit("Delay after which a backup server's job is overdue")]
    private static readonly TimeSpan OverdueAfter = TimeSpan.FromHours(1);

    [Limit("Run time after which a backup server's job is overdue")]
    private static readonly TimeSpan MaxRunDuration = TimeSpan.FromDays(3);

    /// <summary>How long a datastore must have held backups before a missing first garbage collection is a fault.</summary>
    [Limit("Age of a datastore's backups from which a garbage collection that never ran is overdue")]
    private static readonly TimeSpan MinDatastoreAge = TimeSpan.FromDays(7);
    private const int MaxScheduleDays = 800;

    private DateTimeOffset Now => server.CheckedAt;

    private bool IsLate => Now - PbsJobs.ToTime(row.NextRun) > OverdueAfter;

    private bool KeepsEverything =>
        type is PbsJobType.Prune
        && !Array.Exists(
            [row.KeepLast, row.KeepHourly, row.KeepDaily, row.KeepWeekly, row.KeepMonthly, row.KeepYearly],
            (long? count) => count > 0
        );

    public (PbsJobStatus Status, string? Reason) Evaluate()
    {
        if (row.LastRunState is null && (row.LastRunUpid ?? row.Upid) is not null)
        {
            return (PbsJobStatus.Running, DescribeLongRun());
        }

        if (row.Disable)
        {
            return (PbsJobStatus.Disabled, null);
        }

        var lastRun = EvaluateLastRun();
        if (lastRun.Status is PbsJobStatus.Failed)
        {
            return lastRun;
        }

        if (FindPauseReason() is { } pauseReason)
        {
            return (PbsJobStatus.Paused, pauseReason);
        }

        if (IsLate)
        {
            return server.HasJustResumed(row.Store)
                ? (PbsJobStatus.Paused, "it could not run on time and is about to start")
                : (PbsJobStatus.Overdue, "the server did not start it at the scheduled time");
        }

        return lastRun.Status is PbsJobStatus.Pending && DescribeMissingFirstRun() is { } reason
            ? (PbsJobStatus.Overdue, reason)
            : lastRun;
    }

    private (PbsJobStatus Status, string? Reason) EvaluateLastRun()
    {
        if (row.LastRunState is not { } result)
        {
            return (PbsJobStatus.Pending, null);
        }

        if (Cancellation().IsMatch(result))
        {
            return (PbsJobStatus.Skipped, "the last run was cancelled");
        }

        // A sync job starts even if its datastore is away. The same error from a remote is a fault, because Jarvis
        // cannot see whether that is intended.
        var isLocalError = row.Remote is null || result.Contains($"'{row.Store}'", StringComparison.Ordinal);
        return isLocalError && PausedDatastoreError().IsMatch(result)
            ? (PbsJobStatus.Skipped, "a datastore was unmounted or in maintenance during the last run")
            : (PbsJobs.ParseResult(result), null);
    }

    private string? FindPauseReason()
    {
        if (server.FindDatastore(row.Store) is { IsPaused: true } store)
        {
            return $"datastore {store.Name} is {store.PauseReason}";
        }

        if (row.Remote is null && server.FindDatastore(row.RemoteStore) is { IsClosed: true } source)
        {
            return $"datastore {source.Name} is {source.PauseReason}";
        }

        // The server never starts such a job, and its dialog for a new datastore creates one by default.
        return KeepsEverything ? "it has no retention settings, so every backup is kept" : null;
    }

    private string? DescribeLongRun()
    {
        // While a garbage collection runs, the job's "upid" is still that of the previous one.
        var duration = Now - PbsUpid.GetStartTime(row.LastRunUpid);
        return IsLate && duration > MaxRunDuration
            ? $"it has been running for {Plural.Format(duration.Value.Days, "day")}"
            : null;
    }

    private string? DescribeMissingFirstRun()
    {
        if (row.Schedule is null)
        {
            return null;
        }

        if (row.NextRun is null)
        {
            return "it has never run, and its schedule has no future date";
        }

        // The server counts the next garbage collection from now until one has succeeded, so the job is never late.
        return type is PbsJobType.Gc && GetFirstUse() is { } firstUse && WasDueTwiceSince(firstUse)
            ? "it has never succeeded, so the space of deleted backups is not freed"
            : null;
    }

    /// <summary>Synced snapshots can be older than their datastore.</summary>
    private DateTimeOffset? GetFirstUse()
    {
        var store = server.FindDatastore(row.Store);
        var oldest = store?.Namespaces.SelectMany(ns => ns.Groups.Values).Min(group => (DateTimeOffset?)group[^1].Time);
        return store?.CreatedAt > oldest ? store.CreatedAt : oldest;
    }

    private bool WasDueTwiceSince(DateTimeOffset start)
    {
        var age = Now - start;
        var today = DateOnly.FromDateTime(Now.UtcDateTime);
        return age >= MinDatastoreAge
            && CalendarEvent.Parse(row.Schedule) is { } schedule
            && Enumerable
                .Range(1, Math.Min(age.Days, MaxScheduleDays))
                .Count(days => schedule.RunsOn(today.AddDays(-days))) >= 2;
    }

    [GeneratedRegex(@"abort requested|\b(?:job|task|sync|pull|push) aborted")]
    private static partial Regex Cancellation();

    [GeneratedRegex("maintenance mode|is not mounted")]
    private static partial Regex PausedDatastoreError();
}
