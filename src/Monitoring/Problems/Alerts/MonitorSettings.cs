using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>The alert thresholds that users have set, globally and per target.</summary>
public sealed record MonitorSettings
{
    /// <summary>Global thresholds by measure name. Measures that are not listed use their defaults.</summary>
    public IReadOnlyDictionary<string, AlertThreshold> Limits
    {
        get;
        init => field = value ?? field;
    } = new Dictionary<string, AlertThreshold>();

    /// <summary>
    /// Overrides by <c>CLUSTER TARGET</c>, such as <c>home guest/104</c>, then by measure name. One file system of a
    /// guest has the name <c>guest-disk:MOUNT_POINT</c>.
    /// </summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, AlertThreshold>> Targets
    {
        get;
        init => field = value ?? field;
    } = new Dictionary<string, IReadOnlyDictionary<string, AlertThreshold>>();

    /// <summary>Returns the effective thresholds of a measure for a target.</summary>
    public AlertThreshold GetThreshold(Measure measure, string cluster, string target)
    {
        var global = Limits.TryGetValue(measure.Name, out var configured)
            ? configured.WithDefaults(measure.DefaultThreshold)
            : measure.DefaultThreshold;
        return
            Targets.Count > 0
            && Targets.TryGetValue($"{cluster} {target}", out var overrides)
            && overrides.TryGetValue(measure.Name, out var targetThreshold)
            ? targetThreshold.WithDefaults(global)
            : global;
    }

    /// <summary>Returns the effective thresholds of one file system of a guest, or null if it is ignored.</summary>
    internal AlertThreshold? GetFileSystemThreshold(string cluster, string target, string mountPoint)
    {
        var ofGuest = GetThreshold(Measure.GuestDisk, cluster, target);
        if (
            Targets.Count == 0
            || Targets.GetValueOrDefault($"{cluster} {target}")?.GetValueOrDefault(FileSystemPrefix + mountPoint)
                is not { } own
        )
        {
            return ofGuest;
        }

        return own.Ignored is true ? null : own.WithDefaults(ofGuest);
    }

    /// <summary>Whether the target has its own thresholds for the measure.</summary>
    public bool HasOverride(Measure measure, string cluster, string target) =>
        Targets.Count > 0
        && Targets.TryGetValue($"{cluster} {target}", out var overrides)
        && overrides.ContainsKey(measure.Name);

    /// <summary>Returns the first validation error, or null if the settings are valid.</summary>
    public string? Validate()
    {
        if (Targets.Count > MaxTargets)
        {
            return $"At most {MaxTargets} targets can have their own thresholds.";
        }

        if (Targets.Any(target => target.Value.Count > MaxThresholdsPerTarget))
        {
            return $"A target can have at most {MaxThresholdsPerTarget} thresholds.";
        }

        var entries = Limits
            .Select(entry => (Target: "", Name: entry.Key, Threshold: entry.Value))
            .Concat(Targets.SelectMany(target => target.Value.Select(entry => (target.Key, entry.Key, entry.Value))));
        foreach (var (owner, name, threshold) in entries)
        {
            var isFileSystem = name.StartsWith(FileSystemPrefix, StringComparison.Ordinal);
            if (
                isFileSystem
                && (
                    ResourceRef.Parse(owner.Split(' ')[^1]).Vmid is null
                    || name.Length - FileSystemPrefix.Length is 0 or > MountUsage.MaxPathLength
                )
            )
            {
                return $"A file system's threshold needs a guest as its target, and a mount point of 1 to {MountUsage.MaxPathLength} characters.";
            }

            if (threshold.Ignored is true && !isFileSystem)
            {
                return $"Only a file system can be ignored. Name it as {FileSystemPrefix}MOUNT_POINT.";
            }

            if (!Measure.All.TryGetValue(isFileSystem ? Measure.GuestDisk.Name : name, out var measure))
            {
                return $"Unknown measure '{name}'. Valid measures: {string.Join(", ", Measure.All.Keys.Order(StringComparer.Ordinal))}.";
            }

            if (threshold.WithDefaults(measure.DefaultThreshold).Validate(measure) is { } error)
            {
                return error;
            }
        }

        return
            Targets.Keys.FirstOrDefault(t =>
                t.Split(' ') is not [{ Length: > 0 }, { Length: > 0 and <= 256 } target] || !IsValidTarget(target)
            )
                is { } invalidKey
            ? $"Invalid target '{invalidKey}'. Use a cluster key followed by node/NAME, guest/VMID or "
                + $"storage/ID, such as 'home guest/104'."
            : null;
    }

    [JsonIgnore]
    internal const int MaxTargets = 500;

    [Limit("Thresholds per node, guest or storage")]
    private const int MaxThresholdsPerTarget = 100;
    private const string FileSystemPrefix = "guest-disk:";

    private static bool IsValidTarget(string target) =>
        ResourceRef.Parse(target)
            is { Kind: ResourceKind.Node or ResourceKind.Guest or ResourceKind.Storage, Id.Length: > 0 };
}
