using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Architecture.Manual;

/// <summary>Generates the tool reference from the catalog.</summary>
internal static class ToolsPage
{
    private const string Introduction = """
        # Tools

        These are the tools that models, MCP clients, scripts and the dashboard can call. The tier determines how a call is approved:

        - GREEN tools only read, and YELLOW tools make non-destructive changes. Both run immediately.
        - RED calls wait until a user approves them.
        - ORANGE calls wait until a user enters the approval passphrase.
        - BLACK tools never run.

        The tier of a tool marked *can escalate* may be raised by its arguments. A tool marked *untrusted text* returns content
        from guests, logs or third parties. That text is treated as data, never as instructions, and it taints the turn that read it.

        Arguments marked `*` are required. With several clusters, `cluster` selects one. `GET /api/tools` returns the schemas.

        *Needs* lists the Proxmox privileges without which a tool always fails; some arguments need more. *Verified by* says what Jarvis
        reads after a change, to confirm that it happened.

        Generated from the catalog by `make gen`. Do not edit.

        """;

    public static string Render(ToolCatalogue catalog) =>
        Introduction
        + Markdown.Sections(
            "Tool | Tier | Arguments | Description | Needs | Verified by",
            catalog.Tools.Select(tool => (Features.GetHeading(tool.Toolset), Describe(tool)))
        );

    private static string[] Describe(Tool tool) =>
        [
            $"`{tool.Name}`",
            tool.Tier.ToString().ToUpperInvariant()
                + (tool.CanBeRaised ? ", can escalate" : "")
                + (tool.Outside ? ", untrusted text" : ""),
            Arguments(tool.Schema),
            tool.Description,
            string.Join("; ", ToolFacts.Get(tool.Name).Privileges.Select(DescribePrivileges)),
            tool.ReadBack switch
            {
                { Kind: ReadBackKind.ReadBack } readBack => readBack.Description,
                { Kind: ReadBackKind.NoReadBack } readBack => $"nothing: {readBack.Description}",
                _ => "",
            },
        ];

    private static string DescribePrivileges(NeedsPrivilegesAttribute need) =>
        string.Concat(
            need.AnyOf ? "one of " : "",
            $"{Markdown.CodeList(need.Privileges)} on `{need.Path}`",
            need.Or is null ? "" : $", or `{need.Or}` on `{need.OrPath ?? need.Path}`",
            need.MinVersion > 0 ? $", from Proxmox VE {need.MinVersion}" : "",
            need.MaxVersion < int.MaxValue ? $", up to Proxmox VE {need.MaxVersion}" : ""
        );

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
        return string.Join(", ", arguments);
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
}
