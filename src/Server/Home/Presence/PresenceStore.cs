using Jarvis.Server.Platform.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Home.Presence;

/// <summary>
/// Stores arrivals and departures. Every method throws <see cref="SqliteException"/> if the database is unavailable.
/// </summary>
internal sealed class PresenceStore(AppDb db)
{
    private const int MaxRows = 1_000;

    /// <summary>Returns each person's latest status.</summary>
    public Task<Dictionary<string, PresenceStatus>> GetLatestAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
            {
                using var command = connection.Command(
                    "SELECT person, home, moved, max(at) FROM home_presence GROUP BY person"
                );
                using var row = command.ExecuteReader();
                var latest = new Dictionary<string, PresenceStatus>(StringComparer.Ordinal);
                while (row.Read())
                {
                    latest[row.GetString(0)] = new(
                        row.GetBoolean(1),
                        DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(3)),
                        row.GetBoolean(2)
                    );
                }

                return latest;
            },
            cancellationToken
        );

    public Task AddAsync(string person, PresenceStatus status, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Run(
                    "INSERT INTO home_presence (person, home, moved, at) VALUES ($0, $1, $2, $3)",
                    person,
                    status.IsHome ? 1 : 0,
                    status.IsTransition ? 1 : 0,
                    status.Since.ToUnixTimeMilliseconds()
                ),
            cancellationToken
        );

    /// <summary>Returns the history, newest first.</summary>
    public Task<IReadOnlyList<PresenceRow>> ReadAsync(
        string? person,
        DateTimeOffset from,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            connection =>
            {
                using var command = connection.Command(
                    "SELECT person, home, at FROM home_presence WHERE at >= $0 AND ($1 IS NULL OR person = $1) "
                        + "ORDER BY at DESC, id DESC LIMIT $2",
                    from.ToUnixTimeMilliseconds(),
                    person,
                    MaxRows
                );
                using var row = command.ExecuteReader();
                List<PresenceRow> rows = [];
                while (row.Read())
                {
                    rows.Add(
                        new(
                            row.GetString(0),
                            row.GetBoolean(1),
                            DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(2))
                        )
                    );
                }

                return (IReadOnlyList<PresenceRow>)rows;
            },
            cancellationToken
        );

    /// <summary>Deletes older rows, except the latest row of each current resident.</summary>
    public Task PruneAsync(DateTimeOffset before, IReadOnlyList<string> people, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                connection.Run(
                    "DELETE FROM home_presence WHERE at < $0 AND id NOT IN (SELECT id FROM (SELECT id, max(at) "
                        + "FROM home_presence GROUP BY person))",
                    before.ToUnixTimeMilliseconds()
                );
                foreach (var formerResident in ReadPeople(connection).Except(people, StringComparer.Ordinal))
                {
                    connection.Run(
                        "DELETE FROM home_presence WHERE person = $0 AND at < $1",
                        formerResident,
                        before.ToUnixTimeMilliseconds()
                    );
                }
            },
            cancellationToken
        );

    public Task ClearAsync(CancellationToken cancellationToken) =>
        db.WriteAsync(connection => connection.Run("DELETE FROM home_presence"), cancellationToken);

    private static List<string> ReadPeople(SqliteConnection connection)
    {
        using var command = connection.Command("SELECT DISTINCT person FROM home_presence");
        using var row = command.ExecuteReader();
        List<string> people = [];
        while (row.Read())
        {
            people.Add(row.GetString(0));
        }

        return people;
    }
}
