using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>Implements <c>find_tools</c>. It only reads the catalog, so it bypasses the gate and does not taint the turn.</summary>
/// <param name="index">Ranks the tools.</param>
/// <param name="catalog">The tools to search.</param>
/// <param name="missing">Their tools are only named, with the reason.</param>
/// <param name="declared">The model has their schemas, so they are only named too.</param>
internal sealed class ToolFinder(
    CapabilityIndex index,
    ToolCatalogue catalog,
    MissingIntegrations missing,
    IReadOnlyList<AITool> declared
)
{
    public const string Name = "find_tools";

    private const int MaxNamed = 10;
    private const int MaxMatches = 7;
    private const int MaxDescribedMatches = 3;

    public static AITool Declare(string usage) =>
        AIFunctionFactory.CreateDeclaration(
            Name,
            $"[GREEN] Describes other tools and their arguments, or says that there is none. {usage}",
            JsonElement.Parse(
                """{"type":"object","properties":{"query":"""
                    + """{"type":"string","description":"Tool names or keywords."}},"required":["query"],"additionalProperties":false}"""
            )
        );

    public string Find(string query, Func<Tool, bool>? filter = null)
    {
        var (named, matches) = index.MatchTools(catalog, query, filter ?? ToolDeclarations.IsOffered, MaxMatches);
        // The words beside a tool's name rarely ask for another tool. A name such as "notify" can be just a keyword.
        var hasNames = named.Any(tool => tool.Name.Contains('_'));
        // An unavailable tool among the best matches is named, or the model would report that there is none.
        var likely = matches
            .Where((match, rank) => rank < MaxDescribedMatches || missing.FindNeededBy(GetTool(match)) is null)
            .Where(match => hasNames ? match.IsConfident : match.IsRelevant)
            .Take(MaxDescribedMatches);
        var described = named.Take(MaxNamed).Union(likely.Select(GetTool)).ToList();
        var others = named
            .Union(matches.Where(match => !hasNames || match.IsRelevant).Select(GetTool))
            .Except(described)
            .Where(tool => missing.FindNeededBy(tool) is null)
            .Select(tool => tool.Name)
            .ToList();

        var parts = described.ConvertAll(Describe);
        if (described.Count == 0)
        {
            parts.Add("No tool matches.");
        }

        if (described.Exists(tool => TakesReadCommand(tool) && missing.FindNeededBy(tool) is null))
        {
            parts.Add($"Read-only commands, each with common flags: {string.Join(", ", ReadCommand.AllowedCommands)}.");
        }

        if (others.Count > 0)
        {
            parts.Add($"Less likely: {string.Join(", ", others)}.");
        }

        // Similar words are no proof: "add NFS storage" is close to add_disk.
        if (!hasNames)
        {
            parts.Add("Unless a tool named here does what you need, there is none. Tell the user so.");
        }

        return string.Join("\n\n", parts);
    }

    private static bool TakesReadCommand(Tool tool) =>
        tool
            .Schema.GetProperty("properties")
            .EnumerateObject()
            .Any(argument =>
                argument.Value.ReadString("description")?.Contains(ReadCommand.Legal, StringComparison.Ordinal) is true
            );

    private Tool GetTool(CapabilityMatch match) => catalog.Find(match.Capability.Id)!;

    private string Describe(Tool tool)
    {
        if (missing.FindNeededBy(tool) is { } integration)
        {
            return $"{tool.Name}: Unavailable, because this is not set up: {integration}.";
        }

        return declared.Any(declaration => declaration.Name == tool.Name)
            ? $"{tool.Name}: Already declared."
            : ToolSignatures.Describe(tool);
    }
}
