using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reports the first certificate of each node that has expired or expires soon.</summary>
[AlertKind(AlertKinds.Certificate, "has an expired or expiring certificate")]
internal sealed class CertificateCheck(HealthDataReader healthData, TimeProvider time) : NodeAlertCheck(time)
{
    /// <summary>Proxmox's renewal job runs once a day, at a random time.</summary>
    [Limit("Delay of an automatic certificate renewal that raises an alert")]
    private const int RenewalGraceDays = 2;

    public override TimeSpan Interval => TimeSpan.FromHours(12);

    protected override async Task<IReadOnlyList<AlertCondition>?> EvaluateNodeAsync(
        AlertCheckContext context,
        string node,
        CancellationToken cancellationToken
    ) =>
        await healthData.GetCertificatesAsync(context.Cluster, node, cancellationToken) is { } certificates
            ? [.. certificates.OrderBy(c => c.ExpiresAt).SelectMany(c => CreateConditions(context, node, c)).Take(1)]
            : null;

    private List<AlertCondition> CreateConditions(AlertCheckContext context, string node, NodeCertificate certificate)
    {
        var (file, expiresAt, renewalDays) = certificate;
        var days = (expiresAt - Time.GetUtcNow()).TotalDays;

        // A certificate that Proxmox renews needs attention only when the renewal is overdue.
        if (days >= renewalDays - RenewalGraceDays)
        {
            return [];
        }

        var threshold = context.Settings.GetThreshold(Measure.Certificate, context.Cluster.Key, ResourceRef.Node(node));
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
                    ResourceRef.Node(node),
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
                            Timestamps.FormatExact(expiresAt),
                            ThresholdEvaluator.FormatValue(
                                (severity is AlertSeverity.Critical ? threshold.Critical : threshold.Warning) ?? 0,
                                Measure.Certificate
                            ),
                            expiresAt
                        ),
                    ]
                )
                {
                    Item = file,
                    HasVolatileSummary = true,
                    // Of a node's own certificates, Proxmox renews only those from ACME.
                    Facts = AlertFacts.Write(
                        new ItemFacts([new(file is "pveproxy-ssl.pem" && renewalDays is not null ? "acme" : file)])
                    ),
                },
            ];
    }
}
