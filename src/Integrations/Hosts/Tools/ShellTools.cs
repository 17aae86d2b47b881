using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>Tools that run commands on nodes.</summary>
[RequiresIntegration(Integration.Ssh)]
internal sealed class ShellTools(NodeShellService shellService, PathPolicy pathPolicy)
{
    [Tool(Tier.Yellow, TimeoutSeconds = 180)]
    [Description(
        "Runs one read-only command on a node and returns its output: "
            + "disk space, memory, processes, logs, services, network, ZFS, SMART, guest configuration."
    )]
    [Examples(
        "run df -h on {node}",
        "which processes use the most CPU on {node}",
        "show dmesg on {node}",
        "what does lsblk say on {node}",
        "which ports are listening on {node}",
        "show the output of top on {node}",
        "list the PCI devices of {node}"
    )]
    [ChangesNothing]
    [Title("Run SSH command")]
    [Phrase("run a read-only command on {node}")]
    [Traits(ToolTraits.Foreground)]
    [Headline(
        "{?exitCode=0}The command succeeded on {where}.",
        "The command ended on {where} with [exit code {exitCode}][{?!exitCode}signal {signal??unknown}]."
    )]
    [ShowLog("output")]
    [ShowLog("errors", Title = "Error output")]
    [ShowText("{?bytesLeftOut}{bytesLeftOut} of the output are not shown.")]
    public async Task<Planned<CommandOutput>> ExecuteSshAsync(
        [Target(Kind.Node, Effect = Effect.Reads)] NodeName node,
        ReadCommand command,
        [Description("seconds"), Range(1, 120)] int timeoutS = 15,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shellService.GetShell(node, cluster);
        await CheckPathsAsync(shell, command, cancellationToken);
        var plan = new Plan
        {
            Summary =
                $"Run the read-only command {command} on {shell.Node} as {(command.AsRoot ? "root" : shell.Host.User)}.",
        };
        return new(plan, async (run, cancellationToken) =>
        {
            // A path may have been replaced by a symlink while the gate checked the plan.
            await CheckPathsAsync(shell, command, cancellationToken);
            var result = await shellService.RunAsync(
                shell,
                new(FileCommandOutput.GetArguments(command))
                {
                    AsRoot = command.AsRoot,
                    Timeout = TimeSpan.FromSeconds(timeoutS),
                },
                cancellationToken
            );
            var output = NodeShellService.ToOutput(shell, shell.Node, result);
            return output with { Output = FileCommandOutput.Redact(command, output.Output, run.RedactFile) };
        });
    }

    [Tool(Tier.Orange, TimeoutSeconds = 660, Raise = nameof(RaiseExecuteCommand))]
    [Description("Runs any shell command on a node after a user approves it. Prefer a dedicated tool if there is one.")]
    [Examples(
        "run this command on {node}",
        "execute a shell script on {node} as root",
        "run apt autoremove on {node}",
        "start a zpool scrub on {node}",
        "run a bash one-liner on the host"
    )]
    [NoReadBack("Jarvis does not know what the command is meant to change")]
    [Title("Run shell command on node")]
    [Phrase("run a shell command on {node}")]
    [ReturnsFileContent]
    public Planned<CommandOutput> ExecuteCommand(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        [Length(1, 10_000)] string command,
        [Description("seconds"), Range(1, 600)] int timeoutS = 60,
        ClusterKey? cluster = null
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var analysis = CommandPolicy.Read(command, shell.Cluster.Key, shell.Node);
        var headline = $"Run in a shell on {shell.Node}, as {shell.Host.User}";
        var plan = new Plan
        {
            Summary = $"{headline}: {command}",
            Headline = headline,
            Touches = analysis.Touches,
            WarningDetails =
            [
                "Jarvis cannot verify what this command does. Review it yourself.",
                .. GetWarnings(analysis),
            ],
        };
        return new(plan, async (run, cancellationToken) =>
        {
            var result = await shellService.RunAsync(
                shell,
                new("bash", "-c", command) { Timeout = TimeSpan.FromSeconds(timeoutS) },
                cancellationToken
            );
            await shellService.RefreshAsync(shell);
            var output = NodeShellService.ToOutput(shell, shell.Node, result);
            return output with { Output = FileCommandOutput.RedactShell(command, output.Output, run.RedactFile) };
        });
    }

    internal static Raised? RaiseExecuteCommand(string command) =>
        CommandPolicy.Read(command, null, null).Never is { } reason ? new(Tier.Black, reason) : null;

    /// <summary>Returns the plan warnings for an arbitrary shell command.</summary>
    internal static IReadOnlyList<string> GetWarnings(CommandReading analysis) =>
        [.. analysis.Secrets.Select(path => $"The command refers to {path}, which contains secrets.")];

    private Task<IReadOnlyList<RemoteFileInfo>> CheckPathsAsync(
        NodeShell shell,
        ReadCommand command,
        CancellationToken cancellationToken
    ) =>
        RemotePathResolver.ResolveAsync(pathPolicy, command.Paths, arguments =>
            shellService.RunAsync(shell, new(arguments), cancellationToken)
        );
}
