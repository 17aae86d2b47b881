using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Assistant.Investigation;

/// <summary>Finds a physical disk that reports errors, has dropped out or fails SMART.</summary>
internal static class FailingDiskRule
{
    private const double MinIoWaitPercent = 10;
    private static readonly TimeSpan SameEvent = TimeSpan.FromSeconds(5);

    public static RuleMatch? Match(FaultCase fault)
    {
        var storages = fault.RelatedStorages.ToList();
        var isWholeNode =
            fault is { Guest: null, StorageName: null } || storages.Count == 0 || fault.Guest?.HasHostPaths() is true;
        var local = storages.FindAll(storage => storage.Node is not null || storage.Type is "rbd" or "cephfs");
        if (!fault.IsStorageFaultPossible || fault.Node is not { } node || !isWholeNode && local.Count == 0)
        {
            return null;
        }

        var poolNames = local.Where(s => s.Type is "zfspool").Select(s => s.Pool?.Split('/')[0] ?? s.Name).ToList();
        var scope = DiskScope.For(fault);
        var unhealthyPools = ListUnhealthyPools(node).FindAll(pool => isWholeNode || poolNames.Contains(pool.Name));
        var failed = node
            .Disks.Where(d =>
                !DiskHealth.IsUnknown(d.Health) && d.Health is not ("PASSED" or "OK") && !scope.Excludes(d.Device)
            )
            .ToList();
        switch (fault.Subject)
        {
            case FaultSubject.Pool:
                return unhealthyPools is [var pool, ..] ? DescribePool(fault, pool) : null;
            case FaultSubject.Disk:
                return failed.Count == 0 ? null : DescribeDisks(fault, [], failed, []);
        }

        var errors = FindErrors(fault, scope, pool => isWholeNode || poolNames.Contains(pool));
        var pools = node
            .ZfsPools.Where(p => p.Health is not (null or "ONLINE") && (isWholeNode || poolNames.Contains(p.Name)))
            .ToList();
        var warnings = fault
            .Journal.Where(e => e.Program is "smartd" && e.Has(LogTag.SmartWarning) && !scope.Excludes(e))
            .ToList();
        // Old SMART warnings and a degraded mirror are common, and do not explain a guest's fault by themselves.
        var isProven = fault.Symptom switch
        {
            Symptom.StorageError => errors.Count + unhealthyPools.Count + failed.Count > 0
                || isWholeNode && warnings.Count > 0,
            Symptom.Unspecified => errors.Count > 0
                || isWholeNode && fault.Guest?.HasHostPaths() is not true && unhealthyPools.Count + failed.Count > 0,
            Symptom.Slow => errors.Count + failed.Count > 0 && node.IoWaitPercent >= MinIoWaitPercent,
            _ => errors.Count > 0 || pools.Exists(pool => pool.Health is not "DEGRADED"),
        };
        if (!isProven)
        {
            return null;
        }

        // ZFS knows best which of its disks has failed, unless the errors are those of another disk.
        var explained = unhealthyPools.Find(pool =>
            pool.Cause is not null && (errors.Count == 0 || errors.Exists(entry => IsAbout(entry, pool)))
        );
        return explained is null
            ? DescribeDisks(fault, errors, failed, warnings, pools)
            : DescribePool(fault, explained);
    }

    /// <summary>Without the layout, only the pools' states are known.</summary>
    private static List<ComponentHealth> ListUnhealthyPools(NodeFacts node) =>
        [
            .. from pool in node.ZfsPools
            let detail = node.Layout?.FindPool(pool.Name, isZfs: true)?.Detail
            let health = ZfsHealth.Evaluate(
                new() { Name = pool.Name, Health = pool.Health },
                detail,
                node.Layout?.Disks
            )
            where health.HasProblem
            orderby health.IsWarning
            select health,
        ];

    private static bool IsAbout(JournalEntry entry, ComponentHealth pool) =>
        DiskNames.IsNamed(entry.Message, pool.Devices) || LogSubjects.FindZfsPool(entry.Message) == pool.Name;

    private static RuleMatch DescribePool(FaultCase fault, ComponentHealth pool) =>
        new(
            Causes.FailingDisk,
            pool.Cause ?? $"ZFS pool {pool.Name} is {pool.State}.",
            pool.Steps.Count == 0 ? ProblemKind.Get(AlertKinds.PoolHealth).Advice : RepairStep.Format(pool.Steps),
            [
                RuleMatch.State($"ZFS pool {pool.Name} is {pool.State}."),
                .. RuleMatch.Quote(fault.Journal.Where(entry => IsDiskError(entry) && IsAbout(entry, pool))),
            ]
        );

    private static RuleMatch DescribeDisks(
        FaultCase fault,
        List<JournalEntry> errors,
        List<DiskFacts> failed,
        List<JournalEntry> warnings,
        List<ZfsPoolFacts>? pools = null
    )
    {
        var node = fault.Node!;
        var devices = errors
            .Select(entry => entry.Message)
            .Concat(failed.Select(row => row.Device))
            .Concat(errors.Count + failed.Count == 0 ? warnings.Select(entry => entry.Message) : [])
            .Select(LogSubjects.FindDisk)
            .OfType<string>()
            .Distinct()
            .Take(3)
            .ToList();
        var subject = devices.Count == 0 ? "A disk" : $"Disk /dev/{string.Join(" and /dev/", devices)}";
        // With a layout, a pool that gets here is unhealthy because of another disk.
        pools = node.Layout is null ? pools ?? [] : [];
        var consequence = pools is [var first, ..] ? $", and ZFS pool {first.Name} is {first.Health}" : "";
        var loss =
            devices is [var only] && DiskNames.Find(only, node.Layout?.Disks ?? []) is { } disk
                ? $" {node.Layout!.DescribeLoss(disk)}"
                : "";
        return new(
            Causes.FailingDisk,
            $"{subject} of {node.Name} is failing{consequence}.{loss}",
            "Make sure that the affected guests have recent backups. Check the disk (smartctl -a) and its cable, "
                + "and replace the disk if it has errors.",
            [
                .. RuleMatch.Quote(errors),
                .. failed.Select(row => RuleMatch.State($"SMART health of {row.Device}: {row.Health}")),
                .. pools.Select(pool => RuleMatch.State($"ZFS pool {pool.Name} is {pool.Health}.")),
                .. RuleMatch.Quote(warnings),
            ]
        );
    }

    private static bool IsDiskError(JournalEntry entry) =>
        entry.Program is "kernel" or "zed" && entry.Has(LogTag.DiskError);

    private static List<JournalEntry> FindErrors(FaultCase fault, DiskScope scope, Func<string, bool> isRelatedPool)
    {
        var journal = fault.Journal.Where(entry => entry.Program is "kernel" or "zed").ToList();
        var errors = journal.FindAll(IsDiskError);

        // A line about a SATA port names no disk, and belongs to the disk that the lines around it name.
        var excludedAt = errors.Where(scope.Excludes).Select(entry => entry.At).Distinct().ToList();
        errors.RemoveAll(entry =>
            scope.Excludes(entry)
            || (
                !DeviceNames.NamesDisk(entry.Message)
                && excludedAt.Exists(at => (at - entry.At).Duration() <= SameEvent)
            )
        );
        var pools = errors.Select(entry => LogSubjects.FindZfsPool(entry.Message)).OfType<string>().ToList();
        if (pools.Count > 0 && !pools.Any(isRelatedPool))
        {
            return [];
        }

        if (fault.Symptom is Symptom.StorageError)
        {
            return errors;
        }

        // Unplugging a USB drive produces the same errors.
        var unplugged = journal.FindLast(entry => entry.Has(LogTag.UsbDisconnected));
        errors.RemoveAll(entry => (entry.At - unplugged?.At)?.Duration() <= SameEvent);
        return errors.Exists(fault.IsJustBefore) ? errors : [];
    }
}
