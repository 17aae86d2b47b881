using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Assistant.Investigation;

/// <summary>Stores configuration versions in <c>jarvis.db</c>. It does not filter by scope.</summary>
internal sealed class ConfigVersionStore(AppDb db) : IGuestData
{
    [Limit("Stored versions per configuration")]
    public const int MaxVersionsPerSubject = 100;
    public const int MaxRowsPerQuery = 1_000;
    private const string IsSubject = "cluster = @Cluster AND kind = @Kind AND name = @Name";

    [Limit("Retention of a configuration's version after it was last current")]
    public static readonly TimeSpan Retention = TimeSpan.FromDays(90);

    public Task<ConfigVersionRow?> GetLatestAsync(
        string cluster,
        ConfigSubject subject,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            connection =>
                connection.QueryFirstOrDefault<ConfigVersionRow>(
                    $"SELECT * FROM config_versions WHERE {IsSubject} ORDER BY id DESC LIMIT 1",
                    new
                    {
                        Cluster = cluster,
                        subject.Kind,
                        subject.Name,
                    }
                ),
            cancellationToken
        );

    public Task DeleteAsync(GuestKey guest, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                var subject = ConfigSubject.ForGuest(guest.Vmid);
                Delete(connection, guest.Cluster, subject);
                Delete(connection, guest.Cluster, subject with { Kind = ConfigKind.Setting });
            },
            cancellationToken
        );

    /// <summary>Returns the time from which changes are known, or null if there is no version.</summary>
    public Task<DateTimeOffset?> GetHistoryStartAsync(
        string cluster,
        ConfigSubject subject,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            connection =>
                connection
                    .QueryFirstOrDefault<ConfigVersionRow>(
                        $"SELECT * FROM config_versions WHERE {IsSubject} ORDER BY id LIMIT 1",
                        new
                        {
                            Cluster = cluster,
                            subject.Kind,
                            subject.Name,
                        }
                    )
                    ?.At,
            cancellationToken
        );

    /// <summary>Lists the changes and boots that overlap the query's period, newest first.</summary>
    /// <remarks><paramref name="node"/> is the queried node, or the node of the queried guest.</remarks>
    public Task<List<ConfigVersionRow>> ListAsync(
        ChangeQuery query,
        string? node,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            connection =>
            {
                var (cluster, since, until, _, _, _) = query;
                var guestName = query.Vmid is { } vmid ? ConfigSubject.ForGuest(vmid).Name : null;
                var rows = connection.Query<ConfigVersionRow>(
                    """
                    SELECT * FROM config_versions
                    WHERE cluster = @cluster AND at >= @since AND coalesce(not_before, at) <= @until
                        AND (previous_settings IS NOT NULL OR kind IN (@bootKind, @settingKind))
                        AND CASE
                            WHEN @guestName IS NULL AND @node IS NULL THEN 1
                            WHEN @guestName IS NOT NULL AND kind IN (@guestKind, @settingKind) THEN name = @guestName
                            ELSE node IS NULL OR node = @node
                        END
                    ORDER BY at DESC LIMIT @limit
                    """,
                    new
                    {
                        cluster,
                        since,
                        until,
                        guestName,
                        node,
                        bootKind = ConfigKind.Boot,
                        settingKind = ConfigKind.Setting,
                        guestKind = ConfigKind.Guest,
                        limit = MaxRowsPerQuery,
                    }
                );
                return rows.ToList();
            },
            cancellationToken
        );

    /// <summary>Also sets the version's ID.</summary>
    public Task AddAsync(ConfigVersionRow version, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                version.Id = connection.QuerySingle<long>(
                    """
                    INSERT INTO config_versions
                        (cluster, kind, name, node, settings, previous_settings, at, not_before, user, seen_at)
                    VALUES (@Cluster, @Kind, @Name, @Node, @Settings, @PreviousSettings, @At, @NotBefore, @User, @SeenAt)
                    RETURNING id
                    """,
                    version
                );
                connection.Execute(
                    $"""
                    DELETE FROM config_versions WHERE id IN (
                        SELECT id FROM config_versions WHERE {IsSubject} ORDER BY id DESC LIMIT -1 OFFSET @kept)
                    """,
                    new
                    {
                        version.Cluster,
                        version.Kind,
                        version.Name,
                        kept = MaxVersionsPerSubject,
                    }
                );
            },
            cancellationToken
        );

    public Task UpdateAsync(long id, string settings, string? user, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    "UPDATE config_versions SET settings = @settings, user = @user WHERE id = @id",
                    new
                    {
                        id,
                        settings,
                        user,
                    }
                ),
            cancellationToken
        );

    /// <summary>Saves when versions were last seen, and deletes those that were not seen within the retention.</summary>
    public Task MaintainAsync(
        IReadOnlyList<(long Id, DateTimeOffset SeenAt)> seen,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
            {
                foreach (var (id, seenAt) in seen)
                {
                    connection.Execute(
                        "UPDATE config_versions SET seen_at = @seenAt WHERE id = @id AND seen_at < @seenAt",
                        new { id, seenAt }
                    );
                }

                connection.Execute(
                    "DELETE FROM config_versions WHERE seen_at < @cutoff",
                    new { cutoff = now - Retention }
                );
            },
            cancellationToken
        );

    private static void Delete(SqliteConnection connection, string cluster, ConfigSubject subject) =>
        connection.Execute(
            $"DELETE FROM config_versions WHERE {IsSubject}",
            new
            {
                Cluster = cluster,
                subject.Kind,
                subject.Name,
            }
        );
}
