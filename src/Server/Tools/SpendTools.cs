using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety;
using Jarvis.Server.Agent;

namespace Jarvis.Server.Tools;

/// <summary>What the assistant itself costs.</summary>
internal sealed class SpendTools(Spend spend, TimeProvider clock)
{
    private const decimal Micros = 1_000_000;

    [
        Tool(Tier.Green, Outside = false),
        Description(
            "What language models cost, in US dollars: today, this month, what is left of the caps, and per model over the last days."
        )
    ]
    public async Task<SpendReport> GetSpendAsync(
        [Range(1, 31)] int days = 1,
        CancellationToken cancellationToken = default
    )
    {
        var today = DateOnly.FromDateTime(clock.GetUtcNow().UtcDateTime);
        var state = await spend.NowAsync(cancellationToken);
        var lines = await spend.LinesAsync(today.AddDays(1 - days), today, cancellationToken);
        return new(
            state.Today / Micros,
            state.ThisMonth / Micros,
            state.DailyCap / Micros,
            state.MonthlyCap / Micros,
            state.Left / Micros,
            days,
            [
                .. from line in lines
                group line by (line.Provider, line.Model) into of
                orderby of.Sum(l => l.Micros) descending, of.Sum(l => l.Calls) descending
                select new ModelSpend(
                    of.Key.Provider,
                    of.Key.Model,
                    of.Sum(l => l.Calls),
                    of.Sum(l => l.Micros) / Micros,
                    of.Sum(l => l.Input),
                    of.Sum(l => l.Output)
                ),
            ]
        );
    }
}

/// <summary>US dollars spent, and what may be; days and months are those of UTC, and calls under way count with the most they may cost.</summary>
public sealed record SpendReport(
    decimal TodayUsd,
    decimal ThisMonthUsd,
    decimal DailyCapUsd,
    decimal MonthlyCapUsd,
    decimal LeftUsd,
    int Days,
    IReadOnlyList<ModelSpend> Models
);

public sealed record ModelSpend(
    string Provider,
    string Model,
    long Calls,
    decimal Usd,
    long InputTokens,
    long OutputTokens
);
