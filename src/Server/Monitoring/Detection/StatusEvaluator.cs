using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Incidents;

namespace Jarvis.Server.Monitoring.Detection;

/// <summary>
/// Raises and clears the alerts for crashed guests (see <see cref="GuestCrashDetector"/>), offline nodes, lost quorum
/// and unreachable clusters.
/// </summary>
internal sealed class StatusEvaluator(
    MonitorStateRegistry registry,
    AlertStore alerts,
    IncidentStore incidents,
    AlertReconciler alertReconciler,
    LastKnownStateStore lastKnownStates,
    EvaluationContextFactory contexts,
    FirstCheckTracker checkTracker,
    MonitorErrorHandler errors
)
{
    private static readonly IReadOnlySet<string> UnreachableKindOnly = new HashSet<string>
    {
        AlertKinds.ClusterUnreachable,
    };

    public async Task EvaluateAsync(CancellationToken cancellationToken)
    {
        var ready =
            await alerts.Entries.TryCatchUpAsync(cancellationToken)
            & await incidents.Entries.TryCatchUpAsync(cancellationToken);
        errors.ReportStoreError(alerts.Error ?? incidents.Error);
        // Evaluating before the stored alerts are loaded would raise them again.
        if (!ready && registry.IsEmpty)
        {
            return;
        }

        await registry.SyncAsync(cancellationToken);
        foreach (var state in registry.Active)
        {
            if (state.Evaluate(await contexts.CreateAsync(state, cancellationToken)) is not { } result)
            {
                continue;
            }

            await alertReconciler.ReconcileAsync(
                state.Cluster.Key,
                result.IsUnreachable ? UnreachableKindOnly : ClusterStateTracker.HandledKinds,
                result.Conditions,
                cancellationToken
            );
            if (result.LastKnown is { } lastKnown)
            {
                await lastKnownStates.SaveAsync(state.Cluster, lastKnown, cancellationToken);
            }

            state.IsSettled |= result.IsSettled;
            if (state.IsSettled)
            {
                checkTracker.Record(state.Cluster, CheckTier.Status);
            }
        }
    }
}
