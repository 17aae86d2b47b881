using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// The output and exit code of a command on a node or in a guest. A nonzero exit code is a result, not a tool failure.
/// </summary>
public sealed record CommandOutput(
    string Cluster,
    string Where,
    [Unit(UnitKind.Identifier)] int? ExitCode,
    string Output,
    string Errors,
    [Unit(UnitKind.Bytes)] long BytesLeftOut
)
{
    /// <summary>Part of the output is missing. The guest agent does not report how much.</summary>
    public bool Truncated
    {
        get => field || BytesLeftOut > 0;
        init;
    }

    /// <summary>The signal or exception code that terminated the command, if the guest agent reports one.</summary>
    [Unit(UnitKind.Identifier)]
    public int? Signal { get; init; }
}

/// <summary>A node on which commands can be run.</summary>
internal sealed record NodeShell(LiveCluster Cluster, string Node, SshHost Host);

/// <summary>Runs commands on nodes for the tools, and translates SSH failures into tool errors.</summary>
internal sealed class NodeShellService(
    TargetResolver resolver,
    SshHostResolver hosts,
    SshCommandRunner commands,
    DetachedCommandRunner detachedRunner,
    TargetRefresher refresher
)
{
    private const int MaxOutputLength = 2_000;

    /// <exception cref="WrongStateException">
    /// SSH is not set up for the node, or only for interactive terminals.
    /// </exception>
    public NodeShell GetShell(NodeName node, ClusterKey? cluster)
    {
        var (liveCluster, view) = resolver.GetNode(node, cluster);
        return GetShell(liveCluster, view.Name);
    }

    /// <exception cref="WrongStateException">
    /// SSH is not set up for the node, or only for interactive terminals.
    /// </exception>
    public NodeShell GetShell(LiveCluster cluster, string node)
    {
        try
        {
            var host = hosts.Get(cluster.Key, node);
            return host.Demo?.TerminalOnlyReason is { } reason
                ? throw new WrongStateException(reason)
                : new(cluster, node, host);
        }
        catch (SshFailedException e)
        {
            throw new WrongStateException(e.Message) { Cause = e.Cause };
        }
    }

    /// <summary>
    /// Returns null if Proxmox commands cannot run on the node, because SSH is not set up or the node is simulated.
    /// </summary>
    public NodeShell? FindShell(LiveCluster cluster, string node) =>
        !hosts.IsSimulated(cluster.Key) && hosts.Find(cluster.Key, node) is { } host ? new(cluster, node, host) : null;

    /// <summary>Returns the shell of the container's node.</summary>
    /// <exception cref="WrongStateException">
    /// SSH is not available for the node, or the container is simulated.
    /// </exception>
    public NodeShell GetContainerHostShell(GuestHandle container) =>
        !hosts.IsSimulated(container.Cluster.Key)
            ? GetShell(container.Cluster, container.Guest.Node)
            : throw new WrongStateException(
                $"Cannot run commands in {container.DisplayName}: it is simulated and only has a console."
            );

    /// <summary>
    /// Explains why a node and its containers cannot be upgraded with the current setup. Returns null if they can.
    /// </summary>
    public UpgradeBlocker? GetUpgradeBlocker(LiveCluster cluster, string node)
    {
        if (hosts.IsSimulated(cluster.Key))
        {
            return new("The node is simulated, so apt cannot run on it.", null);
        }

        return hosts.Find(cluster.Key, node) is null
            ? new(SshHostResolver.DescribeNotSetUp(node), CauseCode.SshNotSetUp)
            : null;
    }

    /// <summary>Runs a command to completion, whatever its exit code.</summary>
    /// <exception cref="ShellFailedException">The command did not start, or timed out.</exception>
    /// <exception cref="OutcomeUnknownException">The connection was lost while the command was running.</exception>
    public async Task<CommandResult> RunAsync(
        NodeShell shell,
        RemoteCommand command,
        CancellationToken cancellationToken
    )
    {
        var result = await TranslateErrorsAsync(commands.RunAsync(shell.Host, command, cancellationToken));
        return !result.TimedOut
            ? result
            : throw new ShellFailedException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"The command timed out after {Durations.FormatSeconds(command.Timeout)} on {shell.Node} and was "
                        + $"terminated. {DescribeOutput(result)}"
                )
            );
    }

    /// <summary>Runs a package installation, which must survive a disconnect.</summary>
    /// <exception cref="ShellFailedException">The command did not start.</exception>
    /// <exception cref="OutcomeUnknownException">
    /// The command is still running on the node and is no longer tracked.
    /// </exception>
    public Task<CommandResult> RunDetachedAsync(
        NodeShell shell,
        ToolRun run,
        RemoteCommand command,
        CancellationToken cancellationToken
    ) =>
        TranslateErrorsAsync(
            detachedRunner.RunAsync(
                shell.Host,
                run.AuditId,
                command,
                _ => run.Progress($"Changing packages on {shell.Node}."),
                cancellationToken
            )
        );

    private static async Task<CommandResult> TranslateErrorsAsync(Task<CommandResult> running)
    {
        try
        {
            return await running;
        }
        catch (SshFailedException e) when (e.Kind is SshErrorKind.Lost)
        {
            throw new OutcomeUnknownException(e.Message, e);
        }
        catch (SshFailedException e)
        {
            throw new ShellFailedException(e.Message) { Cause = e.Cause };
        }
    }

    /// <summary>Runs a command that must succeed.</summary>
    /// <exception cref="ShellFailedException">The command failed. The message includes its output.</exception>
    /// <exception cref="OutcomeUnknownException">The connection was lost while the command was running.</exception>
    public async Task<CommandResult> RunCheckedAsync(
        NodeShell shell,
        RemoteCommand command,
        CancellationToken cancellationToken
    )
    {
        var result = await RunAsync(shell, command, cancellationToken);
        if (result.ExitCode == 0)
        {
            return result;
        }

        var program = string.Join(' ', command.Arguments.Take(3));
        var status = result.ExitCode?.ToString(CultureInfo.InvariantCulture) ?? "terminated";
        throw new ShellFailedException($"{program} failed on {shell.Node} ({status}). {DescribeOutput(result)}");
    }

    /// <summary>Shows at once what a change over SSH did to the node and its storages.</summary>
    public async Task RefreshAsync(NodeShell shell)
    {
        try
        {
            await refresher.RefreshAsync(shell.Cluster, resolver.GetClient(shell.Cluster), new(shell.Node));
        }
        catch (InvalidOperationException)
        {
            // The cluster is paused or was removed, so nothing is shown.
        }
    }

    public static CommandOutput ToOutput(NodeShell shell, string location, CommandResult result) =>
        new(shell.Cluster.Key, location, result.ExitCode, result.Output, result.Errors, result.BytesLeftOut);

    /// <summary>Returns the end of a command's output.</summary>
    public static string Tail(string text) => text.Length <= MaxOutputLength ? text : $"…{text[^MaxOutputLength..]}";

    private static string DescribeOutput(CommandResult result) =>
        (result.Errors + result.Output).Trim() is { Length: > 0 }
            ? $"Output: {Tail((result.Output + result.Errors).Trim())}"
            : "There was no output.";
}

/// <summary>A command did not run, or failed.</summary>
internal sealed class ShellFailedException(string message) : Exception(message), IHasCause
{
    public CauseCode? Cause { get; init; }
}
