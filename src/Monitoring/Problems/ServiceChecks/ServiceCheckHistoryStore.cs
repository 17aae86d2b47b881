using Dapper;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

[module: TypeHandler(typeof(ServiceCheckStatus), typeof(EnumNameHandler<ServiceCheckStatus>))]

namespace Jarvis.Monitoring.Problems;

/// <summary>The results of a check in one hour.</summary>
/// <param name="CheckId">The check's ID.</param>
/// <param name="Hour">Hours since the Unix epoch.</param>
/// <param name="Passed">The number of runs that passed.</param>
/// <param name="Failed">The number of runs that failed.</param>
/// <param name="Unknown">The number of runs without a result.</param>
/// <param name="TotalMs">The total duration of the runs that passed.</param>
internal sealed record ServiceCheckTotals(
    string CheckId,
    long Hour,
    int Passed,
    int Failed,
    int Unknown,
    double TotalMs
);

/// <summary>
/// Stores hourly totals and status changes. A row for each result would be 1.4 million rows a day at 1,000 checks a
/// minute. Results are buffered, and those of a failed write are dropped, so that the buffer stays bounded.
/// </summary>
internal sealed class ServiceCheckHistoryStore(AppDb db, Documents<ServiceCheck> checks, TimeProvider time)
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
    private readonly Dictionary<(string CheckId, long Hour), ServiceCheckTotals> _hours = [];
    private readonly List<(string CheckId, ServiceCheckChange Change)> _changes = [];
    private long _flushedAt = time.GetTimestamp();
    private long? _prunedAt;

    public void Record(string checkId, ProbeResult result, DateTimeOffset at, bool isChange)
    {
        var hour = ToHour(at);
        lock (_lock)
        {
            var totals = _hours.GetValueOrDefault((checkId, hour)) ?? new(checkId, hour, 0, 0, 0, 0);
            _hours[(checkId, hour)] = result.Status switch
            {
                ServiceCheckStatus.Passing => totals with
                {
                    Passed = totals.Passed + 1,
                    TotalMs = totals.TotalMs + (result.DurationMs ?? 0),
                },
                ServiceCheckStatus.Failing => totals with { Failed = totals.Failed + 1 },
                _ => totals with { Unknown = totals.Unknown + 1 },
            };
            if (isChange)
            {
                _changes.Add((checkId, new(at, result.Status, result.Message)));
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
            connection =>
            {
                var hours = connection.Query<ServiceCheckTotals>(
                    """
                    SELECT check_id, hour, passed, failed, unknown, total_ms FROM service_check_hours
                    WHERE check_id = @checkId AND hour >= @firstHour ORDER BY hour
                    """,
                    new { checkId, firstHour }
                );
                var changes = connection.Query<ServiceCheckChange>(
                    """
                    SELECT at, status, message FROM service_check_changes
                    WHERE check_id = @checkId AND at >= @cutoff ORDER BY id DESC
                    """,
                    new { checkId, cutoff }
                );
                return new ServiceCheckHistory([.. hours.Select(ToContract)], [.. changes]);
            },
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
            write = db.WriteAsync(connection => Save(connection, hours, changes), CancellationToken.None);
        }

        await write;
        return true;
    }

    private void Save(
        SqliteConnection connection,
        List<ServiceCheckTotals> hours,
        List<(string CheckId, ServiceCheckChange Change)> changes
    )
    {
        var existing = checks.ListIds(connection).ToHashSet(StringComparer.Ordinal);
        foreach (var totals in hours.Where(e => existing.Contains(e.CheckId)))
        {
            connection.Execute(
                """
                INSERT INTO service_check_hours (check_id, hour, passed, failed, unknown, total_ms)
                VALUES (@CheckId, @Hour, @Passed, @Failed, @Unknown, @TotalMs)
                ON CONFLICT (check_id, hour) DO UPDATE SET
                    passed = passed + excluded.passed,
                    failed = failed + excluded.failed,
                    unknown = unknown + excluded.unknown,
                    total_ms = total_ms + excluded.total_ms
                """,
                totals
            );
        }

        foreach (var group in changes.Where(e => existing.Contains(e.CheckId)).GroupBy(e => e.CheckId, e => e.Change))
        {
            var checkId = group.Key;
            foreach (var change in group)
            {
                connection.Execute(
                    "INSERT INTO service_check_changes (check_id, at, status, message) VALUES (@checkId, @At, @Status, @Message)",
                    new
                    {
                        checkId,
                        change.At,
                        change.Status,
                        change.Message,
                    }
                );
            }

            connection.Execute(
                """
                DELETE FROM service_check_changes WHERE id IN
                    (SELECT id FROM service_check_changes WHERE check_id = @checkId ORDER BY id DESC LIMIT -1 OFFSET @kept)
                """,
                new { checkId, kept = MaxChangesPerCheck }
            );
        }
    }

    private void DeleteExpired(SqliteConnection connection)
    {
        var cutoff = time.GetUtcNow() - Retention;
        connection.Execute(
            "DELETE FROM service_check_hours WHERE hour < @firstHour",
            new { firstHour = ToHour(cutoff) }
        );
        connection.Execute("DELETE FROM service_check_changes WHERE at < @cutoff", new { cutoff });
    }

    private static long ToHour(DateTimeOffset at) => at.ToUnixTimeSeconds() / SecondsPerHour;

    private static ServiceCheckHour ToContract(ServiceCheckTotals row) =>
        new(
            DateTimeOffset.FromUnixTimeSeconds(row.Hour * SecondsPerHour),
            row.Passed,
            row.Failed,
            row.Unknown,
            row.Passed == 0 ? null : row.TotalMs / row.Passed
        );
}
