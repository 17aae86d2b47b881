using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using static Jarvis.Monitoring.Problems.AuditCheck;

namespace Jarvis.Monitoring.Problems;

/// <summary>Checks of storages, ZFS pools, thin pools and Ceph pools.</summary>
internal sealed partial class StorageChecks : IAuditCheckSet
{
    private const double MaxUsage = 0.8;

    /// <summary>Some overcommitment is the purpose of a thin pool.</summary>
    private const double MaxOvercommit = 2;

    /// <summary>Two missed runs of Debian's monthly scrub.</summary>
    private static readonly TimeSpan MaxScrubAge = TimeSpan.FromDays(70);

    public IReadOnlyList<AuditCheck> All =>
        [
            ForCluster("storage-unguarded-mount", c =>
                from storage in GetEnabled(c, "dir")
                where storage["path"].Text.StartsWith("/mnt/", StringComparison.Ordinal)
                where storage["is_mountpoint"] is { Exists: false } or { IsOff: true }
                select new Evidence(storage["storage"].Text, storage["path"].Text)
            ),
            ForCluster("storage-glusterfs", c =>
                GetEnabled(c, "glusterfs").Select(storage => new Evidence(storage["storage"].Text, "GlusterFS"))
            ),
            ForCluster("ceph-min-size", c =>
                GetCephPools(c).Where(pool => pool["min_size"].Number < 2).Select(pool => Describe(pool, "min_size"))
            ),
            ForCluster("ceph-few-replicas", c =>
                GetCephPools(c).Where(pool => pool["size"].Number < 3).Select(pool => Describe(pool, "size"))
            ),
            ForNodes("thin-metadata", c =>
                from pool in c.List(AuditSource.ThinPools)
                where pool["metadata_used"].Number > pool["metadata_size"].Number * MaxUsage
                select new Evidence($"{pool["vg"].Text}/{pool["lv"].Text}", "over 80% of metadata used")
            ),
            ForNodes("thin-overcommitted", c =>
                from pool in c.List(AuditSource.ThinPools)
                let storages = GetEnabled(c, "lvmthin")
                    .Where(s => (s["vgname"].Text, s["thinpool"].Text) == (pool["vg"].Text, pool["lv"].Text))
                    .Select(s => s["storage"].Text)
                    .ToList()
                let volumes = c
                    .Facts.Guests.Where(guest => guest.Node == c.Node)
                    .SelectMany(guest => c.ReadSettings(guest).Volumes)
                let promised = StorageSpace.GetSize(volumes.Where(volume => storages.Contains(volume.Storage ?? "")))
                where promised > MaxOvercommit * pool["lv_size"].Number
                select new Evidence(
                    $"{pool["vg"].Text}/{pool["lv"].Text}",
                    $"{Sizes.Format(promised)} of disks on {Sizes.Format(pool["lv_size"].Number)}"
                )
            ),
            ForNodes("zfs-nearly-full", c =>
                from pool in c.List(AuditSource.ZfsPools)
                where pool["alloc"].Number > pool["size"].Number * MaxUsage
                select new Evidence(pool["name"].Text, "over 80% allocated")
            ),
            ForNodes("zfs-scrub-overdue", c =>
                from pool in GetZfsPools(c)
                let scrubbedAt = ParseScrubTime(pool["scan"].Text)
                where c.Facts.Now - scrubbedAt > MaxScrubAge
                select new Evidence(pool["name"].Text, "last scrub", At: scrubbedAt)
            ),
            ForNodes("zfs-striped", c => GetZfsPools(c).SelectMany(FindStripedDisks)),
        ];

    private static IEnumerable<ApiValue> GetEnabled(AuditContext context, string type) =>
        context.List(AuditSource.Storages).Where(storage => storage["type"].Text == type && !storage["disable"].IsOn);

    private static IReadOnlyList<ApiValue> GetCephPools(AuditContext context) =>
        AuditSource.HasOwnCeph(context.Read(AuditSource.Storages)) ? context.List(AuditSource.CephPools) : [];

    private static Evidence Describe(ApiValue cephPool, string setting) =>
        new(cephPool["pool_name"].Text, $"{setting} {cephPool[setting].Text}");

    private static IEnumerable<ApiValue> GetZfsPools(AuditContext context) =>
        context.List(AuditSource.ZfsPools).Select(pool => context.Read(AuditSource.ZfsPool, pool["name"].Text));

    /// <summary>Null unless the last scan was a completed scrub. The node's time zone is ignored.</summary>
    private static DateTimeOffset? ParseScrubTime(string scan) =>
        DateTimeOffset.TryParseExact(
            CompletedScrub().Match(scan).Groups["time"].Value,
            "MMM d HH:mm:ss yyyy",
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal | DateTimeStyles.AllowWhiteSpaces,
            out var time
        )
            ? time
            : null;

    /// <summary>A pool of one disk is a deliberate choice. Log, cache and spare devices are siblings of the data vdevs.</summary>
    private static IEnumerable<Evidence> FindStripedDisks(ApiValue pool)
    {
        var vdevs = pool["children"]
            .Items.FirstOrDefault(child => child["name"].Text == pool["name"].Text)["children"]
            .Items;
        return from vdev in vdevs
            where vdevs.Count > 1 && vdev["children"].Items.Count == 0
            select new Evidence(pool["name"].Text, vdev["name"].Text);
    }

    [GeneratedRegex(@"^scrub repaired .* on \w{3} (?<time>.+)$")]
    private static partial Regex CompletedScrub();
}
