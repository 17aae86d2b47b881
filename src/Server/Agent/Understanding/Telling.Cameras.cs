using System.Text.Json;

namespace Jarvis.Server.Agent.Understanding;

internal sealed partial class Telling
{
    private string Seen(JsonElement of)
    {
        var (rows, wanted) = (of.Rows(), asked.All[0].Arguments);
        var door = asked.All[0].Tool is "whos_at_door";
        var minutes =
            int.TryParse(wanted["within_minutes"]?.ToString(), out var given) ? given
            : door ? 10
            : 60;
        var (where, span) = (
            wanted["camera"] is { } camera ? $" at the camera {Place($"{camera}")}"
            : door ? " at the door"
            : "",
            $"in the last {Told.For(TimeSpan.FromMinutes(minutes))}"
        );
        if (rows.Count == 0)
        {
            return asked.All[0].Tool is "get_unknown_visitors" ? "Nobody unknown was seen lately."
                : wanted["label"]?.ToString() is null or "person" && (door || wanted["label"] is not null)
                    ? $"Nobody was seen{where} {span}."
                : $"Nothing{(wanted["label"] is { } label ? $" like a {label}" : "")} was seen{where} {span}.";
        }

        // The newest come first, and so does whoever came last.
        var told = rows.GroupBy(r =>
                $"{Who(r)}{(wanted["camera"] is null ? $" at the camera {Place(r.Text("camera") ?? "")}" : "")}"
            )
            .Select(g =>
                (
                    Who: g.Key,
                    Times: g.Count(),
                    When: g.First().Time("endedAt") is null ? "now" : Told.Ago(g.First().Time("at"), now)
                )
            )
            .Select(g =>
                g.Times == 1
                    ? $"{g.Who} {g.When}"
                    : $"{g.Who} {(g.Times == 2 ? "twice" : $"{g.Times} times")}, last {g.When}"
            )
            .ToList();
        return $"{Told.Capital(string.Join("; ", told.Take(6)))}.{(told.Count > 6 ? " And others before." : "")}";
    }

    private string Faces(JsonElement of) =>
        of.Rows() is not { Count: > 0 } rows
            ? "The cameras know nobody by their face."
            : $"The cameras know {Told.List(rows.Select(r => $"{r.Text("name")}{(r.Time("lastAt") is { } last ? $" (last seen {Told.Ago(last, now)} at the camera {Place(r.Text("lastCamera") ?? "")})" : "")}"))}.";

    private static string Things(List<ToolAnswer> answers) =>
        string.Join(
            ' ',
            answers
                .SelectMany(a => a.Result!.Value.Rows())
                .Select(r =>
                    r.Part("attributes")?.Text("unit_of_measurement") is { } unit
                        ? $"{r.Text("name")}: {r.Text("state")} {unit}."
                        : $"{r.Text("name")} is {(r.Text("state") is "unavailable" or "unknown" ? "in a state that nobody knows" : r.Text("state"))}."
                )
        );

    private static string Pictures(List<ToolAnswer> answers) =>
        $"This is what the camera{(answers.Count > 1 ? "s" : "")} {Told.List(answers.Select(a => a.Result!.Value.Text("title") ?? ""))} see{(answers.Count > 1 ? "" : "s")} now.";

    private static string Live(JsonElement of) =>
        of.Flag("shown") is true
            ? $"Here is the camera {of.Text("title")}, live."
            : $"The live picture of the camera {of.Text("title")} is closed.";

    private static string Who(JsonElement row) =>
        row.Text("name") ?? (row.Text("label") is "person" or null ? "somebody unknown" : $"a {row.Text("label")}");

    private static string Place(string camera) => camera.Replace('_', ' ');
}
