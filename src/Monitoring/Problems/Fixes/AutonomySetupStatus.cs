using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>The state of the setup wizard's autonomy step.</summary>
public interface IAutonomySetupStatus
{
    /// <summary>Whether there is a cluster, and an autonomy level has been chosen for every real one.</summary>
    Task<bool> IsChosenAsync(CancellationToken cancellationToken);
}

internal sealed class AutonomySetupStatus(LiveClusters liveClusters, RemediationRuleStore ruleStore)
    : IAutonomySetupStatus
{
    public async Task<bool> IsChosenAsync(CancellationToken cancellationToken)
    {
        var clusters = liveClusters.All;
        foreach (var cluster in clusters.Where(c => !c.Entry.IsDemo))
        {
            var rules = await ruleStore.GetRulesAsync(cluster.Key, cancellationToken);
            if (rules.Level is null)
            {
                return false;
            }
        }

        return clusters.Count > 0;
    }
}
