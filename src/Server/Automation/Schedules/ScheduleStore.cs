using Jarvis.Server.Platform.Persistence;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Server.Automation.Schedules;

/// <summary>Stores schedules and their runs.</summary>
internal sealed class ScheduleStore(AppDb db)
{
    public const int MaxSchedules = 200;
    private const int MaxRunsPerSchedule = 100;
    private const int MaxRuns = 20_000;
    private static readonly TimeSpan Retention = TimeSpan.FromDays(400);
    private long _version;

    /// <summary>Raised when <see cref="Version"/> has changed.</summary>
    public event Action? Changed;

    /// <summary>Changes after every write that can make a run due earlier.</summary>
    public long Version => Interlocked.Read(ref _version);

    public Task<List<ScheduleEntity>> ListAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Set<ScheduleEntity>().OrderBy(e => e.CreatedAt).ToList(), cancellationToken);

    /// <summary>Adds a schedule, and deletes the oldest finished ones to make room. Returns false if there is none.</summary>
    public async Task<bool> AddAsync(ScheduleEntity schedule, CancellationToken cancellationToken)
    {
        var added = await db.WriteAsync(
            context =>
            {
                var schedules = context.Set<ScheduleEntity>();
                if (
                    schedules.Count() >= MaxSchedules
                    && schedules
                        .Where(e => e.NextRunAt == null && !e.Paused)
                        .OrderBy(e => e.CreatedAt)
                        .Take(1)
                        .ExecuteDelete() == 0
                )
                {
                    return false;
                }

                context.Insert(schedule);
                return true;
            },
            cancellationToken
        );
        OnChanged();
        return added;
    }

    /// <summary>Pauses the schedule if <paramref name="nextRunAt"/> is null, and otherwise resumes it.</summary>
    public async Task SetNextRunAsync(string id, DateTimeOffset? nextRunAt, CancellationToken cancellationToken)
    {
        var paused = nextRunAt is null;
        await db.WriteAsync(
            context =>
                context
                    .Set<ScheduleEntity>()
                    .Where(e => e.Id == id && e.Paused != paused)
                    .ExecuteUpdate(e => e.SetProperty(s => s.NextRunAt, nextRunAt).SetProperty(s => s.Paused, paused)),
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

    public Task SaveRunAsync(ScheduleRunEntity run, CancellationToken cancellationToken) =>
        db.WriteAsync(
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

    public Task<List<ScheduleRunEntity>> ListUnfinishedRunsAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            context => context.Set<ScheduleRunEntity>().Where(e => e.Status == ScheduleRunStatus.Running).ToList(),
            cancellationToken
        );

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
