using System.Text.Json;
using Jarvis.Server.Assistant.Answers;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.LanguageModels.ToolResults;

namespace Jarvis.Server.Assistant.Intents;

/// <summary>A guest, node, storage or snapshot that an answer listed.</summary>
/// <param name="Kind">The noun for the row, such as "guest".</param>
/// <param name="Name">The name in the answer.</param>
/// <param name="Cluster">The key of its cluster.</param>
/// <param name="Reference">The words that identify it in a message.</param>
/// <param name="CreatedAt">The time by which rows are older or newer, if they have one.</param>
internal sealed record AnswerRow(
    string Kind,
    string Name,
    string Cluster,
    string Reference,
    DateTimeOffset? CreatedAt = null
)
{
    /// <summary>
    /// Returns the rows of the results in the order in which the answer shows them. Returns none if that order is in
    /// doubt, because the answer mixes kinds or repeats a name.
    /// </summary>
    public static IReadOnlyList<AnswerRow> List(
        Intent.ToolCalls calls,
        IReadOnlyList<ToolAnswer> answers,
        string text,
        IReadOnlyList<ClusterView> clusters
    )
    {
        var rows =
            from call in calls.Requests.Zip(answers, (request, answer) => (Request: request, answer.Result))
            where call.Result is not null
            from element in ListElements(call.Result!.Value)
            let key = element.ReadString("cluster") ?? call.Request.FindCluster()
            from row in call.Request.Tool is "get_snapshots"
                ? FindSnapshot(element, calls)
                : clusters.Where(c => key is null || c.Key == key).SelectMany(c => FindResource(element, c))
            where row.Name != calls.Target?.Called
            select row;
        var shown = rows.Distinct()
            .SelectMany(row => text.FindName(row.Name), (row, position) => (Row: row, Position: position))
            .OrderBy(occurrence => occurrence.Position)
            .Select(occurrence => occurrence.Row)
            .ToList();
        var isClear =
            shown.DistinctBy(row => row.Name).Count() == shown.Count && shown.DistinctBy(row => row.Kind).Count() == 1;
        return isClear ? shown : [];
    }

    private static IEnumerable<JsonElement> ListElements(JsonElement result) =>
        result.ValueKind is JsonValueKind.Object
            ? result.EnumerateObject().SelectMany(property => result.ReadRows(property.Name)).Prepend(result)
            : result.ReadRows();

    private static IEnumerable<AnswerRow> FindSnapshot(JsonElement element, Intent.ToolCalls calls) =>
        calls is { Requests.Count: 1, Target: { Guest: { } guest } target } && element.ReadString("name") is { } name
            ?
            [
                new(
                    "snapshot",
                    name,
                    target.Cluster,
                    $"the snapshot {name} of {guest.Vmid}",
                    element.ReadTimestamp("at")
                ),
            ]
            : [];

    private static IEnumerable<AnswerRow> FindResource(JsonElement element, ClusterView cluster)
    {
        var name = element.ReadString("name");
        if (element.ReadNumber("vmid") is { } vmid)
        {
            return cluster
                .Guests.Where(guest => guest.Vmid == (long)vmid && guest.Name == name)
                .Select(guest => new AnswerRow("guest", guest.Name, cluster.Key, $"{guest.Vmid}"));
        }

        var nodes = cluster
            .Nodes.Where(node => node.Name == name)
            .Select(node => new AnswerRow("node", node.Name, cluster.Key, node.Name));
        var storages = cluster
            .Storages.Where(storage => storage.Name == (name ?? element.ReadString("storage")))
            .Select(storage => new AnswerRow("storage", storage.Name, cluster.Key, $"storage {storage.Name}"));
        return nodes.Concat(storages);
    }
}
