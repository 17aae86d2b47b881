using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>Decides whether a planned call deletes or discards data. The answer changes no verdict of the gate.</summary>
internal static class DestructiveActions
{
    public static bool Includes(ShownPlan plan) =>
        plan.Targets.Any(target => target.Effect is Effect.Removes)
        || IsDeclared(plan.Tool, GetArguments(plan))
        || plan.Steps?.Any(step => IsDeclared(step.Tool, default)) is true;

    private static bool IsDeclared(string tool, JsonElement arguments)
    {
        // A schedule is as destructive as the call that it runs, and a job as its steps.
        if (Read(arguments, "tool").ValueKind is JsonValueKind.String)
        {
            return IsDeclared(arguments);
        }

        if (Read(arguments, "steps") is { ValueKind: JsonValueKind.Array } steps)
        {
            return steps.EnumerateArray().Any(IsDeclared);
        }

        return ToolFacts.Get(tool).Destructive is { } declaration
            && (
                declaration.Argument is null
                || declaration.Values.Contains(Read(arguments, declaration.Argument).ToString(), StringComparer.Ordinal)
            );
    }

    private static bool IsDeclared(JsonElement call) => IsDeclared(Read(call, "tool").ToString(), Read(call, "args"));

    private static JsonElement Read(JsonElement arguments, string name) =>
        arguments.ValueKind is JsonValueKind.Object && arguments.TryGetProperty(name, out var value) ? value : default;

    private static JsonElement GetArguments(ShownPlan plan)
    {
        if (plan.CanonicalArguments is { } arguments)
        {
            return JsonElement.Parse(arguments);
        }

        // A closed request has only the shown arguments, which can be truncated.
        try
        {
            return JsonElement.Parse(plan.Arguments);
        }
        catch (JsonException)
        {
            return default;
        }
    }
}
