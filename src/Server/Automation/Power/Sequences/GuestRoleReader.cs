using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using Jarvis.Proxmox;
using Jarvis.Server.Apps.Discovery;
using Jarvis.Server.Apps.Storage;
using Jarvis.Server.Automation.RollingUpdates;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Automation.Power.Sequences;

/// <summary>The hosts on which the nodes depend, and the known addresses of the guests.</summary>
internal sealed record GuestRoles(
    IReadOnlyDictionary<string, string> StorageHosts,
    IReadOnlySet<string> DnsServers,
    IReadOnlyDictionary<int, IReadOnlyList<string>> Addresses
);

/// <summary>Finds the guests that provide a storage or DNS. What cannot be read in time is left out.</summary>
internal sealed class GuestRoleReader(GuestAddressCache addressCache, AppInventory apps)
{
    private const int DnsPort = 53;
    private static readonly TimeSpan AddressPollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Returns null if the storages cannot be read.</summary>
    public async Task<GuestRoles?> ReadAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        await apps.LoadAsync(cancellationToken);
        ConcurrentDictionary<int, IReadOnlyList<string>> addresses = [];
        var storages = OptionalPlanRead.TryAsync(
            token => ReadStorageHostsAsync(client, token),
            timeout,
            client.TimeoutClock,
            cancellationToken
        );
        var dns = OptionalPlanRead.TryAsync(
            token => ReadDnsServersAsync(cluster, client, token),
            timeout,
            client.TimeoutClock,
            cancellationToken
        );
        await OptionalPlanRead.TryAsync(
            token => ReadAddressesAsync(cluster, addresses, client.TimeoutClock, token),
            timeout,
            client.TimeoutClock,
            cancellationToken
        );
        var dnsServers = (await dns).Value ?? [];
        return (await storages).Value is { } hosts ? new(hosts, dnsServers, addresses) : null;
    }

    /// <summary>Returns the storages that the guest provides, and whether it is a DNS server.</summary>
    public (List<string> Storages, bool ServesDns) Find(
        string cluster,
        GuestView guest,
        GuestConfig? config,
        GuestRoles? roles
    )
    {
        var record = apps.Find(cluster, guest);
        var addresses = GetStaticAddresses(config)
            .Concat(roles?.Addresses.GetValueOrDefault(guest.Vmid) ?? [])
            .Append(record?.Address)
            .OfType<string>()
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var storages = roles?.StorageHosts.Where(storage => IsHost(storage.Value)).Select(storage => storage.Key);
        var listensOnDnsPort = record?.Apps.SelectMany(app => app.Ports).Any(IsPublicDnsPort) is true;
        return ([.. storages ?? []], listensOnDnsPort || roles?.DnsServers.Overlaps(addresses) is true);

        bool IsHost(string host) =>
            addresses.Contains(host)
            || (
                !IPAddress.TryParse(host, out _)
                && host.Split('.')[0].Equals(guest.Name, StringComparison.OrdinalIgnoreCase)
            );
    }

    // systemd-resolved listens on a loopback address in many guests.
    private static bool IsPublicDnsPort(AppPort port) =>
        port.Port == DnsPort && !(IPAddress.TryParse(port.Address, out var address) && IPAddress.IsLoopback(address));

    /// <summary>A container has its address in netN, and a VM with cloud-init in ipconfigN.</summary>
    private static IEnumerable<string?> GetStaticAddresses(GuestConfig? config) =>
        config
            ?.Settings.Where(setting =>
                setting.Key.StartsWith("net", StringComparison.Ordinal)
                || setting.Key.StartsWith("ipconfig", StringComparison.Ordinal)
            )
            .Select(setting => PropertyString.Parse(setting.Value, "")["ip"]?.Split('/')[0])
        ?? [];

    private async Task<bool> ReadAddressesAsync(
        LiveCluster cluster,
        ConcurrentDictionary<int, IReadOnlyList<string>> addresses,
        TimeProvider clock,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var list = await addressCache.GetAsync(cluster, null, cancellationToken);
            foreach (var guest in list.Items)
            {
                addresses[guest.Vmid] = guest.Addresses;
            }

            if (list.Pending == 0)
            {
                return true;
            }

            await Task.Delay(AddressPollInterval, clock, cancellationToken);
        }
    }

    private static async Task<Dictionary<string, string>> ReadStorageHostsAsync(
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        Dictionary<string, string> hosts = new(StringComparer.Ordinal);
        foreach (var storage in (await client.GetJsonAsync("/storage", [], [], cancellationToken)).EnumerateArray())
        {
            // An iSCSI portal can have a port.
            var portal = GetText(storage, "portal");
            var host = GetText(storage, "server") ?? (portal?.Split(':') is [var name, _] ? name : portal);
            if (GetText(storage, "storage") is { } id && host is not null)
            {
                hosts[id] = host;
            }
        }

        return hosts;
    }

    private static async Task<HashSet<string>> ReadDnsServersAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        var settings = await Task.WhenAll(
            RollingUpdateChecks
                .GetOnlineNodes(cluster)
                .Select(node => client.GetJsonAsync("/nodes/{node}/dns", [node], [], cancellationToken))
        );
        return
        [
            .. settings
                .SelectMany(dns => new[] { GetText(dns, "dns1"), GetText(dns, "dns2"), GetText(dns, "dns3") })
                .OfType<string>(),
        ];
    }

    private static string? GetText(JsonElement item, string name) =>
        item.ValueKind is JsonValueKind.Object && item.TryGetProperty(name, out var value) ? value.ToString() : null;
}
