using System.ComponentModel;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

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

    [Tool(Tier.Yellow, TimeoutSeconds = 300)]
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
    public Planned<ContainerUpdates> GetContainerUpdates(
        [Target(Kind.Node, Effect = Effect.Reads)] NodeName node,
        ClusterKey? cluster = null
    )
    {
        var shell = shellService.GetShell(node, cluster);
        if (shellService.GetUpgradeBlocker(shell.Cluster, shell.Node) is { } blocker)
        {
            throw new WrongStateException($"Cannot check the containers on {shell.Node}. {blocker.Reason}")
            {
                Cause = blocker.Cause,
            };
        }

        var containers = GetRunningContainers(shell);
        var headline =
            $"Query the package manager for updates, as root, in each running container on {shell.Node} "
            + $"({containers.Count})";
        var plan = new Plan { Summary = $"{headline}. Nothing will be changed.", Headline = headline };
        return new(plan, (_, cancellationToken) => QueryContainersAsync(shell, containers, cancellationToken));
    }

    [
        Tool(Tier.Yellow, Scope = ScopeAccess.AnyScope, TimeoutSeconds = 1800),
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
    public Planned<ContainerUpdate> RefreshContainerUpdates(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        ClusterKey? cluster = null
    )
    {
        var (handle, host) = ResolveContainer(guest, cluster);
        var plan = new Plan { Summary = $"Refresh the package lists of {handle.DisplayName}." };
        return new(plan, (run, cancellationToken) => RefreshAsync(handle, host, run, cancellationToken));
    }

    [Tool(
        Tier.Orange,
        Scope = ScopeAccess.WholeClusters,
        CanIncludeProtected = true,
        TimeoutSeconds = ThreeHours,
        NeedsPlan = true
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
    public async Task<Planned<UpgradeReport>> UpgradeNodeAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        CallOrigin origin,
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
        if (origin is CallOrigin.Restart)
        {
            return new(PendingReboot.ContinuationPlan, (run, cancellationToken) =>
                ContinueAsync(run, cancellationToken)
            );
        }

        var shell = shellService.GetShell(node, cluster);
        var host = upgrader.GetHost(shell);
        var options = new UpgradeOptions(securityOnly, skipFailedRepositories) { Refresh = refresh };
        var plan = await upgrader.PlanAsync(host, options, cancellationToken);
        if (rebootIfNeeded)
        {
            plan = await AddRebootAsync(plan, node, cluster, cancellationToken);
        }

        return new(plan, (run, cancellationToken) =>
            UpgradeAsync(node, cluster, host, options, rebootIfNeeded, run, cancellationToken)
        );
    }

    private async Task<Plan> AddRebootAsync(
        Plan plan,
        NodeName node,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var (liveCluster, view) = reboots.GetOnlineNode(node, cluster);
        var guests = RebootTools.GetRunningGuests(liveCluster, node);
        var rebootPlan = await reboots.PlanAsync(liveCluster, node, guests, 0, cancellationToken);
        return plan.Append($"If the upgrade requires it: {rebootPlan.Summary}") with
        {
            Changes = [.. plan.Changes, .. rebootPlan.Changes],
            Touches = [new(new(Kind.Node, view.Name, liveCluster.Key), Effect.Interrupts)],
            WarningDetails = [.. plan.WarningDetails, .. rebootPlan.WarningDetails],
            Binds = [.. plan.Binds, .. rebootPlan.Binds],
        };
    }

    private async Task<UpgradeReport> UpgradeAsync(
        NodeName node,
        ClusterKey? cluster,
        SshAptHost host,
        UpgradeOptions options,
        bool rebootIfNeeded,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var otherNodes = RebootTools.GetOtherOnlineNodes(host.Shell.Cluster, node);
        var report = await upgrader.RunAsync(host, options, run, cancellationToken);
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
                    new(stored.NewestKernel, JsonSerializer.Serialize(stored, EarlierWorkJson.Default.UpgradeReport)),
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

    /// <summary>Continues an upgrade whose reboot has stopped Jarvis.</summary>
    private async Task<UpgradeReport> ContinueAsync(ToolRun run, CancellationToken cancellationToken)
    {
        var pending = PendingReboot.Find(run)!;
        await rebootRunner.ContinueAsync(pending, run, cancellationToken);
        return JsonSerializer.Deserialize(pending.Earlier.Progress!, EarlierWorkJson.Default.UpgradeReport)!;
    }

    private async Task<ContainerUpdates> QueryContainersAsync(
        NodeShell shell,
        List<GuestView> containers,
        CancellationToken cancellationToken
    )
    {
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

    private static List<GuestView> GetRunningContainers(NodeShell shell) =>
        [
            .. shell
                .Cluster.Current.View.Guests.Where(g =>
                    g is { Missing: false, Template: false, Type: GuestType.Container, Status: GuestStatus.Running }
                    && g.Node == shell.Node
                )
                .OrderBy(g => g.Vmid),
        ];

    private async Task<ContainerUpdate> RefreshAsync(
        GuestHandle handle,
        SshAptHost host,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await (
            await GuestPackageProgram.FindAsync(host, cancellationToken) is { } manager
                ? manager.RefreshAsync(host, run, cancellationToken)
                : apt.RefreshAsync(host, skipThirdParty: false, run, cancellationToken)
        );
        return await GetContainerUpdateAsync(host.Shell, handle.Guest, isRefreshed: true, cancellationToken);
    }

    private (GuestHandle Handle, SshAptHost Host) ResolveContainer(GuestRef guest, ClusterKey? cluster)
    {
        var handle = resolver.GetGuest(guest, cluster);
        if (handle.Type is not ApiGuestType.Lxc)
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
