using System.Data.Common;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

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
    public Task AddAsync(RestoreDrillEntity drill, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var drills = context.Set<RestoreDrillEntity>();
                var cutoff = drill.StartedAt - Retention;
                drills.Where(e => e.StartedAt < cutoff && e.Cleanup != RestoreDrillCleanup.Pending).ExecuteDelete();
                var earlier = drills
                    .Where(e => e.Cluster == drill.Cluster && e.Vmid == drill.Vmid)
                    .OrderByDescending(e => e.StartedAt)
                    .ToList();
                var newestPassed = earlier.Find(e => e.Result is RestoreDrillResult.Passed);
                var expiredIds = earlier
                    .Skip(MaxPerGuest - 1)
                    .Where(e => e != newestPassed && e.Cleanup is not RestoreDrillCleanup.Pending)
                    .Select(e => e.Id)
                    .ToList();
                drills.Where(e => expiredIds.Contains(e.Id)).ExecuteDelete();
                context.Upsert(drill);
            },
            cancellationToken
        );

    public Task SaveAsync(RestoreDrillEntity drill, CancellationToken cancellationToken) =>
        db.WriteAsync(context => context.Upsert(drill), cancellationToken);

    public Task<RestoreDrillEntity?> FindByAuditIdAsync(string auditId, CancellationToken cancellationToken) =>
        db.ReadAsync(
            context => context.Set<RestoreDrillEntity>().FirstOrDefault(e => e.AuditId == auditId),
            cancellationToken
        );

    /// <summary>Returns the drills whose temporary guest may still exist.</summary>
    public Task<List<RestoreDrillEntity>> GetPendingAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            context => context.Set<RestoreDrillEntity>().Where(e => e.Cleanup == RestoreDrillCleanup.Pending).ToList(),
            cancellationToken
        );

    /// <summary>Returns the newest drills of a cluster, optionally only those of the given guests.</summary>
    public Task<List<RestoreDrill>> ListAsync(string cluster, List<int>? vmids, CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
            {
                var drills = context.Set<RestoreDrillEntity>().Where(e => e.Cluster == cluster);
                if (vmids is not null)
                {
                    drills = drills.Where(e => vmids.Contains(e.Vmid));
                }

                return drills
                    .OrderByDescending(e => e.StartedAt)
                    .Take(MaxListed)
                    .ToList()
                    .ConvertAll(e => e.ToContract());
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
            context =>
            {
                var drills = context.Set<RestoreDrillEntity>().Where(e => e.Cluster == cluster);
                return drills
                    .Where(e => e.Result == RestoreDrillResult.Passed || e.Result == RestoreDrillResult.Failed)
                    .Where(e => !drills.Any(n => n.Vmid == e.Vmid && n.Result == e.Result && n.StartedAt > e.StartedAt))
                    .Select(e => new RestoreTestResult(
                        e.Vmid,
                        e.FinishedAt!.Value,
                        e.Result == RestoreDrillResult.Passed ? null : e.Message,
                        e.BackupAt
                    ))
                    .ToList();
            },
            cancellationToken
        );

    /// <summary>Keeps a drill whose guest still exists, so that the guest is removed if the cluster is added again.</summary>
    public void DeleteRows(AppDbContext context, string key) =>
        context
            .Set<RestoreDrillEntity>()
            .Where(e => e.Cluster == key && e.Cleanup != RestoreDrillCleanup.Pending)
            .ExecuteDelete();

    Task IGuestData.DeleteAsync(GuestKey guest, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context
                    .Set<RestoreDrillEntity>()
                    .Where(e =>
                        e.Cluster == guest.Cluster && e.Vmid == guest.Vmid && e.Cleanup != RestoreDrillCleanup.Pending
                    )
                    .ExecuteDelete(),
            cancellationToken
        );
}
