using System.ComponentModel;
using Jarvis.Safety;
using Jarvis.Server.Cluster;
using GuestStatus = Jarvis.Server.Cluster.GuestStatus;
using GuestType = Jarvis.Server.Cluster.GuestType;

namespace Jarvis.Server.Tools;

/// <summary>Brings nodes and containers up to date.</summary>
internal sealed class UpgradeTools(Reach reach, Shells shells, Upgrading upgrading, RebootTools reboots)
{
    private const int ThreeHours = 10_800;

    /// <summary>Containers of a node that are asked side by side.</summary>
    private const int AtOnce = 2;

    private const int MostNamed = 20;

    [Tool(Tier.Yellow, Outside = true, TimeoutSeconds = 300, Plan = nameof(PlanGetContainerUpdates))]
    [Description(
        "What can be upgraded in the running containers of a node, as their own package lists know it. Those that cannot tell say why."
    )]
    public async Task<ContainerUpdates> GetContainerUpdatesAsync(
        [Target(Kind.Node, Effect = Effect.Reads)] NodeName node,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shells.Of(node, cluster);
        var containers = RunningOn(shell);
        var rows = new ContainerUpdate[containers.Count];
        await Parallel.ForEachAsync(
            containers.Index(),
            new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellationToken },
            async (one, stop) => rows[one.Index] = await PendingAsync(shell, one.Item, stop)
        );
        return new(shell.Cluster.Key, shell.Node, rows);
    }

    [
        Tool(Tier.Yellow, Outside = true, TimeoutSeconds = 330, Plan = nameof(PlanRefreshContainerUpdates)),
        Description(
            "Has a running container read the lists of its package sources; get_container_updates then tells what can be upgraded."
        )
    ]
    public async Task<ContainerUpdate> RefreshContainerUpdatesAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (to, host) = Container(guest, cluster);
        await shells.DoAsync(
            host.Shell,
            host.Command(true, "apt-get", "update") with
            {
                Timeout = TimeSpan.FromMinutes(5),
            },
            cancellationToken
        );
        return await PendingAsync(host.Shell, to.Guest, cancellationToken);
    }

    [Tool(Tier.Orange, Outside = true, TimeoutSeconds = ThreeHours, Plan = nameof(PlanUpgradeNodeAsync))]
    [Description(
        "Upgrades all packages of a node, and says whether it needs a restart; with reboot_if_needed it is restarted then. Settings that were changed stay. To move its guests away before, use maintain_node."
    )]
    public async Task<UpgradeReport> UpgradeNodeAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        ToolRun run,
        bool rebootIfNeeded = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shells.Of(node, cluster);
        var others = RebootTools.Others(shell.Cluster, node);
        var report = await upgrading.RunAsync(AptHost.Of(shell), run, cancellationToken);
        if (rebootIfNeeded && report.NeedsRestart is true)
        {
            try
            {
                await reboots.RestartAsync(node, run, others, [], 0, cluster, cancellationToken);
            }
            catch (InvalidOperationException e)
            {
                throw new TaskFailedException(
                    $"The packages of {node} were upgraded, and it needs a restart. {e.Message}"
                );
            }

            report = report with { Kernel = report.NewestKernel, NeedsRestart = false };
        }

        return report;
    }

    [Tool(
        Tier.Orange,
        Outside = true,
        SnapshotFirst = true,
        TimeoutSeconds = ThreeHours,
        Plan = nameof(PlanUpgradeContainerAsync)
    )]
    [Description("Upgrades all packages of a running container that has apt. Settings that were changed stay.")]
    public Task<UpgradeReport> UpgradeContainerAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => upgrading.RunAsync(Container(guest, cluster).Host, run, cancellationToken);

    private async Task<Plan> PlanUpgradeNodeAsync(
        NodeName node,
        bool rebootIfNeeded,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var shell = shells.Of(node, cluster);
        var plan = await upgrading.PlanAsync(AptHost.Of(shell), cancellationToken);
        if (!rebootIfNeeded)
        {
            return plan;
        }

        var restart = await reboots.PlanRebootNodeAsync(node, 0, cluster, cancellationToken);
        return plan with
        {
            Summary = $"{plan.Summary} If they need it: {restart.Summary}",
            Changes = [.. plan.Changes, .. restart.Changes],
            Touches = [new(new(Kind.Node, shell.Node, shell.Cluster.Key), Effect.Interrupts)],
            Warnings = [.. plan.Warnings, .. restart.Warnings],
            Binds = [.. plan.Binds, .. restart.Binds],
        };
    }

    private Task<Plan> PlanUpgradeContainerAsync(
        GuestRef guest,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    ) => upgrading.PlanAsync(Container(guest, cluster).Host, cancellationToken);

    private Plan PlanGetContainerUpdates(NodeName node, ClusterKey? cluster)
    {
        var shell = shells.Of(node, cluster);
        if (shells.WhyNoUpgrade(shell.Cluster, shell.Node) is { } why)
        {
            throw new WrongStateException($"{shell.Node} cannot be asked. {why}");
        }

        return new()
        {
            Summary =
                $"apt is asked, as root, in each running container of {shell.Node} ({RunningOn(shell).Count}); nothing is changed there.",
        };
    }

    private static List<GuestView> RunningOn(Shell shell) =>
        [
            .. shell
                .Cluster.Current.View.Guests.Where(g =>
                    g is { Missing: false, Template: false, Type: GuestType.Container, Status: GuestStatus.Running }
                    && g.Node == shell.Node
                )
                .OrderBy(g => g.Vmid),
        ];

    private Plan PlanRefreshContainerUpdates(GuestRef guest, ClusterKey? cluster) =>
        new() { Summary = $"{Container(guest, cluster).To.Called} reads the lists of its package sources." };

    private (Reached To, AptHost Host) Container(GuestRef guest, ClusterKey? cluster)
    {
        var to = reach.Guest(guest, cluster);
        if (to.Type is not Proxmox.GuestType.Lxc)
        {
            throw new WrongStateException(
                $"{to.Called} is no container; execute_in_guest runs commands in virtual machines."
            );
        }

        return to.Guest.Status is GuestStatus.Running
            ? (to, AptHost.Of(shells.Around(to), to))
            : throw new WrongStateException($"{to.Called} does not run: nothing can be run in it.");
    }

    private async Task<ContainerUpdate> PendingAsync(Shell shell, GuestView guest, CancellationToken cancellationToken)
    {
        try
        {
            var pending = await upgrading.PendingAsync(
                AptHost.Of(shell, reach.Reached(shell.Cluster, guest)),
                cancellationToken
            );
            return new(
                guest.Vmid,
                guest.Name,
                pending.Steps.Count,
                pending.Security,
                [.. pending.Steps.Take(MostNamed).Select(s => s.Package)],
                null
            );
        }
        catch (Exception e) when (e is WrongStateException or ShellFailedException or OutcomeUnknownException)
        {
            return new(guest.Vmid, guest.Name, null, null, [], e.Message);
        }
    }
}

/// <summary>What can be upgraded in the running containers of a node.</summary>
public sealed record ContainerUpdates(string Cluster, string Node, IReadOnlyList<ContainerUpdate> Containers);

/// <summary>A container: how many packages can be upgraded, how many of them for security, the first of them; or why that is not known.</summary>
public sealed record ContainerUpdate(
    int Vmid,
    string Name,
    int? Total,
    int? Security,
    IReadOnlyList<string> Packages,
    string? Why
);
