using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Finds settings that refer to something that is gone, such as a pool that was deleted in Proxmox.</summary>
internal sealed class BrokenReferenceScan(ReferenceService references, LiveClusters clusters) : IHealthScanStep
{
    public const string Kind = "broken-reference";
    private const int MaxListed = 8;

    public async Task RunAsync(HealthScan scan, CancellationToken cancellationToken)
    {
        List<(string Target, List<string> Settings)> broken = [];
        try
        {
            var groups = (await references.ListAsync(cancellationToken))
                .Where(reference => FindReporter(reference.Target) == scan.Cluster)
                .GroupBy(r => (r.Target.Kind, r.Target.Id, string.Join(' ', r.Target.Clusters)));
            foreach (var group in groups)
            {
                var target = group.First().Target;
                if (await references.IsMissingAsync(target, cancellationToken))
                {
                    broken.Add((target.Describe(), [.. group.Select(r => r.PublicSetting).Distinct()]));
                }
            }
        }
        catch (Exception e) when (e is DbException or IOException or UnauthorizedAccessException)
        {
            // The storage reports its own outage. An earlier recommendation stays as it is.
            return;
        }

        scan.Checked.Add((Kind, ResourceRef.Cluster));
        if (broken.Count > 0)
        {
            var names = NameList.Format([.. broken.Select(item => item.Target).Distinct()], MaxListed);
            scan.AddRecommendation(
                Kind,
                ResourceRef.Cluster,
                $"Settings refer to something that does not exist: {names}.",
                [.. broken.Select(item => new Evidence(item.Target, NameList.Format(item.Settings, MaxListed)))]
            );
        }
    }

    /// <summary>What belongs to no single cluster is reported once, with the primary one.</summary>
    private LiveCluster? FindReporter(ReferenceTarget target) =>
        target.Clusters is [var key] ? clusters.Find(key) : clusters.Primary;
}
