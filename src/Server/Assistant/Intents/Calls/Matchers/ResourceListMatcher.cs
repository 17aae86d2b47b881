using System.Collections.Frozen;
using System.Net;
using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Intents.Calls.Matchers;

/// <summary>Matches requests to search, list or count resources.</summary>
internal sealed class ResourceListMatcher(QueryContext context)
{
    private static readonly FrozenSet<string> SearchNoiseWords = WordLists.GetSet("search-noise-words");
    private static readonly string[] GuestListPhrases = WordLists.Get("guest-list-phrases");

    public Intent.ToolCalls? MatchSearch()
    {
        if (
            context.Input.Words.FirstOrDefault(w => IPAddress.TryParse(w, out _) && w.Any(c => c is '.' or ':')) is
            { } address
        )
        {
            return QueryContext.BuildRead("find_resource", Topic.SearchResults, null, new() { ["query"] = address });
        }

        if (
            !context.Input.StartsWithAny("find", "search for", "search", "locate", "look for")
            || context.Mentions.Any(m => m.Exact) && !context.Input.StartsWithAny("search for")
        )
        {
            return null;
        }

        // The search text is used as typed, even if it resembles a name.
        var query = string.Join(
            ' ',
            TokenizedText
                .Parse(context.Input.Text)
                .Words.Skip(1)
                .Where(w => !Vocabulary.IsStopWord(w) && !SearchNoiseWords.Contains(w) && w is not "cluster")
        );
        return query.Length is > 0 and <= 100
            ? QueryContext.BuildRead("find_resource", Topic.SearchResults, null, new() { ["query"] = query })
            : null;
    }

    public Intent.ToolCalls? MatchResourceList()
    {
        if (context.Input.HasAny("version", "kernel") && context.Guest is null)
        {
            return null;
        }

        // "Is there enough memory on pve1 for another vm?" is about the node.
        if (
            context.Node is not null
            && context.Input.HasAny("memory", "ram", "cpu", "load", "room")
            && context.Input.HasAny("enough", "free", "left", "room", "another", "spare")
        )
        {
            return null;
        }

        var vms =
            context.Input.HasAny("vm", "vms")
            || context.Input.HasPhrase("virtual machine", "virtual machines", "machines");
        var containers = context.Input.HasAny("container", "containers", "lxc", "lxcs", "ct", "cts");
        var guests =
            context.Input.HasAny("guest", "guests", "workloads")
            || context.Mentions.Any(m => (m.Tag ?? m.Pool) is not null)
            || context.Input.HasAny("everything") && context.Input.HasAny("list", "show", "runs", "running", "stopped");
        var status = ParseStatus(vms || containers || guests);
        if (
            !vms
            && !containers
            && !guests
            && (
                status is not null
                    && context.Input.HasAny("what", "which", "anything")
                    && !context.Input.HasPhrase("what is up", "what is on")
                || context.Input.HasPhrase(GuestListPhrases)
            )
        )
        {
            guests = true;
        }

        var topic = context.Input.HasPhrase("how many", "number of", "count of", "count") ? Topic.Count : Topic.List;
        if (!vms && !containers && !guests)
        {
            if (
                context.Input.HasAny("nodes", "hosts", "servers", "hypervisors")
                || status is not null && context.Node is null && context.Input.HasAny("node", "host", "server")
            )
            {
                return QueryContext.BuildRead("get_cluster_resources", topic, null, new() { ["type"] = "node" });
            }

            return context.Input.HasAny("pools")
                ? QueryContext.BuildRead("get_cluster_resources", topic, null, new() { ["type"] = "pool" })
                : null;
        }

        var filter = new JsonObject();
        if (context.Node is { } node)
        {
            filter["node"] = node.Node!.Name;
        }

        if (status is not null)
        {
            filter["status"] = status;
        }

        if (context.Mentions.FirstOrDefault(m => m.Tag is not null) is { } tag && !context.Input.HasAny("pool"))
        {
            filter["tag"] = tag.Tag;
        }
        else if (context.Mentions.FirstOrDefault(m => m.Pool is not null) is { } pool)
        {
            filter["pool"] = pool.Pool;
        }

        if (vms && containers || !vms && !containers)
        {
            return filter.Count == 0
                ? QueryContext.BuildRead("get_cluster_resources", topic, null, new() { ["type"] = "vm" })
                : new([new("get_vms", filter), new("get_containers", (JsonObject)filter.DeepClone())], topic, true)
                {
                    Target = context.Node,
                };
        }

        return QueryContext.BuildRead(vms ? "get_vms" : "get_containers", topic, context.Node, filter);
    }

    // The first status word wins: "what is stopped that should be running?" asks for stopped guests.
    private string? ParseStatus(bool isAboutGuests)
    {
        for (var i = 0; i < context.Input.Words.Count; i++)
        {
            var status = context.Input.Words[i] switch
            {
                "running" or "online" or "started" or "active" => "running",
                "up" when context.Input.Words.ElementAtOrDefault(i + 1) is not "to" => "running",
                "on"
                    when i == context.Input.Words.Count - 1 && isAboutGuests
                        || i > 0 && context.Input.Words[i - 1] is "turned" or "switched" or "powered" => "running",
                "run" when context.Input.HasAny("not") => "running",
                "stopped" or "down" or "offline" or "off" or "dead" => "stopped",
                "paused" or "suspended" => "paused",
                _ => null,
            };
            if (status is not null)
            {
                return status is "running" && context.Input.Words.Take(i).TakeLast(2).Contains("not")
                    ? "stopped"
                    : status;
            }
        }

        return null;
    }
}
