using System.Text.RegularExpressions;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Investigation.Diagnosis.Facts;

namespace Jarvis.Server.Investigation.Diagnosis.Rules;

/// <summary>Finds full storages, thin pools and root file systems.</summary>
internal static partial class SpaceRules
{
    private const double FullPercent = 99;
    private const double NearlyFullPercent = 90;

    /// <summary>The path of the storage that a default installation has on its root file system.</summary>
    private const string LocalPath = "/var/lib/vz";

    /// <summary>Names the storage that a backup or start lacked space on. Other tasks may write to any storage.</summary>
    public static RuleMatch? MatchTaskError(Fault fault)
    {
        if (
            fault is not { Symptom: Symptom.BackupFailed or Symptom.StartFailed, Failure: { } failure }
            || failure.HasOtherRootCause(line => IsNoSpace(line) || ThinPoolError().IsMatch(line))
        )
        {
            return null;
        }

        if (failure.FindLine(ThinPoolError()) is { } thinLine)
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

        var line = failure.Lines.FirstOrDefault(IsNoSpace);
        if (line is null)
        {
            return null;
        }

        var storage = fault.FindStorageByPath(line);
        if (storage is null && RootPath().IsMatch(line))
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
        return storage is null ? null : Describe(fault, storage, [failure.Quote(line)], storage.Type is "lvmthin");
    }

    /// <summary>Matches a related storage that is full now or, according to the journal, was full at the time.</summary>
    public static RuleMatch? MatchFull(Fault fault)
    {
        if (!fault.IsStorageFaultPossible && fault.Symptom is not Symptom.Stopped)
        {
            return MatchRoot(fault);
        }

        var thinLines = fault
            .Journal.Where(e => e.Program is "kernel" or "dmeventd" or "lvm" && ThinPoolFull().IsMatch(e.Message))
            .ToList();
        // Thick LVM and iSCSI are often fully allocated, which does not affect the guests on them.
        var storages = fault.RelatedStorages.Where(s => s.Type is not ("lvm" or "iscsi" or "iscsidirect")).ToList();
        // A full backup target does not slow a node down.
        var isPossible = fault.Guest is not null || fault.Symptom is not Symptom.Slow;
        if (isPossible && storages.Find(storage => GetUsage(fault, storage) >= FullPercent) is { } full)
        {
            var isThin = full.Type is "lvmthin";
            return (full.Path is LocalPath ? MatchRoot(fault) : null)
                ?? Describe(fault, full, [.. RuleMatch.Quote(isThin ? thinLines : [])], isThin);
        }

        // The kernel names only a device number, so the lines may be about another pool that is still full.
        var otherPoolIsFull = fault.Node?.ThinPools.Any(pool => GetUsage(pool) >= FullPercent) is true;
        var thin = storages.Where(storage => storage.Type is "lvmthin").MaxBy(storage => GetUsage(fault, storage));
        var isUnmapped = fault is { StorageName: null, Guest: null or { Storages.Count: 0 } };
        if (thinLines.Count > 0 && (isUnmapped || thin is not null && !otherPoolIsFull))
        {
            return Describe(fault, thin, [.. RuleMatch.Quote(thinLines)], isThin: true);
        }

        return MatchRoot(fault);
    }

    /// <summary>Matches a storage whose alert has no other explanation than its usage.</summary>
    public static RuleMatch? MatchNearlyFull(Fault fault)
    {
        if (
            fault is not { Symptom: Symptom.StorageError, StorageName: not null }
            || fault.RelatedStorages.FirstOrDefault() is not { Available: true } storage
            || GetUsage(fault, storage) is not (>= NearlyFullPercent and var usage)
        )
        {
            return null;
        }

        return Describe(fault, storage, [], storage.Type is "lvmthin") with
        {
            Summary = $"Storage {storage.Name} is nearly full ({RuleMatch.FormatPercent(usage)}).",
        };
    }

    private static RuleMatch? MatchRoot(Fault fault)
    {
        var isAffected = fault.Failure?.IsIoError
            ?? fault is { Guest: null, StorageName: null, Symptom: not Symptom.Rebooted }
                && !fault.Symptom.IsTaskFailure();
        if (!isAffected || !(fault.Node?.RootPercent >= FullPercent))
        {
            return null;
        }

        return DescribeRoot(fault, [.. RuleMatch.Quote(fault.Journal.Where(entry => IsNoSpace(entry.Message)))]);
    }

    private static bool IsNoSpace(string text) => NoSpace().IsMatch(text) && !KernelLimit().IsMatch(text);

    private static ThinPoolFacts? FindPool(Fault fault, StorageFacts? storage) =>
        fault.Node?.ThinPools.FirstOrDefault(pool => pool.Name == storage?.Pool);

    private static double GetUsage(ThinPoolFacts pool) => Math.Max(pool.DataPercent ?? 0, pool.MetadataPercent ?? 0);

    private static double GetUsage(Fault fault, StorageFacts storage) =>
        Math.Max(storage.UsedPercent ?? 0, FindPool(fault, storage) is { } pool ? GetUsage(pool) : 0);

    private static RuleMatch Describe(Fault fault, StorageFacts? storage, List<DiagnosisEvidence> evidence, bool isThin)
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
            var advice = storage is null
                ? "Free up space on the storage, or enlarge it."
                : StorageAdvice.ForContent(storage.Type, storage.Content);
            return new(
                Causes.StorageFull,
                name is null ? "A storage ran out of space." : $"Storage {name} ran out of space.",
                fault switch
                {
                    { Failure: not null } => $"{advice} Then retry the task.",
                    { Guest: not null, Symptom: Symptom.Frozen } => $"{advice} Then resume the guest.",
                    _ => advice,
                },
                evidence
            );
        }

        var isMetadata = pool?.MetadataPercent > pool?.DataPercent;
        var subject = storage switch
        {
            null => $"A thin pool on {fault.Node?.Name}",
            { Pool: null } => $"The thin pool of storage {storage.Name}",
            _ => $"The thin pool {storage.Pool} of storage {storage.Name}",
        };
        return new(
            Causes.ThinPoolFull,
            $"{subject} ran out of {(isMetadata ? "metadata" : "data")} space.",
            isMetadata
                ? "Extend the pool's metadata with lvextend --poolmetadatasize, then check the guests' file systems."
                : "Delete snapshots, run fstrim in the guests, or extend the pool with lvextend. Then check the guests' file systems.",
            evidence
        );
    }

    private static RuleMatch DescribeRoot(Fault fault, List<DiagnosisEvidence> evidence)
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
            "Free up space: find the largest folders with du -xh / | sort -h, and delete old backups, ISO images or logs.",
            evidence
        );
    }

    [GeneratedRegex(@"free space in thin pool \S+ reached threshold|[Tt]hin pool.* (?:is out of|is full|read.only)")]
    private static partial Regex ThinPoolError();

    [GeneratedRegex(
        @"switching pool to out-of-data-space|thin: .*no free (?:meta)?data space|space map metadata: unable to allocate"
            + @"|[Tt]hin pool \S+ (?:meta)?data is now (?:100|99)\."
    )]
    private static partial Regex ThinPoolFull();

    [GeneratedRegex(
        @"no space left on device|ENOSPC|disk quota exceeded|out of space|not enough (?:free )?space|disk is full",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex NoSpace();

    /// <summary>The kernel reports some exhausted limits with the error codes of a full disk.</summary>
    [GeneratedRegex(@"inotify|keyring|cgroup|watch", RegexOptions.IgnoreCase)]
    private static partial Regex KernelLimit();

    [GeneratedRegex(@"[\s'""](?:/var/tmp|/tmp|/var/log|/etc/pve|/var/lib/(?:lxc|pve))")]
    private static partial Regex RootPath();
}
