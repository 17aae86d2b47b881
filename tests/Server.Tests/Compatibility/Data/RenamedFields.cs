using System.Text.Json.Nodes;

namespace Jarvis.Server.Tests.Compatibility.Data;

/// <summary>Gives the fields in the responses of an earlier release their current names.</summary>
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
            foreach (var (oldName, value) in fields.ToList())
            {
                var name = GetCurrentName(parent, oldName, value);
                fields.Remove(oldName);
                fields[name] = value;
                Apply(value, name);
            }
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
            (_, "inWords") => "description",
            (_, "guess") => "modelCause",
            (_, "said") => "response",
            (_, "askedAt") => "requestedAt",
            _ => name,
        };
}
