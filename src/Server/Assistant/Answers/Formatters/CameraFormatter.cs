using System.Text.Json;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes camera detections, known faces and views.</summary>
internal sealed class CameraFormatter(Intent.ToolCalls intent, DateTimeOffset now)
{
    public string DescribeDetections(JsonElement result)
    {
        var rows = result.ReadRows();
        if (rows.Count == 0)
        {
            return DescribeNoDetections(intent.Requests[0]);
        }

        // Rows are ordered newest first, so the most recent visitor is listed first.
        var namesCamera = intent.Requests[0].Arguments["camera"] is not null;
        var sightings = rows.GroupBy(GetSubject).Select(DescribeSighting).ToList();
        var more = sightings.Count > 6 ? " Earlier detections are not listed." : "";
        return $"{DisplayFormat.Capitalize(string.Join("; ", sightings.Take(6)))}.{more}";

        string GetSubject(JsonElement row) =>
            DescribeDetectedObject(row) + (namesCamera ? "" : FormatLocation(row.ReadString("camera") ?? ""));
    }

    public string DescribeFaces(JsonElement result)
    {
        return result.ReadRows() is { Count: > 0 } rows
            ? $"The cameras recognize {DisplayFormat.List(rows.Select(FormatFace))}."
            : "The cameras have no known faces.";

        string FormatFace(JsonElement row)
        {
            var name = row.ReadString("name") ?? "";
            var location = FormatLocation(row.ReadString("lastCamera") ?? "");
            return row.ReadTimestamp("lastAt") is { } last
                ? $"{name} (last seen {Timestamps.FormatAgo(last, now)}{location})"
                : name;
        }
    }

    public static string DescribeCameraSnapshots(List<ToolAnswer> answers) =>
        $"Here is the current view from the "
        + $"{DisplayFormat.List(answers.Select(a => a.Result!.Value.ReadString("title") ?? ""))} "
        + $"camera{(answers.Count > 1 ? "s" : "")}.";

    public static string DescribeLiveFeed(JsonElement result) =>
        result.ReadBoolean("shown") is true
            ? $"Here is the live feed from the {result.ReadString("title")} camera."
            : $"Closed the live feed from the {result.ReadString("title")} camera.";

    private string DescribeSighting(IGrouping<string, JsonElement> detections)
    {
        var newest = detections.First();
        var time = newest.ReadTimestamp("endedAt") is null
            ? "now"
            : Timestamps.FormatAgo(newest.ReadTimestamp("at"), now);
        return detections.Count() switch
        {
            1 => $"{detections.Key} {time}",
            2 => $"{detections.Key} twice, most recently {time}",
            var count => $"{detections.Key} {count} times, most recently {time}",
        };
    }

    private static string DescribeNoDetections(ToolCallRequest call)
    {
        if (call.Tool is "get_unknown_visitors")
        {
            return "No unknown visitors were seen recently.";
        }

        var isDoorQuery = call.Tool is "whos_at_door";
        if (!int.TryParse(call.Arguments["within_minutes"]?.ToString(), out var minutes))
        {
            minutes = isDoorQuery ? 10 : 60;
        }

        var location = call.Arguments["camera"] switch
        {
            { } camera => FormatLocation($"{camera}"),
            null => isDoorQuery ? " at the door" : "",
        };
        var subject = call.Arguments["label"]?.ToString() switch
        {
            "person" => "Nobody",
            null => isDoorQuery ? "Nobody" : "Nothing",
            var label => $"No {label}",
        };
        return $"{subject} was seen{location} in the last {Durations.Format(TimeSpan.FromMinutes(minutes))}.";
    }

    private static string DescribeDetectedObject(JsonElement row) =>
        row.ReadString("name")
        ?? (row.ReadString("label") is "person" or null ? "an unknown person" : $"a {row.ReadString("label")}");

    private static string FormatLocation(string camera) => $" on the {camera.Replace('_', ' ')} camera";
}
