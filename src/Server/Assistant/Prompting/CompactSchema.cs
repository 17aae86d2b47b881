using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Assistant.Prompting;

/// <summary>
/// Shortens the schema of a tool that is declared in every request. It drops the spelling rules for names, which a model
/// only copies, and the length limits. The safety gate still enforces them, and its refusal states the rule.
/// </summary>
internal static class CompactSchema
{
    /// <summary>The beginnings of the default descriptions of name arguments.</summary>
    private static readonly string[] SpellingRules = ["a cluster key:", "a node name:", "a storage ID:"];

    public static JsonElement Create(JsonElement schema)
    {
        var root = JsonObject.Create(schema)!;
        foreach (var (_, argument) in root["properties"]!.AsObject())
        {
            Shorten(argument!.AsObject());
        }

        return PublishedSchema.Create(JsonElement.Parse(root.ToJsonString()));
    }

    private static void Shorten(JsonObject argument)
    {
        argument.Remove("minLength");
        argument.Remove("maxLength");
        var description = (string?)argument["description"] ?? "";
        if (Array.Exists(SpellingRules, rule => description.StartsWith(rule, StringComparison.Ordinal)))
        {
            argument.Remove("description");
        }

        // Only a guest has alternatives: its VMID or its name.
        foreach (var alternative in (argument["anyOf"] as JsonArray ?? []).OfType<JsonObject>())
        {
            alternative.Remove("minimum");
            alternative.Remove("maximum");
            Shorten(alternative);
        }

        if (argument["items"] is JsonObject items)
        {
            Shorten(items);
        }
    }
}
