using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Prompting;
using Jarvis.Server.LanguageModels.Requests;
using Jarvis.Server.Search;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Loop;

/// <summary>Implements <c>find_tools</c>. It only reads the catalog, so it bypasses the gate and does not taint the turn.</summary>
internal static class ToolFinder
{
    public const string Name = "find_tools";

    private const int MaxResults = 5;
    private const int MaxQueryLength = CapabilityIndex.MaxQueryLength;

    public static AITool Declare(string usage) =>
        AIFunctionFactory.CreateDeclaration(
            Name,
            $"[GREEN] Returns the descriptions and arguments of other tools. "
                + $"Use it before you say that something cannot be done. {usage}",
            JsonElement.Parse(
                """{"type":"object","properties":{"query":"""
                    + """{"type":"string","description":"Tool names or keywords."}},"required":["query"],"additionalProperties":false}"""
            )
        );

    /// <summary>Answers a <c>find_tools</c> call.</summary>
    /// <param name="index">Ranks the tools.</param>
    /// <param name="catalog">The tools to search.</param>
    /// <param name="arguments">A valid JSON object.</param>
    public static async Task<ToolAnswer> RunAsync(
        CapabilityIndex index,
        ToolCatalogue catalog,
        ReadOnlyMemory<byte> arguments
    )
    {
        if (ReadQuery(arguments) is not { Length: > 0 and <= MaxQueryLength } query)
        {
            return CreateAnswer(
                ToolStatus.Failed,
                $"query must be 1 to {MaxQueryLength} characters of tool names or keywords."
            );
        }

        var found = await index.FindToolsAsync(catalog, query, ToolDeclarations.IsOffered, MaxResults);
        if (found.Count == 0)
        {
            var names = catalog.Tools.Where(ToolDeclarations.IsOffered).Select(tool => tool.Name);
            return CreateAnswer(ToolStatus.Completed, $"No tool matches. The tools are: {string.Join(", ", names)}.");
        }

        var entries = found
            .Select(ToolCalling.Declare)
            .Select(tool => $"{tool.Name}: {tool.Description}\nArguments: {tool.JsonSchema.GetRawText()}");
        return CreateAnswer(ToolStatus.Completed, string.Join("\n\n", entries));
    }

    private static string? ReadQuery(ReadOnlyMemory<byte> arguments)
    {
        try
        {
            using var document = JsonDocument.Parse(arguments);
            return document.RootElement.TryGetProperty("query", out var query) ? query.GetString()?.Trim() : null;
        }
        catch (InvalidOperationException)
        {
            // The value is not a string, or not valid Unicode.
            return null;
        }
    }

    private static ToolAnswer CreateAnswer(ToolStatus status, string text) =>
        new()
        {
            Tool = Name,
            Status = status,
            Verdict = "ALLOW",
            AuditId = "",
            Tier = Tier.Green,
            Text = text,
        };
}
