using System.Collections.Frozen;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>A few generic tools for models with a small context. Each call is translated into a catalog tool, and is checked
/// and shown under that tool's name.</summary>
internal sealed class SmallToolProfile(SafetyKernel kernel, LiveClusters clusters)
{
    private static readonly FrozenDictionary<string, (string Guest, string Node, string Storage)> Aspects =
        new Dictionary<string, (string, string, string)>
        {
            ["status"] = ("get_guest_status", "get_node_status", "get_storage"),
            ["config"] = ("get_guest_config", "get_network", "get_storage_content"),
            ["snapshots"] = ("get_snapshots", "", ""),
            ["backups"] = ("get_backups", "", "get_backups"),
            ["disks"] = ("get_guest_config", "get_disks", "get_storage_content"),
            ["updates"] = ("", "get_updates", ""),
            ["services"] = ("", "get_services", ""),
            ["log"] = ("get_recent_tasks", "get_journal", ""),
            ["tasks"] = ("get_recent_tasks", "get_recent_tasks", ""),
        }.ToFrozenDictionary(StringComparer.Ordinal);

    public static IReadOnlyList<AITool> Create(ToolCatalogue catalog, MissingIntegrations missing) =>
        [
            new DispatchDeclaration(
                "act",
                DescribeTools(catalog, missing),
                JsonElement.Parse(
                    """{"type":"object","properties":{"tool":{"type":"string"},"args":"""
                        + """{"type":"object","additionalProperties":true}},"required":["tool","args"]}"""
                ),
                name => ToolDeclarations.IsReachable(catalog, name)
            ),
            Declare(
                "find",
                "Finds nodes, guests and storages by name, number, tag or address.",
                """{"type":"object","properties":{"query":{"type":"string"}},"required":["query"]}"""
            ),
            ToolFinder.Declare("Run them with act."),
            Declare(
                "history",
                "Recent events, or a metric's history for name.",
                """{"type":"object","properties":{"name":{"type":"string"},"metric":"""
                    + """{"enum":["cpu","memory","disk","net_in","net_out","disk_read","disk_write"]},"range":"""
                    + """{"enum":["hour","day","week","month","year"]}}}"""
            ),
            Declare(
                "inspect",
                "The state of the named node, guest or storage, else the cluster.",
                """{"type":"object","properties":{"name":{"type":"string"},"aspect":"""
                    + """{"enum":["status","config","snapshots","backups","disks","updates","services","log","tasks"]}}}"""
            ),
            ToolDeclarations.ReadMoreDeclaration,
        ];

    /// <summary>
    /// Translates a call of a generic tool into the catalog tool that it stands for. Other calls are returned
    /// unchanged.
    /// </summary>
    public FunctionCallContent Resolve(FunctionCallContent call)
    {
        if (
            call.Name is not ("act" or "find" or "history" or "inspect")
            || RawArguments.GetBytes(call) is not { } bytes
        )
        {
            return call;
        }

        if (call.Name is "act")
        {
            return ToolCallResolver.Unwrap(kernel.Invoker.Catalogue, call, "args");
        }

        using var document = JsonDocument.Parse(bytes);
        var args = document.RootElement;
        var name = args.ReadString("name");
        return call.Name switch
        {
            "find" => CreateCall(call, "find_resource", ("query", args.ReadString("query") ?? name ?? "")),
            "history" when name is not null && args.ReadString("metric") is { } metric => CreateCall(
                call,
                "get_metrics_history",
                ("target", name),
                ("metric", metric),
                ("range", args.ReadString("range") ?? "hour")
            ),
            "history" => CreateCall(call, "get_events", name is null ? [] : [("target", name)]),
            _ => ResolveInspect(call, name, args.ReadString("aspect") ?? "status"),
        };
    }

    private FunctionCallContent ResolveInspect(FunctionCallContent call, string? name, string aspect)
    {
        if (name is null)
        {
            return aspect switch
            {
                "backups" => CreateCall(call, "get_backups"),
                "tasks" or "log" => CreateCall(call, "get_recent_tasks"),
                _ => CreateCall(call, "get_cluster_status"),
            };
        }

        if (!Aspects.TryGetValue(aspect, out var tools))
        {
            return CreateInvalidCall(call, $"aspect must be one of {string.Join(", ", Aspects.Keys)}.");
        }

        var mentions = MentionFinder.FindAll(TokenizedText.Parse(name), [.. clusters.All.Select(c => c.Current.View)]);
        (string? Tool, string Argument) resolved = mentions switch
        {
            [{ Guest: not null }, ..] => (tools.Guest, "guest"),
            [{ Node: not null }, ..] => (tools.Node, "node"),
            [{ Storage: not null }, ..] => (tools.Storage, "storage"),
            _ => (null, ""),
        };
        if (resolved.Tool is null)
        {
            return CreateCall(call, "find_resource", ("query", name));
        }

        if (resolved.Tool.Length == 0)
        {
            return CreateInvalidCall(call, $"A {resolved.Argument} has no {aspect}.");
        }

        // All storages are listed at once.
        return resolved is { Tool: "get_storage" }
            ? CreateCall(call, "get_storage")
            : CreateCall(
                call,
                resolved.Tool,
                (resolved.Argument, mentions[0].Guest?.Name ?? mentions[0].Node?.Name ?? mentions[0].Storage!.Name)
            );
    }

    internal static string DescribeTools(ToolCatalogue catalog, MissingIntegrations missing)
    {
        var byIsRead = catalog
            .Tools.Where(tool => ToolFacts.Get(tool.Name).IsOfferedTo(Audiences.SmallChat))
            .Where(tool => missing.FindNeededBy(tool) is null)
            .ToLookup(tool => tool.OnlyReads, ToolSignatures.ListNames);
        return $"Runs a tool (* is required). Reads: {string.Join("; ", byIsRead[true])}. "
            + $"Changes: {string.Join("; ", byIsRead[false])}. Also: {string.Join("; ", LocalTools.Signatures)}. "
            + $"{ToolFinder.Name} finds many more.";
    }

    private static AIFunctionDeclaration Declare(string name, string description, string schema) =>
        AIFunctionFactory.CreateDeclaration(name, description, JsonElement.Parse(schema));

    private static FunctionCallContent CreateCall(
        FunctionCallContent call,
        string tool,
        params ReadOnlySpan<(string Name, string Value)> values
    )
    {
        var arguments = new JsonObject();
        foreach (var (name, value) in values)
        {
            arguments[name] = value;
        }

        return RawArguments.CreateCall(call.CallId, tool, arguments.ToJsonString());
    }

    private static FunctionCallContent CreateInvalidCall(FunctionCallContent call, string reason) =>
        RawArguments.CreateCall(call.CallId, call.Name, "{}", reason);
}
