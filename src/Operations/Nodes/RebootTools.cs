using System.Collections.Concurrent;
using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>The tool that reboots a node.</summary>
internal sealed class RebootTools(
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    CephRebootGuard ceph,
    QDeviceRebootGuard qdevice,
    NodeRebootRunner runner,
    OwnNodeRules ownNode,
    TimeProvider time
)
{
    private const int TwoHours = 7200;

    /// <summary>The assumed time from the request until the node's guests run again.</summary>
    internal static readonly TimeSpan TypicalDuration = TimeSpan.FromMinutes(5);

    [Tool(
        Tier.Orange,
        Outside = false,
        Scope = ScopeAccess.WholeClusters,
        CanIncludeProtected = true,
        TimeoutSeconds = TwoHours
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
    public async Task<Planned<RebootReport>> RebootNodeAsync(
        [Target(Kind.Node, Effect = Effect.Interrupts)] NodeName node,
        CallOrigin origin,
        [Description("seconds"), Range(0, 300)] int delayS = 0,
        [Description(OwnNodeRules.IncludeDescription), Format(ValueFormat.Resource)]
            IReadOnlyList<string>? includeProtected = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        if (origin is CallOrigin.Restart)
        {
            return new(PendingReboot.ContinuationPlan, (run, cancellationToken) =>
                runner.ContinueAsync(PendingReboot.Find(run)!, run, cancellationToken)
            );
        }

        var (liveCluster, _) = GetOnlineNode(node, cluster);
        var otherNodes = GetOtherOnlineNodes(liveCluster, node);
        var plan = await PlanAsync(liveCluster, node, GetRunningGuests(liveCluster, node), delayS, cancellationToken);
        return new(plan, (run, cancellationToken) =>
            CheckAndRebootAsync(node, run, otherNodes, [], new(), delayS, cluster, cancellationToken)
        );
    }

    /// <summary>Reboots the node if the cluster still matches the approved plan, however old the approval is.</summary>
    /// <param name="node">The node to reboot.</param>
    /// <param name="run">The approved run. The node is one of its targets.</param>
    /// <param name="otherNodes">The other nodes that were online when the run started.</param>
    /// <param name="migratedGuests">The node's guests that should have been migrated away by now.</param>
    /// <param name="earlier">What the tool finds in <see cref="PendingReboot"/> if Jarvis restarts with the node.</param>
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
        EarlierWork earlier,
        int delayS,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var (liveCluster, _) = GetOnlineNode(node, cluster);
        var client = resolver.GetClient(liveCluster);
        var runningGuests = await ReadBootBehaviorsAsync(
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

        try
        {
            // "Start at boot" can have changed since the approval.
            ownNode.PlanReboot(liveCluster, node.Value, runningGuests);
        }
        catch (WrongStateException e)
        {
            throw new InvalidOperationException(e.Message, e);
        }

        await qdevice.RequireConnectedAsync(liveCluster, node.Value, run, cancellationToken);
        var guests = runningGuests.Select(g => new RebootedGuest(
            g.Key.Vmid,
            g.Key.DisplayName,
            g.Value is BootBehavior.StartsAtBoot or BootBehavior.HaManaged
        ));
        return await runner.RebootAsync(liveCluster, node.Value, [.. guests], earlier, run, cancellationToken);
    }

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

    /// <summary>Returns only the warnings about Jarvis itself, for a reboot that shuts these guests down.</summary>
    /// <exception cref="WrongStateException">Jarvis would not come back.</exception>
    internal async Task<List<PlanWarning>> PlanOwnRestartAsync(
        LiveCluster liveCluster,
        string node,
        List<GuestView> guests,
        CancellationToken cancellationToken
    ) =>
        ownNode.PlanReboot(
            liveCluster,
            node,
            await ReadBootBehaviorsAsync(resolver.GetClient(liveCluster), guests, cancellationToken)
        );

    private async Task<Plan> PlanGuestsAsync(
        LiveCluster liveCluster,
        NodeName node,
        List<GuestView> guests,
        int delayS,
        CancellationToken cancellationToken
    )
    {
        var running = await ReadBootBehaviorsAsync(resolver.GetClient(liveCluster), guests, cancellationToken);
        var impact =
            running.Count == 0
                ? "No guests are running on it"
                : $"{Plural.Format(running.Count, "running guest")} will be shut down first";
        var warnings = ownNode.PlanReboot(liveCluster, node.Value, running);
        if (running.Any(g => g.Value is BootBehavior.HaManaged))
        {
            warnings.Add(
                PlanWarning.Note(
                    "The HA shutdown policy decides where HA guests run during the reboot. By default they wait for the node."
                )
            );
        }

        var headline = $"Reboot {node}{(delayS > 0 ? $" in {delayS} s" : "")}";
        return new()
        {
            Summary = $"{headline}. {impact}.",
            Headline = headline,
            Changes =
            [
                .. running.Select(g => new Change(FormatGuest(g.Key), "running", DescribeBootBehavior(g.Value))
                {
                    Vmid = g.Key.Vmid,
                }),
            ],
            WarningDetails = warnings,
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

    internal static List<GuestView> GetRunningGuests(LiveCluster liveCluster, NodeName node) =>
        [.. liveCluster.Current.View.Guests.Where(g => g.Node == node.Value && g.MayBeRunning()).OrderBy(g => g.Vmid)];

    private static async Task<IReadOnlyDictionary<GuestView, BootBehavior>> ReadBootBehaviorsAsync(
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
                await client.GetGuestConfigAsync(guest.Node, guest.GetApiType(), guest.Vmid, cancellationToken)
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
)
{
    /// <summary>The kernel that the node runs now. It is read only for a node with a protected target.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Kernel { get; init; }

    internal string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"back online after {Seconds} s{(Kernel is null ? "" : $" with kernel {Kernel}")}"
        );
}
