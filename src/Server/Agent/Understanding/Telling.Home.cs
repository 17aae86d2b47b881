using System.Globalization;
using System.Text.Json;

namespace Jarvis.Server.Agent.Understanding;

internal sealed partial class Telling
{
    private string People(JsonElement of)
    {
        var people = of.Rows();
        var (home, away) = (
            people.Where(p => p.Text("state") is "home" or "justArrived").ToList(),
            people.Where(p => p.Text("state") is "justLeft" or "away" or "extendedAway").ToList()
        );
        var text =
            home.Count == 0
                ? "Nobody is at home."
                : $"{Told.List(home.Select(p => $"{p.Text("name")}{(p.Text("state") is "justArrived" ? " (just arrived)" : "")}"))} {(home.Count == 1 ? "is" : "are")} at home.";
        if (away.Count > 0)
        {
            text +=
                $" Away: {Told.List(away.Select(p => $"{p.Text("name")}, {(p.Text("state") is "justLeft" ? "just left" : $"for {Told.For(now - (p.Time("since") ?? now))}")}"))}.";
        }

        var unknown = people.Where(p => p.Text("state") is null).ToList();
        if (unknown.Count == people.Count)
        {
            text = "";
        }

        return unknown.Count == 0
            ? text
            : $"{text} Not known: {string.Join(' ', unknown.Select(p => $"{p.Text("name")} ({p.Text("why")?.TrimEnd('.')})"))}.".Trim();
    }

    private string CameAndWent(JsonElement of) =>
        of.Rows() is not { Count: > 0 } rows
            ? "Nobody came or went in that time, as far as it was noted."
            : string.Join(
                ' ',
                rows.Take(6)
                    .Select(r =>
                        $"{r.Text("person")} {(r.Flag("home") is true ? "came home" : "left")} {Told.Ago(r.Time("at"), now)}."
                    )
            );

    private static string Thermostats(JsonElement of)
    {
        var unit = of.Text("unit");
        return of.Rows() is not { Count: > 0 } rows
            ? "There is no thermostat that I may look at."
            : string.Join(
                ' ',
                rows.Select(r =>
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{r.Text("name")}: {Degrees(r.Number("current"))}, {(r.Text("mode") is "off" ? "switched off" : $"set to {Degrees(r.Number("target"))}")}{(r.Text("action") is "heating" ? ", heating" : "")}."
                    )
                )
            );

        string Degrees(double? value) =>
            value is { } known ? string.Create(CultureInfo.InvariantCulture, $"{known:0.#} {unit}") : "unknown";
    }

    private string Locks(JsonElement of) =>
        of.Rows() is not { Count: > 0 } rows
            ? "There is no lock that I may look at."
            : string.Join(
                ' ',
                rows.Select(r =>
                    $"{r.Text("name")} is {(r.Text("state") is "unknown" ? "in a state that nobody knows" : r.Text("state"))}{(r.Time("since") is { } since && since > DateTimeOffset.UnixEpoch ? $", since {Told.For(now - since)}" : "")}."
                )
            );
}
