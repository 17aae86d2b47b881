using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Backups;

/// <summary>A guest that does not exist, with its newest usable backup and the configuration in it.</summary>
internal sealed record RestoreCandidate(BackupGroup Group, BackupFile Backup, StorageView Storage, GuestConfig Config)
{
    public int Vmid => Group.Vmid;

    /// <summary>Whether another guest, such as an older copy, uses one of its MAC addresses.</summary>
    public bool NeedsNewAddresses { get; init; }

    public bool IsContainer => Group.Type is GuestType.Container;

    public LeftOutGuest LeaveOut(string reason) => new(Vmid, Config.Name, Group.Type, reason);
}

/// <summary>Decides which backups belong to guests that do not exist, and reads their configurations.</summary>
internal sealed class RestoreCandidateFinder(LiveClusters clusters, ClusterReaders readers)
{
    /// <summary>Each guest costs a call that opens its backup.</summary>
    [Limit("Lost guests that one restore plan checks")]
    public const int MaxGuests = 200;

    private static readonly TimeSpan GuestConfigAge = TimeSpan.FromSeconds(10);

    /// <summary>Returns the candidates, with the newest backup first, and the guests that are none.</summary>
    public async Task<(List<RestoreCandidate> Candidates, List<LeftOutGuest> LeftOut)> FindAsync(
        LiveCluster cluster,
        CoverageSources sources,
        IReadOnlyList<BackupGroup> groups,
        IReadOnlyList<int>? requested,
        CancellationToken cancellationToken
    )
    {
        List<RestoreCandidate> candidates = [];
        List<LeftOutGuest> leftOut =
        [
            .. from vmid in requested ?? []
            where groups.All(backups => backups.Vmid != vmid)
            select new LeftOutGuest(vmid, null, null, "No readable storage has a backup with this ID."),
        ];
        // An ID that a lost guest had stands for the last such guest, and not for the one that has the ID now.
        var lostVmids = groups.Where(group => MayBeLost(cluster, group)).Select(group => group.Vmid).ToHashSet();
        var selected = groups
            .Where(group => requested?.Contains(group.Vmid) is not false)
            .Where(group => MayBeLost(cluster, group) || (requested is not null && !lostVmids.Contains(group.Vmid)))
            .OrderByDescending(group => group.Files[0].CreatedAt)
            .DistinctBy(group => (group.Vmid, group.Type));
        foreach (var (index, group) in selected.Index())
        {
            var backup = group.Files.FirstOrDefault(file => IsUsable(file, sources));
            var storage = cluster.Current.Storage(backup?.StorageId ?? "");
            var reason =
                index < MaxGuests
                    ? FindObstacle(cluster, group, backup, storage)
                    : $"One plan checks at most {MaxGuests} guests. Select fewer guests.";
            if (reason is not null)
            {
                leftOut.Add(new(group.Vmid, group.Holder?.Name, group.Type, reason));
                continue;
            }

            var config = await BackupConfigQuery.ReadAsync(readers, cluster, storage!, backup!, cancellationToken);
            if (config.Value is null)
            {
                leftOut.Add(
                    new(
                        group.Vmid,
                        null,
                        group.Type,
                        $"Cannot read the configuration in its backup: {config.Error!.Detail}"
                    )
                );
                continue;
            }

            var candidate = new RestoreCandidate(group, backup!, storage!, config.Value);
            var (existing, sharesAddress) = await FindExistingAsync(cluster, candidate, cancellationToken);
            if ((FindNewerCopy(candidate, candidates) ?? existing) is { } copy)
            {
                leftOut.Add(candidate.LeaveOut(copy));
            }
            else
            {
                candidates.Add(candidate with { NeedsNewAddresses = sharesAddress });
            }
        }

        return (candidates, leftOut);
    }

    private static bool MayBeLost(LiveCluster cluster, BackupGroup group) =>
        !group.IsOfDeletedGuest && (group.Holder is null || !IsOnline(cluster, group.Holder));

    private static bool IsOnline(LiveCluster cluster, GuestView guest) =>
        cluster.Current.Node(guest.Node) is { Status: NodeStatus.Online };

    private static bool IsUsable(BackupFile file, CoverageSources sources)
    {
        var lastTest = sources.RestoreTests?[file.Volume.VmId!.Value].FirstOrDefault(test =>
            test.BackupAt == file.CreatedAt
        );
        return file.IsRestorable && lastTest?.Error is null;
    }

    private static string? FindObstacle(
        LiveCluster cluster,
        BackupGroup group,
        BackupFile? backup,
        StorageView? storage
    )
    {
        if (group.IsOfDeletedGuest)
        {
            return "A user deleted it. Restore it under Backups → Recently deleted, or restore one of its backups.";
        }

        if (group.Holder is { } holder && !IsOnline(cluster, holder))
        {
            return $"{holder.Node} is not online, but still owns the guest and its ID, and may still be running it. "
                + "Bring the node back, or make sure that it is off and recover the guest in Proxmox.";
        }

        if (backup is null)
        {
            return "None of its backups is usable: each has failed a verification or a restore test, or lacks its encryption key.";
        }

        return storage is { Status: StorageStatus.Available }
            ? null
            : $"Its backup is on {backup.StorageId}, which is not available.";
    }

    /// <summary>A guest that once changed its ID has backups under both.</summary>
    private static string? FindNewerCopy(RestoreCandidate candidate, List<RestoreCandidate> newer) =>
        newer.Find(other => ShareMacAddress(other.Config, candidate.Config)) is { } copy
            ? $"It has the same MAC address as guest {copy.Vmid}, whose backup is newer."
            : null;

    private static bool ShareMacAddress(GuestConfig first, GuestConfig second) =>
        GuestMarks.From(first.Settings).SharesMacAddress(GuestMarks.From(second.Settings));

    /// <summary>
    /// Looks for the guest under another ID or name, and in the other clusters, which can share the backup storage.
    /// An unreachable cluster does not count, because it can be the installation that was lost.
    /// </summary>
    private async Task<(string? Existing, bool SharesAddress)> FindExistingAsync(
        LiveCluster cluster,
        RestoreCandidate candidate,
        CancellationToken cancellationToken
    )
    {
        var similar =
            from owner in clusters.All
            where owner.Key == cluster.Key || BackupStatusReader.DescribeUnavailable(owner, owner.Key) is null
            from guest in owner.Current.View.Guests
            where !guest.Missing && guest.Type == candidate.Group.Type
            where guest.Vmid == candidate.Vmid || guest.Name == candidate.Config.Name
            select (Owner: owner, Guest: guest);
        var sharesAddress = false;
        foreach (var (owner, guest) in similar)
        {
            var name = owner.Key == cluster.Key ? guest.DisplayName : $"{guest.DisplayName} in {owner.Entry.Name}";
            var mayBeSame = owner.Key != cluster.Key || candidate.Group.MayLiveOnAs(cluster, guest);
            if (mayBeSame && owner.Key == cluster.Key && guest.Name == candidate.Config.Name)
            {
                return ($"It exists as {name}.", false);
            }

            var config = await readers
                .For(owner, CallerScope.Current)
                .ReadAsync(
                    GuestConfigAge,
                    client =>
                        client.GetGuestConfigNowAsync(guest.Node, guest.GetApiType(), guest.Vmid, cancellationToken),
                    cancellationToken
                );
            if (config.Value is null)
            {
                return ($"It may exist as {name}, whose configuration cannot be read: {config.Error!.Detail}", false);
            }

            if (ShareMacAddress(config.Value, candidate.Config))
            {
                if (mayBeSame)
                {
                    return ($"It exists as {name}.", true);
                }

                sharesAddress = true;
            }
        }

        return (null, sharesAddress);
    }
}
