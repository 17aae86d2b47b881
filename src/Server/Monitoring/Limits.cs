using System.Text.Json.Serialization;

namespace Jarvis.Server.Monitoring;

/// <summary>The limits as people set them: for all, and for single targets.</summary>
public sealed record MonitorSettings
{
    /// <summary>By the name of the measure; what is not here has its usual limits.</summary>
    public IReadOnlyDictionary<string, Limit> Limits
    {
        get;
        init => field = value ?? field;
    } = new Dictionary<string, Limit>();

    /// <summary>By <c>CLUSTER TARGET</c>, as <c>home guest/104</c>, then by the name of the measure.</summary>
    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, Limit>> Targets
    {
        get;
        init => field = value ?? field;
    } = new Dictionary<string, IReadOnlyDictionary<string, Limit>>();

    /// <summary>The limits of a measure for a target.</summary>
    public Limit Of(Measure measure, string cluster, string target)
    {
        var general = Limits.TryGetValue(measure.Name, out var set) ? set.Over(measure.Usual) : measure.Usual;
        return
            Targets.Count > 0
            && Targets.TryGetValue($"{cluster} {target}", out var own)
            && own.TryGetValue(measure.Name, out var special)
            ? special.Over(general)
            : general;
    }

    /// <summary>Whether somebody set a limit of its own for a target.</summary>
    public bool IsSet(Measure measure, string cluster, string target) =>
        Targets.Count > 0 && Targets.TryGetValue($"{cluster} {target}", out var own) && own.ContainsKey(measure.Name);

    /// <summary>The first thing that cannot be used, and what can; null when all can.</summary>
    public string? Mistake()
    {
        if (Targets.Count > MostTargets)
        {
            return $"At most {MostTargets} targets may have limits of their own.";
        }

        foreach (var (name, limit) in Limits.Concat(Targets.SelectMany(t => t.Value)))
        {
            if (!Measure.All.TryGetValue(name, out var measure))
            {
                return $"'{name}' is no measure; there are: {string.Join(", ", Measure.All.Keys.Order(StringComparer.Ordinal))}.";
            }

            if (limit.Over(measure.Usual).Mistake(measure) is { } mistake)
            {
                return mistake;
            }
        }

        return
            Targets.Keys.FirstOrDefault(t =>
                t.Split(' ') is not [{ Length: > 0 }, { Length: > 0 and <= 256 } target] || !IsTarget(target)
            )
                is { } wrong
            ? $"'{wrong}' is no target; one is a cluster and node/NAME, guest/VMID or storage/ID, as 'home guest/104'."
            : null;
    }

    [JsonIgnore]
    internal const int MostTargets = 500;

    private static bool IsTarget(string target) =>
        target.Split('/', 2) is ["node" or "guest" or "storage", { Length: > 0 }];
}
