using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>The autonomy settings of one cluster: a level, plus overrides per runbook and per guest tag.</summary>
public sealed record AutonomyRules
{
    /// <summary>Null until a user has chosen a level.</summary>
    public int? Level { get; init; }
    public IReadOnlyDictionary<string, int> Runbooks { get; init; } = new Dictionary<string, int>();
    public IReadOnlyDictionary<string, int> Tags { get; init; } = new Dictionary<string, int>();

    /// <summary>The names of disabled runbooks.</summary>
    public IReadOnlyList<string> Disabled { get; init; } = [];
}

/// <summary>An autonomy level and a description of the setting that it comes from.</summary>
internal sealed record EffectiveAutonomy(AutonomyLevel Level, string Source);

/// <summary>Resolves the autonomy level for a runbook and a target. Has no side effects.</summary>
internal static class AutonomyResolver
{
    /// <summary>
    /// The level that applies until a user chooses one: real clusters propose fixes, and the demo applies them.
    /// </summary>
    public static AutonomyLevel GetDefault(bool demo) => demo ? AutonomyLevel.Act : AutonomyLevel.Propose;

    /// <summary>
    /// Returns the lowest of the runbook's override and the overrides for the target's tags. Without any, returns the
    /// cluster's level.
    /// </summary>
    public static EffectiveAutonomy Resolve(AutonomyRules rules, bool demo, string runbook, IReadOnlyList<string> tags)
    {
        EffectiveAutonomy? lowestOverride = null;
        if (rules.Runbooks.TryGetValue(runbook, out var runbookLevel))
        {
            lowestOverride = new((AutonomyLevel)runbookLevel, $"for the runbook {ToolTitles.QuoteRunbook(runbook)}");
        }

        foreach (var tag in tags)
        {
            if (
                rules.Tags.TryGetValue(tag, out var level)
                && (lowestOverride is null || level < (int)lowestOverride.Level)
            )
            {
                lowestOverride = new((AutonomyLevel)level, $"for the tag {tag}");
            }
        }

        return lowestOverride
            ?? (
                rules.Level is { } clusterLevel
                    ? new((AutonomyLevel)clusterLevel, "for the cluster")
                    : new(GetDefault(demo), "the default")
            );
    }
}
