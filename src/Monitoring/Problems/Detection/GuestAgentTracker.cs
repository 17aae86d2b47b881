using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>The result of pinging a VM's QEMU guest agent.</summary>
internal enum GuestAgentState
{
    /// <summary>The ping could not be sent.</summary>
    Unknown,
    Responding,
    NotResponding,

    /// <summary>No agent is configured, or the token lacks the privilege.</summary>
    None,
}

/// <summary>Pings the QEMU guest agents of VMs and remembers which ones responded.</summary>
internal sealed class GuestAgentTracker(
    LiveClusters clusters,
    ClusterReaders readers,
    WriteAccess writeAccess,
    TimeProvider time
)
{
    private const int MinBatchSize = 5;
    private static readonly TimeSpan PingInterval = TimeSpan.FromDays(1);

    /// <summary>The agent of a VM that has just booted may not be running yet.</summary>
    private static readonly TimeSpan BootTime = TimeSpan.FromMinutes(5);
    private readonly ConcurrentDictionary<(string Cluster, int Vmid), Ping> _lastPings = new();

    /// <summary>Returns the time of the last ping if the agent responded to it, otherwise null.</summary>
    public DateTimeOffset? GetLastResponseTime(string cluster, int vmid) =>
        _lastPings.TryGetValue((cluster, vmid), out var lastPing) && lastPing.Answered ? lastPing.At : null;

    /// <summary>Pings the agent after an action such as a start. Exempt from the polling budget.</summary>
    public async Task<GuestAgentState> GetStateAsync(
        string cluster,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        if (clusters.Find(cluster) is not { } live)
        {
            return GuestAgentState.Unknown;
        }

        writeAccess.ExemptFromPollingBudget(live);
        return ToState(await PingAsync(live, guest, cancellationToken));
    }

    /// <summary>Pings some of the agents that have not been pinged for a day or whose ping was denied, within the polling budget.</summary>
    public async Task RefreshAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var view = cluster.Current.View;
        if (view.Header is { UnreachableSince: not null } or { ObservedAt: null })
        {
            return;
        }

        foreach (
            var key in _lastPings
                .Keys.Where(k => k.Cluster == cluster.Key && cluster.Current.Guest(k.Vmid) is null or { Missing: true })
                .ToList()
        )
        {
            _lastPings.TryRemove(key, out _);
        }

        var due = view
            .Guests.Where(IsDue)
            .OrderBy(guest => _lastPings.GetValueOrDefault((cluster.Key, guest.Vmid))?.At)
            .Take(Math.Max(MinBatchSize, view.Nodes.Count))
            .ToList();
        foreach (var guest in due)
        {
            if (
                (await readers.For(cluster, CallerScope.Jarvis).GetOptionsAsync(guest, cancellationToken)).Value is
                { HasAgent: false }
            )
            {
                _lastPings[(cluster.Key, guest.Vmid)] = new(Answered: false, IsDenied: false, now);
                continue;
            }

            readers.For(cluster, CallerScope.Jarvis).BeginBackgroundReads();
            var result = await PingAsync(cluster, guest, cancellationToken);
            var state = ToState(result);
            if (state is not GuestAgentState.Unknown)
            {
                var isDenied = result.Error?.Status is StatusCodes.Status403Forbidden;
                _lastPings[(cluster.Key, guest.Vmid)] = new(state is GuestAgentState.Responding, isDenied, now);
            }
        }

        bool IsDue(GuestView guest) =>
            guest is { Type: GuestType.Vm, Status: GuestStatus.Running, Missing: false }
            && !(now - guest.StartedAt < BootTime)
            && !(
                _lastPings.TryGetValue((cluster.Key, guest.Vmid), out var lastPing)
                && !lastPing.IsDenied
                && (now - lastPing.At).Duration() < PingInterval
            );
    }

    private Task<Result<PingResult, ApiError>> PingAsync(
        LiveCluster cluster,
        GuestView guest,
        CancellationToken cancellationToken
    ) =>
        readers
            .For(cluster, CallerScope.Jarvis)
            .ReadAsync(
                ReadPolicy.Uncached,
                async client =>
                {
                    try
                    {
                        await client.PingAgentAsync(guest.Node, guest.Vmid, cancellationToken);
                        return new PingResult(GuestAgentState.Responding);
                    }
                    catch (ProxmoxException failure)
                        when (failure.Reason?.Contains("guest agent", StringComparison.OrdinalIgnoreCase) is true)
                    {
                        return new(
                            failure.Reason.Contains("configured", StringComparison.OrdinalIgnoreCase)
                                ? GuestAgentState.None
                                : GuestAgentState.NotResponding
                        );
                    }
                },
                cancellationToken
            );

    private static GuestAgentState ToState(Result<PingResult, ApiError> result) =>
        result.Value?.State
        ?? (
            result.Error is { Status: StatusCodes.Status403Forbidden } ? GuestAgentState.None : GuestAgentState.Unknown
        );

    private sealed record Ping(bool Answered, bool IsDenied, DateTimeOffset At);

    private sealed record PingResult(GuestAgentState State);
}
