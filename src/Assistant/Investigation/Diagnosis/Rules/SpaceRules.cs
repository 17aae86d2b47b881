using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Investigation;

/// <summary>Finds full storages, thin pools and root file systems.</summary>
internal static class SpaceRules
{
    private const double FullPercent = 99;
    private const double NearlyFullPercent = 90;

    /// <summary>From this usage, it answers the question why a storage is so full.</summary>
    private const double WellFilledPercent = 80;

    /// <summary>Below this usage, there is nothing worth deleting.</summary>
    private const double MinUsedPercent = 10;

    /// <summary>The path of the storage that a default installation has on its root file system.</summary>
    private const string LocalPath = "/var/lib/vz";

    /// <summary>Names the storage that a backup or start lacked space on. Other tasks may write to any storage.</summary>
    public static RuleMatch? MatchTaskError(FaultCase fault)
    {
        if (
            fault is not { Symptom: Symptom.BackupFailed or Symptom.StartFailed, Failure: { } failure }
            || failure.HasOtherRootCause(tags => tags.IsOutOfSpace || tags.Has(LogTag.ThinPoolError))
        )
        {
            return null;
        }

        if (failure.FindLine(tags => tags.Has(LogTag.ThinPoolError)) is { } thinLine)
        {
            var pools = fault.NodeStorages.Where(storage => storage.Type is "lvmthin").ToList();
            var named = pools.Find(s => s.Pool is not null && thinLine.Contains(s.Pool, StringComparison.Ordinal));
            return Describe(
                fault,
                named ?? fault.RelatedStorages.FirstOrDefault(pools.Contains),
                [failure.Quote(thinLine)],
                isThin: true
            );
        }

        var line = failure.FindLine(tags => tags.IsOutOfSpace);
        if (line is null)
        {
            return null;
        }

        var storage = fault.FindStorageByPath(line);
        if (storage is null && LogSubjects.NamesPathOnRoot(line))
        {
            var root = DescribeRoot(fault, [failure.Quote(line)]);
            return failure.Explanation.IsRootCause()
                ? root with
                {
                    NextStep = failure.Explanation!.NextStep ?? "",
                }
                : root;
        }

        // A line without a path is about the backup's target, or else about a storage that is still nearly full.
        var isAboutSource =
            line.Contains("zfs", StringComparison.Ordinal) || line.Contains("snapshot", StringComparison.Ordinal);
        storage ??= (isAboutSource ? null : fault.BackupStorage)
            ?? fault
                .RelatedStorages.Where(s => s != fault.BackupStorage && GetUsage(fault, s) >= NearlyFullPercent)
                .MaxBy(s => s.UsedPercent);
        if (
            storage is { FreeBytes: { } free }
            && storage == fault.BackupStorage
            && !(fault.Guest?.DiskBytes < free)
            && GetUsage(fault, storage) < NearlyFullPercent
        )
        {
            return DescribeLargeBackup(fault, storage, free, failure.Quote(line));
        }

        return storage is null ? null : Describe(fault, storage, [failure.Quote(line)], storage.Type is "lvmthin");
    }

    public static bool IsFull(FaultCase fault, StorageFacts storage) => GetUsage(fault, storage) >= FullPercent;

    /// <summary>Matches a related storage that is full now or, according to the journal, was full at the time.</summary>
    public static RuleMatch? MatchFull(FaultCase fault)
    {
        if (!fault.IsStorageFaultPossible && fault.Symptom is not (Symptom.Stopped or Symptom.Unreachable))
        {
            return MatchRoot(fault);
        }

        // Thick LVM and iSCSI are often fully allocated, which does not affect the guests on them.
        var storages = fault.RelatedStorages.Where(s => s.Type is not ("lvm" or "iscsi" or "iscsidirect")).ToList();
        // A full backup target does not slow a node down, or take it off the network.
        var isPossible = fault.Guest is not null || fault.Symptom is not (Symptom.Slow or Symptom.Unreachable);
        if (isPossible && storages.Find(storage => IsFull(fault, storage)) is { } full)
        {
            return (full.Path is LocalPath ? MatchRoot(fault) : null)
                ?? Describe(fault, full, [.. RuleMatch.Quote(FindThinLines(fault, full))], full.Type is "lvmthin");
        }

        if (fault.Subject is FaultSubject.Space || fault.Symptom is Symptom.Unreachable)
        {
            return MatchRoot(fault);
        }

        if (storages.Find(storage => FindThinLines(fault, storage).Count > 0) is { } wasFull)
        {
            return Describe(fault, wasFull, [.. RuleMatch.Quote(FindThinLines(fault, wasFull))], isThin: true);
        }

        var isUnmapped = fault is { StorageName: null, Guest: null or { Storages.Count: 0 } };
        return isUnmapped && ListThinLines(fault) is [_, ..] lines
            ? Describe(fault, null, [.. RuleMatch.Quote(lines)], isThin: true)
            : MatchRoot(fault);
    }

    /// <summary>Matches a storage whose alert has no other explanation than its usage.</summary>
    public static RuleMatch? MatchNearlyFull(FaultCase fault)
    {
        if (
            fault is not { Symptom: Symptom.StorageError, StorageName: not null }
            || fault.RelatedStorages.FirstOrDefault() is not { Available: true } storage
            || GetUsage(fault, storage) < (fault.Subject is FaultSubject.Space ? WellFilledPercent : NearlyFullPercent)
        )
        {
            return null;
        }

        var usage = GetUsage(fault, storage);
        var percent = RuleMatch.FormatPercent(usage);
        var summary = storage.LargestUse is { } largest
            ? $"{largest} take the most space on storage {storage.Name}, which is {percent} full."
            : $"Storage {storage.Name} is nearly full ({percent}).";
        if (
            usage > (storage.UsedPercent ?? 0) + 1
            && FindPool(fault, storage) is { } pool
            && pool.MetadataPercent > pool.DataPercent
        )
        {
            summary =
                $"The metadata of the thin pool {pool.Name} of storage {storage.Name} is nearly full ({percent}).";
        }

        return Describe(fault, storage, [], storage.Type is "lvmthin") with
        {
            Summary = $"{summary}{DescribeReservation(fault, storage)}",
        };
    }

    private static List<JournalEntry> ListThinLines(FaultCase fault) =>
        [.. fault.Journal.Where(e => e.Program is "kernel" or "dmeventd" or "lvm" && e.Has(LogTag.ThinPoolFull))];

    /// <summary>dmeventd names the pool. The kernel names only a device number, which is certain only if no other pool can be meant.</summary>
    private static List<JournalEntry> FindThinLines(FaultCase fault, StorageFacts storage)
    {
        if (storage.Type is not "lvmthin")
        {
            return [];
        }

        var lines = ListThinLines(fault);
        var device = string.Join(
            '-',
            (storage.Pool ?? "").Split('/').Select(name => name.Replace("-", "--", StringComparison.Ordinal))
        );
        var named = lines.ToLookup(entry => entry.Program is "kernel" ? null : (bool?)NamesPool(entry.Message, device));
        var pools = fault.Node?.ThinPools ?? [];
        var others = pools.Where(pool => pool.Name != storage.Pool).ToList();
        var isOnlyCandidate = !named[false].Any() && (IsFull(fault, storage) || others.Count == 0);
        return named[true].Any() || isOnlyCandidate ? [.. lines.Except(named[false])] : [];
    }

    private static bool NamesPool(string message, string device) =>
        device.Length == 0 || message.Split(' ').Any(word => word == device || word == $"{device}-tpool");

    /// <summary>vzdump removes its partial archive, so the storage's usage afterwards says nothing about the failure.</summary>
    private static RuleMatch DescribeLargeBackup(
        FaultCase fault,
        StorageFacts storage,
        long free,
        DiagnosisEvidence line
    )
    {
        var size = fault.Guest?.DiskBytes is { } bytes ? $", and {fault.Guest} holds up to {Sizes.Format(bytes)}" : "";
        return new(
            Causes.StorageFull,
            $"The backup does not fit into the free space of storage {storage.Name}, which has {Sizes.Format(free)} free{size}.",
            storage.UsedPercent >= MinUsedPercent
                ? $"Back up to a larger storage, or delete old backups from {storage.Name}."
                : $"Back up to a larger storage, or enlarge {storage.Name}.",
            [line]
        );
    }

    /// <summary>Returns a sentence with a leading space if much of a ZFS storage is reserved, and otherwise nothing.</summary>
    private static string DescribeReservation(FaultCase fault, StorageFacts? storage)
    {
        var reserved = storage?.UsedBytes - storage?.FindPool(fault.Node?.Layout)?.WrittenBytes;
        return storage?.Type is "zfspool" && StorageAdvice.IsMostlyReserved(reserved, storage.UsedBytes)
            ? $" At least {Sizes.Format(reserved)} of its {Sizes.Format(storage.UsedBytes)} is reserved, not written."
            : "";
    }

    private static RuleMatch? MatchRoot(FaultCase fault)
    {
        var isAffected = fault.Failure?.IsIoError
            ?? fault is { Guest: null, StorageName: null, Symptom: not Symptom.Rebooted }
                && !fault.Symptom.IsTaskFailure();
        if (!isAffected || !(fault.Node?.RootPercent >= FullPercent))
        {
            return null;
        }

        return DescribeRoot(fault, [.. RuleMatch.Quote(fault.Journal.Where(entry => entry.Tags.IsOutOfSpace))]);
    }

    private static ThinPoolFacts? FindPool(FaultCase fault, StorageFacts? storage) =>
        fault.Node?.ThinPools.FirstOrDefault(pool => pool.Name == storage?.Pool);

    private static double GetUsage(ThinPoolFacts pool) => Math.Max(pool.DataPercent ?? 0, pool.MetadataPercent ?? 0);

    public static double GetUsage(FaultCase fault, StorageFacts storage) =>
        Math.Max(storage.UsedPercent ?? 0, FindPool(fault, storage) is { } pool ? GetUsage(pool) : 0);

    private static RuleMatch Describe(
        FaultCase fault,
        StorageFacts? storage,
        List<DiagnosisEvidence> evidence,
        bool isThin
    )
    {
        var pool = FindPool(fault, storage);
        if (pool is not null)
        {
            evidence.Add(
                RuleMatch.State(
                    $"Thin pool {pool.Name}: data {RuleMatch.FormatPercent(pool.DataPercent)}, "
                        + $"metadata {RuleMatch.FormatPercent(pool.MetadataPercent)}."
                )
            );
        }
        else if (storage?.UsedPercent is { } used)
        {
            evidence.Add(RuleMatch.State($"Storage {storage.Name} is {RuleMatch.FormatPercent(used)} full."));
        }

        var name = storage?.Name ?? fault.Failure?.BackupStorage;
        if (!isThin)
        {
            var reservation = DescribeReservation(fault, storage);
            var content = storage?.LargestUse is { } largest ? $" {largest} take the most space." : "";
            var advice = (storage, reservation) switch
            {
                (null, _) => "Free up space on the storage, or enlarge it.",
                (_, "") => StorageAdvice.ForContent(storage.Type, storage.Content),
                _ => StorageAdvice.FreeReservations,
            };
            return new(
                Causes.StorageFull,
                name is null
                    ? "A storage ran out of space."
                    : $"Storage {name} ran out of space.{content}{reservation}",
                fault switch
                {
                    { Failure: not null } => $"{advice} Then retry the task.",
                    { Guest: not null, Symptom: Symptom.Frozen } => $"{advice} Then resume the guest.",
                    _ => advice,
                },
                evidence
            );
        }

        // A pool that has been extended since no longer shows what ran out, but its journal lines do.
        var journalLines = evidence.FindAll(line => line.Source.StartsWith("journal", StringComparison.Ordinal));
        var isMetadata =
            journalLines.Count == 0 || (pool is not null && GetUsage(pool) >= FullPercent)
                ? pool?.MetadataPercent > pool?.DataPercent
                : journalLines.Exists(line => line.Text.Contains("metadata", StringComparison.Ordinal));
        var subject = storage switch
        {
            null => $"A thin pool on {fault.Node?.Name}",
            { Pool: null } => $"The thin pool of storage {storage.Name}",
            _ => $"The thin pool {storage.Pool} of storage {storage.Name}",
        };
        var summary = $"{subject} ran out of {(isMetadata ? "metadata" : "data")} space.";
        var step = isMetadata
            ? "Extend the pool's metadata with lvextend --poolmetadatasize, then check the guests' file systems."
            : "Delete snapshots, run fstrim in the guests, or extend the pool with lvextend. Then check the guests' file systems.";
        return TargetStateRules.MatchWriteErrors(fault) is null
            ? new(Causes.ThinPoolFull, summary, step, evidence)
            : new(
                Causes.ThinPoolFull,
                $"{summary} {fault.Guest} can have a read-only or damaged file system.",
                $"{step} Restart {fault.Guest} once the pool has space.",
                evidence
            );
    }

    private static RuleMatch DescribeRoot(FaultCase fault, List<DiagnosisEvidence> evidence)
    {
        if (fault.Node?.RootPercent is { } used)
        {
            evidence.Add(RuleMatch.State($"The root file system is {RuleMatch.FormatPercent(used)} full."));
        }

        var state = fault.Node?.RootPercent >= FullPercent ? "is full" : "ran out of space";
        var local = fault.FindStorageByPath($"{LocalPath}/") is { } storage
            ? $" It also holds storage {storage.Name}."
            : "";
        return new(
            Causes.StorageFull,
            $"The root file system of {fault.Node?.Name} {state}.{local}",
            "Free up space: delete old backups, ISO images or logs. To find them, ask for the largest folders of "
                + $"{fault.Node?.Name}, or without SSH run du -xh / | sort -h there.",
            evidence
        );
    }
}
