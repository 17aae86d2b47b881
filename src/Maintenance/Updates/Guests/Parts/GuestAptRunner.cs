using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Reads a guest's operating system and pending updates, and restarts its outdated services.</summary>
internal sealed class GuestAptRunner(GuestShellService shell, AptRunner apt, TimeProvider time)
{
    public static bool IsCommandError(Exception error) =>
        error is ProxmoxException or ShellFailedException or OutcomeUnknownException or WrongStateException;

    public async Task<GuestSystem> InspectAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var host = GetHost(handle);
        var result = await host.QueryAsync([.. AptCommands.ReadOsRelease, "/proc/mounts"], cancellationToken);
        // A container sees the disks of its node.
        var disks =
            handle.Type is ApiGuestType.Qemu && result.ExitCode == 0
                ? await host.QueryAsync(["sh", "-c", "grep -sH ^ /sys/block/*/device/model"], cancellationToken)
                : null;
        return result.ExitCode == 0
            ? GuestSystem.Parse(result.Output, disks?.Output ?? "")
            : throw new ShellFailedException($"Reading the operating system failed: {AptOutput.Tail(result)}");
    }

    /// <summary>Returns null unless the guest's package lists include another major release.</summary>
    public async Task<string?> FindReleaseWarningAsync(
        GuestHandle handle,
        GuestSystem system,
        CancellationToken cancellationToken
    )
    {
        var host = GetHost(handle);
        var policy = await host.QueryAsync(AptCommands.ReadPolicy(), cancellationToken);
        var others = AptPolicy.FindOtherReleases(system.OsRelease, AptPolicy.ParseRepositories(policy.Output));
        return AptPolicy.DescribeOtherReleases(host.DisplayName, system.OsRelease, others);
    }

    /// <summary>Refreshes the package lists and returns all pending updates, for display.</summary>
    public async Task<PendingUpgrade> CheckAsync(
        GuestHandle handle,
        GuestSystem system,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var host = GetHost(handle);
        await (
            system.OtherManager is { } manager
                ? manager.RefreshAsync(host, run, cancellationToken)
                : apt.RefreshAsync(host, skipThirdParty: false, run, cancellationToken)
        );
        return await ListAsync(handle, system, cancellationToken);
    }

    /// <summary>Returns all pending updates from the current package lists. Changes nothing.</summary>
    public Task<PendingUpgrade> ListAsync(
        GuestHandle handle,
        GuestSystem system,
        CancellationToken cancellationToken
    ) =>
        system.OtherManager is { } manager
            ? manager.ListAsync(GetHost(handle), cancellationToken)
            : UpgradeSelector.ListAvailableAsync(GetHost(handle), cancellationToken);

    /// <summary>
    /// Restarts the services that use replaced libraries, so that the checks test the new code, and records what still
    /// needs a restart. Returns the error, or null on success.
    /// </summary>
    public async Task<string?> RestartServicesAsync(
        GuestUpdateJob job,
        GuestHandle handle,
        bool needsReboot,
        CancellationToken cancellationToken
    )
    {
        job.Run.Progress("Restarting the services that use updated libraries.");
        ServiceRestarts restarts;
        try
        {
            restarts = await OutdatedServices.RestartAsync(GetHost(handle), cancellationToken);
        }
        catch (Exception e) when (IsCommandError(e))
        {
            // The checks can still decide whether the upgrade broke the guest.
            restarts = new([], null, $"Could not restart the services that use updated libraries: {e.Message}");
        }

        job.Notes.AddRange(restarts.Describe());
        job.RebootPending = needsReboot;
        if (needsReboot)
        {
            job.Notes.Add("A reboot is pending, so parts of the update are not in effect and were not checked.");
        }

        job.Update = job.Update with { RestartPending = needsReboot || restarts.Pending?.Count is not 0 };
        return restarts.Error;
    }

    public GuestAptHost GetHost(GuestHandle handle) => new(shell, handle, time);
}
