using Jarvis.Integrations.Hosts;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Carries commands to a system that uses apt: a node, a container or a VM.</summary>
internal abstract class AptHost
{
    protected static TimeSpan QueryTimeout { get; } = TimeSpan.FromMinutes(1);

    public abstract string DisplayName { get; }

    /// <summary>Whether commands run without root, and need sudo to change anything.</summary>
    public virtual bool UsesSudo => false;

    /// <summary>Runs a command to completion, whatever its exit code.</summary>
    public abstract Task<CommandResult> RunAsync(
        IReadOnlyList<string> command,
        TimeSpan timeout,
        CancellationToken cancellationToken
    );

    /// <summary>Runs a command that must survive a lost connection. The timeout limits only how long it is followed.</summary>
    /// <exception cref="ShellFailedException">The command did not start.</exception>
    /// <exception cref="OutcomeUnknownException">The command may still be running.</exception>
    public abstract Task<CommandResult> RunDetachedAsync(
        IReadOnlyList<string> command,
        TimeSpan timeout,
        ToolRun run,
        CancellationToken cancellationToken
    );

    public Task<CommandResult> QueryAsync(IReadOnlyList<string> command, CancellationToken cancellationToken) =>
        RunAsync(command, QueryTimeout, cancellationToken);

    /// <summary>Runs independent queries, and returns their results in the same order.</summary>
    public virtual async Task<CommandResult[]> QueryAllAsync(
        IReadOnlyList<IReadOnlyList<string>> commands,
        CancellationToken cancellationToken
    )
    {
        List<CommandResult> results = [];
        foreach (var command in commands)
        {
            results.Add(await QueryAsync(command, cancellationToken));
        }

        return [.. results];
    }
}
