using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Operations.Guests;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Creates and restores the backup of a guest that cannot have a snapshot.</summary>
internal sealed class GuestUpdateBackups(
    GuestUpdateSteps steps,
    ManagedSnapshotStore records,
    ProxmoxTaskRunner taskRunner,
    DrillPlanner drillPlanner,
    DrillRunner drillRunner
)
{
    private static readonly TimeSpan BootTimeout = TimeSpan.FromMinutes(5);

    public async Task CreateAsync(GuestUpdateJob job, GuestHandle handle, CancellationToken cancellationToken)
    {
        var storage = job.BackupStorage!;
        job.BackedUpConfig = await ReadConfigAsync(handle, cancellationToken);
        var backup = await taskRunner.CreateProtectedBackupAsync(
            handle,
            storage,
            "backup",
            RestorePointBackups.NotesPrefix + "{{guestname}}",
            job.Run,
            cancellationToken
        );
        job.Update = job.Update with { Backup = backup.VolId };
        await records.RecordBackupAsync(job.Cluster.Key, handle.Vmid, backup.VolId);
    }

    /// <summary>Proves that the backup restores and boots, because the restore deletes the guest's disks first.</summary>
    /// <exception cref="WrongStateException">The backup must not be restored over the guest.</exception>
    public async Task TestAsync(GuestUpdateJob job, CancellationToken cancellationToken)
    {
        using var test = await drillRunner.BeginAsync(job.Cluster.Key, job.Run, cancellationToken);
        var handle = await RequireRestorableAsync(job, cancellationToken);
        var spec = await drillPlanner.PlanAsync(handle, job.Update.Backup, null, null, cancellationToken);
        var drill = await drillRunner.RunAsync(spec, new(null, BootTimeout), job.Run, test, cancellationToken);
        if (drill.Result is not RestoreDrillResult.Passed)
        {
            throw new WrongStateException($"The restore test of the backup did not pass. {drill.Message}");
        }
    }

    /// <exception cref="WrongStateException">The backup must not be restored over the guest.</exception>
    public async Task<GuestHandle> RequireRestorableAsync(GuestUpdateJob job, CancellationToken cancellationToken)
    {
        var handle = await steps.RequireChangeableAsync(job, cancellationToken);
        var config = await ReadConfigAsync(handle, cancellationToken);
        var obstacle = InPlaceRestore.HaveSameVolumes(config, job.BackedUpConfig!)
            ? InPlaceRestore.FindObstacle(handle, config)
            : "its disks have changed since the backup";
        return obstacle is null ? handle : throw new WrongStateException($"Jarvis cannot restore it: {obstacle}.");
    }

    public async Task RestoreAsync(GuestUpdateJob job, GuestHandle handle, CancellationToken cancellationToken)
    {
        var (client, node, name) = (handle.Client, handle.Guest.Node, handle.Guest.DisplayName);
        var settings = BackupTools.CreateRestoreSettings(job.Update.Backup!, handle.Type is ApiGuestType.Lxc);
        settings["force"] = "1";
        if (InPlaceRestore.GetStorage(handle, job.BackedUpConfig!) is { } storage)
        {
            settings["storage"] = storage;
        }

        if ((await handle.ReadStatusAsync(cancellationToken)).Status is not "stopped")
        {
            await taskRunner.RunAsync(
                handle,
                $"Stopping {name}",
                token => HardStop.StartAsync(handle, token),
                job.Run,
                cancellationToken
            );
        }

        // Stopping the restore would leave a guest without disks, so only a shutdown or a timeout ends the wait.
        using var wait = new CancellationTokenSource();
        await using var registration = cancellationToken.Register(() =>
        {
            if (!job.Run.Cancelled)
            {
                wait.Cancel();
            }
        });
        try
        {
            await taskRunner.RunAsync(
                handle,
                $"Restoring {name}",
                token => client.CreateGuestAsync(node, handle.Type, handle.Vmid, settings, token),
                job.Run,
                wait.Token
            );
        }
        catch (ProxmoxException e)
        {
            // Proxmox refused the request, so the guest is intact.
            await StartAsync();
            throw new TaskFailedException($"Proxmox refused the restore: {e.Message}");
        }

        await StartAsync();

        Task StartAsync() =>
            taskRunner.RunAsync(
                handle,
                $"Starting {name}",
                token => client.StartGuestAsync(node, handle.Type, handle.Vmid, token),
                job.Run,
                wait.Token
            );
    }

    private static Task<GuestConfig> ReadConfigAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        handle.Client.GetGuestConfigNowAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken);
}
