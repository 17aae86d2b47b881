using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Tools that list deleted guests, restore them, and delete their final backups.</summary>
internal sealed class DeletedGuestTools(
    TargetResolver resolver,
    DeletedGuestStore store,
    DeletedGuestLister lister,
    BackupVolumeReader backups,
    ProxmoxTaskRunner taskRunner,
    CopySeparator separator,
    AddressOwnerFinder owners,
    TimeProvider time
)
{
    private const int TwelveHours = 43_200;
    private const string IdDescription = "the entry's ID, from get_deleted_guests";

    [Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope)]
    [Description("Lists the guests that users deleted in Jarvis, with their final backups.")]
    [Examples(
        "which guests were deleted recently",
        "show the recently deleted guests",
        "list the deleted VMs and containers",
        "what is in the recycle bin",
        "is there still a backup of the VM that I deleted",
        "can I get a removed guest back"
    )]
    [Headline("{items#deleted guest}.", "No deleted guests.")]
    [ShowTable(
        "items",
        "vmid | deletedAt | By: deletedBy | Backup: backupBytes | Restored as: restoredVmid",
        "Notes: [{?isBackupMissing}the backup is missing, ][not in the backup: {lostDisks}]"
    )]
    public Task<DeletedGuestList> GetDeletedGuestsAsync(
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => lister.ListAsync(resolver.GetClusters(cluster), cancellationToken);

    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = TwelveHours)]
    [ClusterWide]
    [Description("Restores a deleted guest from its final backup, stopped, under its old VMID if that is free.")]
    [Examples(
        "bring back the guest I deleted",
        "undelete the VM",
        "restore the deleted container from its final backup",
        "I deleted a guest by mistake, recover it"
    )]
    [ReadBack("the restored guest's node and configuration")]
    [Phrase("restore the deleted guest {planned_guest}[ on {node}]", "restore a deleted guest")]
    [Traits(ToolTraits.PublicPlan)]
    public async Task<Planned<RestoreReport>> RestoreDeletedGuestAsync(
        [Description(IdDescription), ValuesFrom("get_deleted_guests"), MaxLength(64)] string id,
        [Description("default: the guest's last node"), Target(Kind.Node, Effect = Effect.Adds)] NodeName? node = null,
        [Description("for its disks; default: the storage in the backup")] StorageId? storage = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var restore = await PrepareRestoreAsync(id, node, storage, cluster, cancellationToken);
        var guest = restore.Guest;
        var restored = ResourceRef.FormatGuest(restore.Edits.NewName ?? guest.Name, restore.Vmid);
        var disks = restore.Settings.TryGetValue("storage", out var name) ? $", with its disks on {name}" : "";
        var plan = new Plan
        {
            Summary = $"Restore {restored} on {restore.Node}{disks}.",
            Subject = new(guest.Name, restore.Vmid),
            Changes = [new(restored, null, "stopped"), .. restore.Changes],
            Touches = [new(new(Kind.Node, restore.Node, guest.Cluster), Effect.Adds)],
            WarningDetails =
            [
                .. guest.LostDisks is [_, ..] lost
                    ? [new PlanWarning($"Not in the final backup, so not restored: {string.Join(", ", lost)}.")]
                    : (PlanWarning[])[],
                .. restore.Warnings,
                "Its backup jobs, replication, HA entry, permissions, schedules and service checks are not restored.",
            ],
            Binds = [restored, .. restore.Settings.Select(setting => $"{setting.Key}={setting.Value}")],
            Undo = "delete the guest again",
        };
        return new(plan, (run, cancellationToken) => RestoreAsync(restore, run, cancellationToken));
    }

    [Tool(Tier.Orange, UserOnly = true, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = 3600)]
    [ClusterWide]
    [Description(
        "Permanently deletes the final backup of a deleted guest, and its entry under Recently deleted. "
            + "Only a signed-in user can request it."
    )]
    [Examples(
        "delete the final backup",
        "remove the entry from recently deleted",
        "empty the recycle bin",
        "purge the final backup of the deleted guest"
    )]
    [ReadBack("the backups on the storage")]
    [Phrase("delete the final backup of {planned_guest}", "delete the final backup of a deleted guest")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.StaysInSimulator)]
    public async Task<Planned<DeletedGuest>> DeleteFinalBackupAsync(
        [Description(IdDescription), ValuesFrom("get_deleted_guests"), MaxLength(64)] string id,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, guest, volume) = await FindWithBackupAsync(id, cluster, cancellationToken);
        var subject = new PlanSubject(guest.Name, guest.Vmid);
        if (await FindBackupAsync(liveCluster, guest, volume, cancellationToken) is not { } backup)
        {
            var absence = DescribeAbsence(liveCluster, guest, volume);
            var removal = new Plan
            {
                Summary = $"Remove {guest.GetDisplayName()} from Recently deleted.",
                Subject = subject,
            };
            return new(removal.Append($"Its final backup {absence}."), (run, _) =>
                RemoveEntryWithoutBackupAsync(guest, run)
            );
        }

        var plan = new Plan
        {
            Summary = $"Delete the final backup of {guest.GetDisplayName()} from {backup.Storage.Name}.",
            Subject = subject,
            Changes = [new(volume, Sizes.FormatGib(backup.Bytes), "deleted")],
            Touches = [new(new(Kind.Volume, volume, guest.Cluster, backup.Storage.Node), Effect.Removes)],
            WarningDetails = [PlanWarning.DataLoss("A deleted backup cannot be recovered.")],
        };
        return new(plan, (run, cancellationToken) =>
            DeleteBackupAsync(liveCluster, guest, backup, run, cancellationToken)
        );
    }

    private static string GetStorageName(string volume) => volume.Split(':')[0];

    /// <summary>Proxmox does not list a disabled storage, but the backups on it still exist.</summary>
    private static string DescribeAbsence(LiveCluster cluster, DeletionRecord guest, string volume)
    {
        var storage = GetStorageName(volume);
        return NodeStorages.Find(cluster, guest.Node, storage) is null
            ? $"may still be on {storage}, which is disabled, removed or not configured on {guest.Node}"
            : $"is no longer on {storage}";
    }

    private async Task<RestoreReport> RestoreAsync(
        PreparedRestore restore,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var (guest, vmid) = (restore.Guest, restore.Vmid);
        var client = resolver.GetClient(restore.Cluster);
        var type = guest.Type is GuestType.Container ? ApiGuestType.Lxc : ApiGuestType.Qemu;
        await store.SaveAsync(guest with { RestoredVmid = vmid });
        var restored = new NewGuest(restore.Cluster, client, restore.Node, type, vmid);
        await separator.BeginAsync(restored, restore.Edits, run);
        var report = await taskRunner.RunAsync(
            restore.Cluster,
            client,
            $"Restoring {ResourceRef.FormatGuest(guest.Name, vmid)}",
            async token => await client.CreateGuestAsync(restore.Node, type, vmid, restore.Settings, token),
            run,
            cancellationToken
        );
        var config = await run.RequireNewGuestAsync(client, restore.Node, vmid);
        await store.SaveAsync(guest with { RestoredVmid = vmid, RestoredAt = time.GetUtcNow() });
        var nextStep = await separator.FinishAsync(restored, restore.Edits, run, cancellationToken);
        return new(vmid, report) { NextStep = nextStep, Undo = UndoCall.ForNewGuest(restore.Cluster, vmid, config) };
    }

    private async Task<DeletedGuest> DeleteBackupAsync(
        LiveCluster cluster,
        DeletionRecord guest,
        BackupVolume backup,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(cluster);
        await client.SetBackupProtectionAsync(backup.Node, backup.Storage.Name, backup.VolId, false, cancellationToken);
        await taskRunner.RunAsync(
            cluster,
            client,
            $"Deleting the final backup of {guest.GetDisplayName()}",
            token => client.DeleteVolumeAsync(backup.Node, backup.Storage.Name, backup.VolId, token),
            run,
            cancellationToken
        );
        await run.RequireVolumeAsync(client, backup.Node, backup.VolId, "backup", exists: false);
        return await RemoveEntryAsync(guest);
    }

    private Task<DeletedGuest> RemoveEntryWithoutBackupAsync(DeletionRecord guest, ToolRun run)
    {
        run.Report(Verification.Verified("the storage does not list the backup"));
        return RemoveEntryAsync(guest);
    }

    private async Task<DeletedGuest> RemoveEntryAsync(DeletionRecord guest)
    {
        var entry = guest.ToContract();
        await store.RemoveBackupAsync(guest);
        return entry;
    }

    private async Task<PreparedRestore> PrepareRestoreAsync(
        string id,
        NodeName? requestedNode,
        StorageId? storage,
        ClusterKey? key,
        CancellationToken cancellationToken
    )
    {
        var (cluster, guest, volume) = await FindWithBackupAsync(id, key, cancellationToken);
        var name = guest.GetDisplayName();
        if (guest.RestoredAt is not null)
        {
            throw new WrongStateException($"{name} has already been restored, with the ID {guest.RestoredVmid}.");
        }

        var nodeName = requestedNode?.Value ?? guest.Node;
        if (
            cluster.Current.Node(nodeName) is not { Status: NodeStatus.Online } node
            || !NodeName.TryParse(nodeName, out var target)
        )
        {
            throw new WrongStateException($"Node {nodeName} is not online. Choose another node.", "node")
            {
                Cause = CauseCode.NodeOffline,
            };
        }

        var backup = await FindBackupAsync(cluster, guest, volume, cancellationToken)
            ?? throw new WrongStateException($"The final backup of {name} {DescribeAbsence(cluster, guest, volume)}.");
        if (backup.Storage.StatusOn(nodeName) is not StorageStatus.Available)
        {
            throw new WrongStateException(
                $"The final backup is on {backup.Storage.Id}, which {nodeName} cannot read. Choose another node.",
                "node"
            );
        }

        var client = resolver.GetClient(cluster);
        var config = await client.GetBackupConfigAsync(nodeName, volume, cancellationToken);
        var isContainer = guest.Type is GuestType.Container;
        var disks = isContainer
            ? BackupTools.ChooseContainerStorage(cluster, target, storage, GuestVolume.From(config))
            : BackupTools.ChooseVmStorage(cluster, target, storage, GuestVolume.From(config));
        var obstacle = await client.FindVmidObstacleAsync(guest.Vmid, cancellationToken);
        var vmid = obstacle is null ? guest.Vmid : await GuestIds.SuggestAsync(cluster, client, cancellationToken);
        RestorePreflight.RequireAllowedForToken(new(volume, isContainer, nodeName, vmid, disks), config, node.Version);

        var restore = new PreparedRestore(
            cluster,
            guest,
            nodeName,
            vmid,
            BackupTools.CreateRestoreSettings(volume, isContainer)
        );
        if (disks is not null)
        {
            restore.Settings["storage"] = disks;
        }

        if (obstacle is not null)
        {
            restore.Warnings.Add(GuestIds.DescribeChange(guest.Vmid, obstacle, vmid));
        }

        if (BackupTools.DescribeDroppedSettings(config.Settings.Keys) is { } dropped)
        {
            restore.Warnings.Add(dropped);
        }

        var needs = RestorePreflight.GetNeeds(config, isContainer) with { Home = guest.Node };
        restore.Warnings.AddRange(
            await RestorePreflight.CheckStartAsync(
                new(cluster, client),
                needs,
                nodeName,
                start: false,
                cancellationToken
            )
        );
        var restored = GuestVolume.From(config).Where(disk => disk.IsBackedUp);
        restore.Warnings.AddRange(NodeStorages.DescribeSpace(cluster, nodeName, restored, disks));
        var copy = await GuestCopies.PlanRestoreAsync(
            owners,
            new(cluster, nodeName, vmid, IsVm: !isContainer, config)
            {
                Name = config.Name,
                Original = await FindEarlierRestoreAsync(restore, client, cancellationToken),
            },
            cancellationToken
        );
        GuestCopies.AddRestoreSettings(copy.Edits, config, isVm: !isContainer, restore.Settings);
        restore.Edits = copy.Edits;
        restore.Changes.AddRange(copy.Changes);
        restore.Warnings.InsertRange(0, copy.Warnings);
        await ReturnToPoolAsync(restore, client, cancellationToken);
        return restore;
    }

    /// <summary>Names the guest that may be this one, restored in Proxmox or by an interrupted run. Null if there is none.</summary>
    private static async Task<string?> FindEarlierRestoreAsync(
        PreparedRestore restore,
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        var guest = restore.Guest;
        foreach (var vmid in new HashSet<int> { guest.Vmid, guest.RestoredVmid ?? guest.Vmid })
        {
            bool mayExist;
            try
            {
                mayExist = await DeletionRecorder.ExistsAsync(restore.Cluster, guest, vmid, client, cancellationToken);
            }
            catch (ProxmoxException)
            {
                // The guest that has the ID now can be on an offline node.
                mayExist = true;
            }

            if (mayExist)
            {
                var id = PlanText.FormatNumber(vmid);
                restore.Warnings.Add(
                    $"Guest {id} may be a copy of this guest, so the restored one gets new MAC addresses and does not start at boot."
                );
                return $"guest {id}";
            }
        }

        return null;
    }

    private static async Task ReturnToPoolAsync(
        PreparedRestore restore,
        ProxmoxClient client,
        CancellationToken cancellationToken
    )
    {
        if (restore.Guest.Pool is not { } pool)
        {
            return;
        }

        client.Forget();
        if ((await client.GetPoolsAsync(cancellationToken)).Any(row => row.PoolId == pool))
        {
            restore.Settings["pool"] = pool;
        }
        else if (AmbientScope.Current is { Pools.Count: > 0 })
        {
            throw new WrongStateException(
                $"The pool {pool} no longer exists, so the guest would be outside your scope."
            );
        }
        else
        {
            restore.Warnings.Add($"The pool {pool} no longer exists, so the guest is restored without a pool.");
        }
    }

    private Task<List<DeletionRecord>> ListAsync(ClusterKey? cluster, CancellationToken cancellationToken) =>
        store.ListVisibleAsync(resolver.GetClusters(cluster).Select(live => live.Key), cancellationToken);

    private async Task<(LiveCluster Cluster, DeletionRecord Guest, string Volume)> FindWithBackupAsync(
        string id,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var guest = (await ListAsync(cluster, cancellationToken)).Find(entry => entry.Id == id)
            ?? throw new WrongStateException("Recently deleted has no entry with this ID.", "id");
        return (
            resolver.GetClusters(cluster).First(live => live.Key == guest.Cluster),
            guest,
            guest.Volume
                ?? throw new WrongStateException($"{guest.GetDisplayName()} was deleted without a final backup.")
        );
    }

    /// <summary>Returns null only if the storage was read and does not have the backup.</summary>
    private async Task<BackupVolume?> FindBackupAsync(
        LiveCluster cluster,
        DeletionRecord guest,
        string volume,
        CancellationToken cancellationToken
    )
    {
        if (await backups.FindAsync(cluster, volume, guest.Node, cancellationToken) is [var backup, ..])
        {
            return backup;
        }

        var storage = GetStorageName(volume);
        if (NodeStorages.Find(cluster, guest.Node, storage) is { Status: not StorageStatus.Available })
        {
            throw new WrongStateException($"The final backup is on {storage}, which is not available right now.")
            {
                Cause = CauseCode.StorageUnavailable,
            };
        }

        await backups.RequireListableAsync(cluster, volume, cancellationToken);
        return null;
    }

    private sealed record PreparedRestore(
        LiveCluster Cluster,
        DeletionRecord Guest,
        string Node,
        int Vmid,
        Dictionary<string, string> Settings
    )
    {
        public CopyEdits Edits { get; set; } = new();

        public List<Change> Changes { get; } = [];

        public List<PlanWarning> Warnings { get; } = [];
    }
}
