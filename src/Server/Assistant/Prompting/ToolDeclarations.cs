using System.Collections.Frozen;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Assistant.Providers;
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
    public const string ReadMore = "read_more";

    public const string CallTool = "call_tool";

    private const double MaxContextShare = 0.35;

    private readonly Lazy<IReadOnlyList<AITool>> _all = new(() => Create(kernel.Invoker.Catalogue));

    private int _tokens;

    /// <summary>Each adds about 170 tokens to every request. Tests keep the first request below 8,000.</summary>
    internal static FrozenSet<string> CommonTools { get; } =
        FrozenSet.Create(
            StringComparer.Ordinal,
            "backup_guest",
            "create_snapshot",
            "find_resource",
            "get_backups",
            "get_cluster_status",
            "get_containers",
            "get_guest_config",
            "get_guest_status",
            "get_journal",
            "get_metrics_history",
            "get_node_status",
            "get_problems",
            "get_recent_tasks",
            "get_snapshots",
            "get_storage",
            "get_vms",
            "remember",
            "restart_container",
            "restart_vm",
            "shutdown_container",
            "shutdown_vm",
            "start_container",
            "start_vm",
            "stop_container",
            "stop_vm"
        );

    internal static AITool ReadMoreDeclaration { get; } =
        AIFunctionFactory.CreateDeclaration(
            ReadMore,
            "[GREEN] Returns the next part of a truncated result.",
            JsonElement.Parse(
                """{"type":"object","properties":{"handle":{"type":"string"},"offset":"""
                    + """{"type":"integer","minimum":0,"description":"Characters to skip."}},"required":["handle"],"additionalProperties":false}"""
            )
        );

    /// <summary>The standard profile, sorted by name.</summary>
    public IReadOnlyList<AITool> All => _all.Value;

    /// <summary>The standard profile, or the small one if the standard one would crowd the model's context.</summary>
    public IReadOnlyList<AITool> GetForModel(ModelCard? card)
    {
        if (card is not { CallsTools: true })
        {
            return [];
        }

        if (_tokens == 0)
        {
            _tokens = ContextBudget.EstimateTokens(All);
        }

        return _tokens > card.ContextTokens * MaxContextShare ? smallProfile.All : All;
    }

    /// <summary>Models are not told about tools that they can never run.</summary>
    internal static bool IsOffered(Tool? tool) => tool is { Tier: < Tier.Black, UserOnly: false, PowerPlanOnly: false };

    internal static AIFunctionDeclaration Declare(Tool tool) =>
        AIFunctionFactory.CreateDeclaration(
            tool.Name,
            $"[{tool.Tier.ToString().ToUpperInvariant()}] {tool.Description}",
            PublishedSchema.Create(tool.Schema)
        );

    internal static IReadOnlyList<AITool> Create(ToolCatalogue catalog)
    {
        var offered = catalog.Tools.Where(IsOffered).ToList();
        var otherNames = offered
            .Select(tool => tool.Name)
            .Where(name => !CommonTools.Contains(name))
            .Order(StringComparer.Ordinal);
        List<AITool> declarations =
        [
            .. offered.Where(tool => CommonTools.Contains(tool.Name)).Select(Declare),
            ToolFinder.Declare($"Run them with {CallTool}. The other tools are: {string.Join(", ", otherNames)}."),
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
