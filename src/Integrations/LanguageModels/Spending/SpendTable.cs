using System.Globalization;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>A <see cref="SpendLine"/> with its day as it is stored.</summary>
internal sealed record SpendLineRow(
    string Day,
    string Session,
    string Provider,
    string Model,
    long Calls,
    long Micros,
    long Input,
    long CacheRead,
    long CacheWrite,
    long Output
);

/// <summary>The SQL of the reserved or settled cost of each request. Days are UTC.</summary>
internal static class SpendTable
{
    private const string DayFormat = "yyyy-MM-dd";

    public static DateOnly GetDay(DateTimeOffset at) => DateOnly.FromDateTime(at.UtcDateTime);

    /// <summary>Returns the ID of the reservation.</summary>
    public static long Insert(
        SqliteConnection connection,
        DateTimeOffset at,
        SpendCharge charge,
        long micros,
        TokenReservation? tokens
    ) =>
        connection.QuerySingle<long>(
            """
            INSERT INTO spend (at, day, session, provider, model, micros, input, output)
            VALUES (@at, @day, @Session, @Provider, @Model, @micros, @input, @output) RETURNING id
            """,
            new
            {
                at,
                day = Format(GetDay(at)),
                charge.Session,
                charge.Provider,
                charge.Model,
                micros,
                input = tokens?.Input ?? 0,
                output = tokens?.Output ?? 0,
            }
        );

    public static void Settle(SqliteConnection connection, long id, TokenCounts tokens, long micros) =>
        connection.Execute(
            """
            UPDATE spend SET micros = @micros, input = @Input, cache_read = @CacheRead, cache_write = @CacheWrite,
                output = @Output, settled = 1
            WHERE id = @id
            """,
            new
            {
                micros,
                tokens.Input,
                tokens.CacheRead,
                tokens.CacheWrite,
                tokens.Output,
                id,
            }
        );

    public static void Delete(SqliteConnection connection, long id) =>
        connection.Execute("DELETE FROM spend WHERE id = @id", new { id });

    public static void DeleteBefore(SqliteConnection connection, DateOnly day) =>
        connection.Execute("DELETE FROM spend WHERE day < @day", new { day = Format(day) });

    public static long SumMicros(SqliteConnection connection, DateOnly first, DateOnly last) =>
        connection.ExecuteScalar<long>(
            "SELECT coalesce(sum(micros), 0) FROM spend WHERE day BETWEEN @first AND @last",
            new { first = Format(first), last = Format(last) }
        );

    public static long SumTokens(SqliteConnection connection, DateOnly day, string provider) =>
        connection.ExecuteScalar<long>(
            "SELECT coalesce(sum(input + output), 0) FROM spend WHERE day = @day AND provider = @provider",
            new { day = Format(day), provider }
        );

    /// <summary>Returns the spending per day, conversation and model, newest first.</summary>
    public static List<SpendLine> ListLines(SqliteConnection connection, DateOnly first, DateOnly last, int limit) =>
        connection
            .Query<SpendLineRow>(
                """
                SELECT day, session, provider, model, count(*) AS calls, sum(micros) AS micros, sum(input) AS input,
                    sum(cache_read) AS cache_read, sum(cache_write) AS cache_write, sum(output) AS output
                FROM spend WHERE day BETWEEN @first AND @last
                GROUP BY day, session, provider, model ORDER BY day DESC, max(id) DESC LIMIT @limit
                """,
                new
                {
                    first = Format(first),
                    last = Format(last),
                    limit,
                }
            )
            .Select(ToLine)
            .ToList();

    private static string Format(DateOnly day) => day.ToString(DayFormat, CultureInfo.InvariantCulture);

    private static SpendLine ToLine(SpendLineRow row) =>
        new(
            DateOnly.ParseExact(row.Day, DayFormat, CultureInfo.InvariantCulture),
            row.Session,
            row.Provider,
            row.Model,
            row.Calls,
            row.Micros,
            row.Input,
            row.CacheRead,
            row.CacheWrite,
            row.Output
        );
}
