using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Server.Platform.Tools;

/// <summary>Decides whether a planned call deletes or discards data. The answer changes no verdict of the gate.</summary>
internal static class DestructiveActions
{
    public static bool Includes(ShownPlan plan) =>
        plan.Targets.Any(target => target.Effect is Effect.Removes)
        || IsDeclared(plan.Tool, Parse(plan.Arguments))
        || plan.Steps?.Any(step => IsDeclared(step.Tool, Parse(step.Arguments))) is true;

    private static bool IsDeclared(string tool, JsonElement arguments)
    {
        // A schedule is as destructive as the call that it runs.
        if (Read(arguments, "tool") is { ValueKind: JsonValueKind.String } scheduled)
        {
            return IsDeclared(scheduled.GetString()!, Read(arguments, "args"));
        }

        return ToolFacts.Get(tool).Destructive is { } declaration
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
}
