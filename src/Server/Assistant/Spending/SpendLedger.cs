using System.Globalization;
using Jarvis.Server.Assistant.Providers;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Assistant.Spending;

/// <summary>Identifies the conversation, provider and model that a request is charged to.</summary>
internal sealed record SpendCharge(string Session, string Provider, string Model);

/// <summary>The maximum tokens that a request can use, and the daily token cap of its provider.</summary>
internal sealed record TokenReservation(long Input, long Output, long DailyCap);

/// <summary>Spending and caps in microdollars. Open reservations count as spent.</summary>
internal sealed record SpendState(long Today, long ThisMonth, long DailyCap, long MonthlyCap, FixedCaps Fixed)
{
    public long Remaining => Math.Max(0, Math.Min(DailyCap - Today, MonthlyCap - ThisMonth));
}

/// <summary>Which caps are set in the configuration. The others are set in the web UI.</summary>
internal sealed record FixedCaps(bool Daily, bool Monthly);

/// <summary>The spending of one conversation with one model on one day (UTC).</summary>
public sealed record SpendLine(
    DateOnly Day,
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

/// <summary>
/// The ledger of model costs. A request's maximum cost is reserved before it is sent and settled afterwards. A
/// reservation left by a crash counts as spent, so the caps always hold.
/// </summary>
internal sealed class SpendLedger(AppDb db, IOptions<AgentOptions> options, FixedCaps fixedCaps, TimeProvider time)
{
    internal const string CreateTablesSql = """
        CREATE TABLE spend (
            id INTEGER PRIMARY KEY, at INTEGER NOT NULL, day TEXT NOT NULL, session TEXT NOT NULL, provider TEXT NOT NULL, model TEXT NOT NULL,
            micros INTEGER NOT NULL CHECK (micros >= 0), input INTEGER NOT NULL DEFAULT 0, cache_read INTEGER NOT NULL DEFAULT 0,
            cache_write INTEGER NOT NULL DEFAULT 0, output INTEGER NOT NULL DEFAULT 0, settled INTEGER NOT NULL DEFAULT 0);
        CREATE INDEX spend_day ON spend (day, micros);
        """;

    internal const string CreateCapsTableSql =
        "CREATE TABLE spend_caps (one INTEGER PRIMARY KEY CHECK (one = 1), daily INTEGER, monthly INTEGER)";

    private const string SettingsLocation = "set in Settings, Models";
    private const string DayFormat = "yyyy-MM-dd";
    private const string MonthFormat = "yyyy-MM";
    private static readonly TimeSpan Retention = TimeSpan.FromDays(400);

    /// <summary>The retention cutoff of the last cleanup. Only accessed inside a write transaction.</summary>
    private string? _oldestRetainedDay;

    /// <summary>Reserves the maximum cost of a request and returns the reservation id.</summary>
    /// <exception cref="ProviderException">The request could exceed a cap, or cannot be recorded.</exception>
    public Task<long> ReserveAsync(SpendCharge charge, long maxCost, CancellationToken cancellationToken) =>
        ReserveAsync(charge, maxCost, null, cancellationToken);

    /// <summary>Also reserves tokens, for a provider with a token cap.</summary>
    /// <exception cref="ProviderException">The call could exceed a cap, or cannot be recorded.</exception>
    public async Task<long> ReserveAsync(
        SpendCharge charge,
        long maxCost,
        TokenReservation? tokens,
        CancellationToken cancellationToken
    )
    {
        var id = 0L;
        try
        {
            await db.WriteAsync(
                connection =>
                {
                    var state = ReadState(connection);
                    if (maxCost > state.Remaining && maxCost > 0)
                    {
                        throw CreateCapError(charge.Provider, state);
                    }

                    if (tokens is not null)
                    {
                        CheckTokenCap(connection, charge.Provider, tokens);
                    }

                    if (FormatDay(time.GetUtcNow() - Retention) is var oldestDay && oldestDay != _oldestRetainedDay)
                    {
                        Execute(
                            connection,
                            "DELETE FROM spend WHERE day < $day",
                            ("$day", _oldestRetainedDay = oldestDay)
                        );
                    }

                    id = Insert(connection, charge, maxCost, tokens);
                },
                cancellationToken
            );
        }
        catch (SqliteException e)
        {
            throw new ProviderException(
                charge.Provider,
                ProviderErrorKind.Budget,
                $"{charge.Provider} was skipped: its cost cannot be recorded ({e.Message})."
            );
        }

        return id;
    }

    /// <summary>
    /// Runs a call whose price is known in advance. The price is charged unless the provider rejects the call, even if
    /// the caller cancels.
    /// </summary>
    /// <exception cref="ProviderException">The call would exceed a cap, or cannot be recorded.</exception>
    public async Task<T> RunWithFixedCostAsync<T>(
        SpendCharge charge,
        long micros,
        Func<Task<T>> call,
        CancellationToken cancellationToken
    )
    {
        var reservation = await ReserveAsync(charge, micros, cancellationToken);
        try
        {
            return await call();
        }
        catch (HttpRequestException)
        {
            // If the release fails, the reservation counts as spent.
            await ReleaseAsync(reservation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }
    }

    /// <summary>Replaces a reservation with the actual cost.</summary>
    public Task SettleAsync(long id, TokenCounts tokenCounts, long micros) =>
        db.WriteAsync(
            connection =>
                Execute(
                    connection,
                    "UPDATE spend SET micros = $micros, input = $input, cache_read = $read, cache_write = $write, "
                        + "output = $output, settled = 1 WHERE id = $id",
                    ("$id", id),
                    ("$micros", micros),
                    ("$input", tokenCounts.Input),
                    ("$read", tokenCounts.CacheRead),
                    ("$write", tokenCounts.CacheWrite),
                    ("$output", tokenCounts.Output)
                ),
            CancellationToken.None
        );

    /// <summary>Releases the reservation of a rejected request.</summary>
    public Task ReleaseAsync(long id) =>
        db.WriteAsync(
            connection => Execute(connection, "DELETE FROM spend WHERE id = $id", ("$id", id)),
            CancellationToken.None
        );

    public Task<SpendState> GetStateAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(ReadState, cancellationToken);

    /// <summary>
    /// Sets the caps. Null leaves a cap unchanged, and a cap from the configuration takes precedence.
    /// </summary>
    public Task SetCapsAsync(decimal? dailyUsd, decimal? monthlyUsd, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
                Execute(
                    connection,
                    "INSERT INTO spend_caps VALUES (1, $daily, $monthly) ON CONFLICT (one) DO UPDATE SET daily = "
                        + "coalesce($daily, daily), monthly = coalesce($monthly, monthly)",
                    ("$daily", dailyUsd is { } day ? ToMicros(day) : DBNull.Value),
                    ("$monthly", monthlyUsd is { } month ? ToMicros(month) : DBNull.Value)
                ),
            cancellationToken
        );

    /// <summary>Returns the spending per day, conversation and model, newest day first.</summary>
    public Task<IReadOnlyList<SpendLine>> GetLinesAsync(
        DateOnly from,
        DateOnly to,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<SpendLine>>(
            connection =>
            {
                using var command = connection.CreateCommand();
                command.CommandText = """
                    SELECT day, session, provider, model, count(*), sum(micros), sum(input), sum(cache_read), sum(cache_write), sum(output)
                    FROM spend WHERE day BETWEEN $from AND $to GROUP BY day, session, provider, model ORDER BY day DESC, max(id) DESC LIMIT 10000
                    """;
                command.Parameters.AddWithValue("$from", from.ToString(DayFormat, CultureInfo.InvariantCulture));
                command.Parameters.AddWithValue("$to", to.ToString(DayFormat, CultureInfo.InvariantCulture));
                using var reader = command.ExecuteReader();
                var lines = new List<SpendLine>();
                while (reader.Read())
                {
                    lines.Add(
                        new(
                            DateOnly.ParseExact(reader.GetString(0), DayFormat, CultureInfo.InvariantCulture),
                            reader.GetString(1),
                            reader.GetString(2),
                            reader.GetString(3),
                            reader.GetInt64(4),
                            reader.GetInt64(5),
                            reader.GetInt64(6),
                            reader.GetInt64(7),
                            reader.GetInt64(8),
                            reader.GetInt64(9)
                        )
                    );
                }

                return lines;
            },
            cancellationToken
        );

    /// <summary>Creates the error for a request that could exceed a cap.</summary>
    public static ProviderException CreateCapError(string provider, SpendState state) =>
        state.DailyCap - state.Today <= state.MonthlyCap - state.ThisMonth
            ? new(
                provider,
                ProviderErrorKind.Budget,
                $"{provider} was skipped: the request could exceed the daily spending cap. "
                    + $"{FormatUsd(state.Today)} of {FormatUsd(state.DailyCap)} is spent "
                    + $"({(state.Fixed.Daily ? "Agent:DailyUsd" : SettingsLocation)})."
            )
            : new(
                provider,
                ProviderErrorKind.Budget,
                $"{provider} was skipped: the request could exceed the monthly spending cap. "
                    + $"{FormatUsd(state.ThisMonth)} of {FormatUsd(state.MonthlyCap)} is spent "
                    + $"({(state.Fixed.Monthly ? "Agent:MonthlyUsd" : SettingsLocation)})."
            );

    private static string FormatUsd(long micros) =>
        string.Create(CultureInfo.InvariantCulture, $"{micros / 1_000_000m:0.00} USD");

    private static string FormatDay(DateTimeOffset at) =>
        at.UtcDateTime.ToString(DayFormat, CultureInfo.InvariantCulture);

    private static long ToMicros(decimal usd) => (long)(usd * 1_000_000);

    private SpendState ReadState(SqliteConnection connection)
    {
        var now = time.GetUtcNow();
        var month = now.UtcDateTime.ToString(MonthFormat, CultureInfo.InvariantCulture);
        using var command = connection.CreateCommand();
        command.CommandText = """
            SELECT coalesce(sum(micros) FILTER (WHERE day = $day), 0), coalesce(sum(micros), 0), (SELECT daily FROM spend_caps), (SELECT monthly FROM spend_caps)
            FROM spend WHERE day BETWEEN $first AND $last
            """;
        command.Parameters.AddWithValue("$day", FormatDay(now));
        command.Parameters.AddWithValue("$first", $"{month}-01");
        command.Parameters.AddWithValue("$last", $"{month}-31");
        using var reader = command.ExecuteReader();
        reader.Read();
        return new(
            reader.GetInt64(0),
            reader.GetInt64(1),
            fixedCaps.Daily || reader.IsDBNull(2) ? ToMicros(options.Value.DailyUsd) : reader.GetInt64(2),
            fixedCaps.Monthly || reader.IsDBNull(3) ? ToMicros(options.Value.MonthlyUsd) : reader.GetInt64(3),
            fixedCaps
        );
    }

    private void CheckTokenCap(SqliteConnection connection, string provider, TokenReservation tokens)
    {
        using var command = connection.CreateCommand();
        command.CommandText =
            "SELECT coalesce(sum(input + output), 0) FROM spend WHERE day = $day AND provider = $provider";
        command.Parameters.AddWithValue("$day", FormatDay(time.GetUtcNow()));
        command.Parameters.AddWithValue("$provider", provider);
        var used = (long)command.ExecuteScalar()!;
        var needed = tokens.Input + tokens.Output;
        if (used + needed > tokens.DailyCap)
        {
            throw new ProviderException(
                provider,
                ProviderErrorKind.Budget,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{provider} was skipped: {used:N0} of its {tokens.DailyCap:N0} daily tokens are used, and "
                        + $"the request could take {needed:N0}."
                )
            );
        }
    }

    private long Insert(SqliteConnection connection, SpendCharge charge, long micros, TokenReservation? tokens)
    {
        var now = time.GetUtcNow();
        using var command = connection.CreateCommand();
        command.CommandText =
            "INSERT INTO spend (at, day, session, provider, model, micros, input, output) VALUES ($at, "
            + "$day, $session, $provider, $model, $micros, $input, $output) RETURNING id";
        command.Parameters.AddWithValue("$at", now.ToUnixTimeMilliseconds());
        command.Parameters.AddWithValue("$day", FormatDay(now));
        command.Parameters.AddWithValue("$session", charge.Session);
        command.Parameters.AddWithValue("$provider", charge.Provider);
        command.Parameters.AddWithValue("$model", charge.Model);
        command.Parameters.AddWithValue("$micros", micros);
        command.Parameters.AddWithValue("$input", tokens?.Input ?? 0);
        command.Parameters.AddWithValue("$output", tokens?.Output ?? 0);
        return (long)command.ExecuteScalar()!;
    }

    private static void Execute(
        SqliteConnection connection,
        string sql,
        params ReadOnlySpan<(string Name, object Value)> values
    )
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        foreach (var (name, value) in values)
        {
            command.Parameters.AddWithValue(name, value);
        }

        command.ExecuteNonQuery();
    }
}
