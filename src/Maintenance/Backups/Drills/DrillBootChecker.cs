using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>How to tell that a guest came up. <c>Command</c> is the optional check command's argument list.</summary>
internal sealed record BootCheck(IReadOnlyList<string>? Command, TimeSpan Timeout);

internal sealed record DrillVerdict(RestoreDrillResult Result, string Message);

/// <summary>Waits for a drill's temporary guest to come up.</summary>
internal sealed class DrillBootChecker(GuestCommandRunner commands, TimeProvider time)
{
    /// <summary>How long a guest that cannot be asked must keep running.</summary>
    [Limit("Time for which a container must keep running to pass a restore test")]
    public const int MinUptimeSeconds = 30;
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan CommandTimeout = TimeSpan.FromSeconds(60);

    public async Task<DrillVerdict> WaitAsync(
        GuestHandle guest,
        DrillSpec spec,
        bool hasAgent,
        BootCheck check,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        while (true)
        {
            var uptime = time.GetElapsedTime(startedAt);
            var (verdict, isFinal) = await ProbeAsync(guest, spec, hasAgent, check, uptime, cancellationToken);
            if (isFinal || uptime >= check.Timeout)
            {
                return verdict;
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    /// <summary>Checks once. A verdict that is not final applies only if the timeout has passed.</summary>
    private async Task<(DrillVerdict Verdict, bool IsFinal)> ProbeAsync(
        GuestHandle guest,
        DrillSpec spec,
        bool hasAgent,
        BootCheck check,
        TimeSpan uptime,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var status = await guest.Client.GetGuestStatusNowAsync(
                guest.Guest.Node,
                guest.Type,
                guest.Vmid,
                cancellationToken
            );
            if (status.Status == "stopped")
            {
                return await WasStoppedByUserAsync(guest, cancellationToken)
                    ? (CannotCheck("the temporary guest was stopped in Proxmox."), true)
                    : (FailUnlessIncomplete(spec, "the guest stopped while it was booting."), true);
            }

            if (status.QmpStatus == "io-error")
            {
                return (CannotCheck("the guest was halted by an I/O error. The storage may be full."), true);
            }

            if (status.QmpStatus is "internal-error" or "paused" or "prelaunch" or "suspended")
            {
                return (CannotCheck("the VM was paused, or halted by its node."), false);
            }

            if (hasAgent && !await PingAsync(guest, cancellationToken))
            {
                var silence = $"the guest agent did not respond within {Durations.FormatSeconds(check.Timeout)}.";
                return uptime < check.Timeout
                    ? (CannotCheck(silence), false)
                    : (await JudgeSilentAgentAsync(spec, silence, cancellationToken), true);
            }

            if (check.Command is { } command)
            {
                var exitCode = (await commands.RunAsync(guest, command, CommandTimeout, cancellationToken)).ExitCode;
                return exitCode switch
                {
                    0 => (Pass("the check command succeeded."), true),
                    // The codes of a shell that cannot find or run the command, and of SSH that cannot reach the node.
                    null or 126 or 127 or 255 => (
                        CannotCheck($"the check command could not be run (exit code {exitCode ?? -1})."),
                        false
                    ),
                    _ => (
                        FailUnlessIncomplete(
                            spec,
                            $"the check command failed with exit code {exitCode}.",
                            ranCommand: true
                        ),
                        false
                    ),
                };
            }

            if (hasAgent)
            {
                return (Pass("the guest agent responded."), true);
            }

            // A container stops when its init process fails. A VM keeps running even if it finds nothing to boot.
            var verdict =
                guest.Type is ApiGuestType.Lxc
                    ? Pass($"the container kept running for {MinUptimeSeconds} s.")
                    : CannotCheck("the VM has no guest agent. Install and enable it to verify future backups.");
            return (verdict, uptime.TotalSeconds >= MinUptimeSeconds);
        }
        catch (ProxmoxException e)
        {
            return (CannotCheck(e.Message), e.Kind is ProxmoxFailure.Forbidden);
        }
        catch (OutcomeUnknownException)
        {
            return (
                CannotCheck($"the check command did not finish within {Durations.FormatSeconds(CommandTimeout)}."),
                true
            );
        }
    }

    /// <summary>The agent option does not prove that an agent is installed. Only the original's agent does.</summary>
    private static async Task<DrillVerdict> JudgeSilentAgentAsync(
        DrillSpec spec,
        string silence,
        CancellationToken cancellationToken
    )
    {
        var source = spec.Source;
        var original = source with { Guest = source.Cluster.Current.Guest(source.Vmid) ?? source.Guest };
        if (await PingAsync(original, cancellationToken))
        {
            return FailUnlessIncomplete(spec, silence);
        }

        var name = original.Guest.DisplayName;
        return CannotCheck(
            original.Guest.Status is GuestStatus.Running
                ? $"{silence} The agent of {name} does not respond either. Install and start it to verify future backups."
                : $"{silence} {name} is not running, so it is unknown whether an agent is installed."
        );
    }

    private static async Task<bool> WasStoppedByUserAsync(GuestHandle guest, CancellationToken cancellationToken)
    {
        var tasks = await guest.Client.GetNodeTasksNowAsync(
            guest.Guest.Node,
            new() { VmId = guest.Vmid },
            cancellationToken
        );
        return tasks
            .TakeWhile(task => task.Type is not ("qmstart" or "vzstart"))
            .Any(task => task.Type is "qmstop" or "qmshutdown" or "vzstop" or "vzshutdown");
    }

    private static DrillVerdict FailUnlessIncomplete(DrillSpec spec, string reason, bool ranCommand = false) =>
        DrillIsolation.FindMissingDependency(spec.Config, spec.Source.Type, ranCommand) is { } dependency
            ? CannotCheck($"{reason} It may need {dependency}, which the temporary guest lacks.")
            : Fail(reason);

    private static async Task<bool> PingAsync(GuestHandle guest, CancellationToken cancellationToken)
    {
        try
        {
            await guest.Client.PingAgentAsync(guest.Guest.Node, guest.Vmid, cancellationToken);
            return true;
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.ServerError)
        {
            return false;
        }
    }

    private static DrillVerdict Pass(string reason) =>
        new(RestoreDrillResult.Passed, $"The backup was restored, and {reason}");

    private static DrillVerdict Fail(string reason) =>
        new(RestoreDrillResult.Failed, $"The backup was restored, but {reason}");

    private static DrillVerdict CannotCheck(string reason) =>
        new(RestoreDrillResult.Inconclusive, $"The backup was restored and started, but not verified: {reason}");
}
