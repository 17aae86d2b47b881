using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Compares each file system of a guest with its own thresholds. Those that are too full share one alert. Stateful: use one
/// instance per cluster.
/// </summary>
internal sealed class FileSystemEvaluator
{
    private const string Root = "/";

    [Limit("Full file systems that one alert names")]
    private const int MaxListed = 8;

    private readonly string _cluster;

    /// <summary>The file systems that are not idle, by guest and mount point.</summary>
    private readonly Dictionary<string, Dictionary<string, ThresholdState>> _states = new(StringComparer.Ordinal);

    public FileSystemEvaluator(string cluster, IEnumerable<Alert> active)
    {
        _cluster = cluster;
        foreach (
            var alert in active.Where(a =>
                a.Cluster == cluster && a.Kind is AlertKinds.Disk && a.Resource.Vmid is not null
            )
        )
        {
            if (alert.GetFacts<ItemFacts>()?.Items is { } items)
            {
                _states[alert.Target] = items.ToDictionary(
                    item => item.Name,
                    _ => ThresholdState.FromSeverity(alert.Severity)
                );
            }
        }
    }

    /// <summary>Evaluates a running guest. Without a measurement, its earlier alert must stay as it is.</summary>
    public (bool IsMeasured, AlertCondition? Condition) Evaluate(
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
            return (false, null);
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

        List<AlertSeverity> waiting = [];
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
                waiting.Add(state.Severity.Value);
            }
        }

        // An alert must not end or drop because its worst file system is unknown.
        return waiting.Exists(unknown => breaches.TrueForAll(breach => breach.Severity < unknown))
            ? (false, null)
            : (true, breaches.Count > 0 ? CreateCondition(guest, breaches) : null);
    }

    private static IReadOnlyList<MountUsage> GetMounts(GuestView guest, FileSystemUsage? usage)
    {
        var measured = usage is { IsStale: false } ? usage.Mounts : [];
        return guest is { Type: GuestType.Container, Disk: { } used, MaxDisk: > 0 and var total }
            ? [MountUsage.ForContainerRoot(used, total, usage?.RootVolume), .. measured]
            : measured;
    }

    private static double GetPercent(MountUsage mount) => 100.0 * mount.UsedBytes / mount.TotalBytes;

    private static AlertCondition CreateCondition(GuestView guest, List<Breach> found)
    {
        var breaches = found
            .OrderByDescending(b => b.Severity)
            .ThenByDescending(b => GetPercent(b.Mount))
            .Take(MaxListed)
            .ToList();
        var worst = breaches[0];
        var isRootDisk = guest.Type is GuestType.Container && worst.Mount.MountPoint is Root;
        var subject = isRootDisk ? "The disk" : $"The file system {worst.Path}";
        var others = string.Concat(breaches.Skip(1).Select(breach => $" {breach.Path} is {breach.Usage} full."));
        var condition = new AlertCondition(
            AlertKinds.Disk,
            guest.Ref,
            guest.Node,
            guest.DisplayName,
            worst.Severity,
            $"{subject} of {guest.LiveName} is {worst.Usage} full.{others}",
            [.. breaches.SelectMany(breach => CreateEvidence(guest, breach)).Distinct()]
        )
        {
            HasVolatileSummary = true,
            CauseKeys = breaches.ConvertAll(breach => breach.Path),
            Facts = AlertFacts.Write(
                new ItemFacts(
                    breaches.ConvertAll(b => new AlertItem(b.Mount.MountPoint, b.Mount.GrowableBytes)
                    {
                        Disk = b.Mount.Disk,
                    })
                )
            ),
        };
        if (breaches.TrueForAll(breach => breach.Mount.LimitedBy is not null))
        {
            var advice =
                $"Free up space on {worst.Mount.LimitedBy}, whose space {worst.Path} shares. Enlarging the volume does not help.";
            return condition with { Evidence = [.. condition.Evidence, Evidence.ForAdvice(advice)] };
        }

        return isRootDisk && breaches.Count == 1 && guest.DiskLimitedBy is { } storage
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
