using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Hosts.Tools;
using Jarvis.Server.Operations.Packages;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>Runs apt inside a container or VM.</summary>
internal sealed class GuestAptRunner(GuestCommandRunner commands, TimeProvider time)
{
    private const int MaxErrorLength = 600;
    private static readonly TimeSpan QueryTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan RefreshTimeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan UpgradeTimeout = TimeSpan.FromHours(2);
    private static readonly TimeSpan MaxUnreachableTime = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);

    /// <summary>needrestart is suspended, because it would restart the unit in which apt itself runs.</summary>
    private static readonly string[] Apt =
    [
        "env",
        "LC_ALL=C",
        "DEBIAN_FRONTEND=noninteractive",
        "NEEDRESTART_SUSPEND=1",
        "apt-get",
    ];

    /// <summary>Unlike dist-upgrade, this never removes a package. The approval is given before the list is known.</summary>
    private static readonly string[] UpgradeArguments =
    [
        "-y",
        "--with-new-pkgs",
        "-o",
        "DPkg::Lock::Timeout=300",
        "-o",
        "Dpkg::Options::=--force-confdef",
        "-o",
        "Dpkg::Options::=--force-confold",
        "upgrade",
    ];

    public static bool IsCommandError(Exception error) =>
        error is ProxmoxException or ShellFailedException or OutcomeUnknownException or WrongStateException;

    public async Task<GuestSystem> InspectAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        GuestSystem.Parse(
            await RunCheckedAsync(
                handle,
                "Reading the operating system",
                ["cat", "/etc/os-release", "/proc/mounts"],
                QueryTimeout,
                cancellationToken
            )
        );

    /// <summary>Refreshes the package lists and returns the available upgrades.</summary>
    public async Task<PendingUpgrade> RefreshAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        // By default apt only warns about an unreachable repository, and the guest would look up to date.
        string[] refresh = [.. Apt, "-o", "APT::Update::Error-Mode=any", "update"];
        await RunCheckedAsync(handle, "apt-get update", refresh, RefreshTimeout, cancellationToken);
        string[] simulate = [.. Apt, "--simulate", .. UpgradeArguments];
        return PackageUpgrader.ParseSimulation(
            await RunCheckedAsync(handle, "Listing the upgrades", simulate, QueryTimeout, cancellationToken)
        );
    }

    /// <summary>
    /// Upgrades in a transient systemd unit, which survives a lost connection and an upgrade of the guest agent.
    /// Returns null on success, or the error if apt ended with one.
    /// </summary>
    /// <exception cref="ShellFailedException">apt did not start.</exception>
    /// <exception cref="OutcomeUnknownException">apt may still be running.</exception>
    public async Task<string?> UpgradeAsync(GuestHandle handle, string unit, CancellationToken cancellationToken)
    {
        string[] start = ["systemd-run", $"--unit={unit}", "--remain-after-exit", "--", .. Apt, .. UpgradeArguments];
        // If the response is lost, the unit's state tells whether apt started.
        if (await TryRunAsync(handle, start, cancellationToken) is { ExitCode: not (0 or null) } refused)
        {
            throw new ShellFailedException($"systemd-run could not start apt: {Tail(refused)}");
        }

        if (await WaitForUnitAsync(handle, unit, cancellationToken))
        {
            await TryRunAsync(handle, ["systemctl", "stop", unit], cancellationToken);
            return null;
        }

        var log = await TryRunAsync(handle, ["journalctl", "-u", unit, "-n", "6", "-o", "cat"], cancellationToken);
        await TryRunAsync(handle, ["systemctl", "reset-failed", unit], cancellationToken);
        return $"apt failed (journalctl -u {unit}): {(log is null ? "its output is unavailable" : Tail(log))}";
    }

    /// <summary>Returns null if the guest does not answer.</summary>
    public async Task<bool?> IsRebootRequiredAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        (await TryRunAsync(handle, ["test", "-e", "/run/reboot-required"], cancellationToken))?.ExitCode switch
        {
            0 => true,
            1 => false,
            _ => null,
        };

    private async Task<bool> WaitForUnitAsync(GuestHandle handle, string unit, CancellationToken cancellationToken)
    {
        var startedAt = time.GetTimestamp();
        var seenAt = startedAt;
        while (true)
        {
            await Task.Delay(PollInterval, time, cancellationToken);
            var result = await TryRunAsync(
                handle,
                ["systemctl", "show", "--property=SubState", unit],
                cancellationToken
            );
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

            if (time.GetElapsedTime(seenAt) > MaxUnreachableTime || time.GetElapsedTime(startedAt) > UpgradeTimeout)
            {
                throw new OutcomeUnknownException(
                    $"The result of apt is unknown, and it may still be running. Run \"journalctl -u {unit}\" in the guest."
                );
            }
        }
    }

    private async Task<CommandOutput?> TryRunAsync(
        GuestHandle handle,
        string[] command,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await commands.RunAsync(handle, command, QueryTimeout, cancellationToken);
        }
        catch (Exception e) when (IsCommandError(e))
        {
            cancellationToken.ThrowIfCancellationRequested();
            return null;
        }
    }

    private async Task<string> RunCheckedAsync(
        GuestHandle handle,
        string operation,
        string[] command,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var result = await commands.RunAsync(handle, command, timeout, cancellationToken);
        return result.ExitCode == 0
            ? result.Output
            : throw new ShellFailedException($"{operation} failed: {Tail(result)}");
    }

    private static string Tail(CommandOutput result)
    {
        var text = (result.Output + result.Errors).Trim().ReplaceLineEndings(" / ");
        return text.Length <= MaxErrorLength ? text : $"…{text[^MaxErrorLength..]}";
    }
}
