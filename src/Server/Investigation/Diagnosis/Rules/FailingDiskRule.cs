using System.Text.RegularExpressions;
using Jarvis.Server.Clusters.Queries.Hardware;
using Jarvis.Server.Investigation.Diagnosis.Facts;

namespace Jarvis.Server.Investigation.Diagnosis.Rules;

/// <summary>Finds a physical disk that reports errors, has dropped out or fails SMART.</summary>
internal static partial class FailingDiskRule
{
    private const double MinIoWaitPercent = 10;

    public static RuleMatch? Match(Fault fault)
    {
        var storages = fault.RelatedStorages.ToList();
        var isWholeNode = fault is { Guest: null, StorageName: null } || storages.Count == 0;
        var local = storages.FindAll(storage => storage.Node is not null || storage.Type is "rbd" or "cephfs");
        if (!fault.IsStorageFaultPossible || fault.Node is not { } node || !isWholeNode && local.Count == 0)
        {
            return null;
        }

        var poolNames = local.Where(s => s.Type is "zfspool").Select(s => s.Pool?.Split('/')[0] ?? s.Name).ToList();
        var errors = FindErrors(fault, pool => isWholeNode || poolNames.Contains(pool));
        var pools = node
            .ZfsPools.Where(p => p.Health is not (null or "ONLINE") && (isWholeNode || poolNames.Contains(p.Name)))
            .ToList();
        var failed = node
            .Disks.Where(d => !DiskHealth.IsUnknown(d.Health) && d.Health is not ("PASSED" or "OK"))
            .ToList();
        var warnings = fault.Journal.Where(e => e.Program is "smartd" && SmartWarning().IsMatch(e.Message)).ToList();
        // Old SMART warnings and a degraded mirror are common, and do not explain a guest's fault by themselves.
        var isProven = fault.Symptom switch
        {
            Symptom.StorageError => errors.Count + pools.Count + failed.Count > 0 || isWholeNode && warnings.Count > 0,
            Symptom.Unspecified => errors.Count > 0 || isWholeNode && pools.Count + failed.Count > 0,
            Symptom.Slow => errors.Count + failed.Count > 0 && node.IoWaitPercent >= MinIoWaitPercent,
            _ => errors.Count > 0 || pools.Exists(pool => pool.Health is not "DEGRADED"),
        };
        if (!isProven)
        {
            return null;
        }

        var devices = errors
            .Select(entry => entry.Message)
            .Concat(failed.Select(disk => disk.Device))
            .Concat(errors.Count + failed.Count == 0 ? warnings.Select(entry => entry.Message) : [])
            .Select(text => Device().Match(text).Value)
            .Where(device => device.Length > 0)
            .Select(device => NvmeController().IsMatch(device) ? $"{device}n1" : device)
            .Distinct()
            .Take(3)
            .ToList();
        var subject = devices.Count == 0 ? "A disk" : $"Disk /dev/{string.Join(" and /dev/", devices)}";
        var consequence = pools is [var first, ..] ? $", and ZFS pool {first.Name} is {first.Health}" : "";
        return new(
            Causes.FailingDisk,
            $"{subject} of {node.Name} is failing{consequence}.",
            "Make sure that the affected guests have recent backups. Check the disk (smartctl -a) and its cable, "
                + "and replace the disk if it has errors.",
            [
                .. RuleMatch.Quote(errors),
                .. failed.Select(disk => RuleMatch.State($"SMART health of {disk.Device}: {disk.Health}")),
                .. pools.Select(pool => RuleMatch.State($"ZFS pool {pool.Name} is {pool.Health}.")),
                .. RuleMatch.Quote(warnings),
            ]
        );
    }

    private static List<JournalEntry> FindErrors(Fault fault, Func<string, bool> isRelatedPool)
    {
        var journal = fault.Journal.Where(entry => entry.Program is "kernel" or "zed").ToList();
        var errors = journal.FindAll(entry => DiskError().IsMatch(entry.Message));
        var pools = errors.Select(entry => Pool().Match(entry.Message)).Where(match => match.Success).ToList();
        if (pools.Count > 0 && !pools.Exists(match => isRelatedPool(match.Groups["pool"].Value)))
        {
            return [];
        }

        if (fault.Symptom is Symptom.StorageError)
        {
            return errors;
        }

        // Unplugging a USB drive produces the same errors.
        var unplugged = journal.FindLast(entry => entry.Message.Contains("USB disconnect", StringComparison.Ordinal));
        errors.RemoveAll(entry => (entry.At - unplugged?.At)?.Duration() <= TimeSpan.FromSeconds(5));
        return errors.Exists(fault.IsJustBefore) ? errors : [];
    }

    [GeneratedRegex(
        @"(?:I/O|medium|target|offline|timeout) error, dev (?:sd[a-z]|nvme\d)|Sense Key : (?:Medium|Hardware) Error"
            + @"|^ata[\d.]+: (?:error: \{ (?:UNC|IDNF)|failed command: (?:READ|WRITE|FLUSH)|disabled?\b)"
            + @"|^nvme nvme\d+: (?:controller is down|Removing after|Device not ready|Disabling device|I/O .*timeout)"
            + @"|^zio pool=\S+ vdev=\S+ error=|class=statechange .*vdev_state=(?:FAULTED|REMOVED|UNAVAIL)"
            + @"|class=(?:io|checksum) pool=|uncorrectable I/O failure|Disk failure on"
    )]
    private static partial Regex DiskError();

    [GeneratedRegex(@"unreadable \(pending\) sectors|Offline uncorrectable sectors|FAILED SMART|Critical Warning")]
    private static partial Regex SmartWarning();

    [GeneratedRegex(@"\bsd[a-z]{1,2}(?![a-z])|\bnvme\d+(?:n\d+)?")]
    private static partial Regex Device();

    [GeneratedRegex(@"^nvme\d+$")]
    private static partial Regex NvmeController();

    [GeneratedRegex(@"(?:pool='?|Pool ')(?<pool>[\w.:-]+)")]
    private static partial Regex Pool();
}
