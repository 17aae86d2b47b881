using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Model spending. Amounts are in millionths of a US dollar, and days are UTC.</summary>
/// <param name="Today">Spent today, including reservations for requests in progress.</param>
/// <param name="ThisMonth">Spent this month, including reservations.</param>
/// <param name="DailyCap">The daily spending cap.</param>
/// <param name="MonthlyCap">The monthly spending cap.</param>
/// <param name="Left">The remaining budget under both caps.</param>
/// <param name="Priced">Whether a paid model is configured.</param>
/// <param name="Lines">Spending per day, conversation and model, newest day first.</param>
public sealed record SpendView(
    long Today,
    long ThisMonth,
    long DailyCap,
    long MonthlyCap,
    long Left,
    bool Priced,
    IReadOnlyList<SpendLine> Lines
);

internal static class SpendApi
{
    private const int DefaultDays = 30;
    private const int MaxDays = 400;

    public static void MapSpend(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/spend", ReadAsync)
            .WithTags("Assistant")
            .RequireAuthorization("operator")
            .ProducesProblem(400)
            .WithSummary("Returns model spending and the remaining budget. Covers the last 30 days by default.");

    private static async Task<Results<Ok<SpendView>, ProblemHttpResult>> ReadAsync(
        SpendLedger ledger,
        ProviderList providers,
        TimeProvider time,
        DateOnly? from,
        DateOnly? to,
        CancellationToken cancellationToken
    )
    {
        var last = to ?? DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime);
        var first = from ?? (last.DayNumber > DefaultDays ? last.AddDays(1 - DefaultDays) : DateOnly.MinValue);
        if (first > last || last.DayNumber - first.DayNumber > MaxDays)
        {
            var message =
                $"from must not be after to, and they must be at most {MaxDays} days apart. Example: "
                + "from=2026-11-01&to=2026-11-30.";
            return ApiError.BadRequest("SPEND_RANGE", message).ToProblem();
        }

        var state = await ledger.GetStateAsync(cancellationToken);
        return TypedResults.Ok(
            new SpendView(
                state.Today,
                state.ThisMonth,
                state.DailyCap,
                state.MonthlyCap,
                state.Remaining,
                (await providers.GetAllAsync(cancellationToken)).Any(p => !p.Card.Price.IsFree),
                await ledger.GetLinesAsync(first, last, cancellationToken)
            )
        );
    }
}
