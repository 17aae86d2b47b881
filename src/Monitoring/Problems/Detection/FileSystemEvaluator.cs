using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Compares each file system of a guest with its own thresholds. Each full one has its own alert. Stateful: use one
/// instance per cluster.
/// </summary>
internal sealed class FileSystemEvaluator
{
    private const string Root = "/";

    /// <summary>A guest chooses its mount points, and an alert must fit into an event.</summary>
    private const int MaxItemLength = 256;

    [Limit("Full file systems of one guest that raise an alert")]
    private const int MaxAlerts = 8;

    private readonly string _cluster;

    /// <summary>The file systems that are not idle, by guest and mount point.</summary>
    private readonly Dictionary<string, Dictionary<string, ThresholdState>> _states = new(StringComparer.Ordinal);

    /// <summary>The guests with an alert of data formats 1 to 5, which stands for all their file systems.</summary>
    private readonly HashSet<string> _combined = new(StringComparer.Ordinal);

    public FileSystemEvaluator(string cluster, IEnumerable<Alert> active)
    {
        _cluster = cluster;
        foreach (
            var alert in active.Where(a =>
                a.Cluster == cluster && a.Kind is AlertKinds.Disk && a.Resource.Vmid is not null
            )
        )
        {
            if (alert.Item is null)
            {
                _combined.Add(alert.Target);
            }

            foreach (var item in alert.GetFacts<ItemFacts>()?.Items ?? [])
            {
                Save(alert.Target, item.Name, ThresholdState.FromSeverity(alert.Severity));
            }
        }
    }

    /// <summary>Evaluates a running guest. Returns null without a measurement: its alerts must then stay as they are.</summary>
    public FileSystemResult? Evaluate(
        GuestView guest,
        string target,
        FileSystemUsage? usage,
        MonitorSettings settings,
        EvaluationContext context
    )
    {
        var mounts = GetMounts(guest, usage);
        var isCurrent = usage is { IsStale: false };
        if (mounts.Count == 0 && (!isCurrent || guest.Type is GuestType.Container))
        {
            return null;
        }

        _states.Remove(target, out var before);
        List<Breach> breaches = [];
        foreach (var mount in mounts)
        {
            var threshold = settings.GetFileSystemThreshold(_cluster, target, mount.MountPoint);
            var state = before?.GetValueOrDefault(mount.MountPoint) ?? default;
            var percent = GetPercent(mount);
            if (threshold is null || (state.IsIdle && percent < threshold.Warning && !(percent >= threshold.Critical)))
            {
                continue;
            }

            if (state.Severity is not null || !context.IsInMaintenance(target, guest.Node))
            {
                state = state.Next(Measure.GuestDisk, threshold, percent, context.Elapsed, isSuppressed: false);
            }

            Save(target, mount.MountPoint, state);
            if (state.Severity is { } reached)
            {
                breaches.Add(new(mount, threshold, reached));
            }
        }

        List<(string Item, AlertSeverity Severity)> waiting = [];
        foreach (var (mountPoint, state) in before ?? [])
        {
            var isUnknown = isCurrent ? usage!.Unmeasured.Contains(mountPoint) : mountPoint != Root;
            if (
                isUnknown
                && state.Severity is not null
                && settings.GetFileSystemThreshold(_cluster, target, mountPoint) is not null
            )
            {
                Save(target, mountPoint, state);
                waiting.Add((GetItem(mountPoint), state.Severity.Value));
            }
        }

        // A combined alert must not end or drop because its worst file system is unknown.
        if (_combined.Contains(target) && waiting.Exists(w => breaches.TrueForAll(b => b.Severity < w.Severity)))
        {
            return null;
        }

        _combined.Remove(target);
        if (breaches.Count + waiting.Count == 0)
        {
            return FileSystemResult.Healthy;
        }

        // An order by usage would change which ones are within the limit.
        var listed = breaches
            .OrderByDescending(breach => breach.Severity)
            .ThenBy(breach => breach.Mount.MountPoint, StringComparer.Ordinal)
            .DistinctBy(breach => GetItem(breach.Mount.MountPoint))
            .Take(MaxAlerts);
        return new(
            [.. listed.Select(breach => CreateCondition(guest, breach, isOnlyOne: breaches.Count == 1))],
            waiting.ConvertAll(unknown => unknown.Item)
        );
    }

    private static string GetItem(string mountPoint) => ShortText.Cut(mountPoint, MaxItemLength);

    private static IReadOnlyList<MountUsage> GetMounts(GuestView guest, FileSystemUsage? usage)
    {
        var measured = usage is { IsStale: false } ? usage.Mounts : [];
        return guest is { Type: GuestType.Container, Disk: { } used, MaxDisk: > 0 and var total }
            ? [MountUsage.ForContainerRoot(used, total, usage?.RootVolume), .. measured]
            : measured;
    }

    private static double GetPercent(MountUsage mount) => 100.0 * mount.UsedBytes / mount.TotalBytes;

    private static AlertCondition CreateCondition(GuestView guest, Breach breach, bool isOnlyOne)
    {
        var mount = breach.Mount;
        var isRootDisk = guest.Type is GuestType.Container && mount.MountPoint is Root;
        var subject = isRootDisk ? "The disk" : $"The file system {breach.Path}";
        var condition = new AlertCondition(
            AlertKinds.Disk,
            guest.Ref,
            guest.Node,
            guest.DisplayName,
            breach.Severity,
            $"{subject} of {guest.LiveName} is {breach.Usage} full.",
            CreateEvidence(guest, breach)
        )
        {
            Item = GetItem(mount.MountPoint),
            HasVolatileSummary = true,
            CauseKeys = [breach.Path],
            Facts = AlertFacts.Write(new ItemFacts([new(mount.MountPoint, mount.GrowableBytes) { Disk = mount.Disk }])),
        };
        if (mount.LimitedBy is not null)
        {
            var advice =
                $"Free up space on {mount.LimitedBy}, whose space {breach.Path} shares. Enlarging the volume does not help.";
            return condition with { Evidence = [.. condition.Evidence, Evidence.ForAdvice(advice)] };
        }

        // The guest's other file systems would follow the root disk into the storage's problem.
        return isRootDisk && isOnlyOne && guest.DiskLimitedBy is { } storage
            ? BlameStorage(condition, storage)
            : condition;
    }

    private static string GetLabel(GuestView guest, Breach breach) =>
        guest.Type is GuestType.Container && breach.Mount.MountPoint is Root
            ? "root file system used"
            : $"{breach.Path} used";

    private static IReadOnlyList<Evidence> CreateEvidence(GuestView guest, Breach breach) =>
        ThresholdEvaluator.CreateEvidence(
            Measure.GuestDisk,
            breach.Threshold,
            GetPercent(breach.Mount),
            GetLabel(guest, breach),
            breach.Severity
        );

    private static AlertCondition BlameStorage(AlertCondition condition, string storage) =>
        condition with
        {
            Parent = (AlertKinds.StorageFull, ResourceRef.Storage(storage)),
            Evidence =
            [
                .. condition.Evidence,
                Evidence.ForCause($"The container cannot use its quota, because {storage} has no more free space."),
                Evidence.ForAdvice($"Free up space on {storage}. Enlarging the disk does not help."),
            ],
        };

    private void Save(string target, string mountPoint, ThresholdState state)
    {
        if (!state.IsIdle)
        {
            _states.TryAdd(target, []);
            _states[target][mountPoint] = state;
        }
    }

    private sealed record Breach(MountUsage Mount, AlertThreshold Threshold, AlertSeverity Severity)
    {
        public string Path => MountUsage.Show(Mount.MountPoint);

        public string Usage => ThresholdEvaluator.FormatValue(GetPercent(Mount), Measure.GuestDisk);
    }
}

/// <param name="Conditions">One for each full file system.</param>
/// <param name="Unmeasured">The items whose alerts must stay as they are.</param>
internal sealed record FileSystemResult(IReadOnlyList<AlertCondition> Conditions, IReadOnlyList<string> Unmeasured)
{
    public static FileSystemResult Healthy { get; } = new([], []);
}
