using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes presence and smart home devices.</summary>
internal sealed class HomeFormatter(DateTimeOffset now)
{
    public string DescribePresence(JsonElement result)
    {
        var people = result.ReadRows();
        var home = people.Where(p => p.ReadString("state") is "home" or "justArrived").ToList();
        var away = people.Where(p => p.ReadString("state") is "justLeft" or "away" or "extendedAway").ToList();
        var verb = home.Count == 1 ? "is" : "are";
        var text =
            home.Count == 0 ? "Nobody is at home." : $"{DisplayFormat.List(home.Select(FormatAtHome))} {verb} at home.";
        if (away.Count > 0)
        {
            text += $" Away: {DisplayFormat.List(away.Select(FormatAway))}.";
        }

        var unknown = people.Where(p => p.ReadString("state") is null).ToList();
        if (unknown.Count == people.Count)
        {
            text = "";
        }

        return unknown.Count == 0
            ? text
            : $"{text} Presence unknown: {string.Join(' ', unknown.Select(p => $"{p.ReadString("name")} ({p.ReadString("reason")?.TrimEnd('.')})"))}.".Trim();
    }

    public string DescribePresenceHistory(JsonElement result) =>
        result.ReadRows() is not { Count: > 0 } rows
            ? "No arrivals or departures were recorded in that period."
            : string.Join(
                ' ',
                rows.Take(6)
                    .Select(r =>
                        $"{r.ReadString("person")} {(r.ReadBoolean("home") is true ? "came home" : "left")} {Timestamps.FormatAgo(r.ReadTimestamp("at"), now)}."
                    )
            );

    public static string DescribeThermostats(JsonElement result)
    {
        var unit = result.ReadString("unit");
        return result.ReadRows() is { Count: > 0 } rows
            ? string.Join(' ', rows.Select(FormatThermostat))
            : "No thermostats are exposed to Jarvis.";

        string FormatThermostat(JsonElement row)
        {
            var setting = row.ReadString("mode") is "off"
                ? "switched off"
                : $"set to {FormatTemperature(row.ReadNumber("target"))}";
            var heating = row.ReadString("action") is "heating" ? ", heating" : "";
            return $"{row.ReadString("name")}: {FormatTemperature(row.ReadNumber("current"))}, {setting}{heating}.";
        }

        string FormatTemperature(double? value) =>
            value is { } temperature
                ? string.Create(CultureInfo.InvariantCulture, $"{temperature:0.#} {unit}")
                : "unknown";
    }

    public string DescribeLocks(JsonElement result)
    {
        return result.ReadRows() is { Count: > 0 } rows
            ? string.Join(' ', rows.Select(FormatLock))
            : "No locks are exposed to Jarvis.";

        string FormatLock(JsonElement row)
        {
            var state = row.ReadString("state") is "unknown" ? "in an unknown state" : row.ReadString("state");
            var changed =
                row.ReadTimestamp("since") is { } since && since > DateTimeOffset.UnixEpoch
                    ? $" (last changed {Timestamps.FormatAgo(since, now)})"
                    : "";
            return $"{row.ReadString("name")} is {state}{changed}.";
        }
    }

    public static string DescribeEntities(List<ToolAnswer> answers)
    {
        return string.Join(' ', answers.SelectMany(a => a.Result!.Value.ReadRows()).Select(FormatEntity));

        static string FormatEntity(JsonElement row)
        {
            var name = row.ReadString("name");
            var state = row.ReadString("state");
            if (row.ReadElement("attributes")?.ReadString("unit_of_measurement") is { } unit)
            {
                return $"{name}: {state} {unit}.";
            }

            return state is "unavailable" or "unknown" ? $"{name} is in an unknown state." : $"{name} is {state}.";
        }
    }

    private static string FormatAtHome(JsonElement person) =>
        person.ReadString("name") + (person.ReadString("state") is "justArrived" ? " (just arrived)" : "");

    private string FormatAway(JsonElement person) =>
        person.ReadString("state") is "justLeft"
            ? $"{person.ReadString("name")}, just left"
            : $"{person.ReadString("name")}, for {Durations.Format(now - (person.ReadTimestamp("since") ?? now))}";
}
