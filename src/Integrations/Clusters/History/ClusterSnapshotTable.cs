using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Integrations.Clusters;

/// <summary>A cluster's state at one position in the event log. <c>State</c> is Brotli-compressed JSON.</summary>
internal sealed record ClusterSnapshotRow(long Event, DateTimeOffset At, byte[] State);

/// <summary>The SQL of <see cref="ClusterStateHistory"/>.</summary>
internal static class ClusterSnapshotTable
{
    /// <summary>Returns the latest snapshot that is not newer than the given time.</summary>
    public static ClusterSnapshotRow? FindLatest(SqliteConnection connection, string cluster, DateTimeOffset at) =>
        connection.QueryFirstOrDefault<ClusterSnapshotRow>(
            """
            SELECT event, at, state FROM cluster_snapshots WHERE cluster = @cluster AND at <= @at
            ORDER BY at DESC, event DESC LIMIT 1
            """,
            new { cluster, at }
        );

    public static void Save(SqliteConnection connection, string cluster, ClusterSnapshotRow row) =>
        connection.Execute(
            "INSERT OR REPLACE INTO cluster_snapshots (cluster, event, at, state) VALUES (@cluster, @Event, @At, @state)",
            new
            {
                cluster,
                row.Event,
                row.At,
                state = (object)row.State,
            }
        );

    public static void DeleteOlderThan(SqliteConnection connection, DateTimeOffset cutoff) =>
        connection.Execute("DELETE FROM cluster_snapshots WHERE at < @cutoff", new { cutoff });
}
