using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Backups.Actions;
using Jarvis.Server.Backups.Drills;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Operations.Power;

namespace Jarvis.Server.Automation.GuestUpdates.RestorePoints;

/// <summary>Creates, restores and deletes the backup of a guest that cannot have a snapshot.</summary>
internal sealed class GuestUpdateBackups(
    GuestUpdateSteps steps,
    ProxmoxTaskRunner taskRunner,
    DrillPlanner drillPlanner,
    DrillRunner drillRunner
)
{
    /// <summary>No retention removes these backups, so a schedule would otherwise fill the storage.</summary>
    [Limit("Protected backups from earlier updates that block a guest's next update")]
    public const int MaxKeptBackups = 3;

    /// <summary>Marks the backups in Proxmox, including those of earlier releases, so it must not be reworded.</summary>
    private const string NotesPrefix = "Before an update of ";

    private static readonly TimeSpan BootTimeout = TimeSpan.FromMinutes(5);

    public async Task CreateAsync(GuestUpdateJob job, GuestHandle handle, CancellationToken cancellationToken)
    {
        var storage = job.BackupStorage!;
        var earlier = await handle.Client.GetGuestBackupsNowAsync(
            handle.Guest.Node,
            storage,
            handle.Vmid,
            cancellationToken
        );
        var kept = earlier.Count(volume =>
            volume.Protected is true && volume.Notes?.StartsWith(NotesPrefix, StringComparison.Ordinal) is true
        );
        if (kept >= MaxKeptBackups)
        {
            throw new WrongStateException(
                $"{storage} still has {kept} protected backups from its earlier updates. "
                    + "Turn off their protection in Proxmox, and delete those that you no longer need."
            );
        }

        job.BackedUpConfig = await ReadConfigAsync(handle, cancellationToken);
        var backup = await taskRunner.CreateProtectedBackupAsync(
            handle,
            storage,
            "backup",
            NotesPrefix + "{{guestname}}",
            job.Run,
            cancellationToken
        );
        job.Update = job.Update with { Backup = backup.VolId };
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
        var settings = BackupTools.CreateRestoreSettings(job.Update.Backup!, handle.Type is GuestType.Lxc);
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

    public async Task DeleteAsync(GuestUpdateJob job, GuestHandle handle, CancellationToken cancellationToken)
    {
        var (node, storage, volume) = (handle.Guest.Node, job.BackupStorage!, job.Update.Backup!);
        await handle.Client.SetBackupProtectionAsync(node, storage, volume, false, cancellationToken);
        await taskRunner.RunAsync(
            handle.Cluster,
            handle.Client,
            "Deleting the backup",
            token => handle.Client.DeleteVolumeAsync(node, storage, volume, token),
            job.Run,
            cancellationToken
        );
    }

    private static Task<GuestConfig> ReadConfigAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        handle.Client.GetGuestConfigNowAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken);
}
