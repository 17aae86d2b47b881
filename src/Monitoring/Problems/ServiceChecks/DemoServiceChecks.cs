using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Sample checks for the demo's homelab. The simulator answers them, so their addresses are never contacted.</summary>
internal static class DemoServiceChecks
{
    private static readonly (string Guest, ServiceCheckSettings Settings)[] Samples =
    [
        ("pihole", new("DNS", ServiceCheckKind.Dns, "127.0.0.1", DnsName: "localhost")),
        ("traefik", new("Ping", ServiceCheckKind.Ping, "127.0.0.1")),
        ("vaultwarden", new("Web vault", ServiceCheckKind.Http, "https://127.0.0.1/alive")),
        ("immich", new("Server container", ServiceCheckKind.Docker, "immich_server")),
        ("postgres", new("Database port", ServiceCheckKind.Tcp, "127.0.0.1", Port: 5432)),
        ("gitea", new("Web UI", ServiceCheckKind.Http, "http://127.0.0.1:3000/api/healthz")),
        ("gitea", new("Service", ServiceCheckKind.Systemd, "gitea.service")),
    ];

    /// <summary>Adds the samples unless the cluster already has a check.</summary>
    public static async Task AddAsync(
        ServiceCheckRegistry registry,
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        if ((await registry.GetAllAsync(cancellationToken)).Values.Any(c => c.Definition.Cluster == cluster.Key))
        {
            return;
        }

        foreach (var (name, settings) in Samples)
        {
            if (cluster.Current.View.Guests.FirstOrDefault(g => g.Name == name) is { } guest)
            {
                await registry.AddAsync(cluster.Key, guest.Vmid, settings, cancellationToken);
            }
        }
    }
}
