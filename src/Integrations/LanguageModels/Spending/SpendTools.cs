using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>The tool that reports what the assistant's model calls cost.</summary>
internal sealed class SpendTools(SpendLedger spendLedger, TimeProvider clock)
{
    private const decimal MicrosPerDollar = 1_000_000;

    [
        Tool(Tier.Green, Outside = false, MinRole = Role.Operator),
        Description(
            "Language model costs in US dollars: today, this month, the remaining budget, and per model "
                + "over recent days."
        )
    ]
    [Examples(
        "how much have I spent on AI",
        "what did the language model cost this month",
        "LLM token usage today",
        "how much of the model budget is left",
        "what is my Claude API bill",
        "how much are you costing me",
        "how much have you spent today",
        "what did you cost this month",
        "what do the models cost",
        "is there any budget left"
    )]
    [Title("Model costs")]
    [Headline("Models have cost {todayUsd} today, and {thisMonthUsd} this month.")]
    [ShowWarning(".", "{?!leftUsd}The budget is used up, so only free models answer until the limit resets.")]
    [ShowFacts("Daily limit: dailyCapUsd | Monthly limit: monthlyCapUsd")]
    [ShowTable("models", "model | provider | calls | Cost: usd")]
    public async Task<SpendReport> GetSpendAsync(
        [Range(1, 31)] int days = 1,
        CancellationToken cancellationToken = default
    )
    {
        var today = DateOnly.FromDateTime(clock.GetUtcNow().UtcDateTime);
        var state = await spendLedger.GetStateAsync(cancellationToken);
        var lines = await spendLedger.GetLinesAsync(today.AddDays(1 - days), today, cancellationToken);
        return new(
            state.Today / MicrosPerDollar,
            state.ThisMonth / MicrosPerDollar,
            state.DailyCap / MicrosPerDollar,
            state.MonthlyCap / MicrosPerDollar,
            state.Remaining / MicrosPerDollar,
            days,
            [
                .. from line in lines
                group line by (line.Provider, line.Model) into model
                orderby model.Sum(l => l.Micros) descending, model.Sum(l => l.Calls) descending
                select new ModelSpend(
                    model.Key.Provider,
                    model.Key.Model,
                    model.Sum(l => l.Calls),
                    model.Sum(l => l.Micros) / MicrosPerDollar,
                    model.Sum(l => l.Input),
                    model.Sum(l => l.Output)
                ),
            ]
        );
    }
}

/// <summary>
/// Spending and caps in US dollars. Days and months are in UTC. Calls in progress count at their maximum possible cost.
/// </summary>
public sealed record SpendReport(
    [Unit(UnitKind.Dollars)] decimal TodayUsd,
    [Unit(UnitKind.Dollars)] decimal ThisMonthUsd,
    [Unit(UnitKind.Dollars)] decimal DailyCapUsd,
    [Unit(UnitKind.Dollars)] decimal MonthlyCapUsd,
    [Unit(UnitKind.Dollars)] decimal LeftUsd,
    [Unit(UnitKind.Count)] int Days,
    IReadOnlyList<ModelSpend> Models
);

public sealed record ModelSpend(
    string Provider,
    string Model,
    [Unit(UnitKind.Count)] long Calls,
    [Unit(UnitKind.Dollars)] decimal Usd,
    [Unit(UnitKind.Count)] long InputTokens,
    [Unit(UnitKind.Count)] long OutputTokens
);
