using System.Collections.Concurrent;
using Jarvis.Proxmox;

namespace Jarvis.Server.Cluster;

/// <summary>What came of asking the agent inside a virtual machine.</summary>
internal enum AgentState
{
    /// <summary>It could not be asked just now.</summary>
    Unclear,
    Answers,
    Silent,

    /// <summary>None is set up, or the token may not ask.</summary>
    None,
}

/// <summary>Asks the agents inside virtual machines whether they are there, and remembers which were.</summary>
internal sealed class GuestAgents(LiveClusters clusters, Lookups lookups, ActingRights rights, TimeProvider time)
{
    private const int LeastAtOnce = 5;
    private static readonly TimeSpan Keep = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Every = TimeSpan.FromDays(1);

    /// <summary>A system that has just started may not have come to its agent.</summary>
    private static readonly TimeSpan Start = TimeSpan.FromMinutes(5);
    private readonly ConcurrentDictionary<(string Cluster, int Vmid), (bool Answered, DateTimeOffset At)> _known =
        new();

    /// <summary>When the agent was asked last, if it answered then; null also when it never was.</summary>
    public DateTimeOffset? AnsweredAt(string cluster, int vmid) =>
        _known.TryGetValue((cluster, vmid), out var known) && known.Answered ? known.At : null;

    /// <summary>For who has started a guest, which is no watching.</summary>
    public async Task<AgentState> AskAsync(string cluster, GuestView guest, CancellationToken cancellationToken)
    {
        if (clusters.Find(cluster) is not { } live)
        {
            return AgentState.Unclear;
        }

        rights.Act(live);
        return StateIn(await PingAsync(live, guest, cancellationToken));
    }

    /// <summary>Asks some of those that were not asked for a day, within what watching may cost.</summary>
    public async Task LookAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var (now, view) = (time.GetUtcNow(), cluster.Current.View);
        if (view.Header is { BlindSince: not null } or { ObservedAt: null })
        {
            return;
        }

        foreach (
            var gone in _known
                .Keys.Where(k => k.Cluster == cluster.Key && cluster.Current.Guest(k.Vmid) is null or { Missing: true })
                .ToList()
        )
        {
            _known.TryRemove(gone, out _);
        }

        foreach (var guest in view.Guests.Where(IsDue).Take(Math.Max(LeastAtOnce, view.Nodes.Count)).ToList())
        {
            var state = StateIn(
                await lookups.CheckAsync(cluster, () => PingAsync(cluster, guest, cancellationToken), cancellationToken)
            );
            if (state is not AgentState.Unclear)
            {
                _known[(cluster.Key, guest.Vmid)] = (state is AgentState.Answers, now);
            }
        }

        bool IsDue(GuestView guest) =>
            guest is { Type: GuestType.Vm, Status: GuestStatus.Running, Missing: false }
            && !(now - guest.StartedAt < Start)
            && !(_known.TryGetValue((cluster.Key, guest.Vmid), out var known) && (now - known.At).Duration() < Every);
    }

    private Task<Outcome<Word>> PingAsync(LiveCluster cluster, GuestView guest, CancellationToken cancellationToken) =>
        lookups.AskAsync(
            cluster,
            $"agent of {guest.Vmid}",
            Keep,
            1,
            async client =>
            {
                try
                {
                    await client.PingAgentAsync(guest.Node, guest.Vmid, CancellationToken.None);
                    return new Word(AgentState.Answers);
                }
                catch (ProxmoxException failure)
                    when (failure.Reason?.Contains("guest agent", StringComparison.OrdinalIgnoreCase) is true)
                {
                    return new(
                        failure.Reason.Contains("configured", StringComparison.OrdinalIgnoreCase)
                            ? AgentState.None
                            : AgentState.Silent
                    );
                }
            },
            cancellationToken
        );

    private static AgentState StateIn(Outcome<Word> asked) =>
        asked.Value?.State
        ?? (asked.Refused is { Status: StatusCodes.Status403Forbidden } ? AgentState.None : AgentState.Unclear);

    private sealed record Word(AgentState State);
}
