using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Monitoring.Problems;
using Jarvis.Proxmox;

namespace Jarvis.Assistant.Investigation;

/// <summary>Reads what the measurements compare a guest or node with: its past week, its node's setup and its neighbors.</summary>
internal sealed class SurroundingsQuery(FactReader reader, GuestAddressCache addresses, NodeStorageProbe probe)
{
    [Limit("Other guests whose network settings a diagnosis reads")]
    private const int MaxNeighbors = 64;

    private static readonly string[] EssentialServices =
    [
        "pve-cluster",
        "pvedaemon",
        "pveproxy",
        "pvescheduler",
        "pvestatd",
    ];

    /// <summary>corosync is stopped on a node without a cluster, so it counts only if it has failed.</summary>
    public static bool IsEssential(string service) => service is "corosync" || EssentialServices.Contains(service);

    public async Task<NodeFacts> ReadNodeAsync(NodeFacts node, CancellationToken cancellationToken)
    {
        var name = node.Name;
        var inodes = probe.ReadInodePercentAsync(reader.Cluster, name, cancellationToken);
        var past = reader.QueryAsync(
            $"load history of {name}",
            client => client.GetNodeRrdAsync(name, RrdSpan.Week, RrdFold.Average, cancellationToken),
            cancellationToken
        );
        var interfaces = reader.QueryAsync(
            $"network of {name}",
            client => client.GetNetworkAsync(name, cancellationToken),
            cancellationToken
        );
        var dns = reader.QueryJsonAsync($"DNS settings of {name}", AuditSource.Dns.Template, [name], cancellationToken);
        var certificates = reader.QueryAsync(
            $"certificates of {name}",
            client => client.GetCertificatesAsync(name, cancellationToken),
            cancellationToken
        );
        var services = await reader.QueryAsync(
            $"services of {name}",
            client => client.GetServicesAsync(name, cancellationToken),
            cancellationToken
        );
        return node with
        {
            Past =
            [
                .. (await past ?? []).Select(point =>
                    NodeFactsQuery.WithLoad(new() { Name = name, Cores = node.Cores }, point)
                ),
            ],
            Interfaces = await interfaces ?? [],
            DnsServers = await dns is { } servers
                ? [.. servers.Properties.Where(p => GuestDevice.GetKind(p.Key) is "dns").Select(p => p.Value.Text)]
                : null,
            StoppedServices = services
                ?.Where(row =>
                    row.ActiveState is "failed"
                    || (row.ActiveState is "inactive" && EssentialServices.Contains(row.Service))
                )
                .Select(row => row.Service)
                .ToList(),
            // A custom certificate replaces the node's own.
            CertificateExpiresAt = TaskFactsQuery.ToTime(
                (await certificates)
                    ?.Where(certificate => certificate.FileName is "pveproxy-ssl.pem" or "pve-ssl.pem")
                    .MaxBy(certificate => certificate.FileName is "pveproxy-ssl.pem")
                    ?.NotAfter
            ),
            InodePercent = await inodes,
        };
    }

    /// <summary>Adds the network settings and addresses of the other guests, those of the node first.</summary>
    public async Task<Func<GuestFacts, GuestFacts>> ReadNeighborsAsync(string node, CancellationToken cancellationToken)
    {
        const string source = "network settings of the other guests";
        var all = reader
            .Snapshot.View.Guests.Where(guest => guest is { Missing: false, Template: false })
            .Where(guest => reader.Snapshot.Node(guest.Node)?.Status is NodeStatus.Online)
            .OrderByDescending(guest => guest.Node == node)
            .ThenByDescending(guest => guest.MayBeRunning())
            .ToList();
        var guests = all.Take(MaxNeighbors).ToList();
        var reported = addresses.GetAsync(
            reader.Cluster,
            guests.Select(guest => guest.Vmid).ToHashSet(),
            cancellationToken
        );
        var (configs, error) = await reader.TryQueryAsync(
            client => ReadConfigsAsync(client, guests),
            cancellationToken
        );
        var gap = configs?.Count < all.Count ? $"Only {configs.Count} of {all.Count} guests were read." : null;
        reader.AddSource(new(source, error ?? gap));

        var known = (await reported).Items.ToDictionary(item => item.Vmid, item => item.Addresses);
        return guest =>
            configs?.GetValueOrDefault(guest.Vmid) is { } config
                ? guest with
                {
                    Config = config
                        .Settings.Where(setting => GuestDevice.GetKind(setting.Key) is "net" or "ipconfig")
                        .ToDictionary(),
                    Addresses = known.GetValueOrDefault(guest.Vmid),
                }
                : guest;
    }

    private static async Task<IReadOnlyDictionary<int, GuestConfig>> ReadConfigsAsync(
        ProxmoxClient client,
        List<GuestView> guests
    )
    {
        ConcurrentDictionary<int, GuestConfig> configs = [];
        using var timeout = new CancellationTokenSource(FactReader.SourceTimeout / 2, client.TimeoutClock);
        await ParallelReads.ForEachAsync(guests, ReadAsync, CancellationToken.None);
        return configs;

        async ValueTask ReadAsync(GuestView guest, CancellationToken _)
        {
            try
            {
                var type = guest.GetApiType();
                configs[guest.Vmid] = await client.GetGuestConfigAsync(guest.Node, type, guest.Vmid, timeout.Token);
            }
            catch (Exception e) when (e is ProxmoxException or OperationCanceledException)
            {
                // The source reports how many guests were read.
            }
        }
    }
}
