using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Intents.Calls.Matchers;

/// <summary>Matches questions about the content and usage of storages.</summary>
internal sealed class StorageMatcher(QueryContext context)
{
    private static readonly string[] StorageContentPhrases = WordLists.Get("storage-content-phrases");

    /// <summary>A question about space gets the largest uses, and any other the list of volumes.</summary>
    public static string ChooseListing(QueryContext context) =>
        context.Input.HasAny("space", "up", "biggest", "largest") ? "get_storage_usage" : "get_storage_content";

    public Intent.ToolCalls? MatchStorageContent()
    {
        var kind = ParseContentKind();
        var asksForContent =
            kind is not null
            || context.Input.HasPhrase(StorageContentPhrases)
            || context.Storage is not null
                && context.Guest is null
                && !context.Input.HasAny("most", "which")
                && context.Input.HasPhrase(
                    "taking up",
                    "takes up",
                    "using up",
                    "uses up",
                    "eating up",
                    "filling up",
                    "fills up"
                )
                && context.Input.StartsWithAny("what");
        if (!asksForContent)
        {
            return null;
        }

        if (context.Storage is { } storage)
        {
            var arguments = new JsonObject { ["storage"] = storage.Storage!.Name };
            if (kind is not null)
            {
                arguments["content"] = kind;
            }

            if (context.Node is { Node: { } node, Exact: true })
            {
                arguments["node"] = node.Name;
            }

            var tool = kind is null ? ChooseListing(context) : "get_storage_content";
            return QueryContext.BuildRead(tool, Topic.Content, storage, arguments);
        }

        if (kind is null)
        {
            return null;
        }

        var storageNames = context
            .Clusters.SelectMany(c => c.Storages)
            .Where(s => !s.Missing && s.Content.Contains(kind, StringComparer.Ordinal))
            .Select(s => s.Name)
            .Distinct(StringComparer.Ordinal)
            .Take(4)
            .ToList();
        return storageNames.Count == 0
            ? null
            : new(
                [
                    .. storageNames.Select(h => new ToolCallRequest(
                        "get_storage_content",
                        new() { ["storage"] = h, ["content"] = kind }
                    )),
                ],
                Topic.Content,
                true
            );
    }

    public Intent.ToolCalls? MatchStorageUsage()
    {
        if (
            (
                context.Input.HasAny("full", "space", "capacity", "fill", "filling", "filled")
                || context.Guest is null && context.Input.HasPhrase("disk usage")
                || context.Input.HasAny("storage", "storages")
                    && !context.Input.HasAny("vm", "vms", "status of the vms")
            ) && (context.Guest is null || context.Storage is not null)
        )
        {
            return QueryContext.BuildRead(
                "get_storage",
                Topic.Full,
                context.Storage ?? context.Node,
                context.Node is { } node && context.Storage is null ? context.ArgumentsForNode(node) : []
            ) with
            {
                Focus = new() { Storage = context.Storage?.Storage?.Name },
            };
        }

        return null;
    }

    public Intent.ToolCalls? MatchStorage() =>
        context.Storage is { } storage ? new TopicQueryBuilder(context).BuildForTopic(Topic.Full, storage) : null;

    private string? ParseContentKind()
    {
        if (
            context.Input.HasAny("iso", "isos")
            || context.Input.HasPhrase("install image", "install images", "installation media")
        )
        {
            return "iso";
        }

        if (context.Input.HasAny("template", "templates") && !context.Input.HasPhrase("vm template"))
        {
            return "vztmpl";
        }

        return (context.Input.HasAny("images") || context.Input.HasPhrase("vm disks")) && context.Storage is not null
            ? "images"
            : null;
    }
}
