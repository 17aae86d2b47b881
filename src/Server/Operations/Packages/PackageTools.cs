using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Hosts.Tools;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Operations.Packages;

/// <summary>The installed packages. <c>LastWords</c> is the end of apt's output.</summary>
public sealed record PackageReport(string Cluster, string Node, IReadOnlyList<string> Installed, string LastWords);

/// <summary>Tools that install packages on nodes and refresh their package lists.</summary>
internal sealed class PackageTools(
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    NodeShellService shellService,
    AptRunner apt
)
{
    [
        Tool(
            Tier.Yellow,
            Outside = true,
            Scope = ScopeAccess.WholeClusters,
            TimeoutSeconds = 900,
            Plan = nameof(PlanRefreshUpdates)
        ),
        Description("Refreshes a node's package lists (apt update). get_updates then lists the updates.")
    ]
    [Examples(
        "run apt update on {node}",
        "refresh the package lists on {node}",
        "check the repositories for new updates",
        "reload the apt index of {node}",
        "rescan for updates"
    )]
    [NoReadBack("Proxmox does not report when the package lists were refreshed")]
    [Phrase("check {node} for updates")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.Slow)]
    [NeedsPrivileges(AclPaths.Node, "Sys.Modify")]
    public Task<TaskReport> RefreshUpdatesAsync(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, view) = resolver.GetNode(node, cluster);
        var client = resolver.GetClient(liveCluster);
        return taskRunner.RunAsync(
            liveCluster,
            client,
            $"Refreshing the package lists of {view.Name}",
            async token => await client.RefreshUpdatesAsync(view.Name, token),
            run,
            cancellationToken
        );
    }

    [Tool(Tier.Orange, Outside = true, TimeoutSeconds = 10_800, Plan = nameof(PlanInstallPackageAsync))]
    [Description(
        "Installs Debian packages on a node, or upgrades them. "
            + "Removes no packages and keeps modified configuration files."
    )]
    [Examples(
        "install htop on {node}",
        "apt install lm-sensors on {node}",
        "put the package {name} on {node}",
        "I need iperf3 on the host",
        "add a Debian package to {node}"
    )]
    [ReadBack("what apt would still install")]
    [Phrase("install {packages} on {node}")]
    [OfferedTo(Audiences.SmallChat)]
    public async Task<PackageReport> InstallPackageAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        [Length(1, 20)] PackageName[] packages,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var host = new SshAptHost(shellService, shell);
        var arguments = GetInstallArguments(packages);
        await apt.RequireConfiguredAsync(host, run, cancellationToken);
        var result = await apt.InstallAsync(host, arguments, run, cancellationToken);
        if (result.Error is not null)
        {
            throw new ShellFailedException(result.Error);
        }

        await run.VerifyAsync(async token =>
            PackageReadBacks.CheckInstalled(shell.Node, await UpgradeSelector.SimulateAsync(host, arguments, token))
        );
        return new(shell.Cluster.Key, shell.Node, [.. packages.Select(p => p.Value)], result.Output);
    }

    private static string[] GetInstallArguments(PackageName[] packages) =>
        ["--no-remove", "install", .. packages.Select(p => p.Value)];

    private Plan PlanRefreshUpdates(NodeName node, ClusterKey? cluster) =>
        new() { Summary = $"Refresh the package lists of {resolver.GetNode(node, cluster).Node.Name}." };

    private async Task<Plan> PlanInstallPackageAsync(
        NodeName node,
        PackageName[] packages,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var names = string.Join(", ", packages.Select(p => p.Value));
        var host = new SshAptHost(shellService, shell);
        var dryRun = await host.QueryAsync(AptCommands.Simulate(GetInstallArguments(packages)), cancellationToken);
        if (dryRun.ExitCode != 0)
        {
            throw new WrongStateException(
                $"apt cannot install {names} on {shell.Node}: {NodeShellService.Tail(dryRun.Errors.Trim())}"
            );
        }

        var pending = AptOutput.ParseSimulation(dryRun.Output);
        return new()
        {
            Summary =
                pending.Steps.Count == 0
                    ? $"Install {names} on {shell.Node} (no change: the newest versions are already installed)."
                    : $"Install {names} and any dependencies on {shell.Node}.",
            Changes = PackageUpgrader.GetChanges(pending),
            WarningDetails = ["Services that use these packages may restart."],
        };
    }
}
