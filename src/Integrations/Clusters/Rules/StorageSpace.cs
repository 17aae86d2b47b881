using System.Globalization;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>The one rule for what a plan says about the free space after its action.</summary>
internal static class StorageSpace
{
    private const long Gib = 1L << 30;

    /// <summary>The default threshold of the alert for a nearly full storage.</summary>
    [Limit("Usage of a storage from which a plan warns of its free space")]
    private const double NearlyFull = 0.85;

    /// <summary>Returns the disks' sizes in bytes. A disk without a size counts as empty.</summary>
    public static long GetSize(IEnumerable<GuestVolume> volumes) =>
        FromGib(volumes.Sum(volume => Sizes.ParseGib(volume.Size) ?? 0));

    public static long FromGib(double gib) => (long)(gib * Gib);

    /// <summary>Describes new disks, which take their whole size at once only on thick LVM.</summary>
    /// <exception cref="WrongStateException">Proxmox cannot allocate them.</exception>
    public static PlanWarning DescribeDisks(StorageView storage, long bytes) =>
        storage.Type is "lvm" && bytes > storage.Free
            ? throw new WrongStateException(
                $"{storage.Id} has only {Sizes.FormatGib(storage.Free)} free, and {Sizes.FormatGib(bytes)} "
                    + "are needed. Free up space, or choose another storage."
            )
            : Describe(storage, bytes);

    /// <summary>Describes data of at most <paramref name="maxBytes"/>. It is only a note if there is enough room.</summary>
    public static PlanWarning Describe(StorageView storage, long? maxBytes) =>
        DescribeUsage(storage, maxBytes) with
        {
            Cause = CauseCode.FreeSpace,
            Storage = storage.Id,
            Uses = new SpaceUse(storage, maxBytes ?? 0),
        };

    /// <summary>Warns of the nearly full storages among those of a guest's disks, where a new snapshot would grow.</summary>
    public static IEnumerable<PlanWarning> WarnOfSnapshot(
        ClusterSnapshot snapshot,
        string node,
        IEnumerable<GuestVolume> volumes
    ) =>
        from name in volumes
            .Where(volume => volume is { IsDisk: true, IsUnused: false })
            .Select(volume => volume.Storage)
            .Distinct()
        let storage = snapshot.Storage($"{node}/{name}") ?? snapshot.Storage(name ?? "")
        where storage is { Total: > 0 } && IsNearlyFull(storage, 0)
        select new PlanWarning(
            $"{DescribeUsage(storage, null).Text} A snapshot grows with every change, and can fill it."
        )
        {
            Cause = CauseCode.FreeSpace,
        };

    private static PlanWarning DescribeUsage(StorageView storage, long? maxBytes)
    {
        if (storage is not { Total: > 0 and var total, Used: { } used, Free: { } free })
        {
            return new PlanWarning($"The free space on {storage.Id} is unknown.", WarningSeverity.Note);
        }

        if (maxBytes is not > 0)
        {
            var severity = IsNearlyFull(storage, 0) ? WarningSeverity.Warning : WarningSeverity.Note;
            return new PlanWarning(
                $"{storage.Id} has {Sizes.FormatGib(free)} free ({FormatPercent(used, total)} full).",
                severity
            );
        }

        var bytes = maxBytes.Value;
        if (bytes > free)
        {
            return new PlanWarning(
                $"{storage.Id} has only {Sizes.FormatGib(free)} free, and this can take up to {Sizes.FormatGib(bytes)}.",
                WarningSeverity.Warning
            );
        }

        var remaining = Sizes.FormatGib(free - bytes);
        return IsNearlyFull(storage, bytes)
            ? new PlanWarning(
                $"{storage.Id} is {FormatPercent(used, total)} full, and will be up to {FormatPercent(used + bytes, total)} "
                    + $"full, with {remaining} free.",
                WarningSeverity.Warning
            )
            : new PlanWarning($"{storage.Id} will have at least {remaining} free.", WarningSeverity.Note);
    }

    private static bool IsNearlyFull(StorageView storage, long addedBytes) =>
        storage.Used + addedBytes >= NearlyFull * (storage.Total - storage.Reserved);

    private static string FormatPercent(long used, long total) =>
        string.Create(CultureInfo.InvariantCulture, $"{100.0 * used / total:0}%");

    private sealed record SpaceUse(StorageView Storage, long Bytes) : ResourceUse($"space on {Storage.Id}", Bytes)
    {
        public override PlanWarning Describe() => DescribeUsage(Storage, Bytes);
    }
}
