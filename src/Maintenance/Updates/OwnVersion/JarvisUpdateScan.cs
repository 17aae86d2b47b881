using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Updates;

/// <summary>Recommends an update of Jarvis itself, and reports when apt's lists cannot show whether there is one.</summary>
internal sealed class JarvisUpdateScan(AptPackageReader apt, LiveClusters clusters) : IHealthScanStep
{
    public const string UpdateKind = "jarvis-update";
    public const string UnknownKind = "jarvis-update-unknown";

    public async Task RunAsync(HealthScan scan, CancellationToken cancellationToken)
    {
        scan.Checked.Add((UnknownKind, ResourceRef.Cluster));
        OwnPackage? package;
        try
        {
            package = scan.Cluster == clusters.Primary ? await apt.ReadAsync(cancellationToken) : null;
        }
        catch (IOException e)
        {
            // An earlier recommendation of an update stays as it is.
            AddUnknown(scan, e.Message);
            return;
        }

        scan.Checked.Add((UpdateKind, ResourceRef.Cluster));
        if (package is null)
        {
            return;
        }

        if (package.Update is not null)
        {
            scan.AddRecommendation(
                UpdateKind,
                ResourceRef.Cluster,
                $"Jarvis {package.Update} is available.",
                [new("installed", package.Installed), new("available", package.Update)]
            );
        }
        else if (package.FindUnknownReason(scan.StartedAt) is { } reason)
        {
            AddUnknown(scan, reason);
        }
    }

    private static void AddUnknown(HealthScan scan, string reason) =>
        scan.AddRecommendation(
            UnknownKind,
            ResourceRef.Cluster,
            $"Jarvis cannot check for its own updates: {reason}",
            [new("newest version", "unknown")]
        );
}
