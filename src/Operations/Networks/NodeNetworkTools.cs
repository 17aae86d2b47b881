using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>The interfaces that were created, edited or removed.</summary>
public sealed record NodeNetworkReport(string Cluster, string Node, IReadOnlyList<string> Interfaces)
{
    public UndoCall? Undo { get; init; }
}

/// <summary>The tool that changes a node's bridges, VLANs and bonds.</summary>
internal sealed class NodeNetworkTools(
    TargetResolver resolver,
    INetworkProgram program,
    LockoutGuard guard,
    AddressOwnerFinder owners,
    LongRunTracker runs,
    NetworkChangeReconciler reconciler,
    ISettingChangeLog changeLog,
    TimeProvider time
)
{
    public const string ChangeTool = "change_node_network";

    [Limit("Interfaces in one network change")]
    private const int MaxChanges = 32;

    private static readonly LongRunKind RunKind = new("network change");

    [Tool(
        Tier.Orange,
        AdminApproves = true,
        Scope = ScopeAccess.WholeClusters,
        TimeoutSeconds = 480,
        PlansManyGuests = true,
        Outline = nameof(OutlineChangeNodeNetwork)
    )]
    [Description(
        "Creates, edits or removes a node's Linux bridges, bonds and VLANs, or sets a NIC's address or MTU. "
            + "Put all changes of a node into one call. Omitted settings stay, and \"\" clears one. "
            + "The node reverts the change unless Jarvis can connect again."
    )]
    [Examples(
        "make the bridge vmbr0 on {node} VLAN aware",
        "create a bridge on {node}",
        "bond two network ports of {node} with LACP",
        "add a VLAN interface to {node}",
        "enable jumbo frames on the storage network of {node}",
        "remove the bridge vmbr1 from {node}"
    )]
    [ReadBack("the node's interfaces, quorum and storages, over new connections")]
    [Phrase("change the network of {node}")]
    [Traits(ToolTraits.NotSchedulable | ToolTraits.NotInRunbooks | ToolTraits.Slow)]
    [NeedsPrivileges(AclPaths.Node, "Sys.Modify")]
    // Without these, Proxmox silently leaves out bridges and the guests on them.
    [NeedsPrivileges("/sdn/zones/localnetwork", "SDN.Audit", Or = "SDN.Use", MinVersion = 8)]
    [NeedsPrivileges("/vms", "VM.Audit")]
    public async Task<Planned<NodeNetworkReport>> ChangeNodeNetworkAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        [Description("One entry per interface"), Length(1, MaxChanges)] InterfaceChange[] changes,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (live, view) = resolver.GetNode(node, cluster);
        if (runs.IsRunning(RunKind, live.Key))
        {
            throw RefuseBusy("a node");
        }

        var (change, inspection) = await PrepareAsync(live, view.Name, changes, cancellationToken);
        var (guestWarnings, guests) = await NetworkImpact.CheckGuestsAsync(resolver, live, change, cancellationToken);
        NetworkImpact.RequireUnused(change, inspection.Links);
        await guard.RequireAddressesAsync(live, change, inspection.Rewrite.Addresses, cancellationToken);
        await guard.RequireNoFencingAsync(live, view.Name, cancellationToken);
        var conflicts = await owners.FindForNodeAsync(
            live,
            view.Name,
            [.. change.Before.Interfaces.Select(item => item.ToRow())],
            [.. change.After.Interfaces.Select(item => item.ToRow())],
            cancellationToken
        );
        // Refuses a change that Proxmox cannot stage.
        NetworkWrite.Order(change);
        var outline = OutlineChangeNodeNetwork();
        var plan = new Plan
        {
            Summary = $"{change.Verb.Proposed} {change.Subject}.",
            Changes = change.ListRows(),
            Touches = guests,
            WarningDetails =
            [
                .. conflicts.RequireFree(isOnline: true, "changes"),
                .. NetworkLosses.ListForNode(change),
                .. guestWarnings,
                .. NetworkImpact.ListWarnings(change, inspection.Rewrite),
                .. outline.Warnings,
            ],
            Duration = "about 30 seconds",
            Undo = change.CanUndo ? outline.Undo : null,
            Binds = [inspection.Digest],
            BindsOnlyState = true,
        };
        return new(plan, (run, cancellationToken) =>
            ApplyAsync(live, change, inspection.Digest, run, cancellationToken)
        );
    }

    /// <summary>Reads the interfaces that an undo would overwrite.</summary>
    internal static async Task<List<UndoFact>> ReadUndoFactsAsync(
        ProxmoxClient client,
        JsonObject arguments,
        CancellationToken cancellationToken
    )
    {
        var node = $"{arguments["node"]}";
        var config = await NetworkConfig.ReadAsync(client, node, cancellationToken);
        return
        [
            .. from change in arguments["changes"]!.AsArray()
            let name = $"{change["name"]}"
            select new UndoFact(
                $"{arguments["cluster"]}/{node}/interface/{name}",
                config[name] is { } item ? $"{item.Type} {string.Join('\n', item.Settings)}" : "",
                $"{name} on {node} was changed"
            ),
        ];
    }

    private static StepOutline OutlineChangeNodeNetwork() =>
        new()
        {
            Undo = "restore the earlier settings",
            Warnings =
            [
                PlanWarning.Note(
                    "If Jarvis cannot connect afterwards, the node reverts the change by itself after "
                        + $"{Durations.FormatMinutes(NetworkChangeRunner.Timer)}."
                ),
            ],
        };

    private static WrongStateException RefuseBusy(string node) =>
        new($"The network change of {node} has not ended. Only one node of a cluster changes at a time.")
        {
            Cause = CauseCode.RunInProgress,
        };

    /// <summary>The node starts its timer only if its configuration still has the plan's digest.</summary>
    private async Task<NodeNetworkReport> ApplyAsync(
        LiveCluster live,
        NetworkChange change,
        string digest,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        using var exclusive = runs.TryBeginExclusive(RunKind, live.Key, run) ?? throw RefuseBusy("another node");
        RequireNoOpenChange(live);
        await using var edit = await changeLog.BeginAsync(live, change.Node, run.Caller, cancellationToken);
        var runner = new NetworkChangeRunner(program, live, resolver.GetClient(live), change, run, time);
        await runner.RunAsync(digest, cancellationToken);
        run.Report(
            Verification.Verified(
                $"{change.Node} has the new configuration, accepts new connections, and has lost no guest, storage or quorum"
            )
        );
        var record = new SettingChangeRecord($"{change.Verb.Done} {change.Subject}.", change.ListRows())
        {
            Node = change.Node,
        };
        await changeLog.RecordAsync(live, record, run.Caller, CancellationToken.None);
        return new(live.Key, change.Node, change.Names)
        {
            Undo = change.CanUndo
                ? UndoCall.Create(ChangeTool, live, new() { ["node"] = change.Node, ["changes"] = change.BuildUndo() })
                : null,
        };
    }

    private void RequireNoOpenChange(LiveCluster cluster)
    {
        if (reconciler.FindOpenNode(cluster.Key) is { } node)
        {
            throw RefuseBusy(node);
        }
    }

    /// <summary>The digest is read before the configuration, so that starting the timer fails after any change since.</summary>
    private async Task<(NetworkChange Change, NetworkInspection Inspection)> PrepareAsync(
        LiveCluster cluster,
        string node,
        IReadOnlyList<InterfaceChange> changes,
        CancellationToken cancellationToken
    )
    {
        RequireNoOpenChange(cluster);
        var (inspection, refusal) = await program.InspectAsync(cluster, node, cancellationToken);
        if (inspection is null)
        {
            var revert = $"{NetworkProgram.Program.Path} revert";
            throw refusal!.Code switch
            {
                "watchdog" => await guard.RefuseWatchdogAsync(cluster, node, cancellationToken),
                "open" => new WrongStateException(
                    $"An earlier network change of {node} has not ended. Wait for its timer, or run this there as root: {revert}"
                )
                {
                    Cause = CauseCode.RunInProgress,
                }.WithFixCommands([revert]),
                _ => new WrongStateException($"Cannot change the network of {node}. {refusal.Message}"),
            };
        }

        var before = await NetworkConfig.ReadAsync(resolver.GetClient(cluster), node, cancellationToken);
        return (NetworkEditor.Edit(node, before, changes), inspection);
    }
}
