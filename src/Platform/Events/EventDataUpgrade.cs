using System.Collections.Frozen;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Jarvis.Platform.Events;

/// <summary>
/// Gives the data of stored events its current form. A migration cannot do that, because the hash chain covers the
/// stored text.
/// </summary>
internal static partial class EventDataUpgrade
{
    private static readonly (string Old, string New)[] ProblemFields =
    [
        ("why", "evidence"),
        ("what", "label"),
        ("seen", "value"),
        ("limit", "expected"),
        ("inWords", "description"),
        ("guess", "modelCause"),
    ];

    /// <summary>The renamed fields by event family. New events of a family must not use its old names.</summary>
    private static readonly FrozenDictionary<string, (string Old, string New)[]> RenamedFields = new Dictionary<
        string,
        (string Old, string New)[]
    >
    {
        ["alert"] = ProblemFields,
        ["incident"] = ProblemFields,
        ["finding"] = ProblemFields,
        ["round"] = [("words", "summary"), ("what", "source"), ("findings", "recommendations")],
        ["camera"] = [("why", "reason")],
        ["home"] = [("why", "reason")],
        ["terminal"] = [("bytesSaid", "outputBytes"), ("recordingTrouble", "recordingError")],
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>The wording is that of data formats 1 to 3, and must not follow later changes.</summary>
    [GeneratedRegex(
        @"^(?<task>.+?(?: of (?<name>\S+) \((?:VM |container )?(?<vmid>[0-9]+)\))?) (?:started|finished|failed) on "
    )]
    private static partial Regex TaskSummary { get; }

    /// <summary>Returns the data of an event, or null if it has none.</summary>
    /// <param name="type">The event's type.</param>
    /// <param name="summary">Its stored summary, or null if that was deleted.</param>
    /// <param name="json">Its stored data.</param>
    public static JsonElement? Read(string type, string? summary, string? json)
    {
        var family = type.Split('.')[0];
        if (json is not null)
        {
            return JsonElement.Parse(RenameFields(family, json));
        }

        return family is "task" && summary is not null ? CreateTaskData(summary) : null;
    }

    /// <summary>Data formats 1 to 3 name a task and its guest only in the summary.</summary>
    private static JsonElement? CreateTaskData(string summary)
    {
        var match = TaskSummary.Match(summary);
        if (!match.Success)
        {
            return null;
        }

        var name = match.Groups["name"];
        var data = new JsonObject
        {
            ["taskName"] = match.Groups["task"].Value,
            ["guestName"] = name.Success ? $"{name.Value} ({match.Groups["vmid"].Value})" : null,
        };
        return JsonElement.Parse(data.ToJsonString());
    }

    private static string RenameFields(string family, string json)
    {
        foreach (var (oldName, newName) in RenamedFields.GetValueOrDefault(family, []))
        {
            // Quotes within a JSON string are escaped, so only the name of a field can match.
            json = json.Replace($"\"{oldName}\":", $"\"{newName}\":", StringComparison.Ordinal);
        }

        return json;
    }
}
