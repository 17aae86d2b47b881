using System.Text.Json.Serialization;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Monitoring.Alerts;

/// <summary>The alert thresholds that users have set, globally and per target.</summary>
public sealed record MonitorSettings
{
    /// <summary>Global thresholds by measure name. Measures that are not listed use their defaults.</summary>
    public IReadOnlyDictionary<string, AlertThreshold> Limits
    {
        get;
        init => field = value ?? field;
    } = new Dictionary<string, AlertThreshold>();

    /// <summary>Overrides by <c>CLUSTER TARGET</c>, such as <c>home guest/104</c>, then by measure name.</summary>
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

        foreach (var (name, threshold) in Limits.Concat(Targets.SelectMany(t => t.Value)))
        {
            if (!Measure.All.TryGetValue(name, out var measure))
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

    private static bool IsValidTarget(string target) =>
        ResourceRef.Parse(target)
            is { Kind: ResourceKind.Node or ResourceKind.Guest or ResourceKind.Storage, Id.Length: > 0 };
}
