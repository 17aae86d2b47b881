using Jarvis.Server.Monitoring.Remediation;

namespace Jarvis.Server.Monitoring.Detection;

/// <summary>Supplies the time and the active maintenance windows for an evaluation.</summary>
internal sealed class EvaluationContextFactory(RemediationRuleStore rules, TimeProvider time)
{
    private readonly long _startedAt = time.GetTimestamp();

    public async Task<EvaluationContext> CreateAsync(ClusterMonitorState state, CancellationToken cancellationToken)
    {
        var windows = await rules.GetWindowsOrCachedAsync(cancellationToken);
        var now = time.GetUtcNow();
        return new(time.GetElapsedTime(_startedAt), now, (target, node) =>
            windows.FirstOrDefault(w => w.Covers(state.Cluster.Key, target, node, now))?.Description
        );
    }
}
