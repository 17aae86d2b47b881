using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Finds nodes that have updates or a wrong clock.</summary>
internal sealed class NodeScan(HealthDataReader healthData) : IHealthScanStep
{
    public async Task RunAsync(HealthScan scan, CancellationToken cancellationToken)
    {
        foreach (
            var node in scan.Cluster.Current.View.Nodes.Where(n => n is { Status: NodeStatus.Online, Missing: false })
        )
        {
            if (await healthData.GetUpdatesAsync(scan.Cluster, node.Name, cancellationToken) is { } updates)
            {
                scan.Checked.Add((HealthScan.UpdatesKind, node.Ref));
                if (ScanRules.DescribeUpdates(updates) is [_, ..] evidence)
                {
                    scan.AddRecommendation(
                        HealthScan.UpdatesKind,
                        node.Ref,
                        $"Updates are available for {node.Name}.",
                        evidence
                    );
                }
            }

            if (await healthData.GetClockDriftAsync(scan.Cluster, node.Name, cancellationToken) is { } drift)
            {
                scan.Checked.Add(("clock", node.Ref));
                if (ScanRules.IsClockWrong(drift))
                {
                    scan.AddRecommendation(
                        "clock",
                        node.Ref,
                        $"The clock of {node.Name} differs from that of the Jarvis server.",
                        [new("clock offset", Durations.FormatSeconds(drift.Offset), "10 s")]
                    );
                }
            }
        }
    }
}
