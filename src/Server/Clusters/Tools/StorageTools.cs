using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Privileges;
using Jarvis.Server.Clusters.Queries.Backups;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Operations;

namespace Jarvis.Server.Clusters.Tools;

/// <summary>Read-only tools for backups and storage content.</summary>
internal sealed class StorageTools(TargetResolver resolver, BackupLister backupLister, TimeProvider time)
{
    [
        Tool(Tier.Green, Outside = false),
        Description(
            "The newest backup of each guest, and the guests with no backup or only outdated ones. "
                + "A guest listed without a backup may have one on an unreadable storage (field 'unread')."
        )
    ]
    public async Task<BackupReport> GetBackupsAsync(
        [Target(Kind.Guest, Effect = Effect.Reads)] GuestRef? guest = null,
        StorageId? storage = null,
        [Range(1, 3650)] int? maxAgeDays = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var newest = new List<NewestBackup>();
        var withoutBackup = new List<GuestWithoutBackup>();
        var unread = new List<UnreadSource>();
        var clusters = resolver.GetClusters(cluster);
        foreach (var liveCluster in clusters)
        {
            if (storage is { } storageId && liveCluster.Current.View.Storages.All(s => s.Name != storageId.Value))
            {
                throw new ReadFailedException($"{liveCluster.Key} has no storage {storageId}.");
            }

            var result = await backupLister.ReadAsync(liveCluster, guest?.Id.Value, storage?.Value, cancellationToken);
            if (result.Value is not { } files)
            {
                if (clusters.Count == 1)
                {
                    throw new ReadFailedException(result.Error!.Detail);
                }

                unread.Add(new(liveCluster.Key, result.Error!.Detail));
                continue;
            }

            unread.AddRange(
                files.UnreadableStorages.Select(u => new UnreadSource($"{liveCluster.Key}/{u.Storage}", u.Why))
            );
            var guests = liveCluster
                .Current.View.Guests.Where(g => !g.Missing && (guest is null || g.Vmid == guest.Value.Id.Value))
                .ToDictionary(g => g.Vmid);
            var listed = files.Items.Where(f => f.Volume.VmId is > 0).ToList();
            newest.AddRange(
                listed
                    .GroupBy(f => (Vmid: f.Volume.VmId!.Value, Name: FindOwner(f)?.Name))
                    .Select(g => CreateNewestBackup(liveCluster, g.Key.Name, g.Key.Vmid, [.. g]))
            );
            var restorable = listed
                .Where(f => !f.FailedVerification && FindOwner(f) is not null)
                .ToLookup(f => f.Volume.VmId);
            foreach (var candidate in guests.Values.Where(g => !g.Template))
            {
                var last = restorable[candidate.Vmid].FirstOrDefault();
                if (last is null || AgeInDays(UnixTime.FromSeconds(last.Volume.CTime)) > maxAgeDays)
                {
                    withoutBackup.Add(new(liveCluster.Key, candidate.Vmid, candidate.Name, last is not null));
                }
            }

            GuestView? FindOwner(BackupFile file) =>
                guests.TryGetValue(file.Volume.VmId!.Value, out var owner) && BackupOwner.BelongsTo(file.Volume, owner)
                    ? owner
                    : null;
        }

        if (unread.Count > 0 && clusters.Count > 1 && clusters.All(c => unread.Any(u => u.What == c.Key)))
        {
            throw new ReadFailedException(string.Join(' ', unread.Select(u => $"{u.What}: {u.Why}")));
        }

        var rows = newest.OrderByDescending(b => b.AgeDays ?? double.MaxValue).ToList();
        return new(
            [.. rows.Take(FanOutQuery.MaxRows)],
            [.. withoutBackup.Take(FanOutQuery.MaxRows)],
            Math.Max(0, rows.Count - FanOutQuery.MaxRows),
            Math.Max(0, withoutBackup.Count - FanOutQuery.MaxRows),
            unread
        );
    }

    [
        Tool(Tier.Green, Outside = false),
        Description("Lists a storage's content, newest first: disk images, ISO images, container templates, backups.")
    ]
    public async Task<StorageListing> GetStorageContentAsync(
        StorageId storage,
        NodeName? node = null,
        VolumeKind? content = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, storageView) = FindStorage(storage, node, cluster);
        var permissions = await resolver.QueryAsync(
            liveCluster,
            "permissions",
            client => client.GetPermissionsAsync(CancellationToken.None),
            cancellationToken
        );
        var canListBackups = PermissionEvaluator.CanListBackups(permissions, storageView.Name);
        if (!canListBackups && content is VolumeKind.Backup)
        {
            throw new ReadFailedException(
                PermissionDenial
                    .ForHiddenBackups(resolver.GetTokenId(liveCluster), $"/storage/{storageView.Name}")
                    .Message
            );
        }

        var kind = content?.ToString().ToLowerInvariant();
        var rows = await resolver.QueryAsync(
            liveCluster,
            $"content {storageView.Id} {kind}",
            client =>
                client.GetStorageContentAsync(
                    storageView.QueryNode!,
                    storageView.Name,
                    kind,
                    null,
                    CancellationToken.None
                ),
            cancellationToken
        );
        rows = [.. rows.Where(row => BackupOwner.IsVisible(row, liveCluster))];
        return new(
            liveCluster.Key,
            storageView.Id,
            rows.Count,
            [
                .. rows.OrderByDescending(r => r.CTime ?? 0)
                    .ThenBy(r => r.VolId, StringComparer.Ordinal)
                    .Take(FanOutQuery.MaxRows)
                    .Select(r => new VolumeRow(
                        r.VolId,
                        r.Content,
                        r.Format,
                        r.Size,
                        UnixTime.FromSeconds(r.CTime),
                        r.VmId is > 0 ? r.VmId : null,
                        r.Protected is true
                    )),
            ],
            Math.Max(0, rows.Count - FanOutQuery.MaxRows),
            canListBackups
                ? null
                : "The list may be incomplete: Proxmox silently omits backups, and the disks of guests, that "
                    + "the API token may not see."
        );
    }

    private (LiveCluster Cluster, StorageView Storage) FindStorage(
        StorageId storage,
        NodeName? node,
        ClusterKey? cluster
    )
    {
        if (node is { } nodeName)
        {
            resolver.GetNode(nodeName, cluster);
        }

        var matches = resolver
            .GetClusters(cluster)
            .SelectMany(c =>
                c.Current.View.Storages.Where(s =>
                        !s.Missing
                        && s.Name == storage.Value
                        && (node is null || s.Shared || s.Node == node.Value.Value)
                    )
                    .Select(s => (Cluster: c, Storage: s))
            )
            .ToList();
        var match = matches switch
        {
            [var only] => only,
            [] => throw new ReadFailedException(
                $"There is no storage {storage}{(node is null ? "" : $" on {node}")}. Available: "
                    + string.Join(
                        ", ",
                        resolver
                            .GetClusters(cluster)
                            .SelectMany(c => c.Current.View.Storages)
                            .Select(s => s.Name)
                            .Distinct()
                            .Order(StringComparer.Ordinal)
                    )
                    + "."
            ),
            _ when matches.Select(f => f.Cluster).Distinct().Count() > 1 => throw new ReadFailedException(
                $"Several clusters have a storage {storage}: "
                    + $"{string.Join(", ", matches.Select(f => f.Cluster.Key).Distinct())}. Specify the cluster."
            ),
            _ => throw new ReadFailedException(
                $"Each node has its own storage {storage}. Specify the node: "
                    + $"{string.Join(", ", matches.Select(f => f.Storage.Node))}."
            ),
        };
        return match.Storage is { Status: StorageStatus.Available }
            ? match
            : throw new ReadFailedException(
                $"Cannot list storage {match.Storage.Id}: it is not available, or its state is unknown."
            );
    }

    private double? AgeInDays(DateTimeOffset? at) =>
        at is { } then ? Math.Round((time.GetUtcNow() - then).TotalDays, 1) : null;

    private NewestBackup CreateNewestBackup(
        LiveCluster liveCluster,
        string? guestName,
        int vmid,
        IReadOnlyList<BackupFile> all
    )
    {
        var (storage, volume) = all[0];
        var at = UnixTime.FromSeconds(volume.CTime);
        return new(
            liveCluster.Key,
            vmid,
            guestName,
            at,
            AgeInDays(at),
            volume.VolId,
            storage,
            volume.Size,
            volume.Protected is true,
            volume.Verification?.State,
            all.Count
        );
    }
}

/// <summary>The content type of a volume.</summary>
public enum VolumeKind
{
    Iso,
    Vztmpl,
    Backup,
    Images,
    Rootdir,
    Snippets,
    Import,
}

/// <summary>
/// The newest backup of each guest, oldest first, and the guests with no backup or only outdated ones.
/// </summary>
public sealed record BackupReport(
    IReadOnlyList<NewestBackup> Newest,
    IReadOnlyList<GuestWithoutBackup> WithoutBackup,
    int NewestNotShown,
    int WithoutNotShown,
    IReadOnlyList<UnreadSource> Unread
);

/// <summary>A guest's newest backup. <c>Name</c> is null if the guest no longer exists.</summary>
public sealed record NewestBackup(
    string Cluster,
    int Vmid,
    string? Name,
    DateTimeOffset? At,
    double? AgeDays,
    string Volume,
    string Storage,
    long? Bytes,
    bool Protected,
    string? Verified,
    int Backups
);

/// <summary>
/// A guest without a recent backup. <c>HasOlder</c> is set if it has one that exceeds the requested age.
/// </summary>
public sealed record GuestWithoutBackup(string Cluster, int Vmid, string Name, bool HasOlder);

/// <summary>
/// The content of a storage (<c>NAME</c> if shared, otherwise <c>NODE/NAME</c>). <c>Partial</c> explains why the list
/// may be incomplete.
/// </summary>
public sealed record StorageListing(
    string Cluster,
    string Storage,
    int Total,
    IReadOnlyList<VolumeRow> Items,
    int NotShown,
    string? Partial
);

public sealed record VolumeRow(
    string Volume,
    string? Kind,
    string? Format,
    long? SizeBytes,
    DateTimeOffset? At,
    int? Vmid,
    bool Protected
);
