using System.Data.Common;
using System.Globalization;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Identifies the conversation, provider and model that a request is charged to.</summary>
internal sealed record SpendCharge(string Session, string Provider, string Model);

/// <summary>The maximum tokens that a request can use, and the daily token cap of its provider.</summary>
internal sealed record TokenReservation(long Input, long Output, long DailyCap);

/// <summary>Spending and caps in microdollars. Open reservations count as spent.</summary>
internal sealed record SpendState(long Today, long ThisMonth, long DailyCap, long MonthlyCap, FixedCaps Fixed)
{
    /// <summary>The version of the stored caps.</summary>
    public long CapsVersion { get; init; }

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
internal sealed class SpendLedger(
    AppDb db,
    Documents<SpendCaps> caps,
    IOptions<AgentOptions> options,
    FixedCaps fixedCaps,
    TimeProvider time
)
{
    private const string SettingsLocation = "set in Settings → Models";
    private const int MaxLines = 10_000;
    private static readonly TimeSpan Retention = TimeSpan.FromDays(400);

    /// <summary>The retention cutoff of the last cleanup. Only accessed inside a write transaction.</summary>
    private DateOnly? _oldestRetainedDay;

    private long DefaultDailyCap => ToMicros(options.Value.DailyUsd);

    private long DefaultMonthlyCap => ToMicros(options.Value.MonthlyUsd);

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
        try
        {
            return await db.WriteAsync(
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

                    var oldestDay = SpendTable.GetDay(time.GetUtcNow() - Retention);
                    if (oldestDay != _oldestRetainedDay)
                    {
                        SpendTable.DeleteBefore(connection, oldestDay);
                        _oldestRetainedDay = oldestDay;
                    }

                    return SpendTable.Insert(connection, time.GetUtcNow(), charge, maxCost, tokens);
                },
                cancellationToken
            );
        }
        catch (DbException e)
        {
            throw new ProviderException(
                charge.Provider,
                ProviderErrorKind.Budget,
                $"{charge.Provider} was skipped: its cost cannot be recorded ({e.Message})."
            );
        }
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
        db.WriteAsync(connection => SpendTable.Settle(connection, id, tokenCounts, micros), CancellationToken.None);

    /// <summary>Releases the reservation of a rejected request.</summary>
    public Task ReleaseAsync(long id) =>
        db.WriteAsync(connection => SpendTable.Delete(connection, id), CancellationToken.None);

    public Task<SpendState> GetStateAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(ReadState, cancellationToken);

    /// <summary>
    /// Saves a form that has loaded the given version. Null leaves a cap unchanged, and a cap from the configuration takes
    /// precedence.
    /// </summary>
    public Task<ApiError?> SetCapsAsync(
        decimal? dailyUsd,
        decimal? monthlyUsd,
        long? version,
        CancellationToken cancellationToken
    )
    {
        long? daily = dailyUsd is null ? null : ToMicros(dailyUsd.Value);
        long? monthly = monthlyUsd is null ? null : ToMicros(monthlyUsd.Value);
        return db.WriteAsync(
            connection =>
            {
                var merged = caps.Merge(connection, "", version, loaded => new SpendCaps(
                    EditCap(loaded.Daily, daily, DefaultDailyCap),
                    EditCap(loaded.Monthly, monthly, DefaultMonthlyCap)
                ));
                if (!merged.Failed)
                {
                    // A request without a version is not from a form, so a cap that equals the default is stored too.
                    var result = merged.Value.Value;
                    caps.Save(
                        connection,
                        version is null ? new SpendCaps(result.Daily ?? daily, result.Monthly ?? monthly) : result
                    );
                }

                return merged.Error;
            },
            cancellationToken
        );
    }

    /// <summary>Returns the spending per day, conversation and model, newest day first.</summary>
    public Task<IReadOnlyList<SpendLine>> GetLinesAsync(
        DateOnly from,
        DateOnly to,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<SpendLine>>(
            connection => SpendTable.ListLines(connection, from, to, MaxLines),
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

    /// <summary>A form sends back the default that it has shown, which must not conflict with another user's change.</summary>
    private static long? EditCap(long? loaded, long? requested, long defaultCap) =>
        requested is null || requested == (loaded ?? defaultCap) ? loaded : requested;

    private static long ToMicros(decimal usd) => (long)(usd * 1_000_000);

    private SpendState ReadState(SqliteConnection connection)
    {
        var today = SpendTable.GetDay(time.GetUtcNow());
        var firstOfMonth = new DateOnly(today.Year, today.Month, 1);
        var stored = caps.FindVersioned(connection);
        return new(
            SpendTable.SumMicros(connection, today, today),
            SpendTable.SumMicros(connection, firstOfMonth, firstOfMonth.AddMonths(1).AddDays(-1)),
            !fixedCaps.Daily && stored?.Value.Daily is { } daily ? daily : DefaultDailyCap,
            !fixedCaps.Monthly && stored?.Value.Monthly is { } monthly ? monthly : DefaultMonthlyCap,
            fixedCaps
        )
        {
            CapsVersion = stored?.Version ?? 0,
        };
    }

    private void CheckTokenCap(SqliteConnection connection, string provider, TokenReservation tokens)
    {
        var used = SpendTable.SumTokens(connection, SpendTable.GetDay(time.GetUtcNow()), provider);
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
}
