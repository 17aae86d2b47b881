using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.LanguageModels.Providers;
using Jarvis.Server.LanguageModels.Requests;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Tools;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Prompting;

/// <summary>
/// The tools that are declared to a model: the common ones, plus <c>find_tools</c> and <c>call_tool</c> for the rest. The list
/// never changes within a conversation, because providers cache it and bind thinking blocks to it.
/// </summary>
internal sealed class ToolDeclarations(SafetyKernel kernel, SmallToolProfile smallProfile)
{
    /// <summary>Continues a truncated result. It is not in the catalog because it only returns text that was already read.</summary>
    public const string ReadMore = ResultText.ReadMoreTool;

    public const string CallTool = "call_tool";

    private const double MaxContextShare = 0.35;

    private readonly Lazy<Profile> _standard = new(() => new(Create(kernel.Invoker.Catalogue)));
    private readonly Lazy<Profile> _extended = new(() => new(Create(kernel.Invoker.Catalogue, withJobTools: true)));

    private sealed record Profile(IReadOnlyList<AITool> Tools)
    {
        private readonly int _tokens = ContextBudget.EstimateTokens(Tools);

        public bool Fits(ModelCard card) => _tokens <= card.ContextTokens * MaxContextShare;
    }

    internal static AITool ReadMoreDeclaration { get; } =
        AIFunctionFactory.CreateDeclaration(
            ReadMore,
            "[GREEN] Returns the next part of a truncated result.",
            JsonElement.Parse(
                """{"type":"object","properties":{"handle":{"type":"string"},"offset":"""
                    + """{"type":"integer","minimum":0,"description":"Characters to skip."}},"required":["handle"],"additionalProperties":false}"""
            )
        );

    /// <summary>The largest profile that does not crowd the model's context, sorted by name.</summary>
    public IReadOnlyList<AITool> GetForModel(ModelCard? card)
    {
        if (card is not { CallsTools: true })
        {
            return [];
        }

        if (_extended.Value.Fits(card))
        {
            return _extended.Value.Tools;
        }

        return _standard.Value.Fits(card) ? _standard.Value.Tools : smallProfile.All;
    }

    /// <summary>Models are not told about tools that they can never run or do not need.</summary>
    internal static bool IsOffered(Tool? tool) =>
        tool is { Tier: < Tier.Black, UserOnly: false, PowerPlanOnly: false }
        && !ToolFacts.Get(tool.Name).Has(ToolTraits.NotForModels);

    internal static IReadOnlyList<AITool> Create(ToolCatalogue catalog, bool withJobTools = false)
    {
        var audiences = withJobTools ? Audiences.Chat | Audiences.LargeChat : Audiences.Chat;
        var isDeclared = catalog
            .Tools.Where(IsOffered)
            .ToLookup(tool => ToolFacts.Get(tool.Name).IsOfferedTo(audiences));
        var otherNames = isDeclared[false].Select(tool => tool.Name).Order(StringComparer.Ordinal);
        List<AITool> declarations =
        [
            .. isDeclared[true].Select(tool => ToolCalling.Declare(tool, CompactSchema.Create(tool.Schema))),
            ToolFinder.Declare($"Run them with {CallTool}. The other tools are: {string.Join(' ', otherNames)}."),
            new DispatchDeclaration(
                CallTool,
                $"Runs one of the other tools. Get its arguments from {ToolFinder.Name} first.",
                JsonElement.Parse(
                    """{"type":"object","properties":{"tool":{"type":"string"},"arguments":"""
                        + """{"type":"object","additionalProperties":true}},"required":["tool","arguments"],"additionalProperties":false}"""
                ),
                name => IsOffered(catalog.Find(name))
            ),
            ReadMoreDeclaration,
        ];
        return [.. declarations.OrderBy(tool => tool.Name, StringComparer.Ordinal)];
    }
}
