using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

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

    public override async Task<CommandResult> RunAsync(
        IReadOnlyList<string> command,
        TimeSpan timeout,
        CancellationToken cancellationToken
    ) =>
        await shellService.RunAsync(
            shell,
            await CreateCommandAsync(command, timeout, cancellationToken),
            cancellationToken
        );

    public override async Task<CommandResult> RunDetachedAsync(
        IReadOnlyList<string> command,
        TimeSpan timeout,
        ToolRun run,
        CancellationToken cancellationToken
    ) =>
        await shellService.RunDetachedAsync(
            shell,
            run,
            await CreateCommandAsync(command, timeout, cancellationToken),
            cancellationToken
        );

    /// <summary>A plan has only a few seconds, so the queries run at the same time.</summary>
    public override Task<CommandResult[]> QueryAllAsync(
        IReadOnlyList<IReadOnlyList<string>> commands,
        CancellationToken cancellationToken
    ) => Task.WhenAll(commands.Select(command => QueryAsync(command, cancellationToken)));

    private async Task<RemoteCommand> CreateCommandAsync(
        IReadOnlyList<string> command,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        if (container is not null)
        {
            await container.RequireNotReplacedAsync(cancellationToken);
        }

        string[] prefix = container is null
            ? []
            : ["pct", "exec", container.Vmid.ToString(CultureInfo.InvariantCulture), "--"];
        return new([.. prefix, .. command]) { AsRoot = IsContainer, Timeout = timeout };
    }
}
