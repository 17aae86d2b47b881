using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

public sealed record ServiceCheckRow(
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    string? Guest,
    string Name,
    ServiceCheckKind Kind,
    ServiceCheckStatus Status,
    string Message,
    DateTimeOffset? CheckedAt,
    DateTimeOffset? CertificateExpiresAt
);

/// <summary>Reads service checks, without their addresses.</summary>
internal sealed class ServiceCheckTools(ServiceCheckReader reader, TargetResolver resolver)
{
    [Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope)]
    [Description(
        "Latest results of the service checks of guests (HTTP, TCP, DNS, ping, systemd, Docker), failing first."
    )]
    [Examples(
        "are the service checks passing",
        "is the website on {guest} responding",
        "which HTTP checks are failing",
        "are my apps reachable",
        "show the uptime monitors",
        "does {guest} answer on its port",
        "results of the ping and DNS probes",
        "is {guest} accepting connections",
        "is DNS resolving",
        "are my websites up",
        "I get a bad gateway error on my sites",
        "what is the response time of {guest}",
        "is port {number} open on {guest}",
        "which services are monitored"
    )]
    [Headline("{items#service check}[ of {@guest}][: {items.status:tally}].", "No service checks[ for {@guest}].")]
    [ShowTable("items", "Check: name | vmid | status | Notes: message | checkedAt | certificateExpiresAt")]
    public async Task<Rows<ServiceCheckRow>> GetServiceChecksAsync(
        [Target(Kind.Guest)] GuestRef? guest = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var checks = await reader.ListAsync(
            resolver.GetClusters(cluster),
            guest?.Id.Value,
            includeSettings: false,
            cancellationToken
        );
        var rows = checks
            .Take(FanOutQuery.MaxRows)
            .Select(c => new ServiceCheckRow(
                c.Cluster,
                c.Vmid,
                c.GuestName,
                c.Name,
                c.Kind,
                c.Status,
                c.Message,
                c.CheckedAt,
                c.CertificateExpiresAt
            ));
        return new([.. rows], Math.Max(0, checks.Count - FanOutQuery.MaxRows), []);
    }
}
