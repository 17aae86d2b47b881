using System.ComponentModel;
using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

public enum BackupMode
{
    Snapshot,
    Suspend,
    Stop,
}

public enum BackupCompression
{
    Zstd,
    Gzip,
    Lzo,
    None,
}

/// <summary>Tools that create, restore and delete backups.</summary>
internal sealed class BackupTools(
    TargetResolver resolver,
    BackupVolumeReader backups,
    BackupCreator creator,
    ProxmoxTaskRunner taskRunner,
    CopySeparator separator,
    AddressOwnerFinder owners
)
{
    private const int TwelveHours = 43_200;

    [Tool(
        Tier.Yellow,
        Scope = ScopeAccess.AnyScope,
        TimeoutSeconds = TwelveHours,
        Raise = nameof(RaiseBackupGuest),
        Outline = nameof(OutlineBackupGuest)
    )]
    [Description(
        "Backs up a guest. In snapshot mode it keeps running; suspend and stop interrupt it. "
            + "If the storage's retention limit is reached, prune is required."
    )]
    [Examples(
        "back up {guest}",
        "take a backup of {guest} now",
        "vzdump {guest} to {storage}",
        "make a one-off backup of {guest} before I break it",
        "back {guest} up to the PBS backup server",
        "back up {guest} in stop mode",
        "run a manual backup for {guest}"
    )]
    [ReadBack("the backups on the storage")]
    [Title("Back up guest")]
    [Phrase("back up {guest}[ to {storage}]")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.Slow | ToolTraits.SingleRequest | ToolTraits.EndsWithTask)]
    [OfferedTo(Audiences.SmallChat | Audiences.InvestigationFix)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Backup")]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateSpace")]
    public async Task<Planned<NewBackupReport>> BackupGuestAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        [Description("backup storage; default: chosen automatically")] StorageId? storage = null,
        BackupMode mode = BackupMode.Snapshot,
        BackupCompression compress = BackupCompression.Zstd,
        [Description("delete the guest's old backups afterwards, by the storage's retention")] bool prune = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var status = await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
        var targetStorage = SelectBackupStorage(handle, storage);
        var interrupts = mode is not BackupMode.Snapshot && status.Status == "running";
        if (mode is BackupMode.Stop && handle.Guest.HaState is "started")
        {
            throw new WrongStateException(
                $"Cannot back up {handle.DisplayName} in stop mode: it is a started HA resource. Use snapshot mode.",
                "mode"
            );
        }

        // The tier depends on the arguments alone, so an interruption has to be requested explicitly.
        if (
            mode is BackupMode.Snapshot
            && status.Status == "running"
            && await BackupPreflight.FindSuspendReasonAsync(handle, cancellationToken) is { } reason
        )
        {
            var obstacle = $"Cannot back up {handle.DisplayName} without interrupting it: {reason}.";
            throw new WrongStateException($"{obstacle} Choose mode suspend or stop, which needs approval.", "mode")
            {
                Obstacle = obstacle,
            };
        }

        List<PlanWarning> warnings = [];
        if (interrupts)
        {
            warnings.Add(
                mode is BackupMode.Stop
                    ? "The guest will be shut down, and started again once the backup has begun."
                    : "The guest will be suspended until the backup finishes."
            );
        }

        warnings.Add(StorageSpace.Describe(targetStorage, status.MaxDisk));
        var outline = OutlineBackupGuest(mode);
        var plan = new Plan
        {
            Summary =
                $"Back up {handle.Guest.DisplayName} to "
                + $"{targetStorage.Name}{(mode is BackupMode.Snapshot ? "" : $" in {mode.ToString().ToLowerInvariant()} mode")}.",
            Touches = outline.Effect is { } effect
                ? [new(new(Kind.Guest, handle.Vmid.ToString(CultureInfo.InvariantCulture), handle.Cluster.Key), effect)]
                : [],
            WarningDetails = warnings,
            Undo = outline.Undo,
        };
        var pruning = await BackupPruning.AddToPlanAsync(plan, handle, targetStorage, prune, cancellationToken);
        var request = new BackupRequest
        {
            Storage = targetStorage.Name,
            Mode = mode.ToString().ToLowerInvariant(),
            Compress = compress is BackupCompression.None ? "0" : compress.ToString().ToLowerInvariant(),
            Prune = prune,
        };
        return new(pruning.Plan, (run, cancellationToken) =>
            BackUpAsync(handle, request, pruning.BackupsToProtect, run, cancellationToken)
        );
    }

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = TwelveHours)]
    [Description(
        "Restores a backup as a new guest under a free VMID. Never overwrites an existing guest. Starts it only if start is set. "
            + "A copy of an existing guest is renamed and disconnected."
    )]
    [Examples(
        "restore {guest} from backup",
        "recover {guest} from last night's backup",
        "restore the latest backup as a new VM on {node}",
        "qmrestore the vzdump archive",
        "{guest} is ruined, get it back from an older backup"
    )]
    [ReadBack("the new guest's node and configuration")]
    [Phrase("restore a backup[ of {planned_guest}][ as guest {new_id}] on {node}")]
    [Traits(ToolTraits.PublicPlan)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Backup", Or = "Datastore.Allocate", OrPath = AclPaths.AnyStorage)]
    [NeedsPrivileges(AclPaths.AnyGuest, "VM.Allocate")]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateSpace")]
    public async Task<Planned<RestoreReport>> RestoreBackupAsync(
        [Target(Kind.Volume, Effect = Effect.Reads)] VolumeId volume,
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        [Description("default: the next free VMID")] VmId? newVmid = null,
        [Description("for its disks; default: the storage in the backup")] StorageId? storage = null,
        [Description("also if another guest has the backup's VMID")] bool keepMacAddresses = false,
        [Description("start when restored")] bool start = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, client) = resolver.GetCluster(cluster);
        var backup = await backups.GetAsync(liveCluster, volume, node.Value, cancellationToken);
        if (backup.Type is null)
        {
            throw new WrongStateException($"Cannot restore {volume}: it is not a backup of a VM or container.");
        }

        if (liveCluster.Current.Node(node.Value) is not { Status: NodeStatus.Online })
        {
            throw new WrongStateException($"Node {node} is not online.") { Cause = CauseCode.NodeOffline };
        }

        GuestIdentityRules.RequireFreeVmid(liveCluster, newVmid);
        var config = await TryReadBackupConfigAsync(client, node, volume, cancellationToken);
        if (start && config is { Template: true })
        {
            throw new WrongStateException("The backup is of a template, which cannot be started.", "start");
        }

        var isContainer = backup.Type is GuestType.Container;
        var volumes = config is null ? [] : GuestVolume.From(config);
        var targetStorage = isContainer
            ? ChooseContainerStorage(liveCluster, node, storage, volumes)
            : ChooseVmStorage(liveCluster, node, storage, volumes);
        var kind = isContainer ? "Container" : "VM";
        var vmid = await GuestIds.ChooseAsync(liveCluster, client, newVmid?.Value, cancellationToken);
        IReadOnlyList<PlanWarning> startWarnings = [];
        if (config is not null)
        {
            var version = liveCluster.Current.Node(node.Value)?.Version;
            RestorePreflight.RequireAllowedForToken(
                new(volume.Value, isContainer, node.Value, vmid, targetStorage),
                config,
                version
            );
            var existing = backup.IsOfEarlierGuest ? null : FindOriginalGuest(liveCluster, backup);
            var home = existing?.Node ?? RestorePreflight.FindHome(liveCluster, backup.Storage);
            var needs = RestorePreflight.GetNeeds(config, isContainer) with { Home = home };
            startWarnings = await RestorePreflight.CheckStartAsync(
                new(liveCluster, client),
                needs,
                node.Value,
                start,
                cancellationToken
            );
        }

        var original = FindCopiedGuest(liveCluster, backup, config?.Name);
        var continuesOwnBackups = backup.Vmid == vmid && !backup.IsOfEarlierGuest;
        var copy = await GuestCopies.PlanRestoreAsync(
            owners,
            new(liveCluster, node.Value, vmid, IsVm: !isContainer, config)
            {
                Name = config?.Name ?? original?.Name,
                Original = original is { Template: false } ? original.DisplayName : null,
                IsRenamed = original is not null,
                KeepsMacAddresses = keepMacAddresses,
            },
            cancellationToken
        );
        var headline =
            $"Restore {DescribeBackup(liveCluster, backup, config?.Name)} as {kind} {vmid.ToString(CultureInfo.InvariantCulture)} on "
            + $"{node}{(targetStorage is null ? "" : $", with its disks on {targetStorage}")}";
        var plan = new Plan
        {
            Summary = start ? $"{headline}. Then start it." : $"{headline}.",
            Headline = headline,
            Subject = GetSubject(liveCluster, backup),
            Binds = targetStorage is null ? [] : [$"storage: {targetStorage}"],
            Changes =
            [
                new($"{kind} {vmid.ToString(CultureInfo.InvariantCulture)}", null, start ? "running" : "stopped"),
                .. copy.Changes,
            ],
            WarningDetails =
            [
                .. copy.Warnings,
                .. continuesOwnBackups ? [] : GuestIdentityRules.WarnOfEarlierBackups(liveCluster, newVmid),
                .. newVmid is null
                    ? (PlanWarning[])
                        [PlanWarning.Note("The VMID may differ: the next free one is used when the restore starts.")]
                    : [],
                .. original is null ? [] : (PlanWarning[])[DescribeOriginal(original, keepMacAddresses)],
                .. config is not null && DescribeDroppedSettings(config.Settings.Keys) is { } dropped
                    ? (string[])[dropped]
                    : [],
                .. config is null
                    ? (string[])["Could not read the configuration in the backup, so its disks were not checked."]
                    : [],
                .. startWarnings,
                .. NodeStorages.DescribeSpace(liveCluster, node.Value, volumes.Where(v => v.IsBackedUp), targetStorage),
            ],
            Undo = "delete the new guest",
        };

        var settings = CreateRestoreSettings(volume.Value, isContainer);
        if (targetStorage is not null)
        {
            settings["storage"] = targetStorage;
        }

        // The copy must not share MAC addresses with the original.
        if (!keepMacAddresses && FindOriginalGuest(liveCluster, backup) is not null)
        {
            settings["unique"] = "1";
        }

        GuestCopies.AddRestoreSettings(copy.Edits, config, isVm: !isContainer, settings);
        var type = isContainer ? ApiGuestType.Lxc : ApiGuestType.Qemu;
        var guest = new NewGuest(liveCluster, client, node.Value, type, vmid) { Start = start };
        return new(plan, (run, cancellationToken) =>
            RestoreAsync(guest, volume, settings, copy.Edits, run, cancellationToken)
        );
    }

    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = 3600), Description("Permanently deletes a backup.")]
    [Examples(
        "delete the old backup of {guest}",
        "remove that backup from {storage}",
        "get rid of the oldest vzdump archive",
        "purge a backup I don't need",
        "throw away last month's backup of {guest}"
    )]
    [ReadBack("the backups on the storage")]
    [Phrase("delete a backup[ of {planned_guest}][ from {volume:storage}]")]
    [Traits(ToolTraits.PublicPlan)]
    [SucceedsOnce("it deletes its target")]
    public async Task<Planned<TaskReport>> DeleteBackupAsync(
        [Target(Kind.Volume)] VolumeId volume,
        [Description("needed if each node has a storage of that name")] NodeName? node = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var liveCluster = resolver.GetCluster(cluster).Cluster;
        var backup = await backups.GetAsync(liveCluster, volume, node?.Value, cancellationToken);
        if (backup.Protected)
        {
            throw new WrongStateException(
                $"Cannot delete {volume}: it is protected. Remove the protection first, or for a deleted "
                    + "guest's final backup, use Backups → Recently deleted."
            );
        }

        var plan = new Plan
        {
            Summary = $"Delete {DescribeBackup(liveCluster, backup)}.",
            Subject = GetSubject(liveCluster, backup),
            Changes = [new(volume.Value, Sizes.FormatGib(backup.Bytes), null) { IsDetail = true }],
            WarningDetails = [PlanWarning.DataLoss("A deleted backup cannot be recovered.")],
        };
        return new(plan, (run, cancellationToken) => DeleteAsync(liveCluster, backup, run, cancellationToken));
    }

    private static Raised? RaiseBackupGuest(BackupMode mode, bool prune) =>
        mode switch
        {
            BackupMode.Stop => new(Tier.Red, "mode stop shuts the guest down for the backup"),
            BackupMode.Suspend => new(Tier.Red, "mode suspend pauses the guest during the backup"),
            _ when prune => new(Tier.Red, "prune deletes old backups"),
            _ => null,
        };

    private static StepOutline OutlineBackupGuest(BackupMode mode) =>
        new() { Effect = mode is BackupMode.Snapshot ? null : Effect.Interrupts, Undo = "delete the backup" };

    private async Task<NewBackupReport> BackUpAsync(
        GuestHandle handle,
        BackupRequest request,
        IReadOnlyList<StorageVolume> backupsToProtect,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await LastBackups.ProtectAsync(backupsToProtect, handle.Cluster, handle.Client, cancellationToken);
        return await creator.CreateAsync(handle, request, run, cancellationToken);
    }

    private async Task<RestoreReport> RestoreAsync(
        NewGuest guest,
        VolumeId volume,
        Dictionary<string, string> settings,
        CopyEdits edits,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var (cluster, client, node, type, vmid) = guest;
        await separator.BeginAsync(guest, edits, run);
        var report = await taskRunner.RunAsync(
            cluster,
            client,
            $"Restoring {volume} as {vmid.ToString(CultureInfo.InvariantCulture)}",
            async token => await client.CreateGuestAsync(node, type, vmid, settings, token),
            run,
            cancellationToken
        );
        var config = await run.RequireNewGuestAsync(client, node, vmid);
        var nextStep = await separator.FinishAsync(guest, edits, run, cancellationToken);
        return new(vmid, report) { NextStep = nextStep, Undo = UndoCall.ForNewGuest(cluster, vmid, config) };
    }

    private static async Task<GuestConfig?> TryReadBackupConfigAsync(
        ProxmoxClient client,
        NodeName node,
        VolumeId volume,
        CancellationToken cancellationToken
    )
    {
        var (config, _) = await OptionalPlanRead.TryAsync(
            token => client.GetBackupConfigAsync(node.Value, volume.Value, token),
            OptionalPlanRead.Timeout,
            client.TimeoutClock,
            cancellationToken
        );
        return config;
    }

    /// <summary>The original can have another VMID after an earlier restore.</summary>
    private static GuestView? FindCopiedGuest(LiveCluster liveCluster, BackupVolume backup, string? name) =>
        (backup.IsOfEarlierGuest ? null : FindOriginalGuest(liveCluster, backup))
        ?? liveCluster.Current.View.Guests.FirstOrDefault(guest =>
            guest is { Missing: false, Template: false } && guest.Type == backup.Type && guest.Name == name
        );

    private static PlanWarning DescribeOriginal(GuestView original, bool keepMacAddresses) =>
        keepMacAddresses
            ? $"{original.DisplayName} will not be changed. The copy keeps its MAC addresses, so only one of the two may be connected."
            : PlanWarning.Note($"{original.DisplayName} will not be changed. The copy gets new MAC addresses.");

    internal static Dictionary<string, string> CreateRestoreSettings(string volume, bool isContainer) =>
        isContainer
            ? new(StringComparer.Ordinal) { ["ostemplate"] = volume, ["restore"] = "1" }
            : new(StringComparer.Ordinal) { ["archive"] = volume };

    /// <summary>Returns a warning if the backup has raw LXC settings, which Proxmox skips for an API token.</summary>
    internal static string? DescribeDroppedSettings(IEnumerable<string> keys)
    {
        var dropped = RootOnly.FindSettingsLostInRestore(keys);
        return dropped.Count == 0
            ? null
            : $"The restored container will lack {string.Join(", ", dropped)}, because "
                + $"only root@pam may restore lxc.* settings. To keep them, use pct restore on the node.";
    }

    // Without a storage, Proxmox restores all of a container's volumes onto "local", which by default cannot hold them.
    internal static string ChooseContainerStorage(
        LiveCluster liveCluster,
        NodeName node,
        StorageId? storage,
        IReadOnlyList<GuestVolume> volumes
    )
    {
        var original = volumes.FirstOrDefault(v => v.Slot == "rootfs")?.Storage;
        return
            storage is null
            && original is not null
            && NodeStorages.GetAvailable(liveCluster, node.Value, "rootdir").Any(s => s.Name == original)
            ? original
            : NodeStorages.Select(liveCluster, node.Value, storage, "rootdir").Name;
    }

    // Without a storage, each disk of a VM returns to its own.
    internal static string? ChooseVmStorage(
        LiveCluster liveCluster,
        NodeName node,
        StorageId? storage,
        IReadOnlyList<GuestVolume> volumes
    )
    {
        if (storage is { } requested)
        {
            return NodeStorages.GetRequired(liveCluster, node.Value, requested, "images").Name;
        }

        var available = NodeStorages.GetAvailable(liveCluster, node.Value, "images").Select(s => s.Name).ToList();
        return
            volumes.FirstOrDefault(v => v is { IsBackedUp: true, Storage: { } name } && !available.Contains(name))
                is { } disk
            ? throw new WrongStateException(
                $"Cannot restore onto {node}: {disk.Slot} was on {disk.Storage}, which is not available "
                    + $"there. Choose a storage ({string.Join(", ", available)})."
            )
            {
                Cause = CauseCode.StorageUnavailable,
            }
            : null;
    }

    private async Task<TaskReport> DeleteAsync(
        LiveCluster liveCluster,
        BackupVolume backup,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(liveCluster);
        var report = await taskRunner.RunAsync(
            liveCluster,
            client,
            $"Deleting {backup.VolId}",
            token => client.DeleteVolumeAsync(backup.Node, backup.Storage.Name, backup.VolId, token),
            run,
            cancellationToken
        );
        await run.RequireVolumeAsync(client, backup.Node, backup.VolId, "backup", exists: false);
        return report;
    }

    /// <summary>
    /// Returns the requested storage. Without one, prefers a Proxmox Backup Server, then a shared storage, then a local
    /// one.
    /// </summary>
    internal static StorageView SelectBackupStorage(GuestHandle handle, StorageId? storage)
    {
        var candidates = BackupVolumeReader.GetStoragesOnNode(handle.Cluster, handle.Guest.Node);
        if (storage is null)
        {
            return BackupStorageChoice.GetDefault(candidates)
                ?? throw new WrongStateException($"{handle.Guest.Node} has no available backup storage.")
                {
                    Cause = CauseCode.StorageUnavailable,
                };
        }

        return candidates.FirstOrDefault(s => s.Name == storage.Value.Value)
            ?? throw new WrongStateException(
                $"{storage} is not an available backup storage on {handle.Guest.Node}. Available: "
                    + $"{(candidates.Count == 0 ? "none" : string.Join(", ", candidates.Select(s => s.Name)))}."
            )
            {
                Cause = CauseCode.StorageUnavailable,
            };
    }

    private static GuestView? FindOriginalGuest(LiveCluster liveCluster, BackupVolume backup) =>
        backup.Vmid is { } vmid
        && liveCluster.Current.Guest(vmid) is { Missing: false } guest
        && guest.Type == (backup.Type ?? guest.Type)
            ? guest
            : null;

    /// <summary>Returns null if the backup's guest is gone, also if another guest has its VMID now.</summary>
    internal static PlanSubject? GetSubject(LiveCluster liveCluster, BackupVolume backup) =>
        !backup.IsOfEarlierGuest && FindOriginalGuest(liveCluster, backup) is { } guest
            ? new(guest.Name, guest.Vmid)
            : null;

    /// <param name="liveCluster">The backup's cluster.</param>
    /// <param name="backup">The backup.</param>
    /// <param name="storedName">The guest's name in the backup, if that was read. Another guest can have its VMID now.</param>
    internal static string DescribeBackup(LiveCluster liveCluster, BackupVolume backup, string? storedName = null)
    {
        if (backup is not { Vmid: { } vmid, At: { } createdAt })
        {
            return $"backup {backup.VolId}";
        }

        var id = PlanText.FormatNumber(vmid);
        var name =
            storedName is not null && GuestIdentityRules.IsValidName(storedName)
                ? storedName
                : GetSubject(liveCluster, backup)?.Name;
        var guest = name is null ? $"guest {id}" : ResourceRef.FormatGuest(name, vmid);
        return $"the backup of {guest} from {Timestamps.Format(createdAt)} (storage {backup.Storage.Name})";
    }
}

/// <summary>The VMID of the restored guest and the result of the restore task.</summary>
public sealed record RestoreReport([Unit(UnitKind.GuestId)] int Vmid, TaskReport Task)
{
    /// <summary>How to connect a guest that was disconnected from the network.</summary>
    public string? NextStep { get; init; }

    public UndoCall? Undo { get; init; }
}
