using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Records the steps of a guest update, and runs those that call Proxmox.</summary>
internal sealed class GuestUpdateSteps(
    TargetResolver resolver,
    GuestLockWaiter lockWaiter,
    SafetySnapshotService snapshots,
    ProxmoxTaskRunner taskRunner,
    GuestUpdateStore store
)
{
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromMinutes(3);

    /// <summary>Stores the step before it starts, so that a report after a restart is accurate.</summary>
    public async Task BeginAsync(
        GuestUpdateJob job,
        GuestUpdateStep step,
        string progress,
        CancellationToken cancellationToken
    )
    {
        cancellationToken.ThrowIfCancellationRequested();
        var update = job.Update with { State = GuestUpdateState.Running, Step = step, Message = progress };
        await store.SaveAsync(update);
        job.Update = update;
        job.LongRun.BeginStage(progress);
    }

    /// <summary>Finds the guest on its current node, and confirms that the run may still change it.</summary>
    /// <exception cref="WrongStateException">The guest must not be changed.</exception>
    public async Task<GuestHandle> RequireChangeableAsync(GuestUpdateJob job, CancellationToken cancellationToken)
    {
        if (job.Cluster.Current.Guest(job.Update.Vmid) is not { Missing: false } guest)
        {
            throw new WrongStateException("The guest no longer exists, or has left the requester's scope.");
        }

        var handle = resolver.CreateHandle(job.Cluster, guest);
        await lockWaiter.WaitAsync(handle, job.Run, cancellationToken);
        var target = new Target(job.Cluster.Key, Kind.Guest, PlanText.FormatNumber(guest.Vmid));
        await job.Run.RequireAllowedAsync([target], cancellationToken);
        (handle, _) = await handle.PinTo(job.Run).LocateAsync(cancellationToken);

        // The checks of a guest that a user has stopped or paused fail too, which says nothing about the update.
        var state = PowerTransition.GetState(await TargetResolver.RequireUnlockedAsync(handle, cancellationToken));
        return state is "running" || (state is "stopped" && job.RebootFailed)
            ? handle
            : throw new WrongStateException($"The guest is {state}.");
    }

    public async Task CreateSnapshotAsync(GuestHandle handle, string name, CancellationToken cancellationToken)
    {
        const string description = "Created before an update";
        if (!await snapshots.TryCreateAsync(handle.Cluster, handle.Guest, name, description, cancellationToken))
        {
            throw new WrongStateException("The guest's storage does not support snapshots.");
        }
    }

    public Task RebootAsync(GuestHandle handle, ToolRun run, CancellationToken cancellationToken) =>
        taskRunner.RunAsync(
            handle,
            $"Rebooting {handle.Guest.DisplayName}",
            token =>
                handle.Client.RebootGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, ShutdownTimeout, token),
            run,
            cancellationToken
        );

    /// <exception cref="WrongStateException">The snapshot is gone, or a newer one blocks the rollback.</exception>
    public static async Task CheckRollbackAsync(GuestHandle handle, string name, CancellationToken cancellationToken)
    {
        var all = await handle.Client.GetSnapshotsAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken);
        var snapshot = all.FirstOrDefault(s => s.Name == name)
            ?? throw new WrongStateException($"Snapshot {name} was deleted.");
        await SnapshotRules.CheckRollbackAsync(handle, snapshot, all, cancellationToken);
    }

    /// <summary>Rolls back and starts the guest, even if it is off after a failed reboot.</summary>
    public Task RollBackAsync(GuestHandle handle, string name, ToolRun run, CancellationToken cancellationToken) =>
        taskRunner.RollBackAsync(handle, name, start: true, run, cancellationToken);
}
