namespace Jarvis.Server.Monitoring;

/// <summary>How much is done without a person: each level includes those before it. People and the wire know them by their numbers.</summary>
internal enum AutonomyLevel
{
    /// <summary>Records alone.</summary>
    Watch,

    /// <summary>Tells people.</summary>
    Alert,

    /// <summary>Says what would cure it; a person approves.</summary>
    Propose,

    /// <summary>Cures it and says so.</summary>
    Act,

    /// <summary>Cures it, and tells of it once a day.</summary>
    ActQuietly,
}

/// <summary>What people set for one cluster: a level, and others over it for a runbook or for guests with a tag.</summary>
public sealed record AutonomyRules
{
    /// <summary>Null while nobody has chosen.</summary>
    public int? Level { get; init; }
    public IReadOnlyDictionary<string, int> Runbooks { get; init; } = new Dictionary<string, int>();
    public IReadOnlyDictionary<string, int> Tags { get; init; } = new Dictionary<string, int>();

    /// <summary>Runbooks that are switched off.</summary>
    public IReadOnlyList<string> Disabled { get; init; } = [];
}

/// <summary>Tells the set-up whether somebody chose a level for every real cluster.</summary>
public sealed record AutonomySetUp(Func<CancellationToken, Task<bool>> IsChosenAsync);

/// <summary>A level, and whose word it is.</summary>
internal sealed record Leeway(AutonomyLevel Level, string Why);

/// <summary>Which level holds for a runbook on a target. Pure.</summary>
internal static class Autonomy
{
    /// <summary>Until somebody chooses, a real cluster has its cures proposed, and the demo shows what it can.</summary>
    public static AutonomyLevel Preset(bool demo) => demo ? AutonomyLevel.Act : AutonomyLevel.Propose;

    /// <summary>Of a runbook's level and those of the target's tags the lowest counts, in the place of the cluster's.</summary>
    public static Leeway Of(AutonomyRules rules, bool demo, string runbook, IReadOnlyList<string> tags)
    {
        Leeway? over = null;
        if (rules.Runbooks.TryGetValue(runbook, out var own))
        {
            over = new((AutonomyLevel)own, $"that is set for {runbook}");
        }

        foreach (var tag in tags)
        {
            if (rules.Tags.TryGetValue(tag, out var level) && (over is null || level < (int)over.Level))
            {
                over = new((AutonomyLevel)level, $"that is set for what is tagged {tag}");
            }
        }

        return over
            ?? (
                rules.Level is { } all
                    ? new((AutonomyLevel)all, "that is set for the cluster")
                    : new(Preset(demo), "that is the preset")
            );
    }
}
