using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Hosts.Tools;

namespace Jarvis.Server.Operations.Packages;

/// <summary>The installed packages. <c>LastWords</c> is the end of apt's output.</summary>
public sealed record PackageReport(string Cluster, string Node, IReadOnlyList<string> Installed, string LastWords);

/// <summary>Tools that install packages on nodes and refresh their package lists.</summary>
internal sealed class PackageTools(TargetResolver resolver, ProxmoxTaskRunner taskRunner, NodeShellService shellService)
{
    private static readonly string[] InstallCommand =
    [
        "apt-get",
        "-y",
        "--no-remove",
        "-o",
        "Dpkg::Options::=--force-confdef",
        "-o",
        "Dpkg::Options::=--force-confold",
        "install",
    ];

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

    [Tool(Tier.Orange, Outside = true, TimeoutSeconds = 1900, Plan = nameof(PlanInstallPackageAsync))]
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
    public async Task<PackageReport> InstallPackageAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        [Length(1, 20)] PackageName[] packages,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var result = await shellService.RunCheckedAsync(
            shell,
            new([.. InstallCommand, .. packages.Select(p => p.Value)])
            {
                AsRoot = true,
                Timeout = TimeSpan.FromMinutes(30),
            },
            cancellationToken
        );
        await run.VerifyAsync(async token =>
        {
            var dryRun = await shellService.RunCheckedAsync(
                shell,
                new([.. InstallCommand, "--simulate", .. packages.Select(p => p.Value)]),
                token
            );
            return PackageReadBacks.CheckInstalled(shell.Node, PackageUpgrader.ParseSimulation(dryRun.Output));
        });
        return new(
            shell.Cluster.Key,
            shell.Node,
            [.. packages.Select(p => p.Value)],
            NodeShellService.Tail(result.Output)
        );
    }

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
        var dryRun = await shellService.RunAsync(
            shell,
            new([.. InstallCommand, "--simulate", .. packages.Select(p => p.Value)]),
            cancellationToken
        );
        if (dryRun.ExitCode != 0)
        {
            throw new WrongStateException(
                $"apt cannot install {names} on {shell.Node}: {NodeShellService.Tail(dryRun.Errors.Trim())}"
            );
        }

        // Inst NAME [OLD] (NEW SOURCE …)
        var steps = dryRun
            .Output.Split('\n')
            .Where(line => line.StartsWith("Inst ", StringComparison.Ordinal))
            .Select(line => line.Split(' '))
            .Where(parts => parts.Length > 2)
            .ToList();
        return new()
        {
            Summary =
                steps.Count == 0
                    ? $"Install {names} on {shell.Node} (no change: the newest versions are already installed)."
                    : $"Install {names} and any dependencies on {shell.Node}.",
            Changes =
            [
                .. steps.Select(s => new Change(
                    s[1],
                    s[2][0] == '[' ? s[2].Trim('[', ']') : null,
                    s.FirstOrDefault(part => part.StartsWith('('))?.Trim('(', ')')
                )),
            ],
            Warnings = ["Services that use these packages may restart."],
        };
    }
}
