using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>A program with its arguments, to run as root inside a guest.</summary>
internal sealed record GuestCommand(IReadOnlyList<string> Arguments, TimeSpan Timeout)
{
    /// <summary>A text for standard input.</summary>
    public string? Input { get; init; }

    /// <summary>How much of a container's output is kept. A guest agent keeps 16 MiB.</summary>
    public int MaxOutputBytes { get; init; } = RemoteCommand.DefaultMaxOutputBytes;

    /// <summary>
    /// Waits before each status request to a guest agent, given the number of earlier requests. By default, they are sent
    /// at once and then every 300 ms.
    /// </summary>
    public Func<int, CancellationToken, Task>? WaitBeforePoll { get; init; }
}

/// <summary>Runs a command in a VM through its guest agent, or in a container through SSH to its node.</summary>
internal sealed class GuestCommandRunner(NodeShellService shellService, TimeProvider time)
{
    /// <summary>How long after the start of a VM its guest agent is still expected.</summary>
    [Limit("Time after a VM's start in which a command waits for its guest agent")]
    public const int MaxBootSeconds = 180;

    public const string NoAgent =
        "The QEMU guest agent is not enabled. Enable it in the VM's options, and install qemu-guest-agent in the VM.";

    private const int MaxPollSteps = 6;
    private static readonly TimeSpan PollStep = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(3);

    // Every Windows OS type starts with a w (wxp, w2k8, win11), and no other type does.
    public static async Task<bool> IsWindowsAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        handle.Type is ApiGuestType.Qemu && (await handle.LocateAsync(cancellationToken)).Config.OsType is ['w', ..];

    /// <summary>Returns why a VM's agent ran no command, with the remedy, or null for another error.</summary>
    public static string? DescribeAgentError(ProxmoxException failure) =>
        failure switch
        {
            _ when Mentions(failure, "guest agent configured") => NoAgent,
            _ when Mentions(failure, "agent is not running") =>
                "The QEMU guest agent is not running. Install and start qemu-guest-agent in the VM.",
            { IsAgentCommandDisabled: true } => ProxmoxException.AgentCommandDisabled,
            { Kind: ProxmoxFailure.ServerError } =>
                "The guest agent could not run the command. Check that the VM has sh, and that its agent allows guest-exec.",
            _ => null,
        };

    /// <summary>Waits for the guest agent of a VM that has just started. The next command reports one that stays silent.</summary>
    public async Task WaitForAgentAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        if (handle.Type is not ApiGuestType.Qemu || !await IsAgentSilentAsync(handle, cancellationToken))
        {
            return;
        }

        var status = await handle.Client.GetGuestStatusNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        var remaining = TimeSpan.FromSeconds(MaxBootSeconds - (status.Uptime ?? 0));
        var startedAt = time.GetTimestamp();
        while (time.GetElapsedTime(startedAt) < remaining && await IsAgentSilentAsync(handle, cancellationToken))
        {
            await Task.Delay(PingInterval, time, cancellationToken);
        }
    }

    public Task<CommandOutput> RunAsync(
        GuestHandle handle,
        IReadOnlyList<string> command,
        TimeSpan timeout,
        CancellationToken cancellationToken
    ) => RunAsync(handle, new GuestCommand(command, timeout), cancellationToken);

    /// <exception cref="GuestGoneException">The handle's guest was deleted or replaced. Nothing was sent.</exception>
    public async Task<CommandOutput> RunAsync(
        GuestHandle handle,
        GuestCommand command,
        CancellationToken cancellationToken
    )
    {
        handle = await handle.LocateForCommandAsync(cancellationToken);
        if (handle.Type is ApiGuestType.Qemu)
        {
            return await RunViaAgentAsync(handle, command, cancellationToken);
        }

        var shell = shellService.GetContainerHostShell(handle);
        string[] pctCommand =
        [
            "pct",
            "exec",
            handle.Vmid.ToString(CultureInfo.InvariantCulture),
            "--",
            .. command.Arguments,
        ];
        return NodeShellService.ToOutput(
            shell,
            handle.DisplayName,
            await shellService.RunAsync(
                shell,
                new(pctCommand)
                {
                    AsRoot = true,
                    Timeout = command.Timeout,
                    Input = command.Input,
                    MaxOutputBytes = command.MaxOutputBytes,
                },
                cancellationToken
            )
        );
    }

    private async Task<CommandOutput> RunViaAgentAsync(
        GuestHandle handle,
        GuestCommand command,
        CancellationToken cancellationToken
    )
    {
        var timeout = command.Timeout;
        var waitBeforePoll = command.WaitBeforePoll ?? WaitBrieflyAsync;
        var startedAt = time.GetTimestamp();
        var process = await handle.Client.ExecuteInGuestAsync(
            handle.Guest.Node,
            handle.Vmid,
            command.Arguments,
            command.Input,
            cancellationToken
        );
        for (var polls = 0; ; polls++)
        {
            await waitBeforePoll(polls, cancellationToken);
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
                        $"The command {state} running in {handle.DisplayName} after {Durations.FormatSeconds(timeout)}, as process "
                            + $"{process}. Jarvis cannot terminate it."
                    )
                );
            }
        }
    }

    private static async Task<bool> IsAgentSilentAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        try
        {
            await handle.Client.PingAgentAsync(handle.Guest.Node, handle.Vmid, cancellationToken);
            return false;
        }
        catch (ProxmoxException e)
        {
            // Waiting does not help with any other error. The command reports it.
            return Mentions(e, "agent is not running");
        }
    }

    private static bool Mentions(ProxmoxException failure, string text) =>
        failure.Reason?.Contains(text, StringComparison.OrdinalIgnoreCase) is true;

    /// <summary>Most commands end at once, so the first waits are shorter.</summary>
    private Task WaitBrieflyAsync(int polls, CancellationToken cancellationToken) =>
        Task.Delay(PollStep * Math.Min(polls, MaxPollSteps), time, cancellationToken);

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
