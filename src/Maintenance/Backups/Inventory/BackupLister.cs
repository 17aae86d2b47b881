using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>A backup as its storage lists it.</summary>
internal sealed record BackupFile(string Storage, StorageVolume Volume)
{
    /// <summary>The <see cref="StorageView.Id"/>, which tells the local storages of different nodes apart.</summary>
    public string StorageId { get; init; } = Storage;

    public bool FailedVerification => Volume.Verification?.State is "failed";

    /// <summary>Whether the backup is encrypted with a key that its storage does not have.</summary>
    public bool LacksKey { get; init; }

    public bool IsRestorable => !FailedVerification && !LacksKey;

    public bool WasVerified => Volume.Verification?.State is "ok" or "failed";

    public string VolumeId => Volume.VolId;

    public long? SizeBytes => Volume.Size;

    /// <summary>The start of the verification that the backup passed.</summary>
    public DateTimeOffset? VerifiedAt { get; init; } =
        Volume.Verification is { State: "ok", Upid: var upid } ? PbsUpid.GetStartTime(upid) : null;

    public DateTimeOffset? CreatedAt =>
        Volume.CTime is { } seconds && seconds is >= 0 and <= TimestampLimits.MaxUnixSeconds
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;
}

/// <summary>The backups that were listed, and the unreadable storages that may contain more.</summary>
internal sealed record BackupListing(
    IReadOnlyList<BackupFile> Items,
    IReadOnlyList<UnreadableStorage> UnreadableStorages
)
{
    /// <summary>Whether the list of one guest leaves out backups of an earlier guest with its VMID.</summary>
    public bool OmitsEarlierGuest { get; init; }
}

/// <summary>
/// Lists the backups on all storages of a cluster. An unreadable storage does not hide the others and is never treated
/// as empty.
/// </summary>
internal sealed class BackupLister(ClusterReaders readers)
{
    private const string MissingPrivileges =
        "The API token needs Datastore.AllocateSpace on the storage and VM.Backup on the guests to list backups.";
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan PermissionsCacheDuration = TimeSpan.FromMinutes(1);

    /// <param name="cluster">The cluster.</param>
    /// <param name="vmid">Limits the list to one guest; null for all guests.</param>
    /// <param name="storage">Limits the list to one storage; null for all storages.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public Task<Result<BackupListing, ApiError>> ReadAsync(
        LiveCluster cluster,
        int? vmid,
        string? storage,
        CancellationToken cancellationToken
    ) => ListAsync(cluster, vmid, storage, bypassCache: false, cancellationToken);

    /// <summary>Lists the backups of all guests on one storage or on all, bypassing the caches.</summary>
    public Task<Result<BackupListing, ApiError>> ReadNowAsync(
        LiveCluster cluster,
        string? storage,
        CancellationToken cancellationToken
    ) => ListAsync(cluster, null, storage, bypassCache: true, cancellationToken);

    private async Task<Result<BackupListing, ApiError>> ListAsync(
        LiveCluster cluster,
        int? vmid,
        string? storage,
        bool bypassCache,
        CancellationToken cancellationToken
    )
    {
        var view = cluster.Current.View;
        var backupStorages = view
            .Storages.Where(s => s.Content.Contains("backup") && (storage is null || s.Name == storage))
            .ToList();
        var access = await GetHiddenStoragesAsync(
            cluster,
            vmid,
            [.. backupStorages.Select(p => p.Name).Distinct()],
            cancellationToken
        );
        if (access.Value is not { } hidden)
        {
            return access.Error!;
        }

        var readable = backupStorages
            .Where(p => p.Status is StorageStatus.Available && !hidden.Contains(p.Name))
            .ToList();
        var skipped = backupStorages
            .Except(readable)
            .Select(p => new UnreadableStorage(
                p.Id,
                hidden.Contains(p.Name) ? MissingPrivileges : DescribeUnavailable(p, view)
            ))
            .ToList();
        if (readable.Count == 0 && skipped.Count > 0)
        {
            return NoReadableStorageError(skipped);
        }

        var result = await readers
            .For(cluster, CallerScope.Current)
            .ReusingFailures()
            .ReadAsync(
                bypassCache ? ReadPolicy.Uncached : CacheDuration,
                async client => await Task.WhenAll(readable.Select(s => ReadAsync(client, s, vmid, cancellationToken))),
                cancellationToken
            );
        if (result.Value is not { } listings)
        {
            return result.Error!;
        }

        UnreadableStorage[] unreadable = [.. listings.Select(a => a.Unread).OfType<UnreadableStorage>(), .. skipped];
        if (unreadable.Length > 0 && listings.All(a => a.Unread is not null))
        {
            return NoReadableStorageError(unreadable);
        }

        var owner = vmid is { } id ? cluster.Current.Guest(id) : null;
        return new BackupListing(
            [
                .. listings
                    .SelectMany(a => a.Items)
                    .Where(b => owner is null || BackupOwner.BelongsTo(b.Volume, owner, cluster.Ledger))
                    .Where(b => BackupOwner.IsVisible(b.Volume, cluster))
                    .DistinctBy(b => (b.Storage, b.Volume.VolId, b.Volume.CTime))
                    .OrderByDescending(b => b.Volume.CTime ?? 0),
            ],
            [.. unreadable.OrderBy(u => u.Storage, StringComparer.Ordinal)]
        )
        {
            OmitsEarlierGuest =
                owner is not null
                && listings
                    .SelectMany(a => a.Items)
                    .Any(b =>
                        BackupOwner.HasIdAndType(b.Volume, owner)
                        && !BackupOwner.BelongsTo(b.Volume, owner, cluster.Ledger)
                    ),
        };
    }

    private static async Task<(IReadOnlyList<BackupFile> Items, UnreadableStorage? Unread)> ReadAsync(
        ProxmoxClient client,
        StorageView backupStorage,
        int? vmid,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var node = backupStorage.QueryNode!;
            var name = backupStorage.Name;
            var rows = await client.GetStorageContentAsync(node, name, "backup", vmid, cancellationToken);
            var finished = rows.Where(v => !UnfinishedBackup.Matches(v));
            return ([.. finished.Select(v => new BackupFile(name, v) { StorageId = backupStorage.Id })], null);
        }
        catch (ProxmoxException failure) when (failure.Kind is not ProxmoxFailure.Forbidden)
        {
            return ([], new(backupStorage.Id, failure.Message));
        }
    }

    private static string DescribeUnavailable(StorageView backupStorage, ClusterView view)
    {
        if (backupStorage.Missing)
        {
            return "Proxmox no longer lists the storage.";
        }

        if (
            backupStorage.Node is { } nodeName
            && view.Nodes.FirstOrDefault(n => n.Name == nodeName) is not { Status: NodeStatus.Online }
        )
        {
            return $"Node {nodeName} is not online.";
        }

        return backupStorage.Status is StorageStatus.Unavailable
            ? "Proxmox reports the storage as unavailable."
            : "Proxmox reports the storage's status as unknown.";
    }

    public static ApiError NoReadableStorageError(IEnumerable<UnreadableStorage> unreadable) =>
        new(
            StatusCodes.Status502BadGateway,
            "STORAGE_UNREADABLE",
            $"Cannot list backups: no backup storage is readable. "
                + $"{string.Join(' ', unreadable.Select(u => $"{u.Storage}: {u.Reason}"))}"
        );

    /// <summary>
    /// Proxmox silently omits backups that the token cannot see. That must not be mistaken for having no backups.
    /// </summary>
    /// <returns>The storages whose backups the token cannot list, or an error if it can list none.</returns>
    private async Task<Result<List<string>, ApiError>> GetHiddenStoragesAsync(
        LiveCluster cluster,
        int? vmid,
        IReadOnlyList<string> storages,
        CancellationToken cancellationToken
    )
    {
        var guests = vmid is { } guestId ? $"/vms/{guestId}" : "/vms";
        foreach (var maxAge in (TimeSpan[])[PermissionsCacheDuration, CacheDuration])
        {
            var result = await readers
                .For(cluster, CallerScope.Current)
                .ReadAsync(maxAge, client => client.GetPermissionsAsync(cancellationToken), cancellationToken);
            if (result.Value is not { } permissions)
            {
                return result.Error!;
            }

            var hidden = storages.Where(s => !PermissionEvaluator.CanListBackups(permissions, s, guests)).ToList();
            var canListAll =
                storages.Count == 0 ? PermissionEvaluator.Evaluate(permissions, "").CanSeeStorage : hidden.Count == 0;
            if (canListAll || maxAge == CacheDuration && hidden.Count < storages.Count)
            {
                return hidden;
            }
        }

        return PermissionDenial.ForHiddenBackups(readers.GetTokenId(cluster)).ToApiError();
    }
}
