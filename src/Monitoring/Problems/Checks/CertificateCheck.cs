using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reports the certificates of nodes that have expired or expire soon.</summary>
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
    )
    {
        if (await healthData.GetCertificatesAsync(context.Cluster, node, cancellationToken) is not { } certificates)
        {
            return null;
        }

        // Files that expire in the same second are copies of one certificate. An open alert stays with its file.
        var open = context.Previous.Where(condition => condition.Node == node).ToList();
        return
        [
            .. certificates
                .OrderBy(certificate => certificate.ExpiresAt)
                .GroupBy(certificate => certificate.ExpiresAt)
                .SelectMany(copies =>
                    copies
                        .SelectMany(copy => CreateConditions(context, node, copy))
                        .OrderByDescending(copy =>
                            open.Exists(alert => alert.Summary.Contains($" {copy.Item} ", StringComparison.Ordinal))
                        )
                        .Take(1)
                ),
        ];
    }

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
