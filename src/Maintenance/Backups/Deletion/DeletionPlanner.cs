using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>A deletion that has passed its checks.</summary>
/// <param name="Handle">The guest.</param>
/// <param name="TypedName">The name with which the user has confirmed the deletion.</param>
/// <param name="Storage">The storage of the final backup, or null without one.</param>
/// <param name="Stamp">The guest's <see cref="DeletableGuest.Stamp"/> when it was checked.</param>
/// <param name="Plan">The description for the approval.</param>
internal sealed record PreparedDeletion(GuestHandle Handle, string TypedName, string? Storage, string Stamp, Plan Plan);

/// <summary>Checks that a guest can be deleted, and lists what goes with it.</summary>
internal sealed class DeletionPlanner(Lazy<IEnumerable<IGuestData>> guestData, SharedVolumeCheck sharedVolumes)
{
    public const string Undo = "restore it under Backups → Recently deleted";

    private const string Deleted = "deleted";
    private const int MaxNamedSnapshots = 20;

    public static PlanWarning NoFinalBackup { get; } =
        PlanWarning.DataLoss("Without a final backup, the guest's current data cannot be recovered.");

    /// <exception cref="WrongStateException">The guest cannot be deleted, or the name is not its name.</exception>
    public async Task<PreparedDeletion> PlanAsync(
        GuestHandle handle,
        string typedName,
        bool finalBackup,
        StorageId? storage,
        CancellationToken cancellationToken
    )
    {
        var guest = await DeletableGuest.ReadAsync(handle, cancellationToken);
        RequireName(handle, guest.Config, typedName);
        await guest.RequireNoLinkedClonesAsync(handle, cancellationToken);
        var backupStorage = SelectStorage(handle, finalBackup, storage);
        var unreadWarning = await RequireUnsharedAsync(sharedVolumes, handle, guest.Config, cancellationToken);
        var volumes = GuestVolume.From(guest.Config).Where(v => !v.IsCdrom || v.IsCloudInit).ToList();
        var replication = (await handle.Client.GetReplicationJobsAsync(cancellationToken))
            .Where(job => job.Guest == handle.Vmid)
            .OrderBy(job => job.Id, StringComparer.Ordinal)
            .ToList();
        List<Change> changes = [.. volumes.Select(volume => DescribeVolume(volume, handle.Vmid))];
        if (guest.Snapshots.Count > 0)
        {
            changes.Add(new("Snapshots", NameList.Format(guest.Snapshots, MaxNamedSnapshots), Deleted));
        }

        changes.AddRange(await DescribeBackupJobsAsync(handle, cancellationToken));
        changes.AddRange(replication.Select(job => new Change($"Replication job to {job.Target}", null, Deleted)));
        changes.AddRange(await DescribeHaAsync(handle, guest.Ha, cancellationToken));
        foreach (var data in guestData.Value)
        {
            var items = await data.DescribeAsync(
                new(handle.Cluster.Key, handle.Vmid, handle.Guest.Name),
                cancellationToken
            );
            changes.AddRange(items.Select(item => new Change(item.Label, null, item.Outcome)));
        }

        var name = handle.Guest.DisplayName;
        var plan = new Plan
        {
            Summary = backupStorage is null
                ? $"Delete {name} without a final backup."
                : $"Back up {name} to {backupStorage.Name}, then delete it.",
            Changes = NumberDuplicates(changes),
            WarningDetails =
            [
                .. backupStorage is null ? [NoFinalBackup] : DescribeBackupGaps(handle, guest, volumes, backupStorage),
                .. unreadWarning is null ? [] : (PlanWarning[])[PlanWarning.DataLoss(unreadWarning)],
                .. replication.Select(job =>
                    $"Proxmox leaves the replicated disks on {job.Target}. Remove them there."
                ),
            ],
            Binds =
            [
                guest.Stamp,
                backupStorage?.Name ?? "",
                .. changes.Select(change => $"{change.What}: {change.After}"),
            ],
            BindsOnlyState = true,
            Undo =
                backupStorage is null
                || (
                    volumes.Exists(v => v.IsDataDisk)
                    && !volumes.Exists(v => v.IsDataDisk && IsInFinalBackup(v, handle.Vmid))
                )
                    ? null
                    : $"{Undo}. Its jobs, HA entry, permissions, schedules and service checks are not restored.",
        };
        return new(handle, typedName, backupStorage?.Name, guest.Stamp, plan);
    }

    /// <summary>Returns the volumes that a deletion removes and that no backup contains.</summary>
    public static IEnumerable<GuestVolume> ListLost(IEnumerable<GuestVolume> volumes, int vmid) =>
        volumes.Where(volume =>
            volume.IsOwnedBy(vmid) && volume is { CanBeBackedUp: false, IsCloudInit: false, IsCdrom: false }
        );

    /// <summary>Returns a warning if not all other guests could be read.</summary>
    /// <exception cref="WrongStateException">Another guest uses a volume that would be deleted.</exception>
    public static Task<string?> RequireUnsharedAsync(
        SharedVolumeCheck sharedVolumes,
        GuestHandle handle,
        GuestConfig config,
        CancellationToken cancellationToken
    ) =>
        sharedVolumes.RequireUnsharedAsync(
            handle,
            GuestVolume.From(config).Where(volume => volume.IsOwnedBy(handle.Vmid)).Select(volume => volume.Source),
            uses =>
                DeletableGuest.CreateRefusal(
                    handle,
                    $"{uses}, which Proxmox would delete too. "
                        + "Remove the disk from the other guest, or reassign it to that guest in Proxmox."
                ),
            cancellationToken
        );

    /// <summary>A guest without a name is confirmed with its ID, or with the name under which Proxmox lists it.</summary>
    public static void RequireName(GuestHandle handle, GuestConfig config, string typedName)
    {
        string[] accepted = config.Name is { Length: > 0 } name
            ? [name]
            : [PlanText.FormatNumber(handle.Vmid), handle.Guest.Name];
        if (!accepted.Contains(typedName))
        {
            throw new WrongStateException(
                $"The name does not match. Type {accepted[0]} to delete this guest.",
                "confirm_name"
            );
        }
    }

    /// <summary>Returns the storage of the final backup, or null without one.</summary>
    private static StorageView? SelectStorage(GuestHandle handle, bool finalBackup, StorageId? storage)
    {
        if (!finalBackup)
        {
            return storage is null
                ? null
                : throw new WrongStateException("A storage is needed only for a final backup.", "storage");
        }

        try
        {
            return BackupTools.SelectBackupStorage(handle, storage);
        }
        catch (WrongStateException e)
        {
            throw new WrongStateException($"Cannot take the final backup: {e.Message}", "storage") { Cause = e.Cause };
        }
    }

    /// <summary>The key lets a job announce the loss before it knows the snapshots.</summary>
    public static PlanWarning DescribeLostSnapshots(string snapshots) =>
        DescribeLoss(snapshots) with
        {
            Key = "lost-snapshots",
        };

    private static PlanWarning DescribeLoss(string items) =>
        PlanWarning.DataLoss($"Not in the final backup, and lost for good: {items}.");

    private static bool IsInFinalBackup(GuestVolume volume, int vmid) =>
        volume.IsBackedUp || (volume.CanBeBackedUp && volume.IsOwnedBy(vmid));

    private static Change DescribeVolume(GuestVolume volume, int vmid)
    {
        if (volume.IsHostPath)
        {
            return new($"Host path {volume.Slot}", volume.Source, "kept on the node");
        }

        var size = Sizes.ParseGib(volume.Size) is >= 0.1 and var gib ? $", {Sizes.FormatGib(gib * (1L << 30))}" : "";
        return new(
            $"Disk {volume.Slot}",
            $"{volume.Source}{size}",
            volume.IsOwnedBy(vmid) ? Deleted : "kept: it does not belong to this guest"
        );
    }

    /// <summary>Proxmox deletes a job whose list of guests becomes empty, even if the job also names a pool.</summary>
    private static async Task<List<Change>> DescribeBackupJobsAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        List<Change> changes = [];
        var jobs = await handle.Client.GetBackupJobsNowAsync(cancellationToken);
        foreach (var job in jobs.OrderBy(job => job.Id, StringComparer.Ordinal))
        {
            var label =
                $"Backup job “{ScheduledBackup.GetName(job.Comment, job.Schedule ?? job.StartTime, job.Storage)}”";
            var hasComment = !string.IsNullOrWhiteSpace(job.Comment);
            var listed = BackupSelection.ParseIds(job.VmId);
            if (listed.Contains(handle.Vmid))
            {
                var outcome = listed.Count == 1 ? "deleted: it has no other guest" : "continues without this guest";
                changes.Add(new(label, null, outcome) { IsUntrusted = hasComment });
            }
            else if (BackupSelection.ParseIds(job.Exclude).Contains(handle.Vmid))
            {
                changes.Add(new(label, null, "no longer excludes this ID") { IsUntrusted = hasComment });
            }
        }

        return changes;
    }

    private static async Task<List<Change>> DescribeHaAsync(
        GuestHandle handle,
        HaResource? resource,
        CancellationToken cancellationToken
    )
    {
        if (resource is null)
        {
            return [];
        }

        IReadOnlyList<HaRule> rules;
        try
        {
            rules = await handle.Client.GetHaRulesAsync(TimeSpan.Zero, cancellationToken);
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.NotSupported)
        {
            rules = [];
        }

        return
        [
            new("HA resource", null, Deleted),
            .. from rule in rules
            let members = (rule.Resources ?? "").Split(',', StringSplitOptions.TrimEntries)
            where members.Contains(handle.Sid)
            orderby rule.Rule
            select new Change(
                $"HA rule “{rule.Rule}”",
                null,
                members.Length == 1 ? Deleted : "continues without this guest"
            ),
        ];
    }

    private static IEnumerable<PlanWarning> DescribeBackupGaps(
        GuestHandle handle,
        DeletableGuest guest,
        List<GuestVolume> volumes,
        StorageView storage
    )
    {
        List<string> disks = [.. ListLost(volumes, handle.Vmid).Select(volume => $"{volume.Slot} (unused disk)")];
        if (disks.Count > 0)
        {
            yield return DescribeLoss(string.Join(", ", disks));
        }

        if (guest.Snapshots.Count > 0)
        {
            yield return DescribeLostSnapshots(Plural.Format(guest.Snapshots.Count, "snapshot"));
        }

        if (ExcludedDisks.ListSlots(guest.Config, handle.Vmid) is { Count: > 0 } excluded)
        {
            yield return PlanWarning.Note(
                $"The final backup also contains what other backups exclude: {string.Join(", ", excluded)}. "
                    + "To leave a disk out, detach it on the Hardware tab first."
            );
        }

        var hostPaths = volumes.FindAll(volume => volume is { IsHostPath: true, IsBackedUp: false });
        if (hostPaths.Count > 0)
        {
            yield return PlanWarning.Note(
                "Not in the final backup, but kept on the node: "
                    + $"{string.Join(", ", hostPaths.Select(volume => volume.Source))}."
            );
        }

        var isContainer = handle.Type is ApiGuestType.Lxc;
        var version = handle.Cluster.Current.Node(handle.Guest.Node)?.Version;
        var rootOnly = isContainer
            ? RootOnly.FindMountThatPreventsRestore(volumes)?.Slot
            : RootOnly.FindDeviceThatPreventsCopy(guest.Config.Settings, version)?.Key;
        if (rootOnly is not null)
        {
            yield return $"Because of {rootOnly}, only root@pam can restore the final backup, with "
                + $"{(isContainer ? "pct restore" : "qmrestore")} on the node.";
        }

        if (guest.Config["lxc"] is not null)
        {
            yield return "A restore in Jarvis leaves out the lxc.* settings. To keep them, use pct restore on the node.";
        }

        var bytes = StorageSpace.GetSize(volumes.Where(volume => IsInFinalBackup(volume, handle.Vmid)));
        yield return StorageSpace.Describe(storage, bytes > 0 ? bytes : handle.Guest.MaxDisk);
    }

    /// <summary>Two jobs or schedules can have the same description, and the dashboard needs distinct labels.</summary>
    private static List<Change> NumberDuplicates(List<Change> changes) =>
        [
            .. changes
                .GroupBy(change => change.What, StringComparer.Ordinal)
                .SelectMany(group =>
                    group.Select(
                        (change, index) => index == 0 ? change : change with { What = $"{change.What} ({index + 1})" }
                    )
                ),
        ];
}
