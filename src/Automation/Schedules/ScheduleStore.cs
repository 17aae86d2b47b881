using Dapper;
using Jarvis.Automation.Schedules;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

[module: TypeHandler(typeof(ScheduleRunStatus), typeof(EnumNameHandler<ScheduleRunStatus>))]

namespace Jarvis.Automation.Schedules;

internal enum ScheduleLimit
{
    Total,
    PerUser,
}

/// <summary>Stores schedules, with their times in UTC, and their runs.</summary>
internal sealed class ScheduleStore(AppDb db, Documents<StoredSchedule> schedules)
{
    [Limit("Schedules")]
    public const int MaxSchedules = 200;

    [Limit("Active or paused schedules of a user who is not an administrator")]
    public const int MaxSchedulesPerUser = 50;

    [Limit("Stored runs per schedule")]
    private const int MaxRunsPerSchedule = 100;
    private const int MaxRuns = 20_000;

    [Limit("Retention of the runs of a schedule")]
    private static readonly TimeSpan Retention = TimeSpan.FromDays(400);
    private long _version;

    /// <summary>Raised when <see cref="Version"/> has changed.</summary>
    public event Action? Changed;

    /// <summary>Changes after every write that can make a run due earlier.</summary>
    public long Version => Interlocked.Read(ref _version);

    public async Task<List<StoredSchedule>> ListAsync(CancellationToken cancellationToken) =>
        [.. (await schedules.ListAsync(cancellationToken)).OrderBy(schedule => schedule.CreatedAt)];

    public Task<StoredSchedule?> FindAsync(string id, CancellationToken cancellationToken) =>
        schedules.FindAsync(id, cancellationToken);

    /// <summary>
    /// Adds a schedule, and deletes the oldest finished one to make room. Returns the limit that prevents it.
    /// </summary>
    public async Task<ScheduleLimit?> AddAsync(
        StoredSchedule schedule,
        bool hasUserLimit,
        CancellationToken cancellationToken
    )
    {
        var limit = await db.WriteAsync<ScheduleLimit?>(
            connection =>
            {
                var all = schedules.List(connection);
                var ownCount = all.Count(s => s.Owner == schedule.Owner && !s.OwnerDeleted && !HasEnded(s));
                if (hasUserLimit && ownCount >= MaxSchedulesPerUser)
                {
                    return ScheduleLimit.PerUser;
                }

                if (all.Count >= MaxSchedules && !TryDeleteOldestFinished(connection, all))
                {
                    return ScheduleLimit.Total;
                }

                schedules.Save(connection, WithNextRun(schedule, schedule.NextRunAt));
                return null;
            },
            cancellationToken
        );
        OnChanged();
        return limit;
    }

    /// <summary>Stops the schedules that the user created or approved. Returns those that were active.</summary>
    public List<StoredSchedule> Disown(SqliteConnection connection, string user)
    {
        List<StoredSchedule> stopped = [];
        foreach (var schedule in schedules.List(connection).Where(s => !s.OwnerDeleted && s.IsCreatorOrApprover(user)))
        {
            var disowned = schedules.Save(connection, schedule.Disown(user)).Value;
            if (schedule.NextRunAt is not null)
            {
                stopped.Add(disowned);
            }
        }

        return stopped;
    }

    public Task DisownAsync(string user, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => Disown(connection, user), cancellationToken);

    /// <summary>Changes a schedule atomically, if it still exists. The change must leave the next run as it is.</summary>
    public Task UpdateAsync(
        string id,
        Func<StoredSchedule, StoredSchedule> change,
        CancellationToken cancellationToken
    ) => schedules.UpdateAsync(id, change, cancellationToken);

    /// <summary>Pauses the schedule if <paramref name="nextRunAt"/> is null, and otherwise resumes it.</summary>
    public async Task SetNextRunAsync(string id, DateTimeOffset? nextRunAt, CancellationToken cancellationToken)
    {
        var paused = nextRunAt is null;
        await schedules.UpdateAsync(
            id,
            stored =>
                stored.Paused != paused && stored.PausedReason is null
                    ? WithNextRun(stored with { Paused = paused }, nextRunAt)
                    : stored,
            cancellationToken
        );
        OnChanged();
    }

    /// <summary>Corrects the next run, unless the schedule was changed meanwhile.</summary>
    public async Task MoveNextRunAsync(
        StoredSchedule schedule,
        DateTimeOffset next,
        CancellationToken cancellationToken
    )
    {
        await schedules.UpdateAsync(
            schedule.Id,
            stored =>
                stored.NextRunAt == schedule.NextRunAt && !stored.Paused && stored.PausedReason is null
                    ? WithNextRun(stored, next)
                    : stored,
            cancellationToken
        );
        OnChanged();
    }

    public Task DeleteAsync(string id, CancellationToken cancellationToken) =>
        schedules.DeleteAsync(id, cancellationToken);

    /// <summary>
    /// Advances the schedule and inserts its due runs in one transaction, before anything starts, so that a crash
    /// cannot repeat a run. Returns false if the schedule was changed or deleted meanwhile.
    /// </summary>
    public Task<bool> ClaimAsync(
        StoredSchedule schedule,
        DateTimeOffset? next,
        IReadOnlyList<ScheduleRunRow> runs,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
            {
                if (schedules.Find(connection, schedule.Id) is not { } stored || stored.NextRunAt != schedule.NextRunAt)
                {
                    return false;
                }

                schedules.Save(connection, WithNextRun(stored, next));
                foreach (var run in runs)
                {
                    run.Id = InsertRun(connection, run);
                }

                ApplyRetention(connection, schedule.Id, schedule.NextRunAt!.Value - Retention);
                return true;
            },
            cancellationToken
        );

    /// <summary>Does nothing if the run's cluster was removed meanwhile.</summary>
    public async Task SaveRunAsync(ScheduleRunRow run, CancellationToken cancellationToken)
    {
        await db.WriteAsync(
            connection =>
                connection.Execute(
                    """
                    UPDATE schedule_runs
                    SET targets = @Targets, finished_at = @FinishedAt, status = @Status, message = @Message,
                        audit_id = @AuditId, wait_until = @WaitUntil, warning = @Warning
                    WHERE id = @Id
                    """,
                    run
                ),
            cancellationToken
        );
        if (run.Status is ScheduleRunStatus.Missed)
        {
            OnChanged();
        }
    }

    /// <summary>
    /// Returns the runs that have not finished, and those whose outcome the gate may still determine.
    /// </summary>
    public Task<List<ScheduleRunRow>> ListUnresolvedRunsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection
                    .Query<ScheduleRunRow>(
                        """
                        SELECT * FROM schedule_runs
                        WHERE status = 'Running' OR (status = 'Unknown' AND audit_id IS NOT NULL) ORDER BY id
                        """
                    )
                    .ToList(),
            cancellationToken
        );

    /// <summary>Returns the warning of the schedule's last successful run before this one.</summary>
    public Task<string?> GetPreviousWarningAsync(ScheduleRunRow run, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection.ExecuteScalar<string>(
                    """
                    SELECT warning FROM schedule_runs
                    WHERE schedule_id = @ScheduleId AND id < @Id AND status IN ('Succeeded', 'NothingToDo')
                    ORDER BY id DESC LIMIT 1
                    """,
                    new { run.Id, run.ScheduleId }
                ),
            cancellationToken
        );

    public Task<string?> GetPreviousMessageAsync(ScheduleRunRow run, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection.ExecuteScalar<string>(
                    "SELECT message FROM schedule_runs WHERE schedule_id = @ScheduleId AND id < @Id ORDER BY id DESC LIMIT 1",
                    new { run.Id, run.ScheduleId }
                ),
            cancellationToken
        );

    public Task<Dictionary<string, ScheduleRunRow>> GetLastRunsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection
                    .Query<ScheduleRunRow>(
                        "SELECT * FROM schedule_runs WHERE id IN (SELECT max(id) FROM schedule_runs GROUP BY schedule_id)"
                    )
                    .ToDictionary(run => run.ScheduleId, StringComparer.Ordinal),
            cancellationToken
        );

    /// <summary>Returns runs, newest first. A null filter matches everything.</summary>
    public Task<List<ScheduleRunRow>> ListRunsAsync(
        List<string>? scheduleIds,
        string? cluster,
        int limit,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            connection =>
                connection
                    .Query<ScheduleRunRow>(
                        """
                        SELECT * FROM schedule_runs
                        WHERE (@ids IS NULL OR schedule_id IN (SELECT value FROM json_each(@ids)))
                            AND (@cluster IS NULL OR cluster IN (@cluster, ''))
                        ORDER BY id DESC LIMIT @limit
                        """,
                        new
                        {
                            ids = scheduleIds is null ? null : SqlList.From(scheduleIds),
                            cluster,
                            limit,
                        }
                    )
                    .ToList(),
            cancellationToken
        );

    private static bool HasEnded(StoredSchedule schedule) => schedule.NextRunAt is null && !schedule.Paused;

    private static StoredSchedule WithNextRun(StoredSchedule schedule, DateTimeOffset? next) =>
        schedule with
        {
            NextRunAt = next?.ToUniversalTime(),
        };

    private static long InsertRun(SqliteConnection connection, ScheduleRunRow run) =>
        connection.QuerySingle<long>(
            """
            INSERT INTO schedule_runs
                (schedule_id, cluster, tool, targets, due_at, finished_at, status, message, audit_id, wait_until, warning)
            VALUES (@ScheduleId, @Cluster, @Tool, @Targets, @DueAt, @FinishedAt, @Status, @Message, @AuditId, @WaitUntil,
                @Warning)
            RETURNING id
            """,
            run
        );

    private static void ApplyRetention(SqliteConnection connection, string scheduleId, DateTimeOffset cutoff) =>
        connection.Execute(
            """
            DELETE FROM schedule_runs WHERE status <> 'Running' AND due_at < @cutoff;
            DELETE FROM schedule_runs WHERE id IN (
                SELECT id FROM schedule_runs WHERE status <> 'Running' AND schedule_id = @scheduleId
                ORDER BY id DESC LIMIT -1 OFFSET @maxPerSchedule);
            DELETE FROM schedule_runs WHERE id IN (
                SELECT id FROM schedule_runs WHERE status <> 'Running' ORDER BY id DESC LIMIT -1 OFFSET @maxTotal)
            """,
            new
            {
                scheduleId,
                cutoff,
                maxPerSchedule = MaxRunsPerSchedule,
                maxTotal = MaxRuns,
            }
        );

    private bool TryDeleteOldestFinished(SqliteConnection connection, List<StoredSchedule> all)
    {
        var running = connection
            .Query<string>("SELECT schedule_id FROM schedule_runs WHERE status = 'Running'")
            .ToHashSet(StringComparer.Ordinal);
        var oldest = all.Where(s => HasEnded(s) && !running.Contains(s.Id)).MinBy(s => s.CreatedAt);
        return oldest is not null && schedules.Delete(connection, oldest.Id);
    }

    private void OnChanged()
    {
        Interlocked.Increment(ref _version);
        Changed?.Invoke();
    }
}
