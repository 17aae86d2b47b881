using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Hosts.Tools;

namespace Jarvis.Server.Backups.Drills;

/// <summary>How to tell that a guest came up. <c>Command</c> is the optional check command's argument list.</summary>
internal sealed record BootCheck(IReadOnlyList<string>? Command, TimeSpan Timeout);

internal sealed record DrillVerdict(RestoreDrillResult Result, string Message);

/// <summary>Waits for a drill's temporary guest to come up.</summary>
internal sealed class DrillBootChecker(GuestCommandRunner commands, TimeProvider time)
{
    /// <summary>How long a guest that cannot be asked must keep running.</summary>
    public const int MinUptimeSeconds = 30;
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan CommandTimeout = TimeSpan.FromSeconds(60);

    public async Task<DrillVerdict> WaitAsync(
        GuestHandle guest,
        bool hasAgent,
        BootCheck check,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        while (true)
        {
            var uptime = time.GetElapsedTime(startedAt);
            var (verdict, isFinal) = await ProbeAsync(guest, hasAgent, check, uptime, cancellationToken);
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
                return (Fail("the guest stopped while it was booting."), true);
            }

            if (status.QmpStatus == "io-error")
            {
                return (CannotCheck("the guest was halted by an I/O error. The storage may be full."), true);
            }

            if (hasAgent && !await PingAsync(guest, cancellationToken))
            {
                return (Fail($"the guest agent did not respond within {check.Timeout.TotalSeconds:0} s."), false);
            }

            if (check.Command is { } command)
            {
                var exitCode = (await commands.RunAsync(guest, command, CommandTimeout, cancellationToken)).ExitCode;
                return exitCode == 0
                    ? (Pass("the check command succeeded."), true)
                    : (Fail($"the check command failed with exit code {exitCode ?? -1}."), false);
            }

            if (hasAgent)
            {
                return (Pass("the guest agent responded."), true);
            }

            // A container stops when its init process fails. A VM keeps running even if it finds nothing to boot.
            var verdict =
                guest.Type is GuestType.Lxc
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
            return (CannotCheck($"the check command did not finish within {CommandTimeout.TotalSeconds:0} s."), true);
        }
    }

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
