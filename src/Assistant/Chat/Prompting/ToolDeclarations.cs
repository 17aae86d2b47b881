using System.Collections.Concurrent;
using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// The tools that a model is told about. Every request repeats them, so only a few are declared with a schema. Common
/// ones are listed with their arguments, and the rest by name. The list changes only when an integration is added or
/// removed, because providers cache it and bind thinking blocks to it.
/// </summary>
internal sealed class ToolDeclarations(SafetyKernel kernel, CapabilityFilter filter)
{
    /// <summary>Continues a truncated result. It is not in the catalog because it only returns text that was already read.</summary>
    public const string ReadMore = ResultText.ReadMoreTool;

    public const string CallTool = "call_tool";

    [Limit("Context below which a chat model gets the reduced set of tools, in tokens")]
    public const int MinStandardContext = 12_000;

    private readonly ConcurrentDictionary<(string Missing, bool IsSmall), IReadOnlyList<AITool>> _profiles = new();

    internal static AITool ReadMoreDeclaration { get; } =
        AIFunctionFactory.CreateDeclaration(
            ReadMore,
            "[GREEN] Returns the next part of a truncated result.",
            JsonElement.Parse(
                """{"type":"object","properties":{"handle":{"type":"string"},"offset":"""
                    + """{"type":"integer","minimum":0,"description":"Characters to skip."}},"required":["handle"],"additionalProperties":false}"""
            )
        );

    /// <summary>Returns the profile for the model's context, sorted by name.</summary>
    /// <param name="card">The model.</param>
    /// <param name="missing">By default, the integrations that are missing now.</param>
    public IReadOnlyList<AITool> GetForModel(ModelCard? card, MissingIntegrations? missing = null)
    {
        if (card is not { CallsTools: true })
        {
            return [];
        }

        var catalog = kernel.Invoker.Catalogue;
        var current = missing ?? MissingIntegrations.Read(filter);
        return _profiles.GetOrAdd((current.Names, card.ContextTokens < MinStandardContext), key =>
            key.IsSmall ? SmallToolProfile.Create(catalog, current) : Create(catalog, current)
        );
    }

    /// <summary>Models are not told about tools that they can never run or do not need.</summary>
    internal static bool IsOffered(Tool? tool) =>
        tool is { Tier: < Tier.Black, UserOnly: false, PowerPlanOnly: false }
        && !ToolFacts.Get(tool.Name).Has(ToolTraits.NotForModels);

    /// <summary>Whether a model can call the tool without its declaration.</summary>
    internal static bool IsReachable(ToolCatalogue catalog, string name) =>
        IsOffered(catalog.Find(name)) || LocalTools.Contains(name);

    internal static IReadOnlyList<AITool> Create(ToolCatalogue catalog, MissingIntegrations missing) =>
        [
            .. Create(catalog, missing, IsOffered, LocalTools.Signatures)
                .Append(ReadMoreDeclaration)
                .OrderBy(tool => tool.Name, StringComparer.Ordinal),
        ];

    /// <summary>Declares the tools that the filter selects, and lists the given local tools.</summary>
    internal static IReadOnlyList<AITool> Create(
        ToolCatalogue catalog,
        MissingIntegrations missing,
        Func<Tool, bool> filter,
        IReadOnlyList<string> localSignatures
    )
    {
        var isDeclared = catalog
            .Tools.Where(tool => filter(tool) && missing.FindNeededBy(tool) is null)
            .OrderBy(tool => tool.Name, StringComparer.Ordinal)
            .ToLookup(tool => ToolFacts.Get(tool.Name).IsOfferedTo(Audiences.Chat));
        var isListed = isDeclared[false]
            .ToLookup(tool => ToolFacts.Get(tool.Name).IsOfferedTo(Audiences.LargeChat | Audiences.SmallChat));
        var signatures = isListed[true].Select(ToolSignatures.ListShapes).Concat(localSignatures);
        // The group tells what a name such as get_lock_status is about.
        var groups = isListed[false]
            .GroupBy(GetGroup, tool => tool.Name)
            .Select(group => $"\n{group.Key}: {string.Join(' ', group)}");
        return
        [
            .. isDeclared[true].Select(tool => ToolCalling.Declare(tool, CompactSchema.Create(tool.Schema))),
            ToolFinder.Declare($"Look these up before you run them with {CallTool}.{string.Concat(groups)}"),
            new DispatchDeclaration(
                CallTool,
                $"Runs a tool from {ToolFinder.Name}, or one of these (* is required; most also take cluster):\n"
                    + string.Join('\n', signatures),
                JsonElement.Parse(
                    """{"type":"object","properties":{"tool":{"type":"string"},"arguments":"""
                        + """{"type":"object","additionalProperties":true}},"required":["tool","arguments"],"additionalProperties":false}"""
                ),
                name => IsReachable(catalog, name)
            ),
        ];
    }

    private static string GetGroup(Tool tool)
    {
        if (CapabilitySource.GetIntegration(tool) is { } integration)
        {
            return MissingIntegrations.GetName(integration);
        }

        return tool.OnlyReads ? "reads" : "changes";
    }
}
