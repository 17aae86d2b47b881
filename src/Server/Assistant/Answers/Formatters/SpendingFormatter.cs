using System.Globalization;
using System.Text.Json;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes the cost of language models.</summary>
internal static class SpendingFormatter
{
    public static string DescribeSpending(JsonElement result)
    {
        var models = result
            .ReadRows("models")
            .Where(m => m.ReadNumber("usd") > 0)
            .Select(m => $"{m.ReadString("provider")} {FormatUsd(m.ReadNumber("usd"))}")
            .ToList();
        return $"Models have cost {FormatUsd(result.ReadNumber("todayUsd"))} "
            + $"today{(models.Count > 1 ? $" ({DisplayFormat.List(models)})" : "")}, with a daily limit of "
            + $"{FormatUsd(result.ReadNumber("dailyCapUsd"))}, "
            + $"and {FormatUsd(result.ReadNumber("thisMonthUsd"))} this month, with a monthly limit of "
            + $"{FormatUsd(result.ReadNumber("monthlyCapUsd"))}."
            + (
                result.ReadNumber("leftUsd") is 0
                    ? " The budget is used up, so only free models answer until the limit resets."
                    : ""
            );
    }

    // A question often costs less than a cent, so such amounts get up to four decimal places.
    private static string FormatUsd(double? usd) =>
        usd switch
        {
            null => "an unknown amount",
            > 0 and < 0.01 => string.Create(CultureInfo.InvariantCulture, $"{usd:0.####} USD"),
            _ => string.Create(CultureInfo.InvariantCulture, $"{usd:0.00} USD"),
        };
}
