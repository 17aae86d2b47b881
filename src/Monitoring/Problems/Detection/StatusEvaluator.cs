namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Raises and clears the alerts for crashed guests (see <see cref="GuestCrashDetector"/>), offline nodes, lost quorum
/// and unreachable clusters.
/// </summary>
internal sealed partial class StatusEvaluator(
    MonitorStateRegistry registry,
    AlertStore alerts,
    IncidentStore incidents,
    AlertReconciler alertReconciler,
    LastKnownStateStore lastKnownStates,
    EvaluationContextFactory contexts,
    FirstCheckTracker checkTracker,
    ILogger<StatusEvaluator> log
)
{
    private static readonly IReadOnlySet<string> UnreachableKindOnly = new HashSet<string>
    {
        AlertKinds.ClusterUnreachable,
    };

    private string? _storeError;

    public async Task EvaluateAsync(CancellationToken cancellationToken)
    {
        var ready =
            await alerts.Entries.TryCatchUpAsync(cancellationToken)
            & await incidents.Entries.TryCatchUpAsync(cancellationToken);
        LogStoreState(alerts.Error ?? incidents.Error);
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
                result.IsUnreachable ? UnreachableKindOnly : ClusterStateTracker.Kinds,
                result.Conditions,
                cancellationToken
            );
            await alertReconciler.CloseUnlistedGuestsAsync(state.Cluster, cancellationToken);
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

        await alerts.Entries.PublishRenamesAsync(cancellationToken);
    }

    /// <summary>Logs the start and the end of an outage of the stores.</summary>
    private void LogStoreState(string? error)
    {
        if (error == _storeError)
        {
            return;
        }

        _storeError = error;
        if (error is null)
        {
            LogStoreRecovered();
        }
        else
        {
            LogStoreUnavailable(error);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "Alerts and fixes are suspended because the event store is unavailable: {Reason}"
    )]
    private partial void LogStoreUnavailable(string reason);

    [LoggerMessage(Level = LogLevel.Information, Message = "The alert and incident stores are available again")]
    private partial void LogStoreRecovered();
}
