using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Server.Assistant.Intents.Responses;

namespace Jarvis.Server.Assistant.Intents.Calls;

/// <summary>Answers "what happens if pve2 goes down?"</summary>
internal static partial class NodeLossQuery
{
    public static Intent.ToolCalls? Parse(Utterance message)
    {
        if (
            message.NamedResources is not [{ Node: { } node, Or.Count: 0 } mention]
            || !Question().IsMatch(string.Join(' ', message.Masked.Words.Where(w => w.Length > 0)))
        )
        {
            return null;
        }

        var call = new ToolCallRequest("predict_node_loss", new() { ["node"] = node.Name });
        if (message.Clusters.Count > 1)
        {
            call.Arguments["cluster"] = mention.Cluster;
        }

        return new([call], Topic.Capacity, true) { Target = mention };
    }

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

    [GeneratedRegex(
        @"\Awhat (?:happens |(?:would|will) happen )?if (?:(?:i|we) (?:lose|lost) (?:the )?(?:node )?·"
            + @"|(?:the )?(?:node )?· (?:(?:goes|went) (?:down|offline)|fails|failed|dies|died|crashes|crashed|is lost))\z"
    )]
    private static partial Regex Question();
}
