using System.Text.Json;
using Jarvis.Server.Assistant.Loop;

namespace Jarvis.Server.Assistant.Intents.Responses;

internal sealed partial class ResponseFormatter
{
    private string DescribeDetections(JsonElement result)
    {
        var (rows, arguments) = (result.ReadRows(), intent.Requests[0].Arguments);
        var isDoorQuery = intent.Requests[0].Tool is "whos_at_door";
        var minutes =
            int.TryParse(arguments["within_minutes"]?.ToString(), out var requestedMinutes) ? requestedMinutes
            : isDoorQuery ? 10
            : 60;
        var (location, period) = (
            arguments["camera"] is { } camera ? $" on the {FormatCameraName($"{camera}")} camera"
            : isDoorQuery ? " at the door"
            : "",
            $"in the last {DisplayFormat.Duration(TimeSpan.FromMinutes(minutes))}"
        );
        if (rows.Count == 0)
        {
            return intent.Requests[0].Tool is "get_unknown_visitors" ? "No unknown visitors were seen recently."
                : arguments["label"]?.ToString() is null or "person" && (isDoorQuery || arguments["label"] is not null)
                    ? $"Nobody was seen{location} {period}."
                : $"{(arguments["label"] is { } label ? $"No {label}" : "Nothing")} was seen{location} {period}.";
        }

        // Rows are ordered newest first, so the most recent visitor is listed first.
        var sightings = rows.GroupBy(r =>
                $"{DescribeDetectedObject(r)}{(arguments["camera"] is null ? $" on the {FormatCameraName(r.ReadString("camera") ?? "")} camera" : "")}"
            )
            .Select(g =>
                (
                    Who: g.Key,
                    Times: g.Count(),
                    When: g.First().ReadTimestamp("endedAt") is null
                        ? "now"
                        : DisplayFormat.Ago(g.First().ReadTimestamp("at"), now)
                )
            )
            .Select(g =>
                g.Times == 1
                    ? $"{g.Who} {g.When}"
                    : $"{g.Who} {(g.Times == 2 ? "twice" : $"{g.Times} times")}, most recently {g.When}"
            )
            .ToList();
        return $"{DisplayFormat.Capitalize(string.Join("; ", sightings.Take(6)))}.{(sightings.Count > 6 ? " Earlier detections are not listed." : "")}";
    }

    private string DescribeFaces(JsonElement result) =>
        result.ReadRows() is not { Count: > 0 } rows
            ? "The cameras have no known faces."
            : $"The cameras recognize "
                + $"{DisplayFormat.List(rows.Select(r => $"{r.ReadString("name")}{(r.ReadTimestamp("lastAt") is { } last ? $" (last seen {DisplayFormat.Ago(last, now)} on the {FormatCameraName(r.ReadString("lastCamera") ?? "")} camera)" : "")}"))}.";

    private static string DescribeEntities(List<ToolAnswer> answers) =>
        string.Join(
            ' ',
            answers
                .SelectMany(a => a.Result!.Value.ReadRows())
                .Select(r =>
                    r.ReadElement("attributes")?.ReadString("unit_of_measurement") is { } unit
                        ? $"{r.ReadString("name")}: {r.ReadString("state")} {unit}."
                        : $"{r.ReadString("name")} is "
                            + $"{(r.ReadString("state") is "unavailable" or "unknown" ? "in an unknown state" : r.ReadString("state"))}."
                )
        );

    private static string DescribeCameraSnapshots(List<ToolAnswer> answers) =>
        $"Here is the current view from the "
        + $"{DisplayFormat.List(answers.Select(a => a.Result!.Value.ReadString("title") ?? ""))} "
        + $"camera{(answers.Count > 1 ? "s" : "")}.";

    private static string DescribeLiveFeed(JsonElement result) =>
        result.ReadBoolean("shown") is true
            ? $"Here is the live feed from the {result.ReadString("title")} camera."
            : $"Closed the live feed from the {result.ReadString("title")} camera.";

    private static string DescribeDetectedObject(JsonElement row) =>
        row.ReadString("name")
        ?? (row.ReadString("label") is "person" or null ? "an unknown person" : $"a {row.ReadString("label")}");

    private static string FormatCameraName(string camera) => camera.Replace('_', ' ');
}
