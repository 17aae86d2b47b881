using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using MoveDiskRequest = Jarvis.Proxmox.MoveDiskRequest;

namespace Jarvis.Operations.Guests;

/// <summary>The tool that moves a disk to another storage.</summary>
internal sealed class MoveDiskTools(
    DeviceChangeRunner runner,
    ProxmoxTaskRunner taskRunner,
    SharedVolumeCheck sharedVolumes
)
{
    private const int SixHours = 21_600;

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = SixHours, StepUndo = "move the disk back")]
    [Description(
        "Moves a guest's disk to another storage of its node. A VM keeps running; a container must be stopped. "
            + "The source stays as an unused disk unless delete_source is set."
    )]
    [Examples(
        "move the disk of {guest} to {storage}",
        "move scsi0 of {guest} to the storage {storage}",
        "put the root disk of {guest} on {storage}",
        "transfer the volume of {guest} to a different storage",
        "storage migration for a disk of {guest}"
    )]
    [ReadBack("the disk's storage")]
    [Phrase("move {disk} of {guest} to {storage}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.ChangesVolumes)]
    [SucceedsOnce("the disk stays on the target storage")]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.Disk")]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateSpace")]
    public async Task<Planned<TaskReport>> MoveDiskAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Description("config key, e.g. scsi0 or rootfs"), ExampleValues("scsi0", "rootfs"), Length(3, 12)] string disk,
        StorageId storage,
        [Description("delete the source after the copy")] bool deleteSource = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var (volume, target) = await CheckAsync(edited, disk, storage, cancellationToken);
        // Proxmox would free the volume without checking its owner.
        if (deleteSource && !volume.IsOwnedBy(edited.Handle.Vmid))
        {
            throw new WrongStateException(
                $"Cannot delete the source of {disk} of {edited.Name}: {volume.Source} does not belong to this guest, "
                    + "so another guest may use it. Keep the source.",
                "delete_source"
            );
        }

        var unreadWarning = deleteSource ? await RequireUnsharedAsync(edited, volume, cancellationToken) : null;
        var snapshots = await FindSnapshotsAsync(edited.Handle, volume, cancellationToken);
        if (deleteSource && snapshots.Count > 0)
        {
            throw new WrongStateException(
                $"Cannot delete the source of {disk} of {edited.Name}: snapshots use it ({PlanText.FormatList(snapshots)}). "
                    + "Keep the source, or delete the snapshots first.",
                "delete_source"
            );
        }

        List<PlanWarning> warnings =
        [
            deleteSource
                ? $"The source on {volume.Storage} is deleted after the copy has succeeded."
                : PlanWarning.Note(
                    $"The source stays on {volume.Storage} as an unused disk, which takes up space and migrates with the guest."
                ),
            StorageSpace.DescribeDisks(target, StorageSpace.GetSize([volume])),
            .. unreadWarning is null ? [] : (PlanWarning[])[PlanWarning.DataLoss(unreadWarning)],
            .. await WarnOfTargetAsync(edited, volume, target, cancellationToken),
        ];
        if (snapshots.Count > 0)
        {
            warnings.Add($"Snapshots stay on {volume.Storage}, and a rollback returns the disk to that storage.");
        }

        var plan = new Plan
        {
            Summary = $"Move {disk} of {edited.Name} from {volume.Storage} to {target.Name}.",
            Changes = [new($"Storage of {disk}", volume.Storage, target.Name)],
            WarningDetails = warnings,
            Duration = TransferTime.Describe(TransferTime.Estimate(StorageSpace.GetSize([volume]))),
            Undo = $"move it back to {volume.Storage}",
            Binds = [$"{disk}: {volume.Source}"],
        };
        var request = new MoveDiskRequest
        {
            Disk = disk,
            Storage = target.Name,
            // A TPM state is always raw.
            Format = disk == DiskAttachments.TpmState ? null : NewDisks.GetFormat(target),
            DeleteSource = deleteSource,
            Digest = edited.Config.Digest,
        };
        return new(plan, (run, cancellationToken) => MoveAsync(edited, request, run, cancellationToken));
    }

    private async Task<TaskReport> MoveAsync(
        EditedGuest guest,
        MoveDiskRequest request,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var handle = guest.Handle;
        var report = await taskRunner.RunAsync(
            handle,
            $"Moving {request.Disk} of {guest.Name} to {request.Storage}",
            token => handle.Client.MoveDiskAsync(guest.Node, handle.Type, handle.Vmid, request, token),
            run,
            cancellationToken
        );
        await run.RequireAsync(async token =>
        {
            var volumes = GuestVolume.From(await handle.ReadConfigAsync(token));
            var moved = volumes.FirstOrDefault(volume => volume.Slot == request.Disk);
            return Verification.FromRead(
                moved?.Storage == request.Storage,
                $"{request.Disk} of {guest.Name} is on {moved?.Storage ?? "no storage"}"
            );
        });
        return report;
    }

    private Task<string?> RequireUnsharedAsync(
        EditedGuest guest,
        GuestVolume volume,
        CancellationToken cancellationToken
    ) =>
        sharedVolumes.RequireUnsharedAsync(
            guest.Handle,
            [volume.Source],
            uses =>
                new(
                    $"Cannot delete the source of {volume.Slot} of {guest.Name}: {uses}. Keep the source.",
                    "delete_source"
                ),
            cancellationToken
        );

    /// <exception cref="WrongStateException">Proxmox would refuse the move.</exception>
    private static async Task<(GuestVolume Volume, StorageView Target)> CheckAsync(
        EditedGuest guest,
        string disk,
        StorageId storage,
        CancellationToken cancellationToken
    )
    {
        var volume = guest.GetVolume(disk, v => v.IsDisk || v.IsCloudInit || (v.IsUnused && guest.IsVm), "disk");
        var prefix = $"Cannot move {disk} of {guest.Name}";
        if (volume.IsHostPath)
        {
            throw new WrongStateException($"{prefix}: it is the host path {volume.Source}.", "disk");
        }

        if (guest.IsRunning && (!guest.IsVm || disk == DiskAttachments.TpmState))
        {
            throw new WrongStateException($"{prefix} while the guest runs. Shut the guest down first.");
        }

        var target = NodeStorages.GetRequired(
            guest.Handle.Cluster,
            guest.Node,
            storage,
            guest.IsVm ? "images" : "rootdir"
        );
        if (target.Name == volume.Storage)
        {
            throw StateErrors.AlreadyDone($"{disk} of {guest.Name} is already on {target.Name}.", "storage");
        }

        // The pending value names the source, so the next start would switch back to the old data.
        var pending = await PendingChanges.GetKeysAsync(guest.Handle, cancellationToken);
        return pending.Contains(disk, StringComparer.Ordinal)
            ? throw new WrongStateException($"{prefix}: it has a pending change. Reboot the guest or revert it first.")
            : (volume, target);
    }

    private static async Task<List<string>> FindSnapshotsAsync(
        GuestHandle handle,
        GuestVolume volume,
        CancellationToken cancellationToken
    )
    {
        List<string> names = [];
        var node = handle.Guest.Node;
        var snapshots = await handle.Client.GetSnapshotsAsync(node, handle.Type, handle.Vmid, cancellationToken);
        foreach (var name in snapshots.Select(snapshot => snapshot.Name).Where(name => name != "current"))
        {
            var saved = await handle.Client.GetSnapshotConfigAsync(
                node,
                handle.Type,
                handle.Vmid,
                name,
                cancellationToken
            );
            if (GuestVolume.From(saved).Any(v => v.Source == volume.Source))
            {
                names.Add(name);
            }
        }

        names.Sort(StringComparer.Ordinal);
        return names;
    }

    private static async Task<List<PlanWarning>> WarnOfTargetAsync(
        EditedGuest guest,
        GuestVolume volume,
        StorageView target,
        CancellationToken cancellationToken
    )
    {
        var handle = guest.Handle;
        List<PlanWarning> warnings = [];
        var supportsSnapshots =
            volume.Slot == DiskAttachments.TpmState
                ? SnapshotRules.HasNativeSnapshots(target)
                : await NewDisks.SupportsSnapshotsAsync(handle.Client, handle.Type, target, cancellationToken);
        if (volume.IsDisk && !supportsSnapshots && SnapshotRules.FindObstacle(handle, guest.Config) is null)
        {
            warnings.Add(
                $"With this disk on {target.Name} ({target.Type}), {guest.Name} can no longer have snapshots."
            );
        }

        if (target.Shared)
        {
            return warnings;
        }

        if (handle.Guest.HaState is not null)
        {
            warnings.Add(
                $"{target.Name} is local, so HA cannot recover {guest.Name} on another node without a replica."
            );
        }

        var (jobs, _) = await OptionalPlanRead.TryAsync(
            handle.Client.GetReplicationJobsAsync,
            OptionalPlanRead.Timeout,
            handle.Client.TimeoutClock,
            cancellationToken
        );
        if (
            !volume.SkipsReplication
            && !volume.CanBeReplicated(target)
            && jobs?.Any(j => j.Guest == handle.Vmid) is true
        )
        {
            warnings.Add($"{guest.Name} is replicated, and the replication will fail with a disk on {target.Name}.");
        }

        return warnings;
    }
}
