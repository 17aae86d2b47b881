using System.Data.Common;
using System.Globalization;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.LanguageModels;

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
    private const string SettingsLocation = "set in Settings → Models";
    private const int MaxLines = 10_000;
    private const string DayFormat = "yyyy-MM-dd";
    private const string MonthFormat = "yyyy-MM";
    private static readonly TimeSpan Retention = TimeSpan.FromDays(400);

    // These queries run before the first token of every answer.
    private static readonly Func<AppDbContext, SpendCapsEntity?> CapsQuery = EF.CompileQuery(
        (AppDbContext context) => context.Set<SpendCapsEntity>().SingleOrDefault()
    );
    private static readonly Func<AppDbContext, string, string, long> TotalQuery = EF.CompileQuery(
        (AppDbContext context, string firstDay, string lastDay) =>
            context
                .Set<SpendEntity>()
                .Where(e => e.Day.CompareTo(firstDay) >= 0 && e.Day.CompareTo(lastDay) <= 0)
                .Sum(e => e.Micros)
    );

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
        try
        {
            return await db.WriteAsync(
                context =>
                {
                    var state = ReadState(context);
                    if (maxCost > state.Remaining && maxCost > 0)
                    {
                        throw CreateCapError(charge.Provider, state);
                    }

                    if (tokens is not null)
                    {
                        CheckTokenCap(context, charge.Provider, tokens);
                    }

                    var oldestDay = FormatDay(time.GetUtcNow() - Retention);
                    if (oldestDay != _oldestRetainedDay)
                    {
                        context.Set<SpendEntity>().Where(e => e.Day.CompareTo(oldestDay) < 0).ExecuteDelete();
                        _oldestRetainedDay = oldestDay;
                    }

                    return Insert(context, charge, maxCost, tokens);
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
        db.WriteAsync(
            context =>
                context
                    .Set<SpendEntity>()
                    .Where(e => e.Id == id)
                    .ExecuteUpdate(s =>
                        s.SetProperty(e => e.Micros, micros)
                            .SetProperty(e => e.Input, tokenCounts.Input)
                            .SetProperty(e => e.CacheRead, tokenCounts.CacheRead)
                            .SetProperty(e => e.CacheWrite, tokenCounts.CacheWrite)
                            .SetProperty(e => e.Output, tokenCounts.Output)
                            .SetProperty(e => e.Settled, true)
                    ),
            CancellationToken.None
        );

    /// <summary>Releases the reservation of a rejected request.</summary>
    public Task ReleaseAsync(long id) =>
        db.WriteAsync(
            context => context.Set<SpendEntity>().Where(e => e.Id == id).ExecuteDelete(),
            CancellationToken.None
        );

    public Task<SpendState> GetStateAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(ReadState, cancellationToken);

    /// <summary>
    /// Sets the caps. Null leaves a cap unchanged, and a cap from the configuration takes precedence.
    /// </summary>
    public Task SetCapsAsync(decimal? dailyUsd, decimal? monthlyUsd, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var caps = CapsQuery(context) ?? new();
                caps.Daily = dailyUsd is { } daily ? ToMicros(daily) : caps.Daily;
                caps.Monthly = monthlyUsd is { } monthly ? ToMicros(monthly) : caps.Monthly;
                context.Upsert(caps);
            },
            cancellationToken
        );

    /// <summary>Returns the spending per day, conversation and model, newest day first.</summary>
    public Task<IReadOnlyList<SpendLine>> GetLinesAsync(
        DateOnly from,
        DateOnly to,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<SpendLine>>(
            context =>
            {
                var first = from.ToString(DayFormat, CultureInfo.InvariantCulture);
                var last = to.ToString(DayFormat, CultureInfo.InvariantCulture);
                return context
                    .Set<SpendEntity>()
                    .Where(e => e.Day.CompareTo(first) >= 0 && e.Day.CompareTo(last) <= 0)
                    .GroupBy(e => new
                    {
                        e.Day,
                        e.Session,
                        e.Provider,
                        e.Model,
                    })
                    .OrderByDescending(rows => rows.Key.Day)
                    .ThenByDescending(rows => rows.Max(e => e.Id))
                    .Select(rows => new SpendLine(
                        ParseDay(rows.Key.Day),
                        rows.Key.Session,
                        rows.Key.Provider,
                        rows.Key.Model,
                        rows.LongCount(),
                        rows.Sum(e => e.Micros),
                        rows.Sum(e => e.Input),
                        rows.Sum(e => e.CacheRead),
                        rows.Sum(e => e.CacheWrite),
                        rows.Sum(e => e.Output)
                    ))
                    .Take(MaxLines)
                    .ToList();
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

    private static DateOnly ParseDay(string day) => DateOnly.ParseExact(day, DayFormat, CultureInfo.InvariantCulture);

    private static long ToMicros(decimal usd) => (long)(usd * 1_000_000);

    private SpendState ReadState(AppDbContext context)
    {
        var now = time.GetUtcNow();
        var today = FormatDay(now);
        var month = now.UtcDateTime.ToString(MonthFormat, CultureInfo.InvariantCulture);
        var caps = CapsQuery(context);
        return new(
            TotalQuery(context, today, today),
            TotalQuery(context, $"{month}-01", $"{month}-31"),
            !fixedCaps.Daily && caps?.Daily is { } daily ? daily : ToMicros(options.Value.DailyUsd),
            !fixedCaps.Monthly && caps?.Monthly is { } monthly ? monthly : ToMicros(options.Value.MonthlyUsd),
            fixedCaps
        );
    }

    private void CheckTokenCap(AppDbContext context, string provider, TokenReservation tokens)
    {
        var today = FormatDay(time.GetUtcNow());
        var used = context
            .Set<SpendEntity>()
            .Where(e => e.Day == today && e.Provider == provider)
            .Sum(e => e.Input + e.Output);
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

    private long Insert(AppDbContext context, SpendCharge charge, long micros, TokenReservation? tokens)
    {
        var now = time.GetUtcNow();
        var row = new SpendEntity
        {
            At = now,
            Day = FormatDay(now),
            Session = charge.Session,
            Provider = charge.Provider,
            Model = charge.Model,
            Micros = micros,
            Input = tokens?.Input ?? 0,
            Output = tokens?.Output ?? 0,
        };
        context.Insert(row);
        return row.Id;
    }
}
