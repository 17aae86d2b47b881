using System.Text.Json.Nodes;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Builds the JSON schema of a custom runbook. The server validates runbooks against the same schema.</summary>
internal static class RunbookSchema
{
    [Limit("Steps of a custom runbook, if the safety policy allows that many changes")]
    public const int MaxSteps = 10;
    public const string DurationHint = "Use a duration such as 90s, 5m or 1h30m.";
    private const int MaxConditions = 20;
    private const int MaxSelectorEntries = 100;

    /// <summary>All alert kinds, except those during which the guardrails block every fix.</summary>
    public static IReadOnlyList<string> TriggerKinds { get; } =
    [
        .. AlertCatalog
            .Kinds.Keys.Except([AlertKinds.GuestFlapping, AlertKinds.QuorumLost, AlertKinds.ClusterUnreachable])
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>The complete schema, with the tools and their arguments, for editors.</summary>
    public static JsonObject Create(ToolCatalogue catalog)
    {
        var tools = catalog.Tools.Where(RunbookTools.IsAllowed).ToList();
        var schema = CreateStructure();
        schema.Insert(0, "$schema", "https://json-schema.org/draft/2020-12/schema");
        var step = schema["properties"]!["steps"]!["items"]!;
        step["properties"]!["tool"] = Choice("The tool to call.", tools.Select(tool => tool.Name));
        step["allOf"] = new JsonArray([
            .. tools.Select(tool => new JsonObject
            {
                ["if"] = WithProperty("tool", new() { ["const"] = tool.Name }),
                ["then"] = WithProperty("args", RunbookTools.GetArgumentSchema(tool)),
            }),
        ]);
        return schema;
    }

    /// <summary>The schema without the tools, which <see cref="RunbookParser"/> checks step by step.</summary>
    public static JsonObject CreateStructure() =>
        Mapping(
            ["name", "trigger", "steps"],
            new()
            {
                ["name"] = Pattern(
                    "Use up to 64 lowercase letters, digits and hyphens, starting with a letter.",
                    "^[a-z][a-z0-9-]{0,63}$"
                ),
                ["description"] = Text(300),
                ["trigger"] = CreateTrigger(),
                ["conditions"] = CreateConditions(),
                // A wait can precede and follow every tool call.
                ["steps"] = List(
                    Mapping(
                        [],
                        new()
                        {
                            ["tool"] = Text(100),
                            ["args"] = OfType("object"),
                            ["wait"] = Duration(),
                        }
                    ),
                    (2 * MaxSteps) + 1
                ),
                ["verify"] = Mapping([], new() { ["timeout"] = Duration(), ["conditions"] = CreateConditions() }),
                ["approval"] = Choice("With 'always', no step runs without approval.", ["by-level", "always"]),
                ["cooldown"] = Duration(),
            }
        );

    private static JsonObject CreateTrigger() =>
        Mapping(
            ["alert"],
            new()
            {
                ["alert"] = Choice("The kind of alert.", TriggerKinds),
                ["severity"] = Choice("The lowest severity.", ["warning", "critical"]),
                ["for"] = Duration(),
                ["check"] = Text(100),
                ["app"] = Text(100),
                ["selector"] = Mapping(
                    [],
                    new()
                    {
                        ["clusters"] = List(Text(100), MaxSelectorEntries),
                        ["nodes"] = List(Text(100), MaxSelectorEntries),
                        ["guests"] = List(Guest(), MaxSelectorEntries),
                        ["tags"] = List(Text(100), MaxSelectorEntries),
                        ["pools"] = List(Text(100), MaxSelectorEntries),
                        ["storages"] = List(Text(100), MaxSelectorEntries),
                        ["type"] = Choice("The type of guest.", ["vm", "container"]),
                    }
                ),
            }
        );

    private static JsonObject CreateConditions() =>
        List(
            Mapping(
                ["field"],
                new()
                {
                    ["field"] = Choice("The value to test.", ConditionFields.All.Keys.Order(StringComparer.Ordinal)),
                    ["is"] = Text(100),
                    ["is_not"] = Text(100),
                    ["above"] = OfType("number"),
                    ["below"] = OfType("number"),
                }
            ),
            MaxConditions
        );

    private static JsonObject Mapping(string[] required, JsonObject properties) =>
        new()
        {
            ["type"] = "object",
            ["properties"] = properties,
            ["required"] = ToArray(required),
            ["additionalProperties"] = false,
        };

    private static JsonObject List(JsonObject items, int maxItems) =>
        new()
        {
            ["type"] = "array",
            ["items"] = items,
            ["minItems"] = 1,
            ["maxItems"] = maxItems,
        };

    private static JsonObject Text(int maxLength) =>
        new()
        {
            ["type"] = "string",
            ["minLength"] = 1,
            ["maxLength"] = maxLength,
        };

    private static JsonObject Choice(string description, IEnumerable<string> values) =>
        new()
        {
            ["type"] = "string",
            ["description"] = description,
            ["enum"] = ToArray(values),
        };

    private static JsonObject Pattern(string description, string pattern) =>
        new()
        {
            ["type"] = "string",
            ["description"] = description,
            ["pattern"] = pattern,
        };

    private static JsonObject Duration() => Pattern(DurationHint, @"^([0-9]{1,9}(\.[0-9]{1,6})? *[A-Za-z]+ *)+$");

    private static JsonObject Guest() =>
        new()
        {
            ["description"] = "a VMID or a guest's name",
            ["anyOf"] = new JsonArray(
                new JsonObject
                {
                    ["type"] = "integer",
                    ["minimum"] = VmId.Least,
                    ["maximum"] = VmId.Most,
                },
                Text(253)
            ),
        };

    private static JsonObject OfType(string type) => new() { ["type"] = type };

    private static JsonObject WithProperty(string name, JsonObject schema) =>
        new() { ["properties"] = new JsonObject { [name] = schema } };

    private static JsonArray ToArray(IEnumerable<string> values) => new([.. values.Select(value => (JsonNode)value)]);
}
