using System.Globalization;
using System.Text.Json;

namespace Jarvis.Server.Agent.Understanding;

internal sealed partial class Telling
{
    private static string Spent(JsonElement of)
    {
        var models = of.Rows("models")
            .Where(m => m.Number("usd") > 0)
            .Select(m => $"{m.Text("provider")} {Usd(m.Number("usd"))}")
            .ToList();
        return $"Models have cost {Usd(of.Number("todayUsd"))} today, of {Usd(of.Number("dailyCapUsd"))} that may be spent in a day{(models.Count > 1 ? $" ({Told.List(models)})" : "")}; "
            + $"this month {Usd(of.Number("thisMonthUsd"))} of {Usd(of.Number("monthlyCapUsd"))}."
            + (of.Number("leftUsd") is 0 ? " Nothing is left: until then only what costs nothing answers." : "");
    }

    // A cent is much for a question: what is less is told to its first digits.
    private static string Usd(double? usd) =>
        usd is { } known
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{(known is > 0 and < 0.01 ? known.ToString("0.####", CultureInfo.InvariantCulture) : known.ToString("0.00", CultureInfo.InvariantCulture))} USD"
            )
            : "an unknown sum";
}
