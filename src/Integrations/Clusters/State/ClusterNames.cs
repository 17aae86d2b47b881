namespace Jarvis.Integrations.Clusters;

/// <summary>Names clusters for users. Tool results identify a cluster only by its key.</summary>
internal static class ClusterNames
{
    /// <summary>Returns the cluster's name, with its key if another cluster has the same name.</summary>
    public static string? Find(IReadOnlyList<ClusterView> clusters, string? key)
    {
        if (clusters.FirstOrDefault(c => c.Key == key)?.Header.Name is not { } name)
        {
            return null;
        }

        var isShared = clusters.Count(c => c.Header.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) > 1;
        return isShared ? $"{name} ({key})" : name;
    }

    /// <summary>Returns "pve1 in Home Lab" for the source <c>lab/pve1</c>. A source outside the clusters is unchanged.</summary>
    public static string DescribeSource(IReadOnlyList<ClusterView> clusters, string source)
    {
        var path = source.Split(["/", ": "], 2, StringSplitOptions.None);
        if (Find(clusters, path[0]) is not { } name)
        {
            return source;
        }

        return path is [_, var part] ? $"{part} in {name}" : name;
    }
}
