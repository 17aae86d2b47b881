using System.Globalization;
using System.Security.Cryptography;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>A container or VM. A detached command needs systemd.</summary>
internal sealed class GuestAptHost(GuestShellService shell, GuestHandle handle, TimeProvider time) : AptHost
{
    private static readonly TimeSpan MaxUnreachableTime = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);

    public override string DisplayName => handle.Guest.DisplayName;

    public override async Task<CommandResult> RunAsync(
        IReadOnlyList<string> command,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var result = await shell.RunAsync(handle, new GuestCommand(command, timeout), cancellationToken);
        return new(result.ExitCode, TimedOut: false, result.Output, result.Errors, result.BytesLeftOut);
    }

    /// <summary>Uses a transient systemd unit, which also survives an upgrade of the guest agent.</summary>
    public override async Task<CommandResult> RunDetachedAsync(
        IReadOnlyList<string> command,
        TimeSpan timeout,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var unit = $"jarvis-{RandomNumberGenerator.GetHexString(8, lowercase: true)}-update.service";
        string[] start = ["systemd-run", $"--unit={unit}", "--remain-after-exit", "--", .. command];
        // If the response is lost, the unit's state tells whether apt started.
        if (await TryQueryAsync(start, cancellationToken) is { ExitCode: not (0 or null) } refused)
        {
            throw new ShellFailedException($"systemd-run could not start apt: {AptOutput.Tail(refused)}");
        }

        if (await WaitForUnitAsync(unit, timeout, cancellationToken))
        {
            await TryQueryAsync(["systemctl", "stop", unit], cancellationToken);
            return new(0, TimedOut: false, "", "", 0);
        }

        var status = await TryQueryAsync(["systemctl", "show", "--property=ExecMainStatus", unit], cancellationToken);
        var log = await TryQueryAsync(["journalctl", "-u", unit, "-n", "12", "-o", "cat"], cancellationToken);
        await TryQueryAsync(["systemctl", "reset-failed", unit], cancellationToken);
        var isKnown = int.TryParse(status?.Output.Split('=')[^1], CultureInfo.InvariantCulture, out var code);
        var output = $"{log?.Output.Trim().ReplaceLineEndings(" / ")} (see journalctl -u {unit})";
        return new(isKnown && code != 0 ? code : null, TimedOut: false, output, "", 0);
    }

    /// <summary>Runs a command that answers with the exit code 0 or 1. Returns null for any other outcome.</summary>
    public async Task<bool?> TestAsync(IReadOnlyList<string> command, CancellationToken cancellationToken) =>
        (await TryQueryAsync(command, cancellationToken))?.ExitCode switch
        {
            0 => true,
            1 => false,
            _ => null,
        };

    /// <summary>Returns null if the guest does not answer.</summary>
    private async Task<CommandResult?> TryQueryAsync(IReadOnlyList<string> command, CancellationToken cancellationToken)
    {
        try
        {
            return await QueryAsync(command, cancellationToken);
        }
        catch (Exception e) when (GuestAptRunner.IsCommandError(e))
        {
            cancellationToken.ThrowIfCancellationRequested();
            return null;
        }
    }

    private async Task<bool> WaitForUnitAsync(string unit, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var startedAt = time.GetTimestamp();
        var seenAt = startedAt;
        while (true)
        {
            await Task.Delay(PollInterval, time, cancellationToken);
            var result = await TryQueryAsync(["systemctl", "show", "--property=SubState", unit], cancellationToken);
            switch (result?.Output.Trim())
            {
                case "SubState=exited":
                    return true;
                case "SubState=failed":
                    return false;
                case "SubState=running":
                    seenAt = time.GetTimestamp();
                    break;
            }

            if (time.GetElapsedTime(seenAt) > MaxUnreachableTime || time.GetElapsedTime(startedAt) > timeout)
            {
                throw new OutcomeUnknownException(
                    $"The result of apt is unknown, and it may still be running. Run \"journalctl -u {unit}\" in the guest."
                );
            }
        }
    }
}
