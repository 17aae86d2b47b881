using System.Data.Common;
using Dapper;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Home;

/// <summary>A resident's latest presence.</summary>
internal sealed record LatestPresenceRow(string Person, bool Home, bool Moved, DateTimeOffset At);

/// <summary>
/// Stores arrivals and departures. Every method throws <see cref="DbException"/> if the database is unavailable.
/// </summary>
internal sealed class PresenceStore(AppDb db)
{
    private const int MaxRows = 1_000;

    private const string LatestRows = """
        (SELECT *, row_number() OVER (PARTITION BY person ORDER BY at DESC, id DESC) AS recency FROM home_presence)
        WHERE recency = 1
        """;

    /// <summary>Returns each person's latest status.</summary>
    public Task<Dictionary<string, PresenceStatus>> GetLatestAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection =>
                connection
                    .Query<LatestPresenceRow>($"SELECT person, home, moved, at FROM {LatestRows}")
                    .ToDictionary(
                        row => row.Person,
                        row => new PresenceStatus(row.Home, row.At, row.Moved),
                        StringComparer.Ordinal
                    ),
            cancellationToken
        );

    public Task AddAsync(string person, PresenceStatus status, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    "INSERT INTO home_presence (person, home, moved, at) VALUES (@person, @IsHome, @IsTransition, @Since)",
                    new
                    {
                        person,
                        status.IsHome,
                        status.IsTransition,
                        status.Since,
                    }
                ),
            cancellationToken
        );

    /// <summary>Returns the history, newest first.</summary>
    public Task<IReadOnlyList<PresenceRow>> ReadAsync(
        string? person,
        DateTimeOffset from,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<PresenceRow>>(
            connection =>
                connection
                    .Query<PresenceRow>(
                        """
                        SELECT person, home, at FROM home_presence
                        WHERE at >= @since AND (@person IS NULL OR person = @person)
                        ORDER BY at DESC, id DESC LIMIT @max
                        """,
                        new
                        {
                            since = from,
                            person,
                            max = MaxRows,
                        }
                    )
                    .ToList(),
            cancellationToken
        );

    /// <summary>Deletes older rows, except the latest row of each current resident.</summary>
    public Task PruneAsync(DateTimeOffset before, IReadOnlyList<string> people, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                connection.Execute(
                    $"""
                    DELETE FROM home_presence WHERE at < @before AND id NOT IN
                        (SELECT id FROM {LatestRows} AND person IN (SELECT value FROM json_each(@people)))
                    """,
                    new { before, people = SqlList.From(people) }
                ),
            cancellationToken
        );

    public Task ClearAsync(CancellationToken cancellationToken) =>
        db.WriteAsync(connection => connection.Execute("DELETE FROM home_presence"), cancellationToken);
}
