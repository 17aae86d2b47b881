using System.ComponentModel;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Hosts.Tools;
using Jarvis.Server.Operations.Nodes;
using Jarvis.Server.Platform.Tools;
using GuestStatus = Jarvis.Server.Clusters.State.GuestStatus;
using GuestType = Jarvis.Server.Clusters.State.GuestType;

namespace Jarvis.Server.Operations.Packages;

/// <summary>Tools that upgrade the packages of nodes, and check those of containers.</summary>
internal sealed class UpgradeTools(
    TargetResolver resolver,
    NodeShellService shellService,
    PackageUpgrader upgrader,
    AptRunner apt,
    NodeRebootRunner rebootRunner,
    RebootTools reboots,
    PendingUpdateCache pendingUpdates
)
{
    internal const string NoRefreshReadBack = "package lists that were already current look the same after a refresh";

    private const int ThreeHours = 10_800;

    private const int MaxParallelContainers = 2;

    private const int MaxListedPackages = 20;

    [Tool(Tier.Yellow, Outside = true, TimeoutSeconds = 300, Plan = nameof(PlanGetContainerUpdates))]
    [Description(
        "Lists available package updates in a node's running containers, from their own package "
            + "lists. Gives a reason for each container that cannot be checked."
    )]
    [Examples(
        "which containers have updates",
        "are my LXCs up to date",
        "pending apt packages in the containers on {node}",
        "does {guest} need updates",
        "any outdated CTs",
        "which containers need patching"
    )]
    [ChangesNothing]
    [Phrase("check the containers on {node} for updates")]
    [Traits(ToolTraits.Foreground)]
    [Headline(
        "{containers(total)#container has/containers have} updates on {node}.",
        "No container on {node} has known updates."
    )]
    [ShowTable("containers", "vmid | Updates: total??unknown | Security updates: security | Notes: reason")]
    public async Task<ContainerUpdates> GetContainerUpdatesAsync(
        [Target(Kind.Node, Effect = Effect.Reads)] NodeName node,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var containers = GetRunningContainers(shell);
        var rows = new ContainerUpdate[containers.Count];
        await Parallel.ForEachAsync(
            containers.Index(),
            new ParallelOptions
            {
                MaxDegreeOfParallelism = MaxParallelContainers,
                CancellationToken = cancellationToken,
            },
            async (container, token) =>
                rows[container.Index] = await GetContainerUpdateAsync(shell, container.Item, isRefreshed: false, token)
        );
        return new(shell.Cluster.Key, shell.Node, rows);
    }

    [
        Tool(
            Tier.Yellow,
            Outside = true,
            Scope = ScopeAccess.AnyScope,
            TimeoutSeconds = 1800,
            Plan = nameof(PlanRefreshContainerUpdates)
        ),
        Description(
            "Refreshes the package lists (apt update) of a running container. "
                + "get_container_updates then lists the updates."
        )
    ]
    [Examples(
        "run apt update in {guest}",
        "refresh the package lists of {guest}",
        "check for new packages inside {guest}",
        "reload the apt index in the container"
    )]
    [NoReadBack(NoRefreshReadBack)]
    [Phrase("check {guest} for updates")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.Slow)]
    public async Task<ContainerUpdate> RefreshContainerUpdatesAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (handle, host) = ResolveContainer(guest, cluster);
        await (
            await GuestPackageProgram.FindAsync(host, cancellationToken) is { } manager
                ? manager.RefreshAsync(host, run, cancellationToken)
                : apt.RefreshAsync(host, skipThirdParty: false, run, cancellationToken)
        );
        return await GetContainerUpdateAsync(host.Shell, handle.Guest, isRefreshed: true, cancellationToken);
    }

    [Tool(
        Tier.Orange,
        Outside = true,
        Scope = ScopeAccess.WholeClusters,
        CanIncludeProtected = true,
        TimeoutSeconds = ThreeHours,
        Plan = nameof(PlanUpgradeNodeAsync),
        Outline = nameof(OutlineUpgrade)
    )]
    [Description(
        "Upgrades all packages on a node and reports whether it needs a reboot; "
            + "reboot_if_needed then reboots it. Keeps modified configuration files. "
            + "To migrate guests away first, use maintain_node."
    )]
    [Examples(
        "install the updates on {node}",
        "upgrade {node}",
        "apt dist-upgrade on {node}",
        "patch the host {node}",
        "update Proxmox on {node} and reboot if needed",
        "apply the security fixes to {node}"
    )]
    [ReadBack("the remaining updates, and after a reboot the node's boot time", MayChangeNothing = true)]
    [Title("Update node")]
    [Phrase("install updates on {node}[{reboot_if_needed=true}, with a reboot if needed]")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.AffectsAllGuests | ToolTraits.RestartsNodes)]
    [OfferedTo(Audiences.SmallChat)]
    public async Task<UpgradeReport> UpgradeNodeAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        ToolRun run,
        bool rebootIfNeeded = false,
        [Description(UpgradeOptions.SecurityOnlyDescription)] bool securityOnly = false,
        [Description(UpgradeOptions.SkipFailedRepositoriesDescription)] bool skipFailedRepositories = false,
        [Description(UpgradeOptions.RefreshDescription)] bool refresh = false,
        [Description(OwnNodeRules.IncludeDescription), Format(ValueFormat.Resource)]
            IReadOnlyList<string>? includeProtected = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        if (PendingReboot.Find(run) is { Earlier.Upgrade: { } upgraded } pending)
        {
            await rebootRunner.ContinueAsync(pending, run, cancellationToken);
            return upgraded;
        }

        var shell = shellService.GetShell(node, cluster);
        var otherNodes = RebootTools.GetOtherOnlineNodes(shell.Cluster, node);
        var report = await upgrader.RunAsync(
            upgrader.GetHost(shell),
            new(securityOnly, skipFailedRepositories) { Refresh = refresh },
            run,
            cancellationToken
        );
        if (rebootIfNeeded && report.NeedsRestart is true)
        {
            report = report with { Kernel = report.NewestKernel, NeedsRestart = false, RestartNotes = [] };
            var stored = report with
            {
                LastWords = run.Redact(report.LastWords),
                Notes = [.. report.Notes.Select(run.Redact)],
            };
            try
            {
                await reboots.CheckAndRebootAsync(
                    node,
                    run,
                    otherNodes,
                    [],
                    new(Upgrade: stored),
                    0,
                    cluster,
                    cancellationToken
                );
            }
            catch (InvalidOperationException e)
            {
                throw new TaskFailedException($"Updated the packages on {node}, and it needs a reboot. {e.Message}");
            }
        }

        return report;
    }

    private static StepOutline OutlineUpgrade() => new() { NeedsPlan = true };

    private async Task<Plan> PlanUpgradeNodeAsync(
        NodeName node,
        bool rebootIfNeeded,
        bool securityOnly,
        bool skipFailedRepositories,
        bool refresh,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var plan = await upgrader.PlanAsync(
            upgrader.GetHost(shell),
            new(securityOnly, skipFailedRepositories) { Refresh = refresh },
            cancellationToken
        );
        if (!rebootIfNeeded)
        {
            return plan;
        }

        var rebootPlan = await reboots.PlanRebootNodeAsync(node, 0, cluster, cancellationToken);
        return plan with
        {
            Summary = $"{plan.Summary} If the upgrade requires it: {rebootPlan.Summary}",
            Changes = [.. plan.Changes, .. rebootPlan.Changes],
            Touches = [new(new(Kind.Node, shell.Node, shell.Cluster.Key), Effect.Interrupts)],
            WarningDetails = [.. plan.WarningDetails, .. rebootPlan.WarningDetails],
            Binds = [.. plan.Binds, .. rebootPlan.Binds],
        };
    }

    private Plan PlanGetContainerUpdates(NodeName node, ClusterKey? cluster)
    {
        var shell = shellService.GetShell(node, cluster);
        if (shellService.GetUpgradeBlocker(shell.Cluster, shell.Node) is { } blocker)
        {
            throw new WrongStateException($"Cannot check the containers on {shell.Node}. {blocker.Reason}")
            {
                Cause = blocker.Cause,
            };
        }

        return new()
        {
            Summary =
                $"Query the package manager for updates, as root, in each running container on {shell.Node} "
                + $"({GetRunningContainers(shell).Count}). Nothing will be changed.",
        };
    }

    private static List<GuestView> GetRunningContainers(NodeShell shell) =>
        [
            .. shell
                .Cluster.Current.View.Guests.Where(g =>
                    g is { Missing: false, Template: false, Type: GuestType.Container, Status: GuestStatus.Running }
                    && g.Node == shell.Node
                )
                .OrderBy(g => g.Vmid),
        ];

    private Plan PlanRefreshContainerUpdates(GuestRef guest, ClusterKey? cluster) =>
        new() { Summary = $"Refresh the package lists of {ResolveContainer(guest, cluster).Handle.DisplayName}." };

    private (GuestHandle Handle, SshAptHost Host) ResolveContainer(GuestRef guest, ClusterKey? cluster)
    {
        var handle = resolver.GetGuest(guest, cluster);
        if (handle.Type is not Jarvis.Proxmox.GuestType.Lxc)
        {
            throw new WrongStateException($"{handle.DisplayName} is not a container. Update a VM on the Updates page.");
        }

        return handle.Guest.Status is GuestStatus.Running
            ? (handle, upgrader.GetHost(shellService.GetContainerHostShell(handle), handle))
            : throw new WrongStateException($"Cannot run apt in {handle.DisplayName}: it is not running.");
    }

    /// <summary>Tries apt first, so that most containers need a single command.</summary>
    private static async Task<(PendingUpgrade Pending, GuestPackageProgram? Manager)> ListAvailableAsync(
        AptHost host,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return (await UpgradeSelector.ListAvailableAsync(host, cancellationToken), null);
        }
        catch (WrongStateException)
        {
            if (await GuestPackageProgram.FindAsync(host, cancellationToken) is not { } manager)
            {
                throw;
            }

            return (await manager.ListAsync(host, cancellationToken), manager);
        }
    }

    private async Task<ContainerUpdate> GetContainerUpdateAsync(
        NodeShell shell,
        GuestView guest,
        bool isRefreshed,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var host = upgrader.GetHost(shell, resolver.CreateHandle(shell.Cluster, guest));
            var (pending, manager) = await ListAvailableAsync(host, cancellationToken);
            if (isRefreshed)
            {
                pendingUpdates.Save(shell.Cluster, guest.Vmid, pending, manager);
            }
            else
            {
                await pendingUpdates.SaveUnrefreshedAsync(
                    shell.Cluster,
                    guest.Vmid,
                    host,
                    pending,
                    manager,
                    cancellationToken
                );
            }

            return new(
                guest.Vmid,
                guest.Name,
                pending.Steps.Count,
                pending.SecurityCount,
                [.. pending.Steps.Take(MaxListedPackages).Select(s => s.Package)],
                null
            );
        }
        catch (Exception e) when (e is WrongStateException or ShellFailedException or OutcomeUnknownException)
        {
            pendingUpdates.SaveError(shell.Cluster, guest.Vmid, e.Message);
            return new(guest.Vmid, guest.Name, null, null, [], e.Message);
        }
    }
}

/// <summary>The available updates in the running containers of a node.</summary>
public sealed record ContainerUpdates(string Cluster, string Node, IReadOnlyList<ContainerUpdate> Containers);

/// <summary>
/// The updates of one container: the total, the security updates and the first package names. <c>reason</c> is the error
/// if they could not be read.
/// </summary>
public sealed record ContainerUpdate(
    [Unit(UnitKind.GuestId)] int Vmid,
    string Name,
    [Unit(UnitKind.Count)] int? Total,
    [Unit(UnitKind.Count)] int? Security,
    IReadOnlyList<string> Packages,
    string? Reason
);
