using System.Collections.Concurrent;
using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Events;
using Jarvis.Server.Platform.Formatting;
using Jarvis.Server.Platform.Tools;
using NodeStatus = Jarvis.Server.Clusters.State.NodeStatus;

namespace Jarvis.Server.Operations.Nodes;

/// <summary>The tool that reboots a node.</summary>
internal sealed class RebootTools(
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    CephRebootGuard ceph,
    QDeviceRebootGuard qdevice,
    EventLog events,
    TimeProvider time
)
{
    private const int TwoHours = 7200;

    /// <summary>The assumed time from the request until the node's guests run again.</summary>
    internal static readonly TimeSpan TypicalDuration = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan NodeOnlineTimeout = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan GuestStartTimeout = TimeSpan.FromMinutes(10);

    private enum BootBehavior
    {
        StartsAtBoot,
        HaManaged,
        StaysOff,
        Unknown,
    }

    [Tool(
        Tier.Orange,
        Outside = false,
        Scope = ScopeAccess.WholeClusters,
        TimeoutSeconds = TwoHours,
        Plan = nameof(PlanRebootNodeAsync)
    )]
    [Description(
        "Shuts down a node's guests, reboots the node, and waits for it and its start-at-boot guests. "
            + "With delay_s it waits first and can be cancelled meanwhile. "
            + "On a Ceph node it checks Ceph first, sets noout and waits for recovery."
    )]
    [Examples(
        "reboot {node}",
        "restart the host {node}",
        "power cycle the server {node}",
        "bounce {node}",
        "{node} needs a reboot for the new kernel",
        "reboot the hypervisor"
    )]
    [ReadBack("the node's boot time and the status of its guests")]
    [Phrase("reboot node {node}")]
    [Traits(
        ToolTraits.PublicPlan | ToolTraits.AffectsAllGuests | ToolTraits.RestartsNodes | ToolTraits.StaysInSimulator
    )]
    [OfferedTo(Audiences.SmallChat)]
    [NeedsPrivileges(AclPaths.Node, "Sys.PowerMgmt")]
    public async Task<RebootReport> RebootNodeAsync(
        [Target(Kind.Node, Effect = Effect.Interrupts)] NodeName node,
        ToolRun run,
        [Description("seconds"), Range(0, 300)] int delayS = 0,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) =>
        await CheckAndRebootAsync(
            node,
            run,
            GetOtherOnlineNodes(GetOnlineNode(node, cluster).Cluster, node),
            [],
            delayS,
            cluster,
            cancellationToken
        );

    /// <summary>Reboots the node if the cluster still matches the approved plan, however old the approval is.</summary>
    /// <param name="node">The node to reboot.</param>
    /// <param name="run">The approved run. The node is one of its targets.</param>
    /// <param name="otherNodes">The other nodes that were online when the run started.</param>
    /// <param name="migratedGuests">The node's guests that should have been migrated away by now.</param>
    /// <param name="delayS">The delay before the reboot, in seconds.</param>
    /// <param name="cluster">The node's cluster.</param>
    /// <param name="cancellationToken">Cancels the reboot, or the wait for it once it is requested.</param>
    /// <exception cref="InvalidOperationException">
    /// The node was not rebooted, because another node went offline or a new guest is running on it.
    /// </exception>
    internal async Task<RebootReport> CheckAndRebootAsync(
        NodeName node,
        ToolRun run,
        IReadOnlyList<string> otherNodes,
        IReadOnlyList<int> migratedGuests,
        int delayS,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var (liveCluster, _) = GetOnlineNode(node, cluster);
        var client = resolver.GetClient(liveCluster);
        var runningGuests = await ReadBootBehaviorsAsync(
            liveCluster,
            client,
            GetRunningGuests(liveCluster, node),
            cancellationToken
        );
        if (delayS > 0)
        {
            run.Progress($"Rebooting {node} in {delayS} s.");
            await DelayAsync(node, delayS, cancellationToken);
        }

        await taskRunner.RefreshClusterAsync(liveCluster, client);
        GetOnlineNode(node, cluster);
        // The approval covers only the nodes and guests that the safety gate checked.
        var approvedGuests = run
            .Targets.Single(t => t.State.Target.Kind is Kind.Node && t.State.Target.Id == node.Value)
            .State.Holds.Select(h => h.Target.Id)
            .ToHashSet(StringComparer.Ordinal);
        approvedGuests.ExceptWith(migratedGuests.Select(PlanText.FormatNumber));
        if (otherNodes.Except(GetOtherOnlineNodes(liveCluster, node)).ToList() is [_, ..] offlineNodes)
        {
            throw new InvalidOperationException(
                $"Did not reboot {node}: {string.Join(", ", offlineNodes)} went offline in the meantime."
            );
        }

        if (
            GetRunningGuests(liveCluster, node)
                .Where(g => !approvedGuests.Contains(PlanText.FormatNumber(g.Vmid)))
                .Select(FormatGuest)
                .ToList()
            is [_, ..] newGuests
        )
        {
            throw new InvalidOperationException(
                $"Did not reboot {node}: {string.Join(", ", newGuests)} started running on it in the meantime."
            );
        }

        await qdevice.RequireConnectedAsync(liveCluster, node.Value, run, cancellationToken);
        using var planned = liveCluster.BeginPlannedReboot(node.Value);
        return await ceph.RunAsync(
            liveCluster,
            node.Value,
            run,
            () => RebootAsync(liveCluster, client, node, runningGuests, run, cancellationToken),
            cancellationToken
        );
    }

    private async Task<RebootReport> RebootAsync(
        LiveCluster liveCluster,
        ProxmoxClient client,
        NodeName node,
        IReadOnlyDictionary<GuestView, BootBehavior> runningGuests,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var requestedAt = time.GetUtcNow();
        try
        {
            await client.RebootNodeAsync(node.Value, cancellationToken);
            RecordRequest(liveCluster, node.Value, run);
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.OutcomeUnknown)
        {
            RecordRequest(liveCluster, node.Value, run);
            throw new OutcomeUnknownException($"It is unknown whether {node} is rebooting: {e.Message}", e);
        }

        try
        {
            var report = await WaitForNodeAndGuestsAsync(
                liveCluster,
                client,
                node.Value,
                requestedAt,
                runningGuests,
                run,
                cancellationToken
            );
            await qdevice.WaitUntilConnectedAsync(liveCluster, node.Value, run, cancellationToken);
            return report;
        }
        catch (OperationCanceledException) when (run.Cancelled)
        {
            throw new OutcomeUnknownException(
                $"The reboot of {node} was already requested and cannot be cancelled. Jarvis has stopped tracking it."
            );
        }
    }

    private void RecordRequest(LiveCluster liveCluster, string node, ToolRun run) =>
        events.TryPost(
            new()
            {
                Type = PlannedDowntime.RebootRequestedEvent,
                Severity = Severity.Info,
                Source = Source.System,
                Summary = $"Jarvis requested a reboot of node {node}.",
                Actor = run.Caller.Person,
                Cluster = liveCluster.Key,
                Node = node,
                Target = ResourceRef.Node(node),
                Correlation = run.AuditId,
            }
        );

    /// <summary>Nothing has been sent during the delay, so a cancellation is reported as a definite outcome.</summary>
    private async Task DelayAsync(NodeName node, int seconds, CancellationToken cancellationToken)
    {
        try
        {
            await Task.Delay(TimeSpan.FromSeconds(seconds), time, cancellationToken);
        }
        catch (OperationCanceledException)
        {
            throw new InvalidOperationException($"Did not reboot {node}: the reboot was cancelled during the delay.");
        }
    }

    private async Task<RebootReport> WaitForNodeAndGuestsAsync(
        LiveCluster liveCluster,
        ProxmoxClient client,
        string node,
        DateTimeOffset requestedAt,
        IReadOnlyDictionary<GuestView, BootBehavior> runningGuests,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        run.Progress($"Shutting down the guests on {node}.");
        var wentDown = false;
        while (
            liveCluster.Current.Node(node) is not { Status: NodeStatus.Online, StartedAt: { } started }
            || started <= requestedAt
        )
        {
            if (!wentDown && liveCluster.Current.Node(node) is not { Status: NodeStatus.Online })
            {
                wentDown = true;
                run.Progress($"{node} is down.");
            }

            if (time.GetUtcNow() - requestedAt > NodeOnlineTimeout)
            {
                throw new OutcomeUnknownException(
                    wentDown
                        ? $"{node} went down and is not back online after {Durations.FormatMinutes(NodeOnlineTimeout)}."
                        : $"{node} has not gone down {Durations.FormatMinutes(NodeOnlineTimeout)} after the reboot was requested."
                );
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }

        var onlineAt = time.GetUtcNow();
        run.Progress($"{node} is back online. Waiting for its guests to start.");
        await taskRunner.RefreshClusterAsync(liveCluster, client);
        var expected = runningGuests
            .Where(g => g.Value is BootBehavior.StartsAtBoot or BootBehavior.HaManaged)
            .Select(g => g.Key.Vmid)
            .ToHashSet();
        while (GetGuestsNotRunning().Count > 0 && time.GetUtcNow() - onlineAt <= GuestStartTimeout)
        {
            await Task.Delay(PollInterval, time, cancellationToken);
        }

        var missing = GetGuestsNotRunning();
        run.Report(
            missing.Count == 0
                ? Verification.Verified($"{node} has booted since the request and is online")
                : Verification.Contradicted($"not running after the reboot of {node}: {string.Join(", ", missing)}")
        );
        return missing.Count == 0
            ? new(
                node,
                Math.Round((onlineAt - requestedAt).TotalSeconds),
                [.. runningGuests.Keys.Where(g => expected.Contains(g.Vmid)).Select(FormatGuest)],
                [.. runningGuests.Keys.Where(g => !expected.Contains(g.Vmid) && !IsRunning(g.Vmid)).Select(FormatGuest)]
            )
            : throw new TaskFailedException(
                $"Rebooted {node}, but these guests are not running after {Durations.FormatMinutes(GuestStartTimeout)}: "
                    + $"{string.Join(", ", missing)}."
            );

        bool IsRunning(int vmid) => liveCluster.Current.Guest(vmid) is { Status: GuestStatus.Running };

        List<string> GetGuestsNotRunning() =>
            [.. runningGuests.Keys.Where(g => expected.Contains(g.Vmid) && !IsRunning(g.Vmid)).Select(FormatGuest)];
    }

    internal async Task<Plan> PlanRebootNodeAsync(
        NodeName node,
        int delayS,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var (liveCluster, _) = GetOnlineNode(node, cluster);
        return await PlanAsync(liveCluster, node, GetRunningGuests(liveCluster, node), delayS, cancellationToken);
    }

    /// <summary>Plans a reboot that shuts these guests down.</summary>
    internal async Task<Plan> PlanAsync(
        LiveCluster liveCluster,
        NodeName node,
        List<GuestView> guests,
        int delayS,
        CancellationToken cancellationToken
    )
    {
        var plan = await PlanGuestsAsync(liveCluster, node, guests, delayS, cancellationToken);
        plan = plan with
        {
            WarningDetails =
            [
                .. plan.WarningDetails,
                .. await ceph.PlanAsync(liveCluster, node.Value, cancellationToken),
            ],
        };
        return await qdevice.AddToPlanAsync(plan, liveCluster, cancellationToken);
    }

    private async Task<Plan> PlanGuestsAsync(
        LiveCluster liveCluster,
        NodeName node,
        List<GuestView> guests,
        int delayS,
        CancellationToken cancellationToken
    )
    {
        var running = await ReadBootBehaviorsAsync(
            liveCluster,
            resolver.GetClient(liveCluster),
            guests,
            cancellationToken
        );
        var impact =
            running.Count == 0
                ? "No guests are running on it"
                : $"{Plural.Format(running.Count, "running guest")} will be shut down first";
        return new()
        {
            Summary = $"Reboot {node}{(delayS > 0 ? $" in {delayS} s" : "")}. {impact}.",
            Changes =
            [
                .. running.Select(g => new Change(FormatGuest(g.Key), "running", DescribeBootBehavior(g.Value))
                {
                    Vmid = g.Key.Vmid,
                }),
            ],
            WarningDetails = running.Any(g => g.Value is BootBehavior.HaManaged)
                ?
                [
                    PlanWarning.Note(
                        "The HA shutdown policy decides where HA guests run during the reboot. By default they wait for the node."
                    ),
                ]
                : [],
            Duration = "a few minutes",
            Undo = UndoTexts.Restart,
        };
    }

    private static string DescribeBootBehavior(BootBehavior behavior) =>
        behavior switch
        {
            BootBehavior.StartsAtBoot => "starts at boot",
            BootBehavior.HaManaged => "restarted by HA",
            BootBehavior.StaysOff => "stays off (does not start at boot)",
            _ => "unknown (could not read \"Start at boot\")",
        };

    internal (LiveCluster Cluster, NodeView Node) GetOnlineNode(NodeName node, ClusterKey? cluster)
    {
        var result = resolver.GetNode(node, cluster);
        return result.Node is { Status: NodeStatus.Online, Missing: false }
            ? result
            : throw new WrongStateException($"Node {node} is not online.") { Cause = CauseCode.NodeOffline };
    }

    internal static List<string> GetOtherOnlineNodes(LiveCluster liveCluster, NodeName node) =>
        [
            .. liveCluster
                .Current.View.Nodes.Where(n =>
                    n is { Missing: false, Status: NodeStatus.Online } && n.Name != node.Value
                )
                .Select(n => n.Name),
        ];

    private static List<GuestView> GetRunningGuests(LiveCluster liveCluster, NodeName node) =>
        [.. liveCluster.Current.View.Guests.Where(g => g.Node == node.Value && g.MayBeRunning()).OrderBy(g => g.Vmid)];

    private static async Task<IReadOnlyDictionary<GuestView, BootBehavior>> ReadBootBehaviorsAsync(
        LiveCluster liveCluster,
        ProxmoxClient client,
        List<GuestView> guests,
        CancellationToken cancellationToken
    )
    {
        var result = new ConcurrentDictionary<GuestView, BootBehavior>();
        await ParallelReads.ForEachAsync(
            guests,
            async (guest, token) =>
                result[guest] = guest.HaState is not (null or "ignored")
                    ? BootBehavior.HaManaged
                    : await ReadBootBehaviorAsync(client, guest, token),
            cancellationToken
        );
        return guests.ToDictionary(g => g, g => result[g]);
    }

    private static async Task<BootBehavior> ReadBootBehaviorAsync(
        ProxmoxClient client,
        GuestView guest,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return (
                await client.GetGuestConfigAsync(
                    guest.Node,
                    LookupService.GetApiGuestType(guest),
                    guest.Vmid,
                    cancellationToken
                )
            ).OnBoot
                ? BootBehavior.StartsAtBoot
                : BootBehavior.StaysOff;
        }
        catch (ProxmoxException)
        {
            return BootBehavior.Unknown;
        }
    }

    private static string FormatGuest(GuestView guest) => guest.DisplayName;
}

/// <summary>
/// The result of a reboot. <c>StayedOff</c> lists the guests that were running before and do not start at boot.
/// </summary>
public sealed record RebootReport(
    string Node,
    [Unit(UnitKind.Seconds)] double Seconds,
    IReadOnlyList<string> RunAgain,
    IReadOnlyList<string> StayedOff
);
