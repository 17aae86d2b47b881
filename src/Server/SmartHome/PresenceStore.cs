using Jarvis.Server.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.SmartHome;

/// <summary>Who came and went when; each method throws <see cref="SqliteException"/> while the database cannot be used.</summary>
internal sealed class PresenceStore(AppDb db)
{
    private const int Most = 1_000;

    /// <summary>Where everybody was last.</summary>
    public Task<Dictionary<string, Whereabouts>> LastAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
            {
                using var command = connection.Command(
                    "SELECT person, home, moved, max(at) FROM home_presence GROUP BY person"
                );
                using var row = command.ExecuteReader();
                var last = new Dictionary<string, Whereabouts>(StringComparer.Ordinal);
                while (row.Read())
                {
                    last[row.GetString(0)] = new(
                        row.GetBoolean(1),
                        DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(3)),
                        row.GetBoolean(2)
                    );
                }

                return last;
            },
            cancellationToken
        );

    public Task AddAsync(string person, Whereabouts at, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Run(
                    "INSERT INTO home_presence (person, home, moved, at) VALUES ($0, $1, $2, $3)",
                    person,
                    at.IsHome ? 1 : 0,
                    at.Moved ? 1 : 0,
                    at.Since.ToUnixTimeMilliseconds()
                ),
            cancellationToken
        );

    /// <summary>The newest first.</summary>
    public Task<IReadOnlyList<PresenceRow>> ReadAsync(
        string? person,
        DateTimeOffset from,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync(
            connection =>
            {
                using var command = connection.Command(
                    "SELECT person, home, at FROM home_presence WHERE at >= $0 AND ($1 IS NULL OR person = $1) ORDER BY at DESC, id DESC LIMIT $2",
                    from.ToUnixTimeMilliseconds(),
                    person,
                    Most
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

    /// <summary>Forgets what is older; of those who live there still, where they are stays known.</summary>
    public Task TidyAsync(DateTimeOffset before, IReadOnlyList<string> people, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                connection.Run(
                    "DELETE FROM home_presence WHERE at < $0 AND id NOT IN (SELECT id FROM (SELECT id, max(at) FROM home_presence GROUP BY person))",
                    before.ToUnixTimeMilliseconds()
                );
                foreach (var gone in People(connection).Except(people, StringComparer.Ordinal))
                {
                    connection.Run(
                        "DELETE FROM home_presence WHERE person = $0 AND at < $1",
                        gone,
                        before.ToUnixTimeMilliseconds()
                    );
                }
            },
            cancellationToken
        );

    public Task ClearAsync(CancellationToken cancellationToken) =>
        db.WriteAsync(connection => connection.Run("DELETE FROM home_presence"), cancellationToken);

    private static List<string> People(SqliteConnection connection)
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
