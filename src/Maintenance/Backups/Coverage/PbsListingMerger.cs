using System.Globalization;
using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Combines the backups that Proxmox VE lists with those that connected backup servers list. Either token may see
/// only a part of a namespace, so each backup group is taken from the newer listing that has it. Also marks the backups
/// whose encryption key is missing.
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

        object[] inputs = [.. servers];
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
        var unreadable = status.UnreadableStorages.ToList();
        var files = status.Inventory.Files.ToList();
        List<(BackupLocation Location, string StorageId)> counted = [];
        foreach (var storage in storages.Where(s => locations.ContainsKey(s.Name)))
        {
            var location = locations[storage.Name];
            var server = location.FindServer(servers);
            var isListed = !unreadable.Exists(u => u.Storage == storage.Id);
            // An offline storage stays unknown: the server's cached listing may be from before it went down.
            if (
                storage.Status is StorageStatus.Available
                && server?.GetNamespace(location.Datastore, location.Namespace) is { Error: null } snapshots
                && (!isListed || server.CheckedAt >= status.ListedAt)
            )
            {
                var listed = files.FindAll(file => file.StorageId == storage.Id);
                files.RemoveAll(file => file.StorageId == storage.Id);
                var fromServer = ToFiles(storage, snapshots).ToList();
                files.AddRange(isListed ? Update(listed, fromServer) : fromServer);
                unreadable.RemoveAll(u => u.Storage == storage.Id);
                isListed = true;
            }

            if (isListed)
            {
                counted.Add((location, storage.Id));
            }
        }

        // Two storages for one namespace list the same snapshots. One of them may have the key that the other lacks.
        var namespaces = counted.ToDictionary(
            entry => entry.StorageId,
            entry => counted.Find(other => other.Location.IsSameAs(entry.Location)).StorageId
        );
        var distinct = files
            .Select(file =>
                status.Storages.TryGetValue(file.Storage, out var config)
                && BackupStorageRules.LacksKey(config, file.Volume)
                    ? file with
                    {
                        LacksKey = true,
                    }
                    : file
            )
            .OrderBy(file => file.LacksKey)
            .DistinctBy(file =>
                (namespaces.GetValueOrDefault(file.StorageId, file.StorageId), file.VolumeId.Split(':', 2)[^1])
            )
            .ToList();
        if (status.Error is not null && counted.Count == 0)
        {
            return status;
        }

        return status with
        {
            Error = null,
            Inventory = new(distinct, storages.FindAll(s => unreadable.Exists(u => u.Storage == s.Id)))
            {
                Ledger = status.Inventory.Ledger,
            },
            UnreadableStorages = unreadable,
            SometimesOffStorages = BackupLocation.FindSometimesOff(locations, servers),
        };
    }

    /// <summary>Leaves out the groups that Proxmox VE hides: they have another owner, so it could not restore them.</summary>
    private static IEnumerable<BackupFile> Update(List<BackupFile> listed, List<BackupFile> fromServer)
    {
        var newer = fromServer.ToLookup(GetGroup);
        return listed
            .GroupBy(GetGroup)
            .SelectMany(group =>
                newer.Contains(group.Key) ? newer[group.Key].Select(file => KeepKey(file, group)) : group
            );
    }

    /// <summary>The server reports no fingerprint for a backup from an old client, which Proxmox VE marks as encrypted.</summary>
    private static BackupFile KeepKey(BackupFile file, IEnumerable<BackupFile> listed) =>
        file.Volume.Encrypted is null
        && listed.FirstOrDefault(other => other.Volume.CTime == file.Volume.CTime)?.Volume.Encrypted is { } key
            ? file with
            {
                Volume = file.Volume with { Encrypted = key },
            }
            : file;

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
                    Protected = snapshot.Protected,
                    Encrypted = snapshot.KeyFingerprint,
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
