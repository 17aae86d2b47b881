using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Networks;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Changes the power state of one VM or container, waits for the task and reads the state back.</summary>
internal sealed class GuestPowerService(ProxmoxTaskRunner taskRunner, AddressOwnerFinder owners)
{
    /// <summary>How long a guest gets to shut down, unless the caller chooses another time.</summary>
    public const int ShutdownSeconds = 60;

    public static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(ShutdownSeconds);

    /// <exception cref="WrongStateException">The start is unattended, and the guest's address is in use.</exception>
    public async Task<TaskReport> StartAsync(GuestHandle handle, ToolRun run, CancellationToken cancellationToken)
    {
        if (run.Caller is Caller.Schedule or Caller.Runbook && !run.IsApprovedByUser)
        {
            await owners.RequireFreeForStartAsync(handle, ranBeside: [], cancellationToken);
        }

        return await taskRunner.RunAsync(
            handle,
            $"Starting {handle.DisplayName}",
            token => handle.Client.StartGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, token),
            run,
            cancellationToken
        );
    }

    public Task<TaskReport> ShutDownAsync(
        GuestHandle handle,
        TimeSpan timeout,
        bool force,
        ToolRun run,
        CancellationToken cancellationToken
    ) =>
        taskRunner.RunAsync(
            handle,
            $"Shutting down {handle.DisplayName}",
            token =>
                handle.Client.ShutDownGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, timeout, force, token),
            run,
            cancellationToken
        );

    public Task<TaskReport> StopAsync(GuestHandle handle, ToolRun run, CancellationToken cancellationToken) =>
        taskRunner.RunAsync(
            handle,
            $"Stopping {handle.DisplayName}",
            token => HardStop.StartAsync(handle, token),
            run,
            cancellationToken
        );

    public Task<TaskReport> RestartAsync(GuestHandle handle, ToolRun run, CancellationToken cancellationToken) =>
        taskRunner.RunAsync(
            handle,
            $"Rebooting {handle.DisplayName}",
            token =>
                handle.Client.RebootGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, ShutdownTimeout, token),
            run,
            cancellationToken
        );
}
