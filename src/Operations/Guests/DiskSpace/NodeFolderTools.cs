using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The tool that shows what fills a node's root file system.</summary>
[RequiresIntegration(Integration.Ssh)]
internal sealed class NodeFolderTools(TargetResolver resolver, SshHostResolver hosts, NodeShellService shells)
{
    [Limit("Time to measure the folders of a node")]
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    [Tool(Tier.Green, MinRole = Role.Operator, TimeoutSeconds = 150)]
    [Description("The largest folders of a node's root file system: what fills its root disk.")]
    [Examples(
        "which folders are the largest on {node}",
        "what is filling the root disk of {node}",
        "what takes up the space on the root file system of {node}",
        "show the biggest directories of the host {node}",
        "du on the root partition of {node}",
        "where did the space on the boot disk of {node} go",
        "what is eating the system disk of {node}",
        "disk usage by folder on {node}",
        "are logs filling up {node}"
    )]
    [Title("Largest folders of a node")]
    [Headline(
        "The largest folder[ on {@node}] is {items(first).path}, with {items(first).sizeBytes}.",
        "No folders found."
    )]
    [ShowWarning("warning")]
    [ShowTable("items", "Folder: path | sizeBytes")]
    public async Task<LargestFolders> GetNodeFoldersAsync(
        [Target(Kind.Node)] NodeName node,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        // The shell of a demo node is the machine that runs Jarvis.
        if (hosts.IsSimulated(resolver.GetNode(node, cluster).Cluster.Key))
        {
            throw new ReadFailedException($"Cannot measure the folders of {node}: the node is simulated.");
        }

        var shell = shells.GetShell(node, cluster);
        var command = new RemoteCommand(NodeSetupCommand.MeasureFolders) { AsRoot = true, Timeout = Timeout };
        var result = await shells.RunAsync(shell, command, cancellationToken);
        var advice = NodeSetupCommand.GetAdvice(shell.Node, result);
        if (advice.Length > 0)
        {
            result = await shells.RunAsync(shell, command with { AsRoot = false }, cancellationToken);
        }

        return Parse(shell.Node, result, advice);
    }

    /// <summary>du also exits with an error if a file vanishes, so only a missing total counts as a failure.</summary>
    internal static LargestFolders Parse(string node, CommandResult result, string sudoAdvice)
    {
        var output = result.Output.Replace("\t/.", "\t.", StringComparison.Ordinal);
        var (folders, hasTotal) = GuestSpaceReader.ParseFolders(output, "/");
        if (!hasTotal)
        {
            throw new ReadFailedException(
                $"Cannot measure the folders of {node}. {NodeShellService.Tail(result.Errors.Trim())}".TrimEnd()
            );
        }

        if (sudoAdvice.Length > 0)
        {
            return new(folders, $"Folders that only root can read are missing.{sudoAdvice}");
        }

        return new(
            folders,
            result.BytesLeftOut > 0 ? "The list was too long, so larger folders may be missing." : null
        );
    }
}
