using System.Globalization;
using System.Text.Json;

namespace Jarvis.Server.Assistant.Intents.Responses;

internal sealed partial class ResponseFormatter
{
    private string DescribePresence(JsonElement result)
    {
        var people = result.ReadRows();
        var (home, away) = (
            people.Where(p => p.ReadString("state") is "home" or "justArrived").ToList(),
            people.Where(p => p.ReadString("state") is "justLeft" or "away" or "extendedAway").ToList()
        );
        var text =
            home.Count == 0
                ? "Nobody is at home."
                : $"{DisplayFormat.List(home.Select(p => $"{p.ReadString("name")}{(p.ReadString("state") is "justArrived" ? " (just arrived)" : "")}"))} {(home.Count == 1 ? "is" : "are")} at home.";
        if (away.Count > 0)
        {
            text +=
                $" Away: {DisplayFormat.List(away.Select(p => $"{p.ReadString("name")}, {(p.ReadString("state") is "justLeft" ? "just left" : $"for {DisplayFormat.Duration(now - (p.ReadTimestamp("since") ?? now))}")}"))}.";
        }

        var unknown = people.Where(p => p.ReadString("state") is null).ToList();
        if (unknown.Count == people.Count)
        {
            text = "";
        }

        return unknown.Count == 0
            ? text
            : $"{text} Presence unknown: {string.Join(' ', unknown.Select(p => $"{p.ReadString("name")} ({p.ReadString("why")?.TrimEnd('.')})"))}.".Trim();
    }

    private string DescribePresenceHistory(JsonElement result) =>
        result.ReadRows() is not { Count: > 0 } rows
            ? "No arrivals or departures were recorded in that period."
            : string.Join(
                ' ',
                rows.Take(6)
                    .Select(r =>
                        $"{r.ReadString("person")} {(r.ReadBoolean("home") is true ? "came home" : "left")} {DisplayFormat.Ago(r.ReadTimestamp("at"), now)}."
                    )
            );

    private static string DescribeThermostats(JsonElement result)
    {
        var unit = result.ReadString("unit");
        return result.ReadRows() is not { Count: > 0 } rows
            ? "No thermostats are exposed to Jarvis."
            : string.Join(
                ' ',
                rows.Select(r =>
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{r.ReadString("name")}: {FormatTemperature(r.ReadNumber("current"))}, "
                            + $"{(r.ReadString("mode") is "off" ? "switched off" : $"set to {FormatTemperature(r.ReadNumber("target"))}")}{(r.ReadString("action") is "heating" ? ", heating" : "")}."
                    )
                )
            );

        string FormatTemperature(double? value) =>
            value is { } temperature
                ? string.Create(CultureInfo.InvariantCulture, $"{temperature:0.#} {unit}")
                : "unknown";
    }

    private string DescribeLocks(JsonElement result) =>
        result.ReadRows() is not { Count: > 0 } rows
            ? "No locks are exposed to Jarvis."
            : string.Join(
                ' ',
                rows.Select(r =>
                    $"{r.ReadString("name")} is "
                    + $"{(r.ReadString("state") is "unknown" ? "in an unknown state" : r.ReadString("state"))}{(r.ReadTimestamp("since") is { } since && since > DateTimeOffset.UnixEpoch ? $" (last changed {DisplayFormat.Duration(now - since)} ago)" : "")}."
                )
            );
}
