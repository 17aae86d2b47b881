using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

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
        Tool(Tier.Yellow, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = 900),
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
    public Planned<TaskReport> RefreshUpdates(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        ClusterKey? cluster = null
    )
    {
        var (liveCluster, view) = resolver.GetNode(node, cluster);
        var plan = new Plan { Summary = $"Refresh the package lists of {view.Name}." };
        return new(plan, (run, cancellationToken) => RefreshAsync(liveCluster, view.Name, run, cancellationToken));
    }

    [Tool(Tier.Orange, TimeoutSeconds = 10_800)]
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
    public async Task<Planned<PackageReport>> InstallPackageAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        [Length(1, 20)] PackageName[] packages,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var names = string.Join(", ", packages.Select(p => p.Value));
        var host = new SshAptHost(shellService, shell);
        string[] arguments = ["--no-remove", "install", .. packages.Select(p => p.Value)];
        var dryRun = await host.QueryAsync(AptCommands.Simulate(arguments), cancellationToken);
        if (dryRun.ExitCode != 0)
        {
            throw new WrongStateException(
                $"apt cannot install {names} on {shell.Node}: {NodeShellService.Tail(dryRun.Errors.Trim())}"
            );
        }

        var pending = AptOutput.ParseSimulation(dryRun.Output);
        var headline =
            pending.Steps.Count == 0
                ? $"Install {names} on {shell.Node}"
                : $"Install {names} and any dependencies on {shell.Node}";
        var plan = new Plan
        {
            Summary =
                pending.Steps.Count == 0
                    ? $"{headline} (no change: the newest versions are already installed)."
                    : $"{headline}.",
            Headline = headline,
            Changes = PackageUpgrader.GetChanges(pending),
            WarningDetails = ["Services that use these packages may restart."],
        };
        return new(plan, (run, cancellationToken) => InstallAsync(host, packages, arguments, run, cancellationToken));
    }

    private Task<TaskReport> RefreshAsync(
        LiveCluster liveCluster,
        string node,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(liveCluster);
        return taskRunner.RunAsync(
            liveCluster,
            client,
            $"Refreshing the package lists of {node}",
            async token => await client.RefreshUpdatesAsync(node, token),
            run,
            cancellationToken
        );
    }

    private async Task<PackageReport> InstallAsync(
        SshAptHost host,
        PackageName[] packages,
        string[] arguments,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var shell = host.Shell;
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
}
