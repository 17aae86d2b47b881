using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Why a node cannot receive a replica. <c>Reason</c> is a clause.</summary>
internal sealed record ReplicaObstacle(string Reason, CauseCode? Cause = null);

/// <summary>When a replication job counts as failing, and which guests Proxmox can replicate to which nodes.</summary>
internal static class ReplicationRules
{
    public const string DefaultSchedule = "*/15";

    /// <summary>A disabled job keeps the result of its last run.</summary>
    public static bool IsFailing(this ReplicationJob job) =>
        job.Disable is not true && (job.FailCount > 0 || !string.IsNullOrWhiteSpace(job.Error));

    /// <summary>The volumes that a job of the guest would copy.</summary>
    public static List<GuestVolume> GetReplicatedVolumes(
        ClusterView view,
        GuestView guest,
        IReadOnlyList<GuestVolume> volumes
    ) =>
        [
            .. volumes.Where(volume =>
                !volume.IsCdrom
                && FindStorage(view, volume, guest.Node) is { } storage
                && volume.CanBeReplicated(storage)
            ),
        ];

    /// <summary>Returns why Proxmox cannot replicate the guest to any node, as a clause; null if it can.</summary>
    public static string? FindObstacle(ClusterView view, GuestView guest, IReadOnlyList<GuestVolume> volumes)
    {
        var included = volumes.Where(volume => !volume.IsCdrom && !volume.SkipsReplication).ToList();
        foreach (var volume in included)
        {
            if (volume.IsHostPath)
            {
                return $"{volume.Slot} is a path on the node. Set Skip replication for it in Proxmox";
            }

            if (volume.Storage is null)
            {
                continue;
            }

            if (FindStorage(view, volume, guest.Node) is not { } storage)
            {
                return $"the storage {volume.Storage} of {volume.Slot} is not visible";
            }

            if (!storage.Shared && !volume.CanBeReplicated(storage))
            {
                return $"{volume.Slot} is on {storage.Name}, and only local ZFS storages support replication";
            }
        }

        if (GetReplicatedVolumes(view, guest, volumes).Count > 0)
        {
            return null;
        }

        var disks = volumes.Where(volume => volume.IsDisk).ToList();
        if (disks.Count == 0)
        {
            return "it has no disks";
        }

        return disks.Exists(disk => disk.SkipsReplication)
            ? "its disks are on shared storage or are set to skip replication"
            : "its disks are on shared storage, which needs no replication";
    }

    /// <summary>Returns why a node cannot receive a new replica of the guest; null if it can.</summary>
    public static ReplicaObstacle? FindTargetObstacle(
        ClusterView view,
        GuestView guest,
        IReadOnlyList<GuestVolume> volumes,
        NodeView target,
        IEnumerable<ReplicationJob> jobs
    )
    {
        if (target.Name == guest.Node)
        {
            return new($"the guest is on {target.Name}");
        }

        if (jobs.Any(job => job.Guest == guest.Vmid && job.Target == target.Name))
        {
            return new($"a replication job to {target.Name} already exists");
        }

        if (target.Status is not NodeStatus.Online)
        {
            return new($"{target.Name} is not online", CauseCode.NodeOffline);
        }

        // Proxmox accepts a job without this check, and every run then fails.
        var content = guest.Type is GuestType.Vm ? "images" : "rootdir";
        foreach (var volume in GetReplicatedVolumes(view, guest, volumes))
        {
            var storage = FindStorage(view, volume, target.Name);
            if (storage is null)
            {
                return new($"{target.Name} has no ZFS storage named {volume.Storage}");
            }

            if (!storage.CanStore(target.Name, content))
            {
                return new(
                    $"the storage {storage.Name} is not available on {target.Name}",
                    CauseCode.StorageUnavailable
                );
            }
        }

        return null;
    }

    private static StorageView? FindStorage(ClusterView view, GuestVolume volume, string node) =>
        view.Storages.FirstOrDefault(s => !s.Missing && s.Name == volume.Storage && s.StatusOn(node) is not null);
}
