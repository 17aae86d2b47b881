using System.Globalization;
using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>Writes a report as JSON with one response per line, so that users can review and edit it.</summary>
internal static class ReportFile
{
    [Limit("Size of a diagnostic report")]
    public const int MaxBytes = 20 * 1024 * 1024;
    public const string Separator = ",\n";
    private const int FormatVersion = 1;
    private const int MaxHeaderBytes = 1024;

    /// <summary>The size that the responses of each cluster may have.</summary>
    public static int GetBudget(int clusterCount) => ((MaxBytes - MaxHeaderBytes) / clusterCount) - MaxHeaderBytes;

    public static string GetClusterName(int index) =>
        string.Create(CultureInfo.InvariantCulture, $"cluster-{index + 1}");

    public static string Format(IReadOnlyList<ClusterReport> clusters, DateTimeOffset createdAt)
    {
        var version = ProductVersion.Text;
        var time = createdAt.UtcDateTime.ToString("s", CultureInfo.InvariantCulture);
        var header =
            $"\"format\":\"jarvis-report\",\"version\":{FormatVersion},\"jarvisVersion\":\"{version}\",\"createdAt\":\"{time}Z\"";
        return "{" + header + ",\"clusters\":[\n" + string.Join(Separator, clusters.Select(FormatCluster)) + "\n]}\n";
    }

    private static string FormatCluster(ClusterReport cluster, int index)
    {
        var header = $"\"name\":\"{GetClusterName(index)}\",\"omitted\":{JsonSerializer.Serialize(cluster.Omissions)}";
        return "{" + header + ",\"responses\":[\n" + string.Join(Separator, cluster.Responses) + "\n]}";
    }
}
