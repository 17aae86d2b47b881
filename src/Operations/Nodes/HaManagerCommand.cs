using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Demo;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>Turns a node's HA maintenance mode on and off, for which Proxmox has a command but no API.</summary>
internal interface IHaManagerCommand
{
    /// <summary>Returns the reason why the command cannot be used, or null.</summary>
    Task<PlanWarning?> FindObstacleAsync(LiveCluster cluster, string node, CancellationToken cancellationToken);

    /// <summary>Queues the request, which the HA manager carries out in its next rounds.</summary>
    /// <exception cref="ShellFailedException">No node has accepted the command.</exception>
    /// <exception cref="OutcomeUnknownException">The connection was lost.</exception>
    Task SetMaintenanceAsync(LiveCluster cluster, string node, bool isOn, CancellationToken cancellationToken);
}

/// <summary>Runs <c>ha-manager</c> over SSH. Any node can queue the request for another.</summary>
internal sealed class HaManagerCommand(NodeShellService shells, DemoSimulator demo, TimeProvider time)
    : IHaManagerCommand
{
    private const int MaxTriedNodes = 3;
    private static readonly Version FirstVersion = new(7, 4);

    public async Task<PlanWarning?> FindObstacleAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        if (demo.Simulates(cluster.Key))
        {
            return null;
        }

        if (VersionText.Parse(cluster.Current.Node(node)?.Version) is { } version && version < FirstVersion)
        {
            return new($"It needs Proxmox VE {FirstVersion}.");
        }

        if (ListShells(cluster, node) is not [var shell, ..])
        {
            return new(SshHostResolver.DescribeNotSetUp(node)) { Cause = CauseCode.SshNotSetUp };
        }

        RemoteCommand probe = shell.Host.IsRoot
            ? new("sh", "-c", "command -v ha-manager")
            : new([.. NodeSetupCommand.ListRules, .. GetArguments(node, isOn: true)]);
        try
        {
            var (result, error) = await OptionalPlanRead.TryAsync(
                token => shells.RunAsync(shell, probe, token),
                OptionalPlanRead.Timeout,
                time,
                cancellationToken
            );
            return result switch
            {
                null => new($"SSH to {shell.Node} failed: {error}.") { Cause = CauseCode.SshUnreachable },
                { ExitCode: 0 } => null,
                _ when shell.Host.IsRoot => new($"{shell.Node} does not have the command ha-manager."),
                _ => new PlanWarning(NodeSetupCommand.DescribeOutdated(shell.Node)),
            };
        }
        catch (Exception e) when (e is ShellFailedException or OutcomeUnknownException)
        {
            return new(e.Message) { Cause = (e as ShellFailedException)?.Cause };
        }
    }

    public async Task SetMaintenanceAsync(
        LiveCluster cluster,
        string node,
        bool isOn,
        CancellationToken cancellationToken
    )
    {
        if (demo.Simulates(cluster.Key))
        {
            demo.SetHaMaintenance(node, isOn);
            return;
        }

        ShellFailedException? firstError = null;
        foreach (var shell in ListShells(cluster, node))
        {
            try
            {
                await shells.RunCheckedAsync(shell, new(GetArguments(node, isOn)) { AsRoot = true }, cancellationToken);
                return;
            }
            catch (ShellFailedException e)
            {
                firstError ??= e;
            }
        }

        throw firstError ?? new("No online node can be reached over SSH.");
    }

    private static string[] GetArguments(string node, bool isOn) =>
        ["ha-manager", "crm-command", "node-maintenance", isOn ? "enable" : "disable", node];

    /// <summary>The node itself comes first. The others can end the mode while it is down.</summary>
    private List<NodeShell> ListShells(LiveCluster cluster, string node) =>
        [
            .. cluster
                .Current.View.Nodes.Where(n => n is { Missing: false, Status: NodeStatus.Online })
                .OrderBy(n => n.Name != node)
                .Select(n => shells.FindShell(cluster, n.Name))
                .OfType<NodeShell>()
                .Take(MaxTriedNodes),
        ];
}
