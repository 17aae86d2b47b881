using System.Data.Common;
using Dapper;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

[module: TypeHandler(typeof(GuestType), typeof(EnumNameHandler<GuestType>))]
[module: TypeHandler(typeof(RestoreDrillResult), typeof(EnumNameHandler<RestoreDrillResult>))]
[module: TypeHandler(typeof(RestoreDrillCleanup), typeof(EnumNameHandler<RestoreDrillCleanup>))]

namespace Jarvis.Maintenance.Backups;

/// <summary>Stores restore tests. Every method throws <see cref="DbException"/> while the database is unavailable.</summary>
internal sealed class RestoreDrillStore(AppDb db) : IClusterData, IGuestData
{
    [Limit("Stored restore tests per guest, besides the last one that passed")]
    private const int MaxPerGuest = 20;
    private const int MaxListed = 500;

    [Limit("Retention of the results of restore tests")]
    private static readonly TimeSpan Retention = TimeSpan.FromDays(400);

    string IClusterData.Description => "Restore test results";

    /// <summary>Adds a drill and applies retention. A guest's newest passed drill does not count toward its limit.</summary>
    public Task AddAsync(StoredDrill drill, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                connection.Execute(
                    "DELETE FROM restore_drills WHERE started_at < @cutoff AND cleanup <> 'Pending'",
                    new { cutoff = drill.StartedAt - Retention }
                );
                var earlier = connection
                    .Query<StoredDrill>(
                        "SELECT * FROM restore_drills WHERE cluster = @Cluster AND vmid = @Vmid ORDER BY started_at DESC",
                        new { drill.Cluster, drill.Vmid }
                    )
                    .ToList();
                var newestPassed = earlier.Find(e => e.Result is RestoreDrillResult.Passed);
                var surplus = earlier
                    .Skip(MaxPerGuest - 1)
                    .Where(e => e != newestPassed && e.Cleanup is not RestoreDrillCleanup.Pending);
                foreach (var expired in surplus)
                {
                    connection.Execute("DELETE FROM restore_drills WHERE id = @Id", new { expired.Id });
                }

                Save(connection, drill);
            },
            cancellationToken
        );

    public Task SaveAsync(StoredDrill drill, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => Save(connection, drill), cancellationToken);

    public Task<StoredDrill?> FindByAuditIdAsync(string auditId, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection.QueryFirstOrDefault<StoredDrill>(
                    "SELECT * FROM restore_drills WHERE audit_id = @auditId LIMIT 1",
                    new { auditId }
                ),
            cancellationToken
        );

    /// <summary>Returns the drills whose temporary guest may still exist.</summary>
    public Task<List<StoredDrill>> GetPendingAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection.Query<StoredDrill>("SELECT * FROM restore_drills WHERE cleanup = 'Pending'").ToList(),
            cancellationToken
        );

    /// <summary>Returns the newest drills of a cluster, optionally only those of the given guests.</summary>
    public Task<List<RestoreDrill>> ListAsync(string cluster, List<int>? vmids, CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
            {
                var drills = vmids is null
                    ? connection.Query<StoredDrill>(
                        "SELECT * FROM restore_drills WHERE cluster = @cluster ORDER BY started_at DESC LIMIT @max",
                        new { cluster, max = MaxListed }
                    )
                    : connection.Query<StoredDrill>(
                        """
                        SELECT * FROM restore_drills
                        WHERE cluster = @cluster AND vmid IN (SELECT value FROM json_each(@vmids))
                        ORDER BY started_at DESC LIMIT @max
                        """,
                        new
                        {
                            cluster,
                            vmids = SqlList.From(vmids),
                            max = MaxListed,
                        }
                    );
                return drills.Select(drill => drill.ToContract()).ToList();
            },
            cancellationToken
        );

    /// <summary>
    /// Returns at least each guest's latest passed and latest failed test, in any order. Tests that prove nothing about
    /// the backup, such as those that were interrupted or had no space, are left out.
    /// </summary>
    public Task<IReadOnlyList<RestoreTestResult>> GetResultsAsync(
        string cluster,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<RestoreTestResult>>(
            connection =>
                connection
                    .Query<RestoreTestResult>(
                        """
                        SELECT vmid, finished_at, iif(result = 'Passed', NULL, message) AS error, backup_at
                        FROM restore_drills AS drill
                        WHERE cluster = @cluster AND result IN ('Passed', 'Failed') AND NOT EXISTS (
                            SELECT 1 FROM restore_drills
                            WHERE cluster = @cluster AND vmid = drill.vmid AND result = drill.result
                                AND started_at > drill.started_at)
                        """,
                        new { cluster }
                    )
                    .ToList(),
            cancellationToken
        );

    /// <summary>Keeps a drill whose guest still exists, so that the guest is removed if the cluster is added again.</summary>
    public void DeleteRows(SqliteConnection connection, string key) =>
        connection.Execute("DELETE FROM restore_drills WHERE cluster = @key AND cleanup <> 'Pending'", new { key });

    Task IGuestData.DeleteAsync(GuestKey guest, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    "DELETE FROM restore_drills WHERE cluster = @Cluster AND vmid = @Vmid AND cleanup <> 'Pending'",
                    new { guest.Cluster, guest.Vmid }
                ),
            cancellationToken
        );

    private static void Save(SqliteConnection connection, StoredDrill drill) =>
        connection.Execute(
            """
            INSERT INTO restore_drills (
                id, audit_id, cluster, vmid, name, type, volume, backup_at, node, storage, temporary_vmid, started_at,
                request_expires_at, disks, finished_at, restore_seconds, boot_seconds, result, message, cleanup,
                cleanup_message)
            VALUES (
                @Id, @AuditId, @Cluster, @Vmid, @Name, @Type, @Volume, @BackupAt, @Node, @Storage, @TemporaryVmid,
                @StartedAt, @RequestExpiresAt, @Disks, @FinishedAt, @RestoreSeconds, @BootSeconds, @Result, @Message,
                @Cleanup, @CleanupMessage)
            ON CONFLICT (id) DO UPDATE SET
                request_expires_at = @RequestExpiresAt, disks = @Disks, finished_at = @FinishedAt,
                restore_seconds = @RestoreSeconds, boot_seconds = @BootSeconds, result = @Result, message = @Message,
                cleanup = @Cleanup, cleanup_message = @CleanupMessage
            """,
            drill
        );
}
