using System.Text.Json;
using Jarvis.Proxmox;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.Queries.Guests;
using Jarvis.Server.Clusters.Queries.Hardware;
using Jarvis.Server.Clusters.State;
using GuestStatus = Jarvis.Server.Clusters.State.GuestStatus;

namespace Jarvis.Server.Clusters.Dependencies;

/// <summary>The calls to Proxmox for one map. Each method adds what it could read within the timeout to the facts.</summary>
internal sealed class DependencyQuery(
    LiveCluster cluster,
    ProxmoxClient client,
    DependencyFacts facts,
    DependencyCache cache,
    GuestAddressCache addresses,
    TimeSpan timeout,
    CancellationToken cancellationToken
)
{
    private const int MaxParallelReads = 8;

    public Task ReadStoragesAsync() =>
        TryAsync(async token =>
        {
            var rows = await client.GetJsonAsync("/storage", [], [], token);
            facts.Storages =
                rows.ValueKind is JsonValueKind.Array ? [.. rows.EnumerateArray().Select(ParseStorage)] : null;
        });

    public Task ReadConfigsAsync(IReadOnlyList<GuestView> guests, int maxGuests, TimeSpan maxAge)
    {
        facts.NeededConfigs.UnionWith(guests);
        var readable = guests.Where(guest => cluster.Unfiltered.Node(guest.Node)?.Status is not NodeStatus.Offline);
        return TryAsync(token =>
            Parallel.ForEachAsync(
                readable.Take(maxGuests),
                new ParallelOptions { MaxDegreeOfParallelism = MaxParallelReads, CancellationToken = token },
                (guest, guestToken) => ReadConfigAsync(guest, maxAge, guestToken)
            )
        );
    }

    public Task ReadAddressesAsync(IReadOnlyList<GuestView> guests, int maxGuests)
    {
        var running = guests.Where(guest => guest.Status is GuestStatus.Running).ToList();
        facts.NeededAddresses.UnionWith(running);
        return TryAsync(token => addresses.ReadNowAsync(cluster, running.Take(maxGuests), Record, token));

        void Record(GuestView guest, IReadOnlyList<string> found)
        {
            if (found.Count > 0)
            {
                facts.Addresses[guest.Vmid] = found;
                cache.SaveAddresses(guest, found);
            }
        }
    }

    public Task ReadDnsServersAsync() =>
        Task.WhenAll(
            from node in facts.View.Nodes
            where node.Status is NodeStatus.Online
            select TryAsync(async token =>
            {
                var dns = await client.GetJsonAsync("/nodes/{node}/dns", [node.Name], [], token);
                string?[] servers = [GetText(dns, "dns1"), GetText(dns, "dns2"), GetText(dns, "dns3")];
                facts.DnsServersByNode[node.Name] = [.. servers.OfType<string>()];
            })
        );

    public Task ReadDisksAsync(string node) =>
        TryAsync(async token =>
        {
            if (cache.FindDisks(node) is not { } disks)
            {
                disks = (await StorageLayout.ReadAsync(client, node, token)).GetDisksByPool();
                cache.SaveDisks(node, disks);
            }

            facts.DisksByNode[node] = disks;
        });

    internal static StorageSettings ParseStorage(JsonElement storage)
    {
        var server = GetText(storage, "server") ?? GetText(storage, "portal");
        return new(
            GetText(storage, "storage") ?? "",
            server is null ? null : RemovePort(server),
            GetText(storage, "path") ?? GetText(storage, "mountpoint"),
            GetText(storage, "type") is "zfspool" ? GetText(storage, "pool")?.Split('/')[0] : null,
            GetText(storage, "vgname"),
            GetText(storage, "thinpool")
        );
    }

    /// <summary>An iSCSI portal can have a port, and an IPv6 address brackets.</summary>
    private static string RemovePort(string server)
    {
        if (server.StartsWith('['))
        {
            return server[1..].Split(']')[0];
        }

        return server.Split(':') is [var host, _] ? host : server;
    }

    private static string? GetText(JsonElement item, string name) =>
        item.ValueKind is JsonValueKind.Object && item.TryGetProperty(name, out var value) ? value.ToString() : null;

    private async ValueTask ReadConfigAsync(GuestView guest, TimeSpan maxAge, CancellationToken token)
    {
        try
        {
            facts.Configs[guest.Vmid] = await cluster.Configs.GetAsync(client, guest, maxAge, token);
        }
        catch (ProxmoxException)
        {
            // The map lists the guest as unread.
        }
    }

    private async Task TryAsync(Func<CancellationToken, Task> read) =>
        await OptionalPlanRead.TryAsync(
            async token =>
            {
                await read(token);
                return true;
            },
            timeout,
            client.TimeoutClock,
            cancellationToken
        );
}
