using Jarvis.Server.Backups.Coverage;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Operations.Provisioning;
using GuestConfig = Jarvis.Proxmox.GuestConfig;
using GuestType = Jarvis.Server.Clusters.State.GuestType;

namespace Jarvis.Server.Backups.Recovery;

/// <summary>A guest that does not exist, with its newest usable backup and the configuration in it.</summary>
internal sealed record RestoreCandidate(BackupGroup Group, BackupFile Backup, StorageView Storage, GuestConfig Config)
{
    public int Vmid => Group.Vmid;

    public bool IsContainer => Group.Type is GuestType.Container;

    public LeftOutGuest LeaveOut(string reason) => new(Vmid, Config.Name, Group.Type, reason);
}

/// <summary>Decides which backups belong to guests that do not exist, and reads their configurations.</summary>
internal sealed class RestoreCandidateFinder(LiveClusters clusters, LookupService lookupService)
{
    /// <summary>Each guest costs a call that opens its backup.</summary>
    public const int MaxGuests = 200;

    /// <summary>The number of existing guests whose backups are opened to see if they belong to an earlier guest.</summary>
    private const int MaxCheckedHolders = 20;

    /// <summary>A backup does not change, and the dashboard plans again with each change of the selection.</summary>
    private static readonly TimeSpan BackupConfigAge = TimeSpan.FromMinutes(10);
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
        var selected = groups
            .Where(group => requested?.Contains(group.Vmid) ?? MayBeLost(cluster, group))
            .OrderByDescending(group => group.Files[0].CreatedAt);
        // After a reinstallation, new guests get the IDs of lost ones.
        var doubtful = groups
            .Where(group => requested is null && !group.IsOfDeletedGuest && !MayBeLost(cluster, group))
            .Where(group => !group.IsNamedAfter(group.Holder!))
            .Take(MaxCheckedHolders)
            .ToList();
        foreach (var (index, group) in selected.Concat(doubtful).Index())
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

            var config = await lookupService.ListStorageAsync(
                cluster,
                $"configuration in {storage!.Id} {backup!.VolumeId}",
                BackupConfigAge,
                1,
                client =>
                    client.GetBackupConfigAsync(
                        storage.Node ?? storage.QueryNode!,
                        backup.VolumeId,
                        CancellationToken.None
                    ),
                cancellationToken
            );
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

            var candidate = new RestoreCandidate(group, backup, storage, config.Value);
            if (
                (
                    FindNewerCopy(candidate, candidates)
                    ?? await FindExistingAsync(cluster, candidate, cancellationToken)
                ) is
                { } copy
            )
            {
                leftOut.Add(candidate.LeaveOut(copy));
            }
            else
            {
                candidates.Add(candidate);
            }
        }

        leftOut.RemoveAll(guest => doubtful.Exists(group => group.Vmid == guest.Vmid && group.Type == guest.Type));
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
        GetMacAddresses(first).Intersect(GetMacAddresses(second), StringComparer.OrdinalIgnoreCase).Any();

    private static IEnumerable<string> GetMacAddresses(GuestConfig config) =>
        config.Networks.Keys.Select(key => InterfaceRequest.FindMacAddress(config[key]!)).OfType<string>();

    /// <summary>
    /// Looks for the guest under another ID or name, and in the other clusters, which can share the backup storage.
    /// An unreachable cluster does not count, because it can be the installation that was lost.
    /// </summary>
    private async Task<string?> FindExistingAsync(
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
        foreach (var (owner, guest) in similar)
        {
            var name = owner.Key == cluster.Key ? guest.DisplayName : $"{guest.DisplayName} in {owner.Entry.Name}";
            if (owner.Key == cluster.Key && guest.Name == candidate.Config.Name)
            {
                return $"It exists as {name}.";
            }

            var config = await lookupService.QueryAsync(
                owner,
                $"configuration before a restore {guest.Vmid}",
                GuestConfigAge,
                1,
                client =>
                    client.GetGuestConfigNowAsync(
                        guest.Node,
                        LookupService.GetApiGuestType(guest),
                        guest.Vmid,
                        CancellationToken.None
                    ),
                cancellationToken
            );
            if (config.Value is null)
            {
                return $"It may exist as {name}, whose configuration cannot be read: {config.Error!.Detail}";
            }

            if (ShareMacAddress(config.Value, candidate.Config))
            {
                return $"It exists as {name}.";
            }
        }

        return null;
    }
}
