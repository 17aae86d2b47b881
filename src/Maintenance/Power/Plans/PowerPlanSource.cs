using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Power;

/// <summary>Reads only the cached plans, because a power cut must be reported without the database too.</summary>
internal sealed class PowerPlanSource(
    PowerSettingsStore store,
    PowerSequenceStore sequences,
    LiveClusters clusters,
    TimeProvider time
) : IPowerPlanSource
{
    /// <summary>Longer than Jarvis outlives the power-off of its own node.</summary>
    private static readonly TimeSpan ExpectedSilence = TimeSpan.FromMinutes(5);

    public bool ExplainsSilence(UpsStatus ups) =>
        ups.Cluster is { } key
        && clusters.Find(key) is { } cluster
        && sequences
            .ListCached(key)
            .Exists(sequence =>
                sequence.State is PowerSequenceState.ShuttingDown or PowerSequenceState.Off
                && sequence.AffectsAll(cluster)
                && (time.GetUtcNow() - sequence.UpdatedAt).Duration() < ExpectedSilence
            );

    public bool IsArmedFor(UpsStatus ups)
    {
        var plan = ups.Cluster is null ? null : store.FindCachedPlan(ups.Cluster);
        if (
            plan is not { Mode: PowerPlanMode.Armed, DisabledReason: null }
            || store.FindCachedOutage(ups.Cluster!)?.ReportedRefusal is not null
        )
        {
            return false;
        }

        var settings = plan.GetArguments().Settings;
        return settings.Ups == ups.Key || settings.OtherUpses?.Contains(ups.Key) is true;
    }
}
