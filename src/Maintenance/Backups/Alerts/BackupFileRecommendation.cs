using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Backups;

/// <summary>A recommendation of the cluster that lists backups, with one fix for each.</summary>
/// <param name="Kind">The kind of recommendation.</param>
/// <param name="FixTool">The tool that takes a backup's volume and node.</param>
/// <param name="DescribeFix">Returns the label of a backup's fix.</param>
internal sealed record BackupFileRecommendation(string Kind, string FixTool, Func<BackupFile, string> DescribeFix)
{
    private const int MaxListed = 25;

    /// <summary>Without any backup, it ends an earlier recommendation.</summary>
    public void AddTo(HealthScan scan, IReadOnlyList<BackupFile> files, string summary)
    {
        scan.Checked.Add((Kind, ResourceRef.Cluster));
        if (files.Count == 0)
        {
            return;
        }

        var listed = files.Take(MaxListed).ToList();
        scan.AddRecommendation(
            Kind,
            ResourceRef.Cluster,
            summary,
            [.. listed.Select(file => new Evidence("backup", file.VolumeId))]
        );
        var fixes = listed.ConvertAll(file => CreateFix(scan.Cluster, file));
        scan.Recommendations[^1] = scan.Recommendations[^1] with { Proposals = fixes };
    }

    private ProposedCall CreateFix(LiveCluster cluster, BackupFile file)
    {
        var arguments = new JsonObject { ["volume"] = file.VolumeId };
        if (cluster.Current.Storage(file.StorageId)?.Node is { } node)
        {
            arguments["node"] = node;
        }

        return new(FixTool, arguments.ToJsonString(), DescribeFix(file));
    }
}
