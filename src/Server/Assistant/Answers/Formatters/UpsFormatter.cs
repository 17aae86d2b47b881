using System.Text.Json;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes the state, load and last power cut of each UPS.</summary>
internal static class UpsFormatter
{
    public static string Describe(JsonElement result, DateTimeOffset now) =>
        string.Join("\n\n", result.ReadRows().Select(ups => DescribeUps(ups, now)));

    private static string DescribeUps(JsonElement ups, DateTimeOffset now)
    {
        var status = ups.GetProperty("status");
        var about = status.ReadBoolean("wattsEstimated") is true ? "about " : "";
        var watts = status.ReadNumber("watts") is { } power ? $" ({about}{(int)power} W)" : "";
        string?[] sentences =
        [
            ups.ReadString("summary"),
            status.ReadString("error"),
            status.ReadNumber("loadPercent") is { } load ? $"The load is {(int)load}%{watts}." : null,
            DescribeLastPowerCut(ups.ReadRows("powerCuts"), now),
        ];
        return string.Join(' ', sentences.OfType<string>());
    }

    private static string DescribeLastPowerCut(IReadOnlyList<JsonElement> powerCuts, DateTimeOffset now)
    {
        if (powerCuts.Count == 0)
        {
            return "No power cut is recorded.";
        }

        var startedAt = powerCuts[0].ReadTimestamp("startedAt");
        var duration = powerCuts[0].ReadTimestamp("endedAt") - startedAt;
        return duration is { } lasted
            ? $"The last power cut began {Timestamps.FormatAgo(startedAt, now)} and lasted {Durations.Format(lasted)}."
            : $"The power cut began {Timestamps.FormatAgo(startedAt, now)}.";
    }
}
