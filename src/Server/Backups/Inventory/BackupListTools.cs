using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Clusters.Tools;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Backups.Inventory;

/// <summary>The read-only tool that lists backups.</summary>
internal sealed class BackupListTools(TargetResolver resolver, BackupLister backupLister, TimeProvider time)
{
    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.AnyScope),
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
                files.UnreadableStorages.Select(u => new UnreadSource($"{liveCluster.Key}/{u.Storage}", u.Reason))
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

        if (unread.Count > 0 && clusters.Count > 1 && clusters.All(c => unread.Any(u => u.Source == c.Key)))
        {
            throw new ReadFailedException(string.Join(' ', unread.Select(u => $"{u.Source}: {u.Reason}")));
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
