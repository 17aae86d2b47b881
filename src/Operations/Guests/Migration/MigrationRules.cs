using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A volume that a migration copies to the target node.</summary>
internal sealed record LocalVolume(GuestVolume Volume, StorageView Storage);

/// <summary>Refuses, before anything is stopped or copied, the migrations that Proxmox would refuse.</summary>
internal static class MigrationRules
{
    /// <summary>Returns the volumes that have to be copied, the guests that HA migrates too, the snapshots to delete, and the check of the target.</summary>
    /// <exception cref="WrongStateException">Proxmox would refuse the migration.</exception>
    public static async Task<(
        IReadOnlyList<LocalVolume> Local,
        IReadOnlyList<HaDependent> Dependents,
        IReadOnlyList<SnapshotDeletion> Deletions,
        TargetNodeCheck Target
    )> CheckAsync(
        GuestHandle handle,
        string target,
        StorageView? targetStorage,
        LiveGuestStatus status,
        SnapshotDeletionPolicy policy,
        NodeFactsReader nodes,
        CancellationToken cancellationToken
    )
    {
        var config = await handle.Client.GetGuestConfigNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        var local = CheckVolumes(handle, target, config, targetStorage is not null);
        if (targetStorage is not null)
        {
            TargetStorageRules.Check(handle, local, targetStorage, status.Status == "running");
            await CheckReplicaStorageAsync(handle, target, local, targetStorage, cancellationToken);
        }

        var check = await GetPreconditionsAsync(handle, target, cancellationToken);
        var snapshots = await FindSnapshotObstacleAsync(
            handle,
            target,
            status.Status == "running",
            local,
            targetStorage,
            GetBoundVolumes(check),
            cancellationToken
        );
        // Proxmox's check knows nothing of a target storage, which replaces every local one.
        List<string> replaced = targetStorage is null
            ? []
            : [.. handle.Cluster.Current.View.Storages.Where(s => !s.Shared).Select(s => s.Name)];
        if (check is not null && DescribeObstacles(check, target, snapshots?.BoundVolumes, replaced) is { } obstacles)
        {
            throw new MigrationRefusal(handle.Guest.DisplayName, $"to {target}", $"{obstacles}.")
            {
                Cause = LacksStorage(check, target) ? CauseCode.StorageUnavailable : null,
            }.ToException();
        }

        var rules = new TargetNodeRules(handle, target, nodes);
        var targetCheck = await rules.CheckAsync(status, config, local, cancellationToken);
        var deletions = snapshots is null ? [] : await policy.ResolveAsync(handle, snapshots, cancellationToken);
        return (
            local,
            HaDependent.Resolve(handle.Cluster.Current, check?.DependentHaResources ?? [], target),
            deletions,
            targetCheck
        );
    }

    /// <summary>Warns of the snapshots of one guest by its disks, and of those of a selection in general.</summary>
    public static async Task<IReadOnlyList<PlanWarning>> WarnOfSnapshotsAsync(
        IReadOnlyList<GuestHandle> handles,
        CancellationToken cancellationToken
    )
    {
        if (IsSingleNode(handles[0].Cluster))
        {
            return [];
        }

        if (handles is not [var handle])
        {
            return ["A guest with a disk on local storage may be unable to migrate while it has a snapshot."];
        }

        var (config, _) = await OptionalPlanRead.TryAsync(
            token => handle.Client.GetGuestConfigNowAsync(handle.Guest.Node, handle.Type, handle.Vmid, token),
            OptionalPlanRead.Timeout,
            handle.Client.TimeoutClock,
            cancellationToken
        );
        return config is null ? [] : WarnOfSnapshot(handle, config);
    }

    /// <summary>Returns a warning if a snapshot of this running guest would block its migration.</summary>
    public static IReadOnlyList<PlanWarning> WarnOfSnapshot(GuestHandle handle, GuestConfig config)
    {
        if (IsSingleNode(handle.Cluster))
        {
            return [];
        }

        foreach (var volume in GuestVolume.From(config).Where(v => v.IsDisk))
        {
            if (
                volume.Storage is { } name
                && NodeStorages.Find(handle.Cluster, handle.Guest.Node, name) is { Shared: false } storage
                && (handle.Type is ApiGuestType.Qemu || !CanCopySnapshots(handle, new(volume, storage)))
            )
            {
                var exception = storage.Type == "zfspool" ? ", except to a replication target" : "";
                var reason = $"{exception}: {volume.Slot} is on the local storage {name}.";
                return
                [
                    new($"While it has a snapshot, {handle.Guest.DisplayName} cannot migrate while it runs{reason}")
                    {
                        Plural = $"While they have a snapshot, {{0}} cannot migrate while they run{reason}",
                    },
                ];
            }
        }

        return [];
    }

    /// <summary>Describes the obstacles in Proxmox's precondition answer; null if there are none.</summary>
    internal static string? DescribeObstacles(
        MigrationCheck check,
        string target,
        IReadOnlyList<string>? ignoredVolumes = null,
        IReadOnlyList<string>? ignoredStorages = null
    )
    {
        List<string> obstacles = [];
        if (
            (check.LocalResources ?? [])
                .Where(r => check.Running is true || check.MappedResources?.Contains(r) is not true)
                .ToList()
            is [_, ..] devices
        )
        {
            obstacles.Add($"it uses devices of its node ({string.Join(", ", devices)})");
        }

        var bound = GetBoundVolumes(check).FindAll(volume => ignoredVolumes?.Contains(volume) is not true);
        if (bound.Count > 0)
        {
            obstacles.Add(
                $"it or one of its snapshots uses {string.Join(", ", bound)}, which only its node can access"
            );
        }

        if (
            (check.NotAllowedNodes ?? check.NotAllowedContainerNodes) is { ValueKind: JsonValueKind.Object } nodes
            && nodes.TryGetProperty(target, out var reasons)
            && reasons.ValueKind is JsonValueKind.Object
        )
        {
            obstacles.AddRange(
                reasons
                    .EnumerateObject()
                    .Select(reason => DescribeReason(reason, ignoredStorages ?? []))
                    .OfType<string>()
            );
        }

        return obstacles.Count == 0 ? null : string.Join("; ", obstacles);
    }

    private static bool LacksStorage(MigrationCheck check, string target) =>
        (check.NotAllowedNodes ?? check.NotAllowedContainerNodes) is { ValueKind: JsonValueKind.Object } nodes
        && nodes.TryGetProperty(target, out var reasons)
        && reasons.ValueKind is JsonValueKind.Object
        && reasons.TryGetProperty("unavailable_storages", out var storages)
        && storages is { ValueKind: JsonValueKind.Array }
        && storages.GetArrayLength() > 0;

    /// <summary>Unlike the current configuration, Proxmox's list also has the volumes that only a snapshot refers to.</summary>
    private static List<string> GetBoundVolumes(MigrationCheck? check) =>
        [
            .. (check?.LocalDisks ?? [])
                .Where(d => d.VolId.StartsWith('/') || (d.Cdrom is true && !GuestVolume.IsCloudInitVolume(d.VolId)))
                .Select(d => d.VolId),
        ];

    private static string? DescribeReason(JsonProperty reason, IReadOnlyList<string> ignoredStorages)
    {
        var ignored = reason.Name == "unavailable_storages" ? ignoredStorages : [];
        var items =
            reason.Value.ValueKind is JsonValueKind.Array
                ? string.Join(", ", reason.Value.EnumerateArray().Select(DescribeItem).Except(ignored))
                : reason.Value.ToString();
        return reason.Name switch
        {
            _ when items.Length == 0 => null,
            "unavailable_storages" => $"storage {items} is not available there",
            "unavailable-resources" => $"the mapped device {items} is not available there",
            "blocking-ha-resources" => $"an HA rule forbids it ({items})",
            _ => $"{reason.Name}: {items}",
        };
    }

    private static string DescribeItem(JsonElement item) =>
        item.ValueKind is JsonValueKind.Object
        && item.TryGetProperty("sid", out var sid)
        && item.TryGetProperty("cause", out var cause)
            ? $"{cause} of {sid}"
            : item.ToString();

    private static async Task<MigrationCheck?> GetPreconditionsAsync(
        GuestHandle handle,
        string target,
        CancellationToken cancellationToken
    )
    {
        if (handle.Type is ApiGuestType.Qemu)
        {
            return await handle.Client.CheckMigrationAsync(handle.Guest.Node, handle.Vmid, target, cancellationToken);
        }

        try
        {
            // For a container, Proxmox checks only HA rules, which exist from version 9.
            return handle.Guest.HaState is null
                ? null
                : await handle.Client.CheckContainerMigrationAsync(
                    handle.Guest.Node,
                    handle.Vmid,
                    target,
                    cancellationToken
                );
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.NotSupported)
        {
            return null;
        }
    }

    private static List<LocalVolume> CheckVolumes(
        GuestHandle handle,
        string target,
        GuestConfig config,
        bool hasTargetStorage
    )
    {
        List<LocalVolume> local = [];
        foreach (var volume in GuestVolume.From(config))
        {
            if (volume is { IsBoundToNode: true, IsHostPath: true })
            {
                throw new MigrationRefusal(
                    handle.DisplayName,
                    $"{volume.Slot} is the host path {volume.Source}. "
                        + "Remove it, or set shared=1 if the path has the same content on every node."
                ).ToException();
            }

            if (volume.IsBoundToNode)
            {
                throw new MigrationRefusal(
                    handle.DisplayName,
                    $"{volume.Slot} is the node's physical CD drive. Eject it first."
                ).ToException();
            }

            if (
                volume.Storage is not { } name
                || NodeStorages.Find(handle.Cluster, handle.Guest.Node, name) is not { Shared: false } storage
            )
            {
                continue;
            }

            // Proxmox generates the cloud-init drive and migrates it like a disk.
            if (volume is { IsCdrom: true, IsCloudInit: false })
            {
                throw new MigrationRefusal(
                    handle.DisplayName,
                    $"the CD drive {volume.Slot} uses an image on the local storage " + $"{name}. Eject it first."
                ).ToException();
            }

            if (
                !hasTargetStorage
                && NodeStorages.Find(handle.Cluster, target, name) is not { Status: StorageStatus.Available }
            )
            {
                var advice = TargetStorageRules.CanChoose(handle)
                    ? "Migrate it with a target storage, or move the disk first."
                    : "Move the disk to a shared storage first.";
                throw new MigrationRefusal(
                    handle.Guest.DisplayName,
                    $"to {target}",
                    $"{volume.Slot} needs storage {name}, which is not available there. {advice}"
                )
                {
                    Argument = TargetStorageRules.CanChoose(handle) ? TargetStorageRules.Argument : "target_node",
                    Cause = CauseCode.StorageUnavailable,
                }.ToException();
            }

            if (volume.IsLinkedClone)
            {
                throw new MigrationRefusal(
                    handle.DisplayName,
                    $"{volume.Slot} is a linked clone on the local storage {name}. "
                        + "Move the disk to another storage first."
                ).ToException();
            }

            local.Add(new(volume, storage));
        }

        return local;
    }

    /// <summary>Finds the snapshots of disks that Proxmox cannot copy, and those that refer to a node-bound volume.</summary>
    private static async Task<SnapshotObstacle?> FindSnapshotObstacleAsync(
        GuestHandle handle,
        string target,
        bool running,
        List<LocalVolume> local,
        StorageView? targetStorage,
        List<string> bound,
        CancellationToken cancellationToken
    )
    {
        var live = running && handle.Type is ApiGuestType.Qemu;
        var affected = local.FindAll(l =>
            !l.Volume.IsCloudInit && (live || !CanCopySnapshots(handle, l) || LosesSnapshots(l))
        );
        if (affected.Count == 0 && bound.Count == 0)
        {
            return null;
        }

        var snapshots = (
            await handle.Client.GetSnapshotsAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken)
        )
            .Where(s => s.Name != "current")
            .OrderBy(s => s.SnapTime)
            .ToList();
        if (snapshots.Count == 0)
        {
            return null;
        }

        // A replicated volume is on the target already, with its snapshots.
        var replicas = await GetReplicationTargetsAsync(handle, cancellationToken);
        if (replicas is null)
        {
            // Only ZFS volumes can be replicated.
            affected.RemoveAll(l => l.Storage.Type == "zfspool");
        }
        else if (replicas.Contains(target))
        {
            affected.RemoveAll(l => !l.Volume.SkipsReplication);
        }

        List<Snapshot> blocking = [];
        HashSet<string> sources = new(StringComparer.Ordinal);
        foreach (var snapshot in snapshots.TakeWhile(_ => affected.Count > 0 || bound.Count > 0))
        {
            var saved = GuestVolume.From(
                await handle.Client.GetSnapshotConfigAsync(
                    handle.Guest.Node,
                    handle.Type,
                    handle.Vmid,
                    snapshot.Name,
                    cancellationToken
                )
            );
            if (saved.Any(v => bound.Contains(v.Source) || affected.Exists(l => l.Volume.Source == v.Source)))
            {
                blocking.Add(snapshot);
                sources.UnionWith(saved.Select(v => v.Source));
            }
        }

        if (blocking.Count == 0)
        {
            return null;
        }

        var replicaNote =
            replicas is { Count: > 0 } && !replicas.Contains(target) && !replicas.Contains(handle.Guest.Node)
                ? $" It is replicated only to {string.Join(", ", replicas)}, so it cannot migrate live to {target}."
                : "";
        return CreateSnapshotObstacle(
            handle,
            blocking,
            affected.FindAll(l => sources.Contains(l.Volume.Source)),
            bound.FindAll(sources.Contains),
            replicaNote,
            live
        );

        // The snapshots of a raw btrfs volume exist only on btrfs.
        bool LosesSnapshots(LocalVolume l) =>
            l.Storage.Type == "btrfs" && !l.Volume.IsQcow2 && targetStorage is { Type: not "btrfs" };
    }

    private static SnapshotObstacle CreateSnapshotObstacle(
        GuestHandle handle,
        List<Snapshot> snapshots,
        List<LocalVolume> disks,
        List<string> bound,
        string replicaNote,
        bool isLive
    )
    {
        var names = SnapshotObstacle.FormatNames(snapshots);
        var (subject, pronoun) =
            snapshots.Count == 1 ? ($"a snapshot ({names})", "the snapshot") : ($"snapshots ({names})", "them");
        var guest = handle.DisplayName;
        var advice = $"Delete {pronoun} first.";
        if (disks.Find(l => !CanCopySnapshots(handle, l) || !isLive) is { Storage: var storage })
        {
            var reason =
                $"it has {subject} on {storage.Name} ({storage.Type}), which Proxmox cannot copy to another node.";
            return new(snapshots, new(guest, reason), advice) { BoundVolumes = bound };
        }

        if (bound.Count > 0)
        {
            var reason = $"it has {subject} with {string.Join(", ", bound)}, which only its node can access.";
            return new(snapshots, new(guest, reason), advice) { BoundVolumes = bound };
        }

        return new(
            snapshots,
            new(guest, "while it runs", $"it has {subject} on the local storage {disks[0].Storage.Name}."),
            $"Delete {pronoun}, or shut the guest down first.{replicaNote}"
        );
    }

    /// <summary>Proxmox checks this before it hands the request to HA, so the rule applies to HA resources too.</summary>
    /// <exception cref="WrongStateException">The running VM is replicated, but not to the target.</exception>
    public static async Task CheckLiveReplicationAsync(
        GuestHandle handle,
        string target,
        CancellationToken cancellationToken
    )
    {
        var replicas = await GetReplicationTargetsAsync(handle, cancellationToken) ?? [];

        // A job that targets the VM's own node predates its last migration, so the list is outdated.
        if (replicas.Count > 0 && !replicas.Contains(target) && !replicas.Contains(handle.Guest.Node))
        {
            throw new MigrationRefusal(
                handle.Guest.DisplayName,
                $"to {target} while it runs",
                $"it is replicated only to {string.Join(", ", replicas)}. "
                    + "Choose a replication target, or shut it down first."
            )
            {
                Argument = "target_node",
            }.ToException();
        }
    }

    /// <summary>A replicated volume is not copied again, so it stays on its storage.</summary>
    private static async Task CheckReplicaStorageAsync(
        GuestHandle handle,
        string target,
        List<LocalVolume> local,
        StorageView targetStorage,
        CancellationToken cancellationToken
    )
    {
        if (
            local.Find(l => l.Volume.CanBeReplicated(l.Storage) && l.Storage.Name != targetStorage.Name)
                is { } replicated
            && (await GetReplicationTargetsAsync(handle, cancellationToken))?.Contains(target) is true
        )
        {
            throw new WrongStateException(
                $"{handle.Guest.DisplayName} is replicated to {target}, so {replicated.Volume.Slot} has to stay on {replicated.Storage.Name}.",
                TargetStorageRules.Argument
            );
        }
    }

    /// <summary>Null if unknown: version 7 refuses the whole list if the token cannot see one job's guest.</summary>
    private static async Task<List<string?>?> GetReplicationTargetsAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var jobs = await handle.Client.GetReplicationJobsAsync(cancellationToken);
            return [.. jobs.Where(j => j.Guest == handle.Vmid).Select(j => j.Target)];
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.Forbidden)
        {
            return null;
        }
    }

    private static bool IsSingleNode(LiveCluster cluster) =>
        cluster.Current.View.Nodes.Count(node => !node.Missing) < 2;

    private static bool CanCopySnapshots(GuestHandle handle, LocalVolume local) =>
        local.Storage.Type is "zfspool" or "btrfs"
        // qcow2 on LVM keeps each snapshot in a volume of its own, which a migration does not copy.
        || (handle.Type is ApiGuestType.Qemu && local.Volume.IsQcow2 && local.Storage.Type != "lvm");
}
