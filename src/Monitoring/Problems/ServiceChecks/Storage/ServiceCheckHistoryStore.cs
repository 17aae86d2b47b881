using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Stores hourly totals and status changes. A row for each result would be 1.4 million rows a day at 1,000 checks a
/// minute. Results are buffered, and those of a failed write are dropped, so that the buffer stays bounded.
/// </summary>
internal sealed class ServiceCheckHistoryStore(AppDb db, TimeProvider time)
{
    [Limit("Status changes in the history of a service check")]
    internal const int MaxChangesPerCheck = 100;
    private const int SecondsPerHour = 3_600;

    [Limit("Retention of the history of a service check")]
    private static readonly TimeSpan Retention = TimeSpan.FromDays(30);
    private static readonly TimeSpan RetentionInterval = TimeSpan.FromHours(6);

    [Limit("Time between two saves of service check results, which a crash can lose")]
    private static readonly TimeSpan FlushInterval = TimeSpan.FromMinutes(2);
    private readonly Lock _lock = new();
    private readonly Dictionary<(string CheckId, long Hour), ServiceCheckHourEntity> _hours = [];
    private readonly List<ServiceCheckChangeEntity> _changes = [];
    private long _flushedAt = time.GetTimestamp();
    private long? _prunedAt;

    public void Record(string checkId, ProbeResult result, DateTimeOffset at, bool isChange)
    {
        var hour = ToHour(at);
        lock (_lock)
        {
            if (!_hours.TryGetValue((checkId, hour), out var totals))
            {
                _hours[(checkId, hour)] = totals = new() { CheckId = checkId, Hour = hour };
            }

            switch (result.Status)
            {
                case ServiceCheckStatus.Passing:
                    totals.Passed++;
                    totals.TotalMs += result.DurationMs ?? 0;
                    break;
                case ServiceCheckStatus.Failing:
                    totals.Failed++;
                    break;
                default:
                    totals.Unknown++;
                    break;
            }

            if (isChange)
            {
                _changes.Add(
                    new()
                    {
                        CheckId = checkId,
                        At = at,
                        Status = result.Status,
                        Message = result.Message,
                    }
                );
            }
        }
    }

    /// <summary>Saves the check's buffered results first.</summary>
    public async Task<ServiceCheckHistory> ReadAsync(string checkId, CancellationToken cancellationToken)
    {
        await WriteBufferedAsync(id => id == checkId);
        var cutoff = time.GetUtcNow() - Retention;
        var firstHour = ToHour(cutoff);
        return await db.ReadAsync(
            context => new ServiceCheckHistory(
                [
                    .. context
                        .Set<ServiceCheckHourEntity>()
                        .Where(e => e.CheckId == checkId && e.Hour >= firstHour)
                        .OrderBy(e => e.Hour)
                        .AsEnumerable()
                        .Select(ToContract),
                ],
                [
                    .. context
                        .Set<ServiceCheckChangeEntity>()
                        .Where(e => e.CheckId == checkId && e.At >= cutoff)
                        .OrderByDescending(e => e.Id)
                        .Select(e => new ServiceCheckChange(e.At, e.Status, e.Message)),
                ]
            ),
            cancellationToken
        );
    }

    public Task FlushIfDueAsync(CancellationToken cancellationToken) =>
        time.GetElapsedTime(_flushedAt) >= FlushInterval ? FlushAsync(cancellationToken) : Task.CompletedTask;

    /// <summary>Saves all buffered results and applies retention. Not thread-safe.</summary>
    public async Task FlushAsync(CancellationToken cancellationToken)
    {
        _flushedAt = time.GetTimestamp();
        if (
            await WriteBufferedAsync(_ => true)
            && (_prunedAt is not { } prunedAt || time.GetElapsedTime(prunedAt) >= RetentionInterval)
        )
        {
            _prunedAt = _flushedAt;
            await db.WriteAsync(DeleteExpired, cancellationToken);
        }
    }

    /// <summary>Returns false if nothing was buffered.</summary>
    private async Task<bool> WriteBufferedAsync(Func<string, bool> includesCheck)
    {
        Task write;
        lock (_lock)
        {
            var hours = _hours.Values.Where(e => includesCheck(e.CheckId)).ToList();
            if (hours.Count == 0)
            {
                return false;
            }

            var changes = _changes.FindAll(e => includesCheck(e.CheckId));
            hours.ForEach(e => _hours.Remove((e.CheckId, e.Hour)));
            _changes.RemoveAll(e => includesCheck(e.CheckId));
            // Started under the lock, so that changes are stored in order.
            write = db.WriteAsync(context => Save(context, hours, changes), CancellationToken.None);
        }

        await write;
        return true;
    }

    private static void Save(
        AppDbContext context,
        List<ServiceCheckHourEntity> hours,
        List<ServiceCheckChangeEntity> changes
    )
    {
        var existing = context.Set<ServiceCheckEntity>().Select(e => e.Id).ToHashSet(StringComparer.Ordinal);
        foreach (var row in hours.Where(e => existing.Contains(e.CheckId)))
        {
            context.Database.ExecuteSql(
                $"""
                INSERT INTO service_check_hours (check_id, hour, passed, failed, unknown, total_ms)
                VALUES ({row.CheckId}, {row.Hour}, {row.Passed}, {row.Failed}, {row.Unknown}, {row.TotalMs})
                ON CONFLICT (check_id, hour) DO UPDATE SET
                    passed = passed + excluded.passed,
                    failed = failed + excluded.failed,
                    unknown = unknown + excluded.unknown,
                    total_ms = total_ms + excluded.total_ms
                """
            );
        }

        foreach (var group in changes.Where(e => existing.Contains(e.CheckId)).GroupBy(e => e.CheckId))
        {
            var checkId = group.Key;
            foreach (var change in group)
            {
                context.Insert(change);
            }

            context
                .Set<ServiceCheckChangeEntity>()
                .Where(e => e.CheckId == checkId)
                .OrderByDescending(e => e.Id)
                .Skip(MaxChangesPerCheck)
                .ExecuteDelete();
        }
    }

    private void DeleteExpired(AppDbContext context)
    {
        var cutoff = time.GetUtcNow() - Retention;
        var firstHour = ToHour(cutoff);
        context.Set<ServiceCheckHourEntity>().Where(e => e.Hour < firstHour).ExecuteDelete();
        context.Set<ServiceCheckChangeEntity>().Where(e => e.At < cutoff).ExecuteDelete();
    }

    private static long ToHour(DateTimeOffset at) => at.ToUnixTimeSeconds() / SecondsPerHour;

    private static ServiceCheckHour ToContract(ServiceCheckHourEntity row) =>
        new(
            DateTimeOffset.FromUnixTimeSeconds(row.Hour * SecondsPerHour),
            row.Passed,
            row.Failed,
            row.Unknown,
            row.Passed == 0 ? null : row.TotalMs / row.Passed
        );
}
