using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Server.Agent.Understanding;

internal sealed partial class Telling
{
    private const int MostWrong = 5;

    /// <summary>What is wrong now, what is being done about it, and how all else is where that was asked for.</summary>
    private string Wrong(IReadOnlyList<ToolAnswer> answers)
    {
        var (alerts, incidents) = (Part("get_alerts"), Part("get_incidents"));
        var rest = Part("get_cluster_status") is { } status ? Clusters(status, default) : "";
        // What follows from something else is told with that.
        var wrong = alerts?.Rows().Where(a => a.Text("cause") is null).ToList();
        var open = incidents?.Rows() ?? [];
        string?[] told =
        [
            wrong is null ? null
            : wrong.Count == 0
                ? open.Count > 0 ? null
                    : rest.Length > 0 ? "No alert is active."
                    : "No alert is active: nothing is wrong that I know of."
            : $"{Told.Capital(Told.Many(wrong.Count, "thing is", "things are"))} wrong: {string.Join(' ', wrong.Take(MostWrong).Select(a => Sentence(a.Text("summary"))))}{(wrong.Count > MostWrong ? $" And {wrong.Count - MostWrong} more." : "")}",
            open.Count > 0 ? string.Join(' ', open.Take(MostWrong).Select(Dealt))
            : wrong is null && incidents is not null ? "No incident is open."
            : null,
            // It repeats the same troubles in other words.
            wrong is { Count: > 0 }
                ? null
                : rest,
        ];
        return string.Join(' ', told.Where(t => t is { Length: > 0 }));

        JsonElement? Part(string tool) => answers.Where(a => a.Tool == tool).Select(a => a.Result).FirstOrDefault();
    }

    private static string Dealt(JsonElement incident)
    {
        var name = incident.Text("name");
        return incident.Text("state")?.ToLowerInvariant() switch
        {
            "proposed" => $"For {name} I have a proposal, which waits for you: {Sentence(incident.Text("proposal"))}",
            "escalated" => $"{name} needs a person: {Sentence(incident.Text("blocked"))}",
            "acting" or "verifying" => $"{name} is being mended.",
            _ => incident.Text("blocked") is { } why
                ? $"Nothing is done about {name} yet: {Sentence(why)}"
                : $"{name} is being looked into.",
        };
    }

    private static string Sentence(string? text) => $"{PlainText.Shown(text ?? "", 200).TrimEnd('.')}.";
}
