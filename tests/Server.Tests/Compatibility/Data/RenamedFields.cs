using System.Text.Json.Nodes;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>Gives the fields in the responses of a release before format 5 their current names.</summary>
internal static class RenamedFields
{
    public static void Apply(JsonNode? node, string? parent = null)
    {
        if (node is JsonArray items)
        {
            foreach (var item in items)
            {
                Apply(item, parent);
            }
        }
        else if (node is JsonObject fields)
        {
            // A task event that was stored without data now has the names from its summary.
            if ($"{fields["type"]}".StartsWith("task.", StringComparison.Ordinal) && fields["data"] is null)
            {
                AddTaskName(fields);
            }

            foreach (var (oldName, value) in fields.ToList())
            {
                var name = GetCurrentName(parent, oldName, value);
                fields.Remove(oldName);

                // A release can have returned both fields.
                fields.TryAdd(name, GetCurrentValue(oldName, name, value));
                Apply(value, name);
            }
        }
    }

    private static void AddTaskName(JsonObject taskEvent)
    {
        var parts = $"{taskEvent["summary"]}".Split(
            [" started on ", " finished on ", " failed on "],
            StringSplitOptions.None
        );
        if (taskEvent.ContainsKey("data") && parts.Length > 1)
        {
            taskEvent["data"] = new JsonObject { ["taskName"] = parts[0] };
        }
    }

    private static string GetCurrentName(string? parent, string name, JsonNode? value) =>
        (parent, name) switch
        {
            (_, "why") when value is JsonArray => "evidence",
            ("evidence", "what") => "label",
            ("evidence", "seen") => "value",
            ("evidence", "limit") => "expected",
            ("data", "why") => "reason",
            ("data", "findings") => "recommendations",
            ("data", "words") => "summary",
            ("data", "bytesSaid") => "outputBytes",
            ("plan", "warnings") => "warningDetails",
            ("plan", "askedAfterReading") => "untrustedSources",
            (_, "inWords") => "description",
            (_, "guess") => "modelCause",
            (_, "said") => "response",
            (_, "askedAt") => "requestedAt",
            _ => name,
        };

    private static JsonNode? GetCurrentValue(string oldName, string name, JsonNode? value)
    {
        if (name != oldName && name is "warningDetails" or "untrustedSources" && value is JsonArray texts)
        {
            return new JsonArray([.. texts.Select(text => new JsonObject { ["text"] = text?.DeepClone() })]);
        }

        return name is "path" && $"{value}".StartsWith("/incidents", StringComparison.Ordinal)
            ? $"{value}"
                .Replace("?alert=", "/", StringComparison.Ordinal)
                .Replace("/incidents", "/problems", StringComparison.Ordinal)
            : value;
    }
}
