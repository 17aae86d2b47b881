using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Shortens the schema of a tool for a chat model. It drops the spelling rules for names, which a model
/// only copies, and the length limits. The safety gate still enforces them, and its refusal states the rule.
/// </summary>
internal static class CompactSchema
{
    /// <summary>The descriptions of name arguments that have none of their own.</summary>
    private static readonly string[] SpellingRules = [ClusterKey.Legal, NodeName.Legal, StorageId.Legal];

    public static JsonElement Create(JsonElement schema)
    {
        var root = JsonObject.Create(schema)!;
        ShortenProperties(root);
        return PublishedSchema.Create(JsonElement.Parse(root.ToJsonString()));
    }

    private static void ShortenProperties(JsonObject schema)
    {
        foreach (var (_, argument) in schema["properties"] as JsonObject ?? [])
        {
            Shorten(argument!.AsObject());
        }
    }

    private static void Shorten(JsonObject argument)
    {
        ShortenProperties(argument);
        argument.Remove("minLength");
        argument.Remove("maxLength");
        if (SpellingRules.Contains((string?)argument["description"] ?? ""))
        {
            argument.Remove("description");
        }
        else if ((string?)argument["description"] is { } description)
        {
            argument["description"] = SpellingRules.Aggregate(description, (text, rule) =>
                text.Replace($" ({rule})", "", StringComparison.Ordinal)
            );
        }

        // Only a guest has alternatives: its VMID or its name. A VMID is accepted with or without quotes.
        if (argument.Remove("anyOf"))
        {
            argument["type"] = "string";
        }

        if (argument["items"] is JsonObject items)
        {
            Shorten(items);
        }
    }
}
