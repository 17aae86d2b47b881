using System.Globalization;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;

namespace Jarvis.Server.Hosts.Tools;

/// <summary>Runs a command in a VM through its guest agent, or in a container through SSH to its node.</summary>
internal sealed class GuestCommandRunner(NodeShellService shellService, TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(300);

    public async Task<CommandOutput> RunAsync(
        GuestHandle handle,
        IReadOnlyList<string> command,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        if (handle.Type is GuestType.Qemu)
        {
            return await RunViaAgentAsync(handle, command, timeout, cancellationToken);
        }

        var shell = shellService.GetContainerHostShell(handle);
        string[] pctCommand = ["pct", "exec", handle.Vmid.ToString(CultureInfo.InvariantCulture), "--", .. command];
        return NodeShellService.ToOutput(
            shell,
            handle.DisplayName,
            await shellService.RunAsync(shell, new(pctCommand) { AsRoot = true, Timeout = timeout }, cancellationToken)
        );
    }

    private async Task<CommandOutput> RunViaAgentAsync(
        GuestHandle handle,
        IReadOnlyList<string> command,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        var process = await handle.Client.ExecuteInGuestAsync(
            handle.Guest.Node,
            handle.Vmid,
            command,
            null,
            cancellationToken
        );
        while (true)
        {
            var execution = await TryGetExecutionAsync(handle, process, cancellationToken);
            if (execution is { Exited: true })
            {
                return new(
                    handle.Cluster.Key,
                    handle.DisplayName,
                    execution.ExitCode,
                    execution.OutData ?? "",
                    execution.ErrData ?? "",
                    0
                )
                {
                    Truncated = execution.OutTruncated is true || execution.ErrTruncated is true,
                    Signal = execution.Signal,
                };
            }

            // The guest agent cannot terminate a process that it started.
            if (time.GetElapsedTime(startedAt) > timeout)
            {
                var state = execution is null ? "may still be" : "is still";
                throw new OutcomeUnknownException(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"The command {state} running in {handle.DisplayName} after {timeout.TotalSeconds:0} s, as process "
                            + $"{process}. Jarvis cannot terminate it."
                    )
                );
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    /// <summary>Returns null if the node or a busy guest agent did not respond in time. The command keeps running.</summary>
    private static async Task<AgentExecution?> TryGetExecutionAsync(
        GuestHandle handle,
        int process,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await handle.Client.GetExecutionAsync(handle.Guest.Node, handle.Vmid, process, cancellationToken);
        }
        catch (ProxmoxException e)
            when (e.Kind is ProxmoxFailure.Timeout or ProxmoxFailure.Unreachable
                || e.Reason?.Contains("got timeout", StringComparison.Ordinal) is true
            )
        {
            return null;
        }
    }
}
