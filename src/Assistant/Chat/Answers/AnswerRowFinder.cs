using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Finds the rows of an answer that the next message can refer to, as in "stop the second one".</summary>
internal static class AnswerRowFinder
{
    /// <summary>Returns none if a position is in doubt, because the tables mix kinds or repeat a name.</summary>
    public static IReadOnlyList<AnswerRow> FindResources(
        IEnumerable<ResultView> views,
        IReadOnlyList<ClusterView> clusters
    )
    {
        var firstCells = (
            from view in views
            from section in view.Sections
            where section is { Kind: ResultSectionKind.Table, IsDetail: false }
            from row in section.Rows
            select row.Cells[0]
        ).ToList();
        var rows = firstCells.Select(cell => Find(cell.Resource, clusters)).OfType<AnswerRow>().ToList();
        var isClear =
            rows.DistinctBy(row => row.Name).Count() == firstCells.Count
            && rows.DistinctBy(row => row.Kind).Count() == 1;
        return isClear ? rows : [];
    }

    public static IEnumerable<AnswerRow> FindSnapshots(ResultNode result, ResultResource guest) =>
        from row in result.Json.ReadRows()
        let name = row.ReadString("name") ?? ""
        let reference = $"the snapshot {name} of {ResourceRef.Parse(guest.Target).Id}"
        select new AnswerRow("snapshot", name, guest.Cluster, reference, row.ReadTimestamp("at"));

    public static IEnumerable<AnswerRow> FindTasks(ResultNode result) =>
        from row in result.Json.ReadRows()
        let name = row.ReadString("description") ?? ""
        let reference = $"the task {row.ReadString("upid")}"
        select new AnswerRow("task", name, row.ReadString("cluster") ?? "", reference, row.ReadTimestamp("startedAt"));

    private static AnswerRow? Find(ResultResource? resource, IReadOnlyList<ClusterView> clusters)
    {
        if (resource is null)
        {
            return null;
        }

        var target = ResourceRef.Parse(resource.Target);
        var guests = clusters.Where(cluster => cluster.Key == resource.Cluster).SelectMany(cluster => cluster.Guests);
        return target switch
        {
            { NodeName: { } node } => new("node", node, resource.Cluster, node),
            { StorageParts: { Name: var storage } } => new("storage", storage, resource.Cluster, $"storage {storage}"),
            _ => new("guest", guests.First(guest => guest.Vmid == target.Vmid).Name, resource.Cluster, target.Id!),
        };
    }
}
