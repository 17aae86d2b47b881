using System.Collections.Concurrent;
using System.Text.Json;
using Jarvis.Proxmox;

namespace Jarvis.Integrations.Clusters;

/// <summary>The calls to Proxmox for one map. Each method adds what it could read within the timeout to the facts.</summary>
internal sealed class DependencyQuery(
    LiveCluster cluster,
    ProxmoxClient client,
    DependencyFacts facts,
    DependencyCache cache,
    GuestAddressCache addresses,
    MapRequest request,
    CancellationToken cancellationToken
)
{
    private const int MaxParallelReads = 16;
    private const int MaxParallelReadsPerNode = 8;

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
        var wanted = readable.Take(maxGuests).ToList();
        return ReadGuestsAsync(wanted, (markDone, token) =>
        {
            // These must not wait for the others, whose time can run out.
            foreach (var guest in wanted)
            {
                if (cluster.Configs.Find(guest.Vmid, maxAge) is { } config)
                {
                    facts.Configs[guest.Vmid] = config;
                    markDone(guest);
                }
            }

            return ParallelReads.ForEachGuestAsync(
                wanted.Where(guest => !facts.Configs.ContainsKey(guest.Vmid)),
                MaxParallelReads,
                MaxParallelReadsPerNode,
                async (guest, guestToken) =>
                {
                    await ReadConfigAsync(guest, guestToken);
                    markDone(guest);
                },
                token
            );
        });
    }

    public Task ReadAddressesAsync(IReadOnlyList<GuestView> guests, int maxGuests)
    {
        var running = guests.Where(guest => guest.Status is GuestStatus.Running).ToList();
        facts.NeededAddresses.UnionWith(running);
        var wanted = running.Take(maxGuests).ToList();
        return ReadGuestsAsync(wanted, (markDone, token) => addresses.ReadNowAsync(
                cluster,
                wanted,
                request.MaxAddressAge,
                (guest, found) =>
                {
                    markDone(guest);
                    if (found.Count > 0)
                    {
                        facts.Addresses[guest.Vmid] = found;
                        cache.SaveAddresses(guest, found);
                    }
                },
                token
            ));
    }

    public Task ReadDnsServersAsync() =>
        Task.WhenAll(
            from node in facts.View.Nodes
            where node.Status is NodeStatus.Online
            select TryAsync(async token =>
            {
                if (request.MaxTargetAge == TimeSpan.Zero || cache.FindDnsServers(node.Name) is not { } servers)
                {
                    var dns = await client.GetJsonAsync("/nodes/{node}/dns", [node.Name], [], token);
                    string?[] entries = [GetText(dns, "dns1"), GetText(dns, "dns2"), GetText(dns, "dns3")];
                    servers = [.. entries.OfType<string>()];
                    cache.SaveDnsServers(node.Name, servers);
                }

                facts.DnsServersByNode[node.Name] = servers;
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

    /// <summary>Records the guests that <paramref name="read"/> has not marked as done when the time runs out.</summary>
    private async Task ReadGuestsAsync(List<GuestView> guests, Func<Action<GuestView>, CancellationToken, Task> read)
    {
        ConcurrentDictionary<int, bool> done = [];
        await TryAsync(token => read(guest => done[guest.Vmid] = true, token), request.GuestTimeout);
        guests.FindAll(guest => !done.ContainsKey(guest.Vmid)).ForEach(facts.TimedOutGuests.Add);
    }

    private async Task ReadConfigAsync(GuestView guest, CancellationToken token)
    {
        try
        {
            facts.Configs[guest.Vmid] = await cluster.Configs.GetAsync(client, guest, TimeSpan.Zero, token);
        }
        catch (ProxmoxException)
        {
            // The map lists the guest as unread.
        }
    }

    private async Task TryAsync(Func<CancellationToken, Task> read, TimeSpan? timeout = null) =>
        await OptionalPlanRead.TryAsync(
            async token =>
            {
                await read(token);
                return true;
            },
            timeout ?? request.Timeout,
            client.TimeoutClock,
            cancellationToken
        );
}
