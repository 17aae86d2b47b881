using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>The tool that powers on nodes with Wake-on-LAN.</summary>
internal sealed class WakeTools(
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    NodeWaker waker,
    TimeProvider time
)
{
    private const string RestoreHint =
        ", but its guests, HA and Ceph are restored only when you click Start on the Power page";

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    [Tool(Tier.Yellow, Outside = false, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = 960)]
    [Description(
        "Powers on a node with Wake-on-LAN and waits until it is online. "
            + "The packet is never acknowledged, so sending it does not prove that it arrived."
    )]
    [Examples(
        "wake up {node}",
        "power on {node}",
        "send a Wake-on-LAN packet to {node}",
        "turn on the host {node}",
        "WOL {node}",
        "boot the sleeping server {node}"
    )]
    [ReadBack("the node's status")]
    [Phrase("wake node {node}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.Slow | ToolTraits.RestartsNodes | ToolTraits.OnlyStarts)]
    [OfferedTo(Audiences.InvestigationFix)]
    public Planned<WakeReport> WakeNode(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        [Description("seconds to wait; 0 only sends"), Range(0, 900)] int waitS = 300,
        ClusterKey? cluster = null
    )
    {
        var (liveCluster, _) = resolver.GetNode(node, cluster);
        if (IsNodeOnline(liveCluster, node.Value, DateTimeOffset.MinValue))
        {
            throw StateErrors.AlreadyDone($"{node} is already online.");
        }

        var plan = new Plan
        {
            Summary = $"Power on {node} with Wake-on-LAN.",
            Changes = [new(node.Value, "off", "on")],
            Duration = "a few minutes",
            Undo = "shut the node down",
        };
        return new(plan, (run, cancellationToken) => WakeAsync(liveCluster, node, waitS, run, cancellationToken));
    }

    private async Task<WakeReport> WakeAsync(
        LiveCluster liveCluster,
        NodeName node,
        int waitS,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(liveCluster);
        var sentAt = time.GetUtcNow();
        var shutDown = liveCluster.PlannedDowntime.GetCoverage(liveCluster.Current, sentAt);
        var (mac, sentBy) = await waker.SendAsync(liveCluster, node.Value, null, cancellationToken);
        run.Progress($"Sent the Wake-on-LAN packet for {node} ({mac}) from {sentBy}.");
        try
        {
            while (!IsNodeOnline(liveCluster, node.Value, sentAt))
            {
                var waited = time.GetUtcNow() - sentAt;
                if (waitS == 0)
                {
                    run.Report(
                        Verification.Unverifiable(
                            "the packet is never acknowledged, and the call did not wait for the node"
                        )
                    );
                    return new(node.Value, mac, sentBy, IsOnline: false, 0);
                }

                if (waited.TotalSeconds >= waitS)
                {
                    run.Report(Verification.Contradicted($"{node} is not online after {waitS} s"));
                    throw new TaskFailedException(
                        $"Sent the Wake-on-LAN packet for {node} ({mac}) from {sentBy}, but the node is not online after "
                            + $"{waitS} s. It may still be booting. Otherwise, check that Wake-on-LAN is enabled in its "
                            + $"firmware, that it has power, and that the MAC address is correct."
                    );
                }

                await Task.Delay(PollInterval, time, cancellationToken);
            }
        }
        catch (OperationCanceledException) when (run.Cancelled)
        {
            throw new OutcomeUnknownException(
                $"The Wake-on-LAN packet for {node} was already sent and cannot be cancelled. "
                    + $"Jarvis has stopped waiting for the node."
            );
        }

        var nextStep = shutDown.Nodes.Contains(node.Value) ? RestoreHint : "";
        run.Report(Verification.Verified($"{node} is online{nextStep}"));
        await taskRunner.RefreshClusterAsync(liveCluster, client);
        return new(node.Value, mac, sentBy, IsOnline: true, Math.Round((time.GetUtcNow() - sentAt).TotalSeconds));
    }

    /// <summary>
    /// While the cluster is unreachable, a node does not count as online, whatever its last known state.
    /// </summary>
    private static bool IsNodeOnline(LiveCluster liveCluster, string node, DateTimeOffset since) =>
        liveCluster.Current.View.Header is { UnreachableSince: null, ObservedAt: { } observedAt }
        && observedAt > since
        && liveCluster.Current.Node(node) is { Status: NodeStatus.Online, Missing: false };
}

/// <summary>The MAC address and senders of the packet, and whether the node came online within the wait time.</summary>
public sealed record WakeReport(
    string Node,
    string Mac,
    string SentBy,
    bool IsOnline,
    [Unit(UnitKind.Seconds)] double Seconds
);
