using System.Collections.Frozen;
using System.Reflection;
using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Server.Platform.Tools;

/// <summary>Decides whether a planned call deletes or discards data. The answer changes no verdict of the gate.</summary>
internal static class DestructiveActions
{
    private const string AsyncSuffix = "Async";

    /// <summary>The declarations by tool name.</summary>
    public static FrozenDictionary<string, DestructiveAttribute> Declarations { get; } =
        ToolDiscovery
            .ToolClasses.SelectMany(type => type.GetMethods())
            .Where(method => method.IsDefined(typeof(DestructiveAttribute), false))
            .ToFrozenDictionary(
                GetToolName,
                method => method.GetCustomAttribute<DestructiveAttribute>()!,
                StringComparer.Ordinal
            );

    public static bool Includes(ShownPlan plan) =>
        plan.Targets.Any(target => target.Effect is Effect.Removes) || IsDeclared(plan.Tool, Parse(plan.Arguments));

    private static bool IsDeclared(string tool, JsonElement arguments)
    {
        if (tool is "create_schedule" && Read(arguments, "tool") is { ValueKind: JsonValueKind.String } scheduled)
        {
            return IsDeclared(scheduled.GetString()!, Read(arguments, "args"));
        }

        return Declarations.TryGetValue(tool, out var declaration)
            && (
                declaration.Argument is null
                || declaration.Values.Contains(Read(arguments, declaration.Argument).ToString(), StringComparer.Ordinal)
            );
    }

    private static JsonElement Read(JsonElement arguments, string name) =>
        arguments.ValueKind is JsonValueKind.Object && arguments.TryGetProperty(name, out var value) ? value : default;

    // A plan truncates long arguments.
    private static JsonElement Parse(string arguments)
    {
        try
        {
            return JsonElement.Parse(arguments);
        }
        catch (JsonException)
        {
            return default;
        }
    }

    private static string GetToolName(MethodInfo method) =>
        JsonNamingPolicy.SnakeCaseLower.ConvertName(
            method.Name.EndsWith(AsyncSuffix, StringComparison.Ordinal)
                ? method.Name[..^AsyncSuffix.Length]
                : method.Name
        );
}
