using System.Globalization;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Operations;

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
            var execution = await handle.Client.GetExecutionAsync(
                handle.Guest.Node,
                handle.Vmid,
                process,
                cancellationToken
            );
            if (execution.Exited)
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
                throw new OutcomeUnknownException(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"The command is still running in {handle.DisplayName} after {timeout.TotalSeconds:0} s, as process "
                            + $"{process}. Jarvis cannot terminate it."
                    )
                );
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }
}
