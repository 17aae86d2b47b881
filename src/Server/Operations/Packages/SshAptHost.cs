using System.Globalization;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Hosts.Commands;
using Jarvis.Server.Hosts.Tools;

namespace Jarvis.Server.Operations.Packages;

/// <summary>A node, or a container that is reached through its node.</summary>
internal sealed class SshAptHost(NodeShellService shellService, NodeShell shell, GuestHandle? container = null)
    : AptHost
{
    public NodeShell Shell => shell;

    public bool IsContainer => container is not null;

    public ResourceRef Target => container?.Guest.Ref ?? ResourceRef.Node(shell.Node);

    public string TargetName => container?.Guest.DisplayName ?? shell.Node;

    public override string DisplayName => container?.DisplayName ?? shell.Node;

    public override bool UsesSudo => !IsContainer && !shell.Host.IsRoot;

    public override Task<CommandResult> RunAsync(
        IReadOnlyList<string> command,
        TimeSpan timeout,
        CancellationToken cancellationToken
    ) => shellService.RunAsync(shell, CreateCommand(command, timeout), cancellationToken);

    public override Task<CommandResult> RunDetachedAsync(
        IReadOnlyList<string> command,
        TimeSpan timeout,
        ToolRun run,
        CancellationToken cancellationToken
    ) => shellService.RunDetachedAsync(shell, run, CreateCommand(command, timeout), cancellationToken);

    /// <summary>A plan has only a few seconds, so the queries run at the same time.</summary>
    public override Task<CommandResult[]> QueryAllAsync(
        IReadOnlyList<IReadOnlyList<string>> commands,
        CancellationToken cancellationToken
    ) => Task.WhenAll(commands.Select(command => QueryAsync(command, cancellationToken)));

    private RemoteCommand CreateCommand(IReadOnlyList<string> command, TimeSpan timeout)
    {
        string[] prefix = container is null
            ? []
            : ["pct", "exec", container.Vmid.ToString(CultureInfo.InvariantCulture), "--"];
        return new([.. prefix, .. command]) { AsRoot = IsContainer, Timeout = timeout };
    }
}
