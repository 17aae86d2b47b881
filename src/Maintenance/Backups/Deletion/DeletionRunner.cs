using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Takes the final backup and deletes the guest. Proxmox cannot make a deletion conditional, so the guest is compared
/// with the approved plan before the backup, and again in the last read before the deletion.
/// </summary>
internal sealed class DeletionRunner(
    ProxmoxTaskRunner taskRunner,
    DeletedGuestStore store,
    DeletionRecorder recorder,
    SharedVolumeCheck sharedVolumes,
    LongRunTracker runs,
    TimeProvider time
)
{
    public const string KeptBackupAdvice =
        "No retention removes it. If you do not need it, turn off its protection in Proxmox.";

    private static readonly LongRunKind RunKind = new("guest deletion");
    private static readonly TimeSpan UnlockTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan UnlockPollInterval = TimeSpan.FromSeconds(2);

    public async Task<DeletedGuest> RunAsync(
        PreparedDeletion deletion,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var handle = deletion.Handle;
        using var longRun = runs.Begin(RunKind, handle.Cluster.Key, run);
        StorageVolume? backup = null;
        DeletionRecord record;
        try
        {
            if (deletion.Storage is { } storage)
            {
                var before = await RequireUnchangedAsync(deletion, cancellationToken);
                longRun.BeginStage("Creating the final backup.");
                backup = await BackUpAsync(handle, before.Config, storage, run, cancellationToken);

                // The approval has checked this, but a backup can take hours.
                await DeletionPlanner.RequireUnsharedAsync(sharedVolumes, handle, before.Config, cancellationToken);
            }

            var guest = await RequireUnchangedAsync(deletion, cancellationToken);
            DeletionPlanner.RequireName(handle, guest.Config, deletion.TypedName);
            if (await run.FindRefusalAsync(cancellationToken) is { } refusal)
            {
                throw new WrongStateException(refusal);
            }

            cancellationToken.ThrowIfCancellationRequested();
            record = CreateRecord(handle, guest.Config, backup, run);
            await store.SaveAsync(record);
        }
        catch (DisksStillIncludedException e)
        {
            throw new OutcomeUnknownException(DescribeAbort(handle, backup, e.Message), e);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            var reason = e switch
            {
                DbException => $"The deletion cannot be recorded: {e.Message}",
                WrongStateException { Obstacle: { } obstacle } => $"Now {obstacle}",
                _ => e.Message,
            };
            throw new TaskFailedException(DescribeAbort(handle, backup, reason));
        }

        // Saving the record can wait for the database, and from here on neither Cancel nor the kill switch has an effect.
        if (run.Cancelled)
        {
            await store.DeleteAsync(record.Id);
            throw new TaskFailedException(DescribeAbort(handle, backup, "The deletion was cancelled."));
        }

        longRun.BeginStage($"Deleting {handle.Guest.DisplayName}.");
        Exception? failure = null;
        try
        {
            await DestroyAsync(handle, run, cancellationToken);
        }
        catch (Exception e) when (e is TaskFailedException or ProxmoxException)
        {
            // A task can fail in its last steps, when the guest is already gone, so the read-back decides.
            failure = e;
        }

        var verification = await run.VerifyAsync(async token =>
        {
            var exists = await DeletionRecorder.ExistsAsync(handle.Cluster, record, record.Vmid, handle.Client, token);
            return Verification.FromRead(
                !exists,
                $"{handle.Guest.DisplayName} {(exists ? "still exists" : "no longer exists")}"
            );
        });
        if (verification.Contradicts())
        {
            await store.DeleteAsync(record.Id);
            throw new TaskFailedException(
                DescribeAbort(
                    handle,
                    backup,
                    failure?.Message ?? "Proxmox reported success, but the guest still exists."
                )
            );
        }

        if (verification.State is not VerificationState.Verified)
        {
            throw new OutcomeUnknownException(
                $"The deletion of {handle.Guest.DisplayName} was requested, but {verification.Detail}."
            );
        }

        try
        {
            await recorder.CompleteAsync(record);
        }
        catch (Exception e)
        {
            throw new OutcomeUnknownException(
                $"Deleted {handle.Guest.DisplayName}, but could not record that yet: {e.Message}",
                e
            );
        }

        return record.ToContract();
    }

    /// <summary>The backup stays protected: if the guest was replaced or partly deleted, it is the only copy.</summary>
    public static string DescribeKeptBackup(string? volume) =>
        volume is null ? "" : $" The protected backup {volume} is kept. {KeptBackupAdvice}";

    private static async Task<DeletableGuest> RequireUnchangedAsync(
        PreparedDeletion deletion,
        CancellationToken cancellationToken
    )
    {
        var guest = await DeletableGuest.ReadAsync(deletion.Handle, cancellationToken);
        if (guest.Stamp != deletion.Stamp)
        {
            throw new WrongStateException("It was changed, started or replaced after the approval.");
        }

        await guest.RequireNoLinkedClonesAsync(deletion.Handle, cancellationToken);
        return guest;
    }

    private static string DescribeAbort(GuestHandle handle, StorageVolume? backup, string reason) =>
        $"{handle.Guest.DisplayName} was not deleted. {reason}{DescribeKeptBackup(backup?.VolId)}";

    private async Task<StorageVolume> BackUpAsync(
        GuestHandle handle,
        GuestConfig config,
        string storage,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var excluded = ExcludedDisks.ListSlots(config, handle.Vmid);
        if (excluded.Count == 0)
        {
            return await CreateBackupAsync();
        }

        // From this record, the reconciler names the disks if the run cannot exclude them again.
        var record = CreateRecord(handle, config, null, run) with { LostDisks = excluded };
        await store.SaveAsync(record);
        try
        {
            await ExcludedDisks.SetBackupAsync(handle, excluded, isIncluded: true, cancellationToken);
            return await CreateBackupAsync();
        }
        finally
        {
            await ExcludeAgainAsync(
                handle,
                record,
                excluded,
                run.Cancelled ? CancellationToken.None : cancellationToken
            );
        }

        Task<StorageVolume> CreateBackupAsync() =>
            taskRunner.CreateProtectedBackupAsync(
                handle,
                storage,
                "final backup",
                "Final backup of {{guestname}}",
                run,
                cancellationToken
            );
    }

    private async Task ExcludeAgainAsync(
        GuestHandle handle,
        DeletionRecord record,
        List<string> slots,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(UnlockTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            // A backup that was stopped holds its lock until it has cleaned up.
            while ((await handle.ReadConfigAsync(linked.Token)).Lock is "backup")
            {
                await Task.Delay(UnlockPollInterval, time, linked.Token);
            }

            if (await DeletionRecorder.ExistsAsync(handle.Cluster, record, record.Vmid, handle.Client, linked.Token))
            {
                await ExcludedDisks.SetBackupAsync(handle, slots, isIncluded: false, linked.Token);
            }
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            throw new DisksStillIncludedException(e);
        }

        await store.DeleteAsync(record.Id);
    }

    private async Task DestroyAsync(GuestHandle handle, ToolRun run, CancellationToken cancellationToken)
    {
        // Stopping this task would leave a guest without some of its disks, so only a shutdown or a timeout ends the wait.
        using var wait = new CancellationTokenSource();
        await using var registration = cancellationToken.Register(() =>
        {
            if (!run.Cancelled)
            {
                wait.Cancel();
            }
        });
        await taskRunner.RunAsync(
            handle,
            "The deletion",
            token => handle.Client.PurgeGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, token),
            run,
            wait.Token
        );
    }

    private DeletionRecord CreateRecord(GuestHandle handle, GuestConfig config, StorageVolume? backup, ToolRun run) =>
        new()
        {
            Id = run.AuditId,
            Cluster = handle.Cluster.Key,
            Vmid = handle.Vmid,
            Name = config.Name ?? handle.Guest.Name,
            Type = handle.Guest.Type,
            Node = handle.Guest.Node,
            Pool = handle.Guest.Pool,
            Tags = [.. config.Tags],
            Identity = handle.GetIdentity(config),
            DeletedAt = time.GetUtcNow(),
            DeletedBy = run.Caller.Person!,
            IsPending = true,
            Volume = backup?.VolId,
            BackupBytes = backup?.Size,
            LostDisks = backup is null
                ? null
                : [.. DeletionPlanner.ListLost(GuestVolume.From(config), handle.Vmid).Select(disk => disk.Slot)],
        };

    /// <summary>Leaves the run's outcome unknown, so that the reconciler names the disks and drops the record.</summary>
    private sealed class DisksStillIncludedException(Exception cause)
        : Exception($"Jarvis could not exclude its disks from backups again: {cause.Message}", cause);
}
