using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Automation.Schedules;

internal enum ScheduleLimit
{
    Total,
    PerUser,
}

/// <summary>Stores schedules and their runs.</summary>
internal sealed class ScheduleStore(AppDb db)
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

    public Task<List<ScheduleEntity>> ListAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Set<ScheduleEntity>().OrderBy(e => e.CreatedAt).ToList(), cancellationToken);

    public Task<ScheduleEntity?> FindAsync(string id, CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Set<ScheduleEntity>().FirstOrDefault(e => e.Id == id), cancellationToken);

    /// <summary>
    /// Adds a schedule, and deletes the oldest finished one to make room. Returns the limit that prevents it.
    /// </summary>
    public async Task<ScheduleLimit?> AddAsync(
        ScheduleEntity schedule,
        bool hasUserLimit,
        CancellationToken cancellationToken
    )
    {
        var limit = await db.WriteAsync<ScheduleLimit?>(
            context =>
            {
                var schedules = context.Set<ScheduleEntity>();
                var owner = schedule.Owner;
                if (
                    hasUserLimit
                    && schedules.Count(e => e.Owner == owner && !e.OwnerDeleted && (e.NextRunAt != null || e.Paused))
                        >= MaxSchedulesPerUser
                )
                {
                    return ScheduleLimit.PerUser;
                }

                var running = context
                    .Set<ScheduleRunEntity>()
                    .Where(e => e.Status == ScheduleRunStatus.Running)
                    .Select(e => e.ScheduleId);
                var finished = schedules.Where(e => e.NextRunAt == null && !e.Paused && !running.Contains(e.Id));
                if (
                    schedules.Count() >= MaxSchedules
                    && finished.OrderBy(e => e.CreatedAt).Take(1).ExecuteDelete() == 0
                )
                {
                    return ScheduleLimit.Total;
                }

                context.Insert(schedule);
                return null;
            },
            cancellationToken
        );
        OnChanged();
        return limit;
    }

    /// <summary>Stops the schedules that the user created or approved. Returns those that were active.</summary>
    public static List<ScheduleEntity> Disown(AppDbContext context, string user)
    {
        var affected = context
            .Set<ScheduleEntity>()
            .ToList()
            .FindAll(e => !e.OwnerDeleted && (e.Owner == user || e.GetApproval().ApprovedBy == user));
        var active = affected.FindAll(e => e.NextRunAt is not null);
        foreach (var schedule in affected)
        {
            schedule.Disown(user);
            context.Save(schedule);
        }

        return active;
    }

    public Task DisownAsync(string user, CancellationToken cancellationToken) =>
        db.WriteAsync(context => Disown(context, user), cancellationToken);

    public Task SaveSelectionAsync(ScheduleEntity schedule, CancellationToken cancellationToken)
    {
        var (id, selection, targets) = (schedule.Id, schedule.Selection, schedule.Targets);
        return db.WriteAsync(
            context =>
                context
                    .Set<ScheduleEntity>()
                    .Where(e => e.Id == id)
                    .ExecuteUpdate(e =>
                        e.SetProperty(s => s.Selection, selection).SetProperty(s => s.Targets, targets)
                    ),
            cancellationToken
        );
    }

    /// <summary>Saves the approval and the selection of a schedule that has lost a guest or got a snapshot limit.</summary>
    public Task SaveNarrowedAsync(ScheduleEntity schedule, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<ScheduleEntity>()
                    .Where(e => e.Id == schedule.Id)
                    .ExecuteUpdate(e =>
                        e.SetProperty(s => s.Approval, schedule.Approval)
                            .SetProperty(s => s.Selection, schedule.Selection)
                            .SetProperty(s => s.Targets, schedule.Targets)
                    ),
            cancellationToken
        );

    /// <summary>Pauses the schedule if <paramref name="nextRunAt"/> is null, and otherwise resumes it.</summary>
    public async Task SetNextRunAsync(string id, DateTimeOffset? nextRunAt, CancellationToken cancellationToken)
    {
        var paused = nextRunAt is null;
        await db.WriteAsync(
            context =>
                context
                    .Set<ScheduleEntity>()
                    .Where(e => e.Id == id && e.Paused != paused && e.PausedReason == null)
                    .ExecuteUpdate(e => e.SetProperty(s => s.NextRunAt, nextRunAt).SetProperty(s => s.Paused, paused)),
            cancellationToken
        );
        OnChanged();
    }

    /// <summary>Corrects the next run, unless the schedule was changed meanwhile.</summary>
    public async Task MoveNextRunAsync(
        ScheduleEntity schedule,
        DateTimeOffset next,
        CancellationToken cancellationToken
    )
    {
        var (id, stored) = (schedule.Id, schedule.NextRunAt);
        await db.WriteAsync(
            context =>
                context
                    .Set<ScheduleEntity>()
                    .Where(e => e.Id == id && e.NextRunAt == stored && !e.Paused && e.PausedReason == null)
                    .ExecuteUpdate(e => e.SetProperty(s => s.NextRunAt, next)),
            cancellationToken
        );
        OnChanged();
    }

    public Task DeleteAsync(string id, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => context.Set<ScheduleEntity>().Where(e => e.Id == id).ExecuteDelete(),
            cancellationToken
        );

    /// <summary>
    /// Advances the schedule and inserts its due runs in one transaction, before anything starts, so that a crash
    /// cannot repeat a run. Returns false if the schedule was changed or deleted meanwhile.
    /// </summary>
    public Task<bool> ClaimAsync(
        ScheduleEntity schedule,
        DateTimeOffset? next,
        IReadOnlyList<ScheduleRunEntity> runs,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            context =>
            {
                var id = schedule.Id;
                var due = schedule.NextRunAt;
                var claimed = context
                    .Set<ScheduleEntity>()
                    .Where(e => e.Id == id && e.NextRunAt == due)
                    .ExecuteUpdate(e => e.SetProperty(s => s.NextRunAt, next));
                if (claimed == 0)
                {
                    return false;
                }

                foreach (var run in runs)
                {
                    context.Insert(run);
                }

                ApplyRetention(context, id, due!.Value - Retention);
                return true;
            },
            cancellationToken
        );

    public async Task SaveRunAsync(ScheduleRunEntity run, CancellationToken cancellationToken)
    {
        await db.WriteAsync(
            context =>
            {
                // The row is gone if its cluster was removed during the run.
                if (context.Set<ScheduleRunEntity>().Any(e => e.Id == run.Id))
                {
                    context.Save(run);
                }
            },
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
    public Task<List<ScheduleRunEntity>> ListUnresolvedRunsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
                context
                    .Set<ScheduleRunEntity>()
                    .Where(e =>
                        e.Status == ScheduleRunStatus.Running
                        || (e.Status == ScheduleRunStatus.Unknown && e.AuditId != null)
                    )
                    .OrderBy(e => e.Id)
                    .ToList(),
            cancellationToken
        );

    /// <summary>Returns the warning of the schedule's last successful run before this one.</summary>
    public Task<string?> GetPreviousWarningAsync(ScheduleRunEntity run, CancellationToken cancellationToken)
    {
        var (id, scheduleId) = (run.Id, run.ScheduleId);
        return db.ReadAsync(
            context =>
                context
                    .Set<ScheduleRunEntity>()
                    .Where(e => e.ScheduleId == scheduleId && e.Id < id)
                    .Where(e => e.Status == ScheduleRunStatus.Succeeded || e.Status == ScheduleRunStatus.NothingToDo)
                    .OrderByDescending(e => e.Id)
                    .Select(e => e.Warning)
                    .FirstOrDefault(),
            cancellationToken
        );
    }

    public Task<string?> GetPreviousMessageAsync(ScheduleRunEntity run, CancellationToken cancellationToken)
    {
        var (id, scheduleId) = (run.Id, run.ScheduleId);
        return db.ReadAsync(
            context =>
                context
                    .Set<ScheduleRunEntity>()
                    .Where(e => e.ScheduleId == scheduleId && e.Id < id)
                    .OrderByDescending(e => e.Id)
                    .Select(e => e.Message)
                    .FirstOrDefault(),
            cancellationToken
        );
    }

    public Task<Dictionary<string, ScheduleRunEntity>> GetLastRunsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
            {
                var runs = context.Set<ScheduleRunEntity>();
                var lastIds = runs.GroupBy(e => e.ScheduleId).Select(group => group.Max(e => e.Id));
                return runs.Where(e => lastIds.Contains(e.Id)).ToDictionary(e => e.ScheduleId, StringComparer.Ordinal);
            },
            cancellationToken
        );

    /// <summary>Returns runs, newest first. A null filter matches everything.</summary>
    public Task<List<ScheduleRunEntity>> ListRunsAsync(
        List<string>? scheduleIds,
        string? cluster,
        int limit,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            context =>
            {
                var runs = context.Set<ScheduleRunEntity>().AsQueryable();
                if (scheduleIds is not null)
                {
                    runs = runs.Where(e => scheduleIds.Contains(e.ScheduleId));
                }

                if (cluster is not null)
                {
                    runs = runs.Where(e => e.Cluster == cluster || e.Cluster == "");
                }

                return runs.OrderByDescending(e => e.Id).Take(limit).ToList();
            },
            cancellationToken
        );

    private static void ApplyRetention(AppDbContext context, string scheduleId, DateTimeOffset cutoff)
    {
        var finished = context.Set<ScheduleRunEntity>().Where(e => e.Status != ScheduleRunStatus.Running);
        finished.Where(e => e.DueAt < cutoff).ExecuteDelete();
        finished
            .Where(e => e.ScheduleId == scheduleId)
            .OrderByDescending(e => e.Id)
            .Skip(MaxRunsPerSchedule)
            .ExecuteDelete();
        finished.OrderByDescending(e => e.Id).Skip(MaxRuns).ExecuteDelete();
    }

    private void OnChanged()
    {
        Interlocked.Increment(ref _version);
        Changed?.Invoke();
    }
}
