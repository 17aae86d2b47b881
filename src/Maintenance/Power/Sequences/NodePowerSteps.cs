using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Power;

/// <summary>Powers the nodes of a sequence off and on.</summary>
internal sealed class NodePowerSteps(NodeWaker waker)
{
    /// <summary>A node that is still up this long after the request to power off has not received or obeyed it.</summary>
    public static readonly TimeSpan PowerOffTimeout = TimeSpan.FromMinutes(5);

    [Limit("Time for which a cluster's start waits for a node")]
    private static readonly TimeSpan BootTimeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan QuorumTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan WakeInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Sends all requests without waiting in between. A node whose HA watchdog is still active resets itself a minute
    /// after quorum is lost, so the last nodes must already be shutting down by then.
    /// </summary>
    /// <returns>The nodes that did not confirm the request.</returns>
    public static async Task<List<string>> PowerOffAsync(
        PowerSession session,
        IReadOnlyList<SequenceNode> nodes,
        CancellationToken cancellationToken
    )
    {
        // The node that answers Jarvis forwards the requests to the others.
        var (rows, _) = await OptionalPlanRead.TryAsync(
            token => session.Client.GetClusterStatusAsync(TimeSpan.Zero, token),
            ReadTimeout,
            session.Client.TimeoutClock,
            cancellationToken
        );
        var connected = rows?.FirstOrDefault(row => row is { Type: "node", Local: true })?.Name;
        var ordered = nodes.OrderBy(node => node.RunsJarvis).ThenBy(node => node.Name == connected).ToList();
        var unconfirmed = ordered.ConvertAll(node => node.Name);
        await session.SaveAsync(s => s with { Nodes = [.. s.Nodes.Select(node => node with { IsOnAgain = false })] });
        foreach (var node in ordered)
        {
            var requested = node with
            {
                PowerOffRequestedAt = session.Now,
                IsPowerOffUnconfirmed = false,
                IsOnAgain = false,
            };
            await session.SaveNodeAsync(requested);
            if (node == ordered[^1])
            {
                // Jarvis may not get to save anything after the last request.
                await session.SaveAsync(s => s with { State = PowerSequenceState.Off });
            }

            await session.TryAsync(
                $"power off {node.Name}",
                async () =>
                {
                    if (await RequestPowerOffAsync(session, node, cancellationToken))
                    {
                        unconfirmed.Remove(node.Name);
                    }
                },
                node.Name
            );
            if (unconfirmed.Contains(node.Name))
            {
                await session.SaveNodeAsync(requested with { IsPowerOffUnconfirmed = true });
            }
        }

        return unconfirmed;
    }

    /// <summary>Returns the nodes that still answer after the timeout.</summary>
    public static async Task<List<string>> WaitUntilOffAsync(
        PowerSession session,
        IReadOnlyList<SequenceNode> nodes,
        CancellationToken cancellationToken
    )
    {
        List<string> answering = [];
        await session.WaitUntilAsync(
            async () =>
            {
                var bootTimes = await Task.WhenAll(
                    nodes.Select(node => ReadBootTimeAsync(session, node, cancellationToken))
                );
                answering = [.. nodes.Where((_, index) => bootTimes[index] is not null).Select(node => node.Name)];
                return answering.Count == 0;
            },
            PowerOffTimeout,
            cancellationToken
        );
        return answering;
    }

    /// <summary>Whether a node that booted at this time is up for good, rather than still on its way down.</summary>
    public static bool IsBack(SequenceNode node, DateTimeOffset? bootedAt, DateTimeOffset now) =>
        node.PowerOffRequestedAt is not { } requestedAt
        || bootedAt > requestedAt
        || now - requestedAt > PowerOffTimeout;

    /// <summary>Wakes the nodes, and marks those that do not come back as missing.</summary>
    public async Task WakeAsync(
        PowerSession session,
        IReadOnlyList<SequenceNode> nodes,
        CancellationToken cancellationToken
    )
    {
        var pending = new ConcurrentDictionary<SequenceNode, WakeAttempt?>(
            nodes.ToDictionary(node => node, WakeAttempt? (_) => null)
        );
        await session.WaitUntilAsync(
            async () =>
            {
                await Task.WhenAll(pending.Keys.Select(AdvanceAsync));
                return pending.IsEmpty;
            },
            BootTimeout,
            cancellationToken
        );
        foreach (var (node, attempt) in pending)
        {
            await session.SaveNodeAsync(node with { IsMissing = true });
            await session.AddProblemAsync(
                $"{node.Name} did not come back within {Durations.FormatMinutes(BootTimeout)}. "
                    + (attempt?.Error ?? "Power it on, and check that Wake-on-LAN is enabled in its firmware."),
                node.Name
            );
        }

        async Task AdvanceAsync(SequenceNode node)
        {
            if (await ReadBootTimeAsync(session, node, cancellationToken) is { } bootedAt)
            {
                if (IsBack(node, bootedAt, session.Now))
                {
                    await session.SaveNodeAsync(
                        node with
                        {
                            PowerOffRequestedAt = null,
                            IsPowerOffUnconfirmed = false,
                            IsMissing = false,
                        }
                    );
                    session.RecordDone(node.Name);
                    pending.TryRemove(node, out _);
                }
            }
            else if (pending[node] is not { } last || (session.Now - last.At).Duration() >= WakeInterval)
            {
                pending[node] = new(session.Now, await TryWakeAsync(session, node, cancellationToken));
            }
        }
    }

    /// <exception cref="TaskFailedException">The cluster does not answer, or has no quorum.</exception>
    public static async Task WaitForQuorumAsync(PowerSession session, CancellationToken cancellationToken)
    {
        var hasQuorum = await session.WaitUntilAsync(
            async () =>
            {
                var rows = await session.Client.GetClusterStatusAsync(TimeSpan.Zero, cancellationToken);
                return rows.All(row => row.Type != "cluster" || row.Quorate is true);
            },
            QuorumTimeout,
            cancellationToken
        );
        if (!hasQuorum)
        {
            throw new TaskFailedException("The cluster is unreachable or has no quorum, so no guest was started.");
        }
    }

    /// <summary>Returns false if the request was sent but not answered.</summary>
    private static async Task<bool> RequestPowerOffAsync(
        PowerSession session,
        SequenceNode node,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await session.Client.ShutDownNodeAsync(node.Name, cancellationToken);
            return true;
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.OutcomeUnknown)
        {
            // The node can be gone before its response arrives.
            return false;
        }
    }

    /// <summary>Returns null if the node does not answer. The poller's state lags too much for this.</summary>
    private static async Task<DateTimeOffset?> ReadBootTimeAsync(
        PowerSession session,
        SequenceNode node,
        CancellationToken cancellationToken
    )
    {
        try
        {
            // Taken before the read, so that a slow response cannot make the boot look later.
            var now = session.Now;
            var status = await session.Client.GetNodeStatusAsync(node.Name, TimeSpan.Zero, cancellationToken);
            return now - TimeSpan.FromSeconds(status.Uptime ?? 0);
        }
        catch (ProxmoxException)
        {
            return null;
        }
    }

    /// <summary>Returns the error, or null if a packet was sent.</summary>
    private async Task<string?> TryWakeAsync(
        PowerSession session,
        SequenceNode node,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await waker.SendAsync(session.Cluster, node.Name, node.Mac, cancellationToken);
            return null;
        }
        catch (InvalidOperationException e)
        {
            return e.Message;
        }
    }

    private sealed record WakeAttempt(DateTimeOffset At, string? Error);
}
