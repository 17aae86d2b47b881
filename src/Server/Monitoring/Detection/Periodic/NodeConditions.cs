using System.Globalization;
using Jarvis.Server.Clusters.Queries.Checks;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Monitoring.Detection.Periodic;

/// <summary>Alert conditions for the services, pools, disks, replication jobs and certificates of a node.</summary>
internal sealed class NodeConditions(LiveCluster cluster, CheckResults results, TimeProvider time)
{
    /// <summary>Proxmox's renewal job runs once a day, at a random time.</summary>
    private const int RenewalGraceDays = 2;

    public static IEnumerable<AlertCondition> CheckServices(string node, IReadOnlyList<ComponentHealth> services)
    {
        var failed = services.Where(s => s.Bad).Select(s => s.What).ToList();
        return failed.Count == 0
            ? []
            :
            [
                new(
                    AlertKinds.ServiceFailed,
                    $"node/{node}",
                    node,
                    node,
                    AlertSeverity.Warning,
                    $"{string.Join(", ", failed)} failed on {node}.",
                    [.. failed.Select(f => new Evidence(f, "failed", "active"))]
                ),
            ];
    }

    public IEnumerable<AlertCondition> CheckParts(
        string kind,
        string node,
        string partType,
        IReadOnlyList<ComponentHealth> parts
    )
    {
        // A part that cannot be checked now keeps the problem it had.
        var earlier = results.Get(kind, node) is [var condition, ..] ? condition : null;
        var bad = parts
            .Select(p =>
                p.IsUnknown && earlier?.Evidence.FirstOrDefault(w => w.What == p.What) is { } evidence
                    ? new ComponentHealth(p.What, evidence.Seen, true)
                    {
                        IsWarning = earlier.Severity is AlertSeverity.Warning,
                    }
                    : p
            )
            .Where(p => p.Bad)
            .ToList();
        return bad.Count == 0
            ? []
            :
            [
                new(
                    kind,
                    $"node/{node}",
                    node,
                    node,
                    bad.TrueForAll(b => b.IsWarning) ? AlertSeverity.Warning : AlertSeverity.Critical,
                    $"{node}: {string.Join(", ", bad.Select(b => $"{partType} {b.What} is unhealthy ({b.State})"))}.",
                    [.. bad.Select(b => new Evidence(b.What, b.State))]
                ),
            ];
    }

    /// <summary>
    /// Replication to an offline node cannot succeed, so that failure is grouped under the node's alert.
    /// </summary>
    public AlertCondition CreateReplicationCondition(string node, FailingReplication job)
    {
        var offlineNode =
            job.To is { } to && cluster.Current.Node(to) is not { Status: NodeStatus.Online, Missing: false }
                ? to
                : null;
        return new(
            AlertKinds.Replication,
            job.Vmid is { } vmid ? $"guest/{vmid}" : $"node/{node}",
            node,
            $"replication {job.Job}",
            offlineNode is null && job.Failures >= 3 ? AlertSeverity.Critical : AlertSeverity.Warning,
            $"Replication job {job.Job} is failing.",
            [
                new("failures", job.Failures.ToString(CultureInfo.InvariantCulture), "0"),
                new("error", job.Error ?? "not reported"),
            ]
        )
        {
            HasVolatileSummary = true,
            Parent = offlineNode is null ? null : (AlertKinds.NodeOffline, $"node/{offlineNode}"),
        };
    }

    public IEnumerable<AlertCondition> CheckCertificates(
        string node,
        IReadOnlyList<NodeCertificate> certificates,
        MonitorSettings settings
    )
    {
        // A certificate that Proxmox renews needs attention only when the renewal is overdue.
        var first = certificates
            .Where(c =>
                c.RenewalDays is not { } renewal
                || (c.ExpiresAt - time.GetUtcNow()).TotalDays < renewal - RenewalGraceDays
            )
            .MinBy(c => c.ExpiresAt);
        if (first is not var (file, expiresAt, _))
        {
            return [];
        }

        var days = (expiresAt - time.GetUtcNow()).TotalDays;
        var threshold = settings.GetThreshold(Measure.Certificate, cluster.Key, $"node/{node}");
        return
            ThresholdState
                .FromSeverity(null)
                .Next(Measure.Certificate, threshold with { ForMinutes = 0 }, days, TimeSpan.Zero, false)
                .Severity
                is not { } severity
            ? []
            :
            [
                new(
                    AlertKinds.Certificate,
                    $"node/{node}",
                    node,
                    node,
                    severity,
                    days < 0
                        ? $"The certificate {file} of {node} has expired."
                        : string.Create(
                            CultureInfo.InvariantCulture,
                            $"The certificate {file} of {node} expires in {Plural.Format(days, "day")}."
                        ),
                    [
                        new(
                            "expires",
                            expiresAt.ToString("u", CultureInfo.InvariantCulture),
                            ThresholdEvaluator.FormatValue(
                                (severity is AlertSeverity.Critical ? threshold.Critical : threshold.Warning) ?? 0,
                                Measure.Certificate
                            ),
                            expiresAt
                        ),
                    ]
                )
                {
                    HasVolatileSummary = true,
                },
            ];
    }
}
