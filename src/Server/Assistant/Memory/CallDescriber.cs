using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Responses;
using Jarvis.Server.Clusters.Activities;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Memory;

/// <summary>Describes a call with its targets. The phrases contain only names, and no free text.</summary>
internal sealed class CallDescriber(IReadOnlyList<ClusterView> clusters)
{
    private static readonly string[] NameArguments =
    [
        "guest",
        "node",
        "target_node",
        "storage",
        "disk",
        "add_gib",
        "action",
        "door",
    ];

    /// <summary>The arguments that name targets, and their kinds.</summary>
    private static readonly (string Argument, string Kind)[] TargetArguments =
    [
        ("guest", "guest"),
        ("guests", "guest"),
        ("node", "node"),
        ("nodes", "node"),
        ("storage", "storage"),
        ("entity", "entity"),
        ("thermostat", "entity"),
    ];

    /// <summary>Returns the call in the imperative. A tool without a phrase of the chat gets that of Activity.</summary>
    public string Describe(string tool, JsonElement args) =>
        (CreateSelectorPhrase(tool, args) ?? CreatePhrase(tool, args))?.Imperative
        ?? ActionPhrases.Create(tool, new(ToFlatObject(args), [.. FindTargets(args.ReadElement("args") ?? args)]));

    /// <summary>Returns the call in the past tense, or null if it has no phrase.</summary>
    public string? DescribeCompleted(string tool, JsonElement args) =>
        CreatePhrase(tool, args) is { } phrase ? DisplayFormat.Capitalize(phrase.Past) : null;

    private static ActionPhrase? CreateSelectorPhrase(string tool, JsonElement args)
    {
        if (args.ReadElement("selector") is not { } element)
        {
            return null;
        }

        var selector = ToFlatObject(element);
        return tool is "safe_update_guest"
            ? new("install", $"updates in {ActionPhrase.DescribeSelector(selector)}")
            : ActionPhrase.Create(new(tool, new() { ["action"] = args.ReadString("action"), ["selector"] = selector }));
    }

    // A model's arguments can have duplicate keys, on which a parsed JsonObject throws.
    private static JsonObject ToFlatObject(JsonElement element)
    {
        var values = new JsonObject();
        if (element.ValueKind is JsonValueKind.Object)
        {
            foreach (var property in element.EnumerateObject())
            {
                if (property.Value.ValueKind is not (JsonValueKind.Object or JsonValueKind.Null))
                {
                    values[property.Name] = JsonNode.Parse(property.Value.GetRawText());
                }
            }
        }

        return values;
    }

    private ActionPhrase? CreatePhrase(string tool, JsonElement args)
    {
        var names = GetNames(args);
        return tool switch
        {
            _ when names.Count == 0 => null,
            // Their phrases need more than these names.
            "bulk_guests" or "restart_app" => null,
            "update_guest" => new("change", $"settings of {names["guest"]}"),
            "create_snapshot" => new("create", $"a snapshot of {names["guest"]}"),
            "rollback_snapshot" => new("roll back", $"{names["guest"]} to a snapshot"),
            "delete_snapshot" => new("delete", $"a snapshot of {names["guest"]}"),
            "restart_service" => new("restart", $"{args.ReadString("service")} on {names["node"]}"),
            "clone_guest" => new("clone", $"{names["guest"]}"),
            _ => ActionPhrase.Create(new(tool, names)),
        };
    }

    private JsonObject GetNames(JsonElement args)
    {
        var names = new JsonObject();
        foreach (var name in NameArguments)
        {
            if (args.ReadString(name) is { } value)
            {
                names[name] = name is "guest" ? FormatGuest(value, args) : value;
            }
        }

        return names;
    }

    private IEnumerable<ActionTarget> FindTargets(JsonElement args)
    {
        foreach (var (argument, kind) in TargetArguments)
        {
            var names = args.ReadString(argument) is { } single
                ? [single]
                : args.ReadRows(argument).Select(item => item.ToString());
            foreach (var name in names)
            {
                yield return kind is "guest" && FindGuest(name, args) is { } guest
                    ? new(kind, guest.Vmid.ToString(CultureInfo.InvariantCulture), guest.Name, null)
                    : new(kind, name, null, null);
            }
        }
    }

    // Users know guests by name rather than by VMID.
    private string FormatGuest(string nameOrId, JsonElement args) =>
        nameOrId.All(char.IsAsciiDigit) && FindGuest(nameOrId, args) is { } guest
            ? ResourceRef.FormatGuest(guest.Name, guest.Vmid)
            : nameOrId;

    private GuestView? FindGuest(string nameOrId, JsonElement args)
    {
        var key = args.ReadString("cluster");
        return clusters
            .Where(cluster => key is null || cluster.Key == key)
            .SelectMany(cluster => cluster.Guests)
            .FirstOrDefault(guest =>
                guest.Name == nameOrId || guest.Vmid.ToString(CultureInfo.InvariantCulture) == nameOrId
            );
    }
}
