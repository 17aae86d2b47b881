using System.Security.Cryptography;
using System.Text;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using TargetState = Jarvis.Safety.TargetState;
using WrongStateException = Jarvis.Safety.WrongStateException;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Reads the current state of guests and tasks directly from their node, for planning and running actions.
/// </summary>
internal sealed class LiveStateReader(ClusterClients clients, GuestTracker guests, TargetRefresher refresher)
{
    /// <summary>Completes the polled state of a guest with its fingerprint, condition, identity and latest tags.</summary>
    /// <exception cref="WrongStateException">Another guest has taken the VMID since the last poll.</exception>
    /// <exception cref="InvalidOperationException">The cluster is paused or reconnecting.</exception>
    /// <exception cref="ProxmoxException">The guest could not be read.</exception>
    public async Task<TargetState> ReadExactStateAsync(
        LiveCluster cluster,
        GuestView guest,
        TargetState polled,
        CancellationToken cancellationToken
    )
    {
        var client = GetClient(cluster);
        var known = cluster.Ledger.Find(guest.Vmid);
        var type = guest.GetApiType();
        var config = client.GetGuestConfigNowAsync(guest.Node, type, guest.Vmid, cancellationToken);
        var status = await client.GetGuestStatusNowAsync(guest.Node, type, guest.Vmid, cancellationToken);
        // The settings include vmgenid or the creation time, which identify a new guest that reuses the VMID. The
        // digest covers the snapshots.
        var settings = (await config)
            .Settings.OrderBy(s => s.Key, StringComparer.Ordinal)
            .Select(s => $"{s.Key}={s.Value}");
        var text = string.Join(
            '\n',
            [guest.Node, status.Status, status.QmpStatus, status.Lock, IgnoreTransition(status.Ha?.State), .. settings]
        );
        var identity = await guests.IdentifyAsync(cluster, guest.Vmid, await config, cancellationToken);
        // The request, its caller's scope and its grants were for the guest that Jarvis knew.
        if (known is { NeedsReading: false } && cluster.Ledger.Find(guest.Vmid)?.Succeeds(known) is true)
        {
            throw new WrongStateException(
                $"{guest.DisplayName} no longer exists, and another guest has its ID. Check the request and send it again."
            );
        }

        var current = await config;
        var isRenamed =
            (current["name"] ?? current["hostname"]) is { } name && name == status.Name && name != guest.Name;
        if (isRenamed)
        {
            await PublishAsync(cluster, client, status, cancellationToken);
        }

        return polled with
        {
            Name = isRenamed ? status.Name! : polled.Name,
            Fingerprint = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text))),
            Identity = identity,
            Condition =
            [
                new("name", current["name"] ?? current["hostname"]),
                new("node", guest.Node),
                new("status", status.QmpStatus ?? status.Status),
                new("lock", status.Lock ?? current.Lock),
                new("HA state", IgnoreTransition(status.Ha?.State)),
            ],
            // A tag can protect the guest, which must not wait for the next poll.
            Tags = [.. polled.Tags.Union(current.Tags, StringComparer.OrdinalIgnoreCase)],
        };
    }

    public GuestPin CreatePin(LiveCluster cluster, int vmid) =>
        new(guests, vmid, cluster.Ledger.Find(vmid) is { IsInDoubt: false } record ? record : null);

    /// <inheritdoc cref="GuestIds.FindFreeAsync"/>
    public Task<int> FindFreeVmidAsync(
        LiveCluster cluster,
        IReadOnlySet<int> reserved,
        CancellationToken cancellationToken
    ) => GuestIds.FindFreeAsync(cluster, GetClient(cluster), reserved, cancellationToken);

    /// <inheritdoc cref="ReadScope.Begin"/>
    public static IDisposable? ShareReads() => ReadScope.Begin();

    public static bool IsHaPowerTask(string upid) => Upid.Parse(upid).Type is "hastart" or "hastop";

    /// <exception cref="ProxmoxException">The guest could not be read.</exception>
    public async Task<(string? Status, string? HaState)> GetPowerStateAsync(
        LiveCluster cluster,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        var type = guest.GetApiType();
        var status = await GetClient(cluster).GetGuestStatusNowAsync(guest.Node, type, guest.Vmid, cancellationToken);
        return (status.Status, status.Ha?.State);
    }

    /// <summary>Whether a guest is running. False if its status cannot be read.</summary>
    public async Task<bool> IsRunningAsync(LiveCluster cluster, GuestView guest, CancellationToken cancellationToken)
    {
        try
        {
            return (await GetPowerStateAsync(cluster, guest, cancellationToken)).Status == "running";
        }
        catch (ProxmoxException)
        {
            return false;
        }
    }

    /// <summary>
    /// Returns the result of a task. Null while it runs, and for HA tasks, which only submit a request to the HA
    /// manager.
    /// </summary>
    public async Task<(bool Ok, string Text)?> GetTaskResultAsync(
        LiveCluster cluster,
        string upid,
        CancellationToken cancellationToken
    )
    {
        var task = Upid.Parse(upid);
        if (task.Type is "hastart" or "hastop" or "hamigrate")
        {
            return null;
        }

        var state = await GetClient(cluster).GetTaskStateAsync(task, cancellationToken);
        return state.Status != "stopped"
            ? null
            : (
                TaskResult.OutcomeOf(state.ExitStatus) is TaskOutcome.Ok or TaskOutcome.Warnings,
                $"The task ended: {state.ExitStatus ?? "no exit status"}"
            );
    }

    /// <summary>
    /// Returns the client for planning or running an action. The caller's later requests are exempt from the polling
    /// budget.
    /// </summary>
    /// <exception cref="InvalidOperationException">The cluster is paused or reconnecting.</exception>
    public ProxmoxClient GetClient(LiveCluster cluster)
    {
        if (cluster.Entry.Paused)
        {
            throw new InvalidOperationException($"{cluster.Entry.Name} is paused; resume it first");
        }

        var connection = clients.Find(cluster)
            ?? throw new InvalidOperationException($"{cluster.Key} was removed or is reconnecting");
        connection.Budget.MarkAsAction();
        return connection.Client;
    }

    /// <summary>Plans take a guest's name from the polled state, which lags behind a rename.</summary>
    private async Task PublishAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        LiveGuestStatus status,
        CancellationToken cancellationToken
    ) =>
        await OptionalPlanRead.TryAsync(
            async token =>
            {
                await refresher.PublishAsync(cluster, client, status).WaitAsync(token);
                return true;
            },
            OptionalPlanRead.Timeout,
            client.TimeoutClock,
            cancellationToken
        );

    // HA passes through these states for some time after an action has ended. The guest's status shows their result.
    private static string? IgnoreTransition(string? haState) =>
        haState is "queued" or "request_start" or "request_start_balance" or "request_stop" or "started" or "stopped"
            ? "managed"
            : haState;
}
