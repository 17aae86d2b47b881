using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Limits a result to the rows about a name for which the tool has no parameter: "how full is tank?".</summary>
internal static class RowFilter
{
    /// <summary>Returns the results without the other rows, and a sentence that says so.</summary>
    public static (IReadOnlyList<ToolAnswer> Answers, string Note) Apply(
        IReadOnlyList<ToolAnswer> answers,
        IReadOnlyList<(string Tool, Mention Name)> names
    )
    {
        var notes = new List<string>();
        var filtered = answers.ToList();
        foreach (var group in names.GroupBy(pair => pair.Tool, pair => pair.Name))
        {
            var results = answers
                .Index()
                .Where(answer => answer.Item.Tool == group.Key && answer.Item.Result is not null)
                .Select(answer => (answer.Index, Json: JsonNode.Parse(answer.Item.Result!.Value.GetRawText())))
                .ToList();
            var tables = results.SelectMany(result => ListTables(result.Json)).ToList();
            if (tables.Count == 0)
            {
                continue;
            }

            var list = DisplayFormat.List(group.Select(name => name.Guest?.DisplayName ?? name.Called));
            var unread = results.Select(result => (result.Json as JsonObject)?["unread"]).OfType<JsonArray>().ToList();
            var unreadGuests = unread.SelectMany(rows => rows).Where(IsUnreadGuest).ToList();
            // An empty result would say "No backups" for a node, although the rows only lack the node's name.
            if (!tables.Concat(unreadGuests).Any(rows => group.Any(name => IsAbout(rows, name))))
            {
                notes.Add($"No entry mentions {list}, so the whole result is shown.");
                continue;
            }

            tables.ForEach(rows => rows.RemoveAll(row => !group.Any(name => IsAbout(row, name))));
            unread.ForEach(rows => rows.RemoveAll(row => IsUnreadGuest(row) && !group.Any(name => IsAbout(row, name))));
            var omitted = results.Sum(result => answers[result.Index].Result!.Value.ReadNumber("notShown"));
            var rest = omitted > 0 ? " The list was too long to search all of it." : "";
            notes.Add($"Only the entries about {list} are shown.{rest}");
            foreach (var (index, json) in results)
            {
                filtered[index] = answers[index] with { Result = WithoutTotals(json) };
            }
        }

        return (filtered, string.Join(' ', notes));
    }

    /// <summary>The totals count the rows that were removed too.</summary>
    private static JsonElement WithoutTotals(JsonNode? result)
    {
        if (result is JsonObject fields)
        {
            fields.Remove("notShown");
            fields.Remove("totalsByStatus");
        }

        return JsonElement.Parse(result?.ToJsonString() ?? "null");
    }

    /// <summary>A source such as "immich (111)" cannot hold rows about another name.</summary>
    private static bool IsUnreadGuest(JsonNode? row) => $"{row?["source"]}" is [.., >= '0' and <= '9', ')'];

    /// <summary>The nodes and storages that could not be read always stay, because one of them may hold the missing rows.</summary>
    private static List<JsonArray> ListTables(JsonNode? result)
    {
        List<JsonNode?> values = result is JsonObject fields
            ? [.. fields.Where(pair => pair.Key is not "unread").Select(pair => pair.Value)]
            : [result];
        return [.. values.OfType<JsonArray>().Where(rows => rows.All(row => row is JsonObject))];
    }

    private static bool IsAbout(JsonNode? value, Mention name) =>
        value switch
        {
            null => false,
            JsonObject fields => fields.Any(pair => IsAbout(pair.Value, name)),
            JsonArray items => items.Any(item => IsAbout(item, name)),
            _ => $"{value}".Mentions(name.Called) || (name.Guest is { } guest && $"{value}".Mentions($"{guest.Vmid}")),
        };
}
