using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>Lists the calls of a read: one for each name in the message, or for each node or storage if it names none.</summary>
internal sealed class ReadCalls(Candidate read)
{
    private const string Cluster = "cluster";

    [Limit("Nodes that a lookup reads if the message names none")]
    private const int MaxNodes = 8;

    private IReadOnlyList<ClusterView> Clusters => read.Request.Message.Clusters;

    /// <summary>Returns the arguments of each call. Returns none if the user has to give a value first.</summary>
    public List<JsonObject> List()
    {
        var (missing, bindings) = (read.Arguments.Missing, read.Arguments.Bindings);
        List<JsonObject> calls = missing is [] or [{ Kind: ParameterKind.Node or ParameterKind.Storage }]
            ? [read.Arguments.Values]
            : [];
        if (read.Request.Clusters.Count > 0 && bindings.All(binding => GetCluster(binding) is null))
        {
            calls = [.. calls.SelectMany(call => read.Request.Clusters.Select(key => InCluster(call, key)))];
        }

        foreach (var values in bindings.GroupBy(binding => binding.Parameter))
        {
            calls =
            [
                .. from call in calls
                from binding in values
                where IsIn(call, GetCluster(binding))
                select InCluster(call.With(values.Key, binding.Value), GetCluster(binding)),
            ];
        }

        if (missing is [{ Kind: ParameterKind.Node } node])
        {
            calls = [.. calls.SelectMany(call => ListNodes(call, node.Name))];
        }

        if (read.Parameters.Exists(p => p is { Name: "storage", IsRequired: true }))
        {
            calls = [.. calls.SelectMany(ListStorages)];
        }

        return [.. calls.Concat(ListOtherApps()).DistinctBy(call => call.ToJsonString())];
    }

    /// <summary>A tag or pool can exist in several clusters, so it selects none.</summary>
    private static string? GetCluster(ArgumentBinding binding) =>
        MatchRequest.IsResource(binding.Resource) ? binding.Resource!.Cluster : null;

    private static bool IsIn(JsonObject call, string? cluster) =>
        cluster is null || call[Cluster] is not { } key || $"{key}" == cluster;

    // "Are sonarr and radarr running?"
    private IEnumerable<JsonObject> ListOtherApps() =>
        from index in read.Request.Mark("match.listed-name").Order()
        let token = read.Request.Tokens[index]
        where read.Arguments.Values.ContainsKey("app") && read.Request.App is not null && read.Lacks(token.Text)
        select new JsonObject { ["app"] = token.Text };

    private List<JsonObject> ListNodes(JsonObject call, string parameter)
    {
        var calls =
            from cluster in Clusters
            from node in cluster.Nodes
            where !node.Missing && IsIn(call, cluster.Key)
            select InCluster(call.With(parameter, node.Name), cluster.Key);
        return calls.ToList() is { Count: <= MaxNodes } list ? list : [];
    }

    /// <summary>Without a name, every storage with the content is read. A local storage is read on each of its nodes.</summary>
    private List<JsonObject> ListStorages(JsonObject call)
    {
        var (name, content, node) = (
            call["storage"]?.ToString(),
            call["content"]?.ToString(),
            call["node"]?.ToString()
        );
        var takesNode = node is null && read.Parameters.Exists(p => p.Name is "node");
        var calls =
            from cluster in Clusters
            from storage in cluster.Storages
            where !storage.Missing && IsIn(call, cluster.Key) && (node is null || (storage.Node ?? node) == node)
            where name is null ? content is null || storage.Content.Contains(content) : storage.Name == name
            let named = InCluster(call.With("storage", storage.Name), cluster.Key)
            select takesNode && storage is { Shared: false, Node: not null } ? named.With("node", storage.Node) : named;
        return name is null ? [.. calls] : [.. calls.DefaultIfEmpty(call)];
    }

    private JsonObject InCluster(JsonObject call, string? key) =>
        key is not null && Clusters.Count > 1 && read.Parameters.Exists(p => p.Kind is ParameterKind.Cluster)
            ? call.With(Cluster, key)
            : call;
}
