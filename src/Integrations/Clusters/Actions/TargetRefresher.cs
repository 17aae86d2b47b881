using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>What an action has changed: its node, and the guest that it acted on, if any.</summary>
internal sealed record ActionScope(string? Node, int? Vmid = null);

/// <summary>
/// Shows the result of an action at once. Proxmox's cluster list lags by up to 10 s, so the guest, any new guests, and
/// the nodes involved with their storages are read from those nodes and published ahead of the list.
/// </summary>
internal sealed class TargetRefresher(TimeProvider time)
{
    private const int MaxNewGuests = 8;
    private const int MaxStorages = 16;
    private const int MaxParallelReads = 4;
    private static readonly TimeSpan PublishTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Never fails: the action has happened, and the next poll shows whatever cannot be read now.</summary>
    public async Task RefreshAsync(LiveCluster cluster, ProxmoxClient client, ActionScope scope)
    {
        try
        {
            await OptionalPlanRead.TryAsync(
                async token =>
                {
                    await ConfirmAsync(cluster, client, scope, token);
                    return true;
                },
                OptionalPlanRead.Timeout,
                client.TimeoutClock,
                CancellationToken.None
            );
        }
        catch (ObjectDisposedException)
        {
            // The cluster was removed or reconnected.
        }

        await PublishAsync(cluster, client);
    }

    /// <summary>Publishes a guest status that the caller has just read from the guest's node.</summary>
    public Task PublishAsync(LiveCluster cluster, ProxmoxClient client, LiveGuestStatus confirmed)
    {
        cluster.ConfirmedStates.AddGuest(confirmed, time.GetUtcNow());
        return PublishAsync(cluster, client);
    }

    /// <summary>Drops cached responses and polls the cluster.</summary>
    public async Task PublishAsync(LiveCluster cluster, ProxmoxClient client)
    {
        client.Forget();
        await cluster
            .RefreshAsync()
            .WaitAsync(PublishTimeout, time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task ConfirmAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        ActionScope scope,
        CancellationToken cancellationToken
    )
    {
        // Which guests exist, and on which node, is current in the list.
        client.Forget();
        var online = (await client.GetResourcesAsync(TimeSpan.Zero, cancellationToken))
            .Where(r => cluster.Current.Node(r.Node ?? "") is { Status: NodeStatus.Online })
            .ToList();
        var listed = online.FindAll(r => r is { Type: "qemu" or "lxc", VmId: not null });
        var guests = listed
            .Where(r => r.VmId == scope.Vmid)
            .Union(listed.Where(r => r is { Status: "unknown", Name: null }).Take(MaxNewGuests))
            .ToList();
        var nodes = guests.Select(r => r.Node).Append(scope.Node).ToHashSet(StringComparer.Ordinal);
        // Asking an unavailable network storage can block for a long time.
        var storages = online
            .Where(r => r is { Type: "storage", Status: "available", Storage: not null } && nodes.Contains(r.Node))
            .DistinctBy(ConfirmedStates.GetStorageKey)
            .Take(MaxStorages);
        await Parallel.ForEachAsync(
            guests.Concat(online.Where(r => r.Type == "node" && nodes.Contains(r.Node))).Concat(storages),
            new ParallelOptions { MaxDegreeOfParallelism = MaxParallelReads, CancellationToken = cancellationToken },
            async (row, token) =>
            {
                try
                {
                    await ConfirmRowAsync(cluster.ConfirmedStates, client, row, token);
                }
                catch (ProxmoxException)
                {
                    // One unreadable row must not hold back the others.
                }
            }
        );
    }

    private async Task ConfirmRowAsync(
        ConfirmedStates states,
        ProxmoxClient client,
        ClusterResource row,
        CancellationToken cancellationToken
    )
    {
        switch (row)
        {
            case { Type: "node", Node: { } node }:
                states.AddNode(node, await client.GetNodeStatusAsync(node, TimeSpan.Zero, cancellationToken));
                break;
            case { Type: "storage", Node: { } node, Storage: { } name }:
                if (await client.GetStorageAsync(node, name, cancellationToken) is { Active: true } storage)
                {
                    states.AddStorage(row, storage, time.GetUtcNow());
                }

                break;
            case { Node: { } node, VmId: { } vmid }:
                var type = row.Type == "lxc" ? ApiGuestType.Lxc : ApiGuestType.Qemu;
                var guest = await client.GetGuestStatusNowAsync(node, type, vmid, cancellationToken);
                // Pinning a power state that the list has already would only delay the news of a crash.
                var keepsListedStatus = guest.Status == row.Status || guest.QmpStatus == "prelaunch";
                states.AddGuest(keepsListedStatus ? guest with { Status = null } : guest, time.GetUtcNow());
                break;
        }
    }
}
