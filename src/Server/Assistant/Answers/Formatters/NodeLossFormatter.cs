using System.Text.Json;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes what happens if a node fails.</summary>
internal static class NodeLossFormatter
{
    public static string Describe(JsonElement prediction)
    {
        var node = prediction.ReadString("node");
        var votes =
            $"{prediction.ReadString("remainingVotes")} of {prediction.ReadString("requiredVotes")} required votes";
        var guests = prediction.ReadRows("guests").ToLookup(g => g.ReadString("outcome"));
        var resets = prediction.ReadRows("resetNodes").Select(n => n.ToString()).ToList();
        List<string?> sentences =
        [
            $"If {node} fails, the cluster {(prediction.ReadBoolean("quorate") is true ? "keeps" : "loses")} quorum ({votes}).",
            resets.Count > 0
                ? $"The HA watchdog resets {DisplayFormat.List(resets)}, which stops their guests too."
                : null,
            guests["restarts"].Any()
                ? $"HA restarts {DisplayFormat.List(guests["restarts"].Select(DescribeRestart))}."
                : null,
            .. DescribeByReason("Down", guests["down"]),
            .. DescribeByReason("May not start", guests["unknown"]),
            guests.All(group => group.Key is "stopped") ? $"No guest runs on {node}." : null,
            .. prediction.ReadRows("warnings").Select(w => w.ToString()),
        ];
        return string.Join(' ', sentences.OfType<string>());
    }

    private static string DescribeRestart(JsonElement guest) =>
        $"{guest.ReadString("name")} on {guest.ReadString("target")}"
        + (guest.ReadString("reason") is { } caveat ? $" ({caveat})" : "");

    private static IEnumerable<string> DescribeByReason(string label, IEnumerable<JsonElement> guests) =>
        guests
            .GroupBy(g => g.ReadString("reason"), g => g.ReadString("name") ?? "")
            .Select(group => $"{label}: {DisplayFormat.List(group)} ({group.Key}).");
}
