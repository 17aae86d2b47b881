using Dapper;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Maintenance.Apps;

/// <summary><c>Apps</c> is JSON.</summary>
internal sealed record GuestAppsRow(string Cluster, int Vmid, string Apps);

/// <summary>Stores the apps of each guest, so that the list and its failed services survive a restart.</summary>
internal sealed class GuestAppsStore(AppDb db)
{
    public async Task<IReadOnlyList<GuestAppRecord>> LoadAsync(CancellationToken cancellationToken) =>
        [
            .. from row in await db.ReadAsync(ReadAll, cancellationToken)
            let stored = AppJson.Deserialize<StoredApps>(row.Apps)
            where stored?.Apps is not null
            select new GuestAppRecord(row.Cluster, row.Vmid, stored.GuestName, stored.GuestType)
            {
                Identity = stored.Identity,
                Address = stored.Address,
                Apps = stored.Apps,
            },
        ];

    /// <summary>Returns the stored form, which has no time and so changes only with the apps.</summary>
    public static string Serialize(GuestAppRecord record) =>
        AppJson.Serialize(
            new StoredApps(record.GuestName, record.GuestType, record.Identity, record.Address, record.Apps)
        );

    public Task SaveAsync(string cluster, int vmid, string json, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    """
                    INSERT INTO guest_apps (cluster, vmid, apps) VALUES (@cluster, @vmid, @json)
                    ON CONFLICT (cluster, vmid) DO UPDATE SET apps = @json
                    """,
                    new
                    {
                        cluster,
                        vmid,
                        json,
                    }
                ),
            cancellationToken
        );

    public Task DeleteAsync(string cluster, List<int> vmids, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    "DELETE FROM guest_apps WHERE cluster = @cluster AND vmid IN (SELECT value FROM json_each(@vmids))",
                    new { cluster, vmids = SqlList.From(vmids) }
                ),
            cancellationToken
        );

    public static void DeleteRows(SqliteConnection connection, string cluster) =>
        connection.Execute("DELETE FROM guest_apps WHERE cluster = @cluster", new { cluster });

    private static List<GuestAppsRow> ReadAll(SqliteConnection connection) =>
        connection.Query<GuestAppsRow>("SELECT cluster, vmid, apps FROM guest_apps").ToList();

    private sealed record StoredApps(
        string GuestName,
        GuestType GuestType,
        string? Identity,
        string? Address,
        IReadOnlyList<GuestApp> Apps
    );
}
