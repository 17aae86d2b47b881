namespace Jarvis.Assistant.Investigation;

public enum LabPart
{
    Nodes,
    Guests,
    Apps,
    Storages,
    Backups,
    Dependencies,
    Changes,
}

/// <summary>One part of a cluster's record. Cells can hold untrusted text, and are not escaped yet.</summary>
internal sealed record LabTable(string Title, IReadOnlyList<string> Columns, IReadOnlyList<string?[]> Rows)
{
    /// <summary>A sentence for everything that the rows may lack.</summary>
    public IReadOnlyList<string> Gaps { get; init; } = [];

    /// <summary>Returns the rows that mention the text.</summary>
    public LabTable Search(string text) =>
        this with
        {
            Rows =
            [
                .. Rows.Where(row => row.Any(cell => cell?.Contains(text, StringComparison.OrdinalIgnoreCase) is true)),
            ],
        };
}

/// <param name="Title">The cluster's name and key.</param>
/// <param name="ReadProblem">Why the cluster's state is missing or old, or null.</param>
/// <param name="Tables">The requested parts.</param>
/// <param name="IsPending">Whether guests are still being read, so that a later record will have more.</param>
internal sealed record LabCluster(string Title, string? ReadProblem, IReadOnlyList<LabTable> Tables, bool IsPending);

/// <summary>The lab as one caller may see it.</summary>
internal sealed record LabRecord(DateTimeOffset At, IReadOnlyList<LabCluster> Clusters)
{
    public LabRecord Search(string text) =>
        this with
        {
            Clusters =
            [
                .. Clusters.Select(cluster =>
                    cluster with
                    {
                        Tables = [.. cluster.Tables.Select(table => table.Search(text))],
                    }
                ),
            ],
        };
}
