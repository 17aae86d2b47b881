using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Cluster;

/// <summary>Something that a node or a cluster tells of when asked: what it is, how it is, and whether that is as it should be.</summary>
internal sealed record PartHealth(string What, string State, bool Bad);

internal sealed record ClockDrift(TimeSpan Away);

/// <summary>A disk on a storage; <c>Bytes</c> is how large it may grow.</summary>
internal sealed record LoneDisk(string Volume, int Vmid, long Bytes);

internal sealed record KeptSnapshot(string Name, DateTimeOffset At);

/// <summary>A replication that fails, and the node that it copies to.</summary>
internal sealed record FailingReplication(string Job, int? Vmid, string? To, int Failures, string? Error);

/// <summary>Asks nodes how they are, within what watching may cost. Null is always: it could not be read now.</summary>
internal sealed partial class Checkups(Lookups lookups, Backups backups, TimeProvider clock)
{
    private const int LogLines = 500;
    private static readonly TimeSpan Keep = TimeSpan.FromSeconds(30);

    public Task<IReadOnlyList<PartHealth>?> ServicesAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) =>
        AskAsync<IReadOnlyList<PartHealth>>(
            cluster,
            $"services of {node}",
            1,
            async client =>
                [
                    .. (await client.GetServicesAsync(node, CancellationToken.None)).Select(s => new PartHealth(
                        s.Service,
                        s.ActiveState ?? s.State ?? "unknown",
                        s is { ActiveState: "failed" } or { State: "failed" }
                    )),
                ],
            cancellationToken
        );

    public Task<IReadOnlyList<PartHealth>?> PoolsAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) =>
        AskAsync<IReadOnlyList<PartHealth>>(
            cluster,
            $"pools of {node}",
            1,
            async client =>
                [
                    .. (await client.GetZfsPoolsAsync(node, CancellationToken.None)).Select(p => new PartHealth(
                        p.Name,
                        p.Health ?? "unknown",
                        p.Health is not (null or "ONLINE")
                    )),
                ],
            cancellationToken
        );

    /// <summary>The health of disks by SMART. Asking a hard disk wakes it.</summary>
    public Task<IReadOnlyList<PartHealth>?> DisksAsync(
        LiveCluster cluster,
        string node,
        bool hardDisksToo,
        CancellationToken cancellationToken
    ) =>
        AskAsync<IReadOnlyList<PartHealth>>(
            cluster,
            $"smart of {node}",
            2,
            async client =>
            {
                if (hardDisksToo)
                {
                    return
                    [
                        .. (await client.GetDisksAsync(node, withSmart: true, CancellationToken.None)).Select(d =>
                            Of(d, d.Health, d.Wearout)
                        ),
                    ];
                }

                List<PartHealth> found = [];
                foreach (
                    var disk in (await client.GetDisksAsync(node, withSmart: false, CancellationToken.None)).Where(d =>
                        d.Type is "ssd" or "nvme"
                    )
                )
                {
                    var smart = await client.GetSmartAsync(node, disk.DevPath, CancellationToken.None);
                    found.Add(Of(disk, smart.Health, smart.Wearout));
                }

                return found;
            },
            cancellationToken
        );

    public Task<IReadOnlyList<FailingReplication>?> ReplicationAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) =>
        AskAsync<IReadOnlyList<FailingReplication>>(
            cluster,
            $"replication of {node}",
            1,
            async client =>
                [
                    .. (await client.GetNodeReplicationAsync(node, CancellationToken.None))
                        .Where(j => j.FailCount > 0 || j.Error is not null)
                        .Select(j => new FailingReplication(
                            j.Id,
                            j.Guest,
                            j.Target,
                            j.FailCount ?? 1,
                            j.Error?.Trim()
                        )),
                ],
            cancellationToken
        );

    /// <summary>What is wrong with Ceph; one finding that is well where there is none of it.</summary>
    public Task<PartHealth?> CephAsync(LiveCluster cluster, CancellationToken cancellationToken) =>
        AskAsync(
            cluster,
            "ceph health",
            1,
            async client =>
                await client.GetCephStatusAsync(CancellationToken.None) is { Health: { Status: { } status } health }
                    ? new PartHealth(
                        string.Join(
                            "; ",
                            (health.Checks ?? new Dictionary<string, CephCheck>())
                                .Where(c => c.Value.Muted is not true)
                                .Select(c => c.Value.Summary?.Message ?? c.Key)
                        ),
                        status,
                        status is not "HEALTH_OK"
                    )
                    : new PartHealth("", "none", false),
            cancellationToken
        );

    /// <summary>When a node's certificates end, by their files.</summary>
    public Task<IReadOnlyDictionary<string, DateTimeOffset>?> CertificatesAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) =>
        AskAsync<IReadOnlyDictionary<string, DateTimeOffset>>(
            cluster,
            $"certificates of {node}",
            1,
            async client =>
                (await client.GetCertificatesAsync(node, CancellationToken.None))
                    .Where(c => c.NotAfter is > 0 and < 253_402_300_800)
                    .GroupBy(c => c.FileName ?? "certificate")
                    .ToDictionary(c => c.Key, c => DateTimeOffset.FromUnixTimeSeconds(c.Min(x => x.NotAfter!.Value))),
            cancellationToken
        );

    /// <summary>When each guest was backed up, newest first. Null also when one storage cannot be read: its backups may be the newest.</summary>
    public async Task<IReadOnlyDictionary<int, IReadOnlyList<DateTimeOffset>>?> BackupsAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        List<StorageVolume> all = [];
        // One after another: all at once may be more than there ever is room for beside people.
        foreach (
            var storage in cluster
                .Current.View.Storages.Where(s => s.Content.Contains("backup"))
                .Select(s => s.Name)
                .Distinct()
                .DefaultIfEmpty<string?>(null)
        )
        {
            if (
                (
                    await lookups.CheckAsync(
                        cluster,
                        () => backups.ReadAsync(cluster, null, storage, cancellationToken),
                        cancellationToken
                    )
                ).Value
                is not { Unread: [] } read
            )
            {
                return null;
            }

            all.AddRange(read.Items.Select(b => b.Volume));
        }

        return all.Where(v => v is { VmId: not null, CTime: > 0 and < 253_402_300_800 })
            .GroupBy(v => v.VmId!.Value)
            .ToDictionary(
                g => g.Key,
                g =>
                    (IReadOnlyList<DateTimeOffset>)
                        [.. g.Select(v => DateTimeOffset.FromUnixTimeSeconds(v.CTime!.Value)).OrderDescending()]
            );
    }

    /// <summary>The packages that can be updated, as the node's last look at the sources found.</summary>
    public Task<IReadOnlyList<string>?> UpdatesAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    ) =>
        AskAsync<IReadOnlyList<string>>(
            cluster,
            $"updates of {node}",
            1,
            async client =>
                [
                    .. (await client.GetUpdatesAsync(node, CancellationToken.None))
                        .Select(p => p.Package)
                        .Order(StringComparer.Ordinal),
                ],
            cancellationToken
        );

    /// <summary>How far the clock of a node is from that of this machine.</summary>
    public Task<ClockDrift?> DriftAsync(LiveCluster cluster, string node, CancellationToken cancellationToken) =>
        AskAsync(
            cluster,
            $"clock of {node}",
            1,
            async client => new ClockDrift(
                DateTimeOffset.FromUnixTimeSeconds((await client.GetNodeTimeAsync(node, CancellationToken.None)).Time)
                    - clock.GetUtcNow()
            ),
            cancellationToken
        );

    /// <summary>The disks on a storage whose guest is not there. Null also for a token that may not see all guests: those that it does not see have disks, too.</summary>
    public async Task<IReadOnlyList<LoneDisk>?> LoneDisksAsync(
        LiveCluster cluster,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        if (
            storage.SeenFrom is not { } node
            || await AskAsync(
                cluster,
                "permissions",
                1,
                client => client.GetPermissionsAsync(CancellationToken.None),
                cancellationToken
            )
                is not { } rights
            || !Access.Holds(rights, "/vms", "VM.Audit")
        )
        {
            return null;
        }

        var volumes = await AskAsync(
            cluster,
            $"content {storage.Id}",
            1,
            client => client.GetStorageContentAsync(node, storage.Name, null, null, CancellationToken.None),
            cancellationToken
        );
        return volumes is null
            ? null
            :
            [
                .. volumes
                    .Where(v =>
                        v is { Content: "images" or "rootdir", VmId: > 0 }
                        && cluster.Current.Guest(v.VmId.Value) is null
                    )
                    .Select(v => new LoneDisk(v.VolId, v.VmId!.Value, v.Size ?? 0)),
            ];
    }

    /// <summary>A guest's snapshots, the oldest first.</summary>
    public Task<IReadOnlyList<KeptSnapshot>?> SnapshotsAsync(
        LiveCluster cluster,
        GuestView guest,
        CancellationToken cancellationToken
    ) =>
        AskAsync<IReadOnlyList<KeptSnapshot>>(
            cluster,
            $"snapshots {guest.Vmid}",
            1,
            async client =>
                [
                    .. (
                        await client.GetSnapshotsAsync(
                            guest.Node,
                            Lookups.TypeOf(guest),
                            guest.Vmid,
                            CancellationToken.None
                        )
                    )
                        .Where(s => s is { SnapTime: > 0 and < 253_402_300_800 } && s.Name != "current")
                        .Select(s => new KeptSnapshot(s.Name, DateTimeOffset.FromUnixTimeSeconds(s.SnapTime!.Value)))
                        .OrderBy(s => s.At),
                ],
            cancellationToken
        );

    /// <summary>What became of each guest in a job of many.</summary>
    public Task<BackupLog?> BackupLogAsync(LiveCluster cluster, string upid, CancellationToken cancellationToken) =>
        AskAsync(
            cluster,
            $"log of {upid}",
            2,
            async client =>
            {
                var lines = await client.GetTaskLogTailAsync(Upid.Parse(upid), LogLines, CancellationToken.None);
                var ends = lines
                    .Select(l => BackupEnd().Match(l.T ?? ""))
                    .Where(m => m.Success)
                    .GroupBy(m => int.Parse(m.Groups["vmid"].Value, CultureInfo.InvariantCulture));
                return new BackupLog(
                    ends.ToDictionary(
                        g => g.Key,
                        g => g.Last().Groups["why"] is { Success: true } why ? why.Value : null
                    ),
                    lines.Count < LogLines
                );
            },
            cancellationToken
        );

    private async Task<T?> AskAsync<T>(
        LiveCluster cluster,
        string what,
        int calls,
        Func<ProxmoxClient, Task<T>> ask,
        CancellationToken cancellationToken
    )
        where T : class =>
        (
            await lookups.CheckAsync(
                cluster,
                () => lookups.AskAsync(cluster, what, Keep, calls, ask, cancellationToken),
                cancellationToken
            )
        ).Value;

    private static PartHealth Of(DiskRow disk, string? health, double? left) =>
        new(
            disk.Model is null ? disk.DevPath : $"{disk.DevPath} ({disk.Model.Trim()})",
            health is null or "PASSED" or "OK" or "UNKNOWN" && left is < 10
                ? string.Create(CultureInfo.InvariantCulture, $"{left:0} % of its life left")
                : health ?? "unknown",
            health is not (null or "PASSED" or "OK" or "UNKNOWN") || left is < 10
        );

    [GeneratedRegex(
        @"ERROR: Backup of (?:VM|CT) (?<vmid>\d{3,9}) failed - (?<why>.{0,300})|INFO: Finished Backup of (?:VM|CT) (?<vmid>\d{3,9})"
    )]
    private static partial Regex BackupEnd();
}

/// <summary>The guests of a backup job, each with why it failed, or null; of a long log only the last ones.</summary>
internal sealed record BackupLog(IReadOnlyDictionary<int, string?> Ends, bool IsWhole);
