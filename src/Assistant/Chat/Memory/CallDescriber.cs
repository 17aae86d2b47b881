using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Describes a call with its targets. The phrases contain only names, and no free text.</summary>
internal sealed class CallDescriber(IReadOnlyList<ClusterView> clusters)
{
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

    /// <summary>Returns the call in the imperative.</summary>
    public string Describe(string tool, JsonElement args) =>
        ActionPhrases.Create(tool, new(ToObject(args), [.. FindAllTargets(args)]));

    /// <summary>Returns the call in the past tense.</summary>
    public string DescribeCompleted(string tool, JsonElement args) =>
        DisplayFormat.Capitalize(ActionPhrases.ToPast(Describe(tool, args)));

    /// <summary>Returns the names by which a user can refer to a call: those of its targets, and its text arguments.</summary>
    public IEnumerable<string> ListNames(JsonElement args) =>
        FindAllTargets(args).Select(target => target.Name ?? target.Id).Concat(ListTexts(args));

    /// <summary>Returns the strings in a value, at any depth.</summary>
    public static IEnumerable<string> ListTexts(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.String => [value.GetString()!],
            JsonValueKind.Array => value.EnumerateArray().SelectMany(ListTexts),
            JsonValueKind.Object => value.EnumerateObject().SelectMany(property => ListTexts(property.Value)),
            _ => [],
        };

    // A model's arguments can have duplicate keys, on which a parsed JsonObject throws.
    private static JsonObject ToObject(JsonElement element)
    {
        var values = new JsonObject();
        if (element.ValueKind is JsonValueKind.Object)
        {
            foreach (var property in element.EnumerateObject())
            {
                values[property.Name] =
                    property.Value.ValueKind is JsonValueKind.Object
                        ? ToObject(property.Value)
                        : JsonNode.Parse(property.Value.GetRawText());
            }
        }

        return values;
    }

    /// <summary>Also looks into the call of a schedule, and into the steps of a job.</summary>
    private IEnumerable<ActionTarget> FindAllTargets(JsonElement args)
    {
        var own = args.ReadElement("args") ?? args;
        return own.ReadElement("steps") is { ValueKind: JsonValueKind.Array } steps
            ? steps.EnumerateArray().SelectMany(FindAllTargets).Distinct()
            : FindTargets(own);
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
                    ? ActionTarget.FromGuest(guest)
                    : new(kind, name, null, null);
            }
        }
    }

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
