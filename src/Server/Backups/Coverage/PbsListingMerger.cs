using System.Globalization;
using System.Runtime.CompilerServices;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Backups.Inventory;
using Jarvis.Server.Backups.Pbs;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;
using StorageStatus = Jarvis.Server.Clusters.State.StorageStatus;

namespace Jarvis.Server.Backups.Coverage;

/// <summary>
/// Combines the backups that Proxmox VE lists with those that connected backup servers list. For each PBS storage, the
/// newer readable listing of its namespace is used.
/// </summary>
internal sealed class PbsListingMerger
{
    private static readonly VolumeVerification Passed = new() { State = "ok" };
    private static readonly VolumeVerification Failed = new() { State = "failed" };

    // Both inputs are immutable and replaced on refresh, so a result stays valid while their references are the same.
    private readonly ConditionalWeakTable<BackupStatus, CacheEntry> _cache = [];

    public BackupStatus Merge(
        BackupStatus status,
        ClusterView view,
        IReadOnlyDictionary<string, BackupLocation> locations,
        IReadOnlyList<PbsServerState> servers
    )
    {
        if (locations.Count == 0 || status.ListedAt is null)
        {
            return status;
        }

        object[] inputs = [locations, .. servers];
        if (
            !_cache.TryGetValue(status, out var entry)
            || !entry.Inputs.SequenceEqual(inputs, ReferenceEqualityComparer.Instance)
        )
        {
            entry = new(inputs, Combine(status, view, locations, servers));
            _cache.AddOrUpdate(status, entry);
        }

        return entry.Result;
    }

    private static BackupStatus Combine(
        BackupStatus status,
        ClusterView view,
        IReadOnlyDictionary<string, BackupLocation> locations,
        IReadOnlyList<PbsServerState> servers
    )
    {
        var storages = view.Storages.Where(s => !s.Missing && s.Content.Contains("backup")).ToList();
        var unreadable = status.Error is { } error
            ? storages.ConvertAll(storage => new UnreadableStorage(storage.Id, error))
            : [.. status.UnreadableStorages];
        var files = status.Inventory.Files.ToList();
        List<BackupLocation> counted = [];
        foreach (var storage in storages.Where(s => locations.ContainsKey(s.Name)))
        {
            var location = locations[storage.Name];
            var server = servers.FirstOrDefault(s => s.Matches(location.Server, location.Port, location.Fingerprint));
            var isListed = !unreadable.Exists(u => u.Storage == storage.Id);
            // An offline storage stays unknown: the server's cached listing may be from before it went down.
            if (
                storage.Status is StorageStatus.Available
                && server?.GetNamespace(location.Datastore, location.Namespace) is { Error: null } snapshots
                && (!isListed || server.CheckedAt >= status.ListedAt)
            )
            {
                // Proxmox VE hides the groups of other owners, which it could not restore.
                var groups = isListed
                    ? files.Where(file => file.StorageId == storage.Id).Select(GetGroup).ToHashSet()
                    : null;
                files.RemoveAll(file => file.StorageId == storage.Id);
                files.AddRange(
                    ToFiles(storage, snapshots).Where(file => groups?.Contains(GetGroup(file)) is not false)
                );
                unreadable.RemoveAll(u => u.Storage == storage.Id);
                isListed = true;
            }

            // Two storages for one namespace list the same snapshots.
            if (counted.Exists(location.IsSameAs))
            {
                files.RemoveAll(file => file.StorageId == storage.Id);
            }
            else if (isListed)
            {
                counted.Add(location);
            }
        }

        if (status.Error is not null && counted.Count == 0)
        {
            return status;
        }

        return status with
        {
            Error = null,
            Inventory = new(files, storages.FindAll(s => unreadable.Exists(u => u.Storage == s.Id))),
            UnreadableStorages = unreadable,
        };
    }

    private static (GuestType? Type, int? Vmid) GetGroup(BackupFile file) =>
        (BackupOwner.GetGuestType(file.Volume), file.Volume.VmId);

    private static IEnumerable<BackupFile> ToFiles(StorageView storage, PbsNamespaceState snapshots)
    {
        foreach (var (group, members) in snapshots.Groups)
        {
            if (
                group.Type is not ("vm" or "ct")
                || !int.TryParse(group.Id, NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
            )
            {
                continue;
            }

            foreach (var snapshot in members)
            {
                var volume = new StorageVolume
                {
                    VolId = string.Create(
                        CultureInfo.InvariantCulture,
                        $"{storage.Name}:backup/{group.Type}/{group.Id}/{snapshot.Time.UtcDateTime:s}Z"
                    ),
                    Content = "backup",
                    SubType = group.Type == "vm" ? "qemu" : "lxc",
                    VmId = vmid,
                    CTime = snapshot.Time.ToUnixTimeSeconds(),
                    Size = snapshot.SizeBytes,
                    Verification = snapshot.Verification switch
                    {
                        PbsVerification.Ok => Passed,
                        PbsVerification.Failed => Failed,
                        _ => null,
                    },
                };
                yield return new(storage.Name, volume)
                {
                    StorageId = storage.Id,
                    VerifiedAt = snapshot.Verification is PbsVerification.Ok ? snapshot.VerifiedAt : null,
                };
            }
        }
    }

    private sealed record CacheEntry(object[] Inputs, BackupStatus Result);
}
