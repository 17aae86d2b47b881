using System.Globalization;
using System.Text;
using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Architecture;

/// <summary>Generates the tool reference from the catalog.</summary>
internal static class ToolsPage
{
    private const string Introduction = """
        # Tools

        Generated from the catalog by `make gen`. Do not edit.

        These are the tools that models, MCP clients, scripts and the dashboard can call. The tier determines how a call is approved:

        - GREEN tools only read, and YELLOW tools make non-destructive changes. Both run immediately.
        - RED calls wait until a user approves them.
        - ORANGE calls wait until a user enters the approval passphrase.
        - BLACK tools never run.

        The tier of a tool marked *can escalate* may be raised by its arguments. A tool that returns *untrusted text* returns content
        from guests, logs or third parties. That text is treated as data, never as instructions, and it taints the turn that read it.

        Arguments marked `*` are required. With several clusters, `cluster` selects one. `GET /api/tools` returns the schemas.

        | Tool | Tier | Arguments | Untrusted text | Description |
        |---|---|---|---|---|

        """;

    public static string Render(ToolCatalogue catalog)
    {
        var page = new StringBuilder(Introduction);
        foreach (var tool in catalog.Tools)
        {
            var tier = tool.Tier.ToString().ToUpperInvariant() + (tool.CanBeRaised ? ", can escalate" : "");
            page.Append(
                CultureInfo.InvariantCulture,
                $"| `{tool.Name}` | {tier} | {Arguments(tool.Schema)} | {(tool.Outside ? "yes" : "no")} | {EscapeCell(tool.Description)} |\n"
            );
        }

        return page.ToString();
    }

    private static string Arguments(JsonElement schema)
    {
        var required = schema
            .GetProperty("required")
            .EnumerateArray()
            .Select(r => r.GetString())
            .ToHashSet(StringComparer.Ordinal);
        var arguments = schema
            .GetProperty("properties")
            .EnumerateObject()
            .Select(p => $"`{p.Name}`{(required.Contains(p.Name) ? "*" : "")}{DescribeAllowedValues(p.Value)}")
            .ToList();
        return arguments.Count == 0 ? "–" : string.Join(", ", arguments);
    }

    /// <summary>Formats an argument's allowed values and default.</summary>
    private static string DescribeAllowedValues(JsonElement schema)
    {
        var allowed =
            schema.TryGetProperty("enum", out var choices)
                ? string.Join(", ", choices.EnumerateArray().Select(c => c.GetString()))
            : schema.TryGetProperty("minimum", out var minimum)
            && schema.TryGetProperty("maximum", out var maximum)
            && maximum.GetDouble() < int.MaxValue
                ? $"{minimum}–{maximum}"
            : "";
        var defaultText =
            schema.TryGetProperty("default", out var value) && value.ValueKind is not JsonValueKind.False
                ? $"; {value}"
                : "";
        return allowed.Length + defaultText.Length == 0 ? "" : $" ({(allowed + defaultText).TrimStart(';', ' ')})";
    }

    private static string EscapeCell(string text) => text.Replace("|", "\\|", StringComparison.Ordinal);
}
