using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Checks the fix of an entry against the tools.</summary>
internal static class FixValidator
{
    /// <summary>The arguments that are filled in from the failed task or the journal's node.</summary>
    private static readonly string[] ImpliedArguments = ["cluster", "guest", "node"];

    public static CatalogError? Check(CatalogEntry entry, ToolCatalogue tools) =>
        entry.Fix is { } fix && FindError(fix, tools.Find(fix.Tool)) is { } error
            ? entry.CreateError($"{error}, so the fix is not offered.")
            : null;

    public static List<string> GetArguments(Tool tool) =>
        tool.Schema.TryGetProperty("properties", out var properties)
            ? [.. properties.EnumerateObject().Select(property => property.Name)]
            : [];

    public static List<string> GetRequiredArguments(Tool tool) =>
        tool.Schema.TryGetProperty("required", out var required)
            ? [.. required.EnumerateArray().Select(name => name.ToString())]
            : [];

    public static string? FindError(ErrorFix fix, Tool? tool)
    {
        if (tool is null)
        {
            return $"there is no tool '{PlainText.Shown(fix.Tool, 60)}'";
        }

        var given = fix.Arguments.Select(argument => argument.Key).ToList();
        if (given.Except(GetArguments(tool)).FirstOrDefault() is { } unknown)
        {
            return $"{tool.Name} has no argument '{PlainText.Shown(unknown, 60)}'";
        }

        var missing = GetRequiredArguments(tool).Except(given).Except(ImpliedArguments).FirstOrDefault();
        return missing is null ? null : $"{tool.Name} needs the argument '{missing}'";
    }
}
