using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Decides after each check-in whether the watcher stays silent or stands in, and for which clusters.</summary>
internal sealed class TakeoverCoordinator(
    WatchStateStore states,
    OutageReporter outages,
    AlertRelay relay,
    LiveClusters clusters,
    TimeProvider time
)
{
    private readonly MainInstanceTracker _main = new();

    /// <summary>Whether the watcher has reported an outage that has not ended.</summary>
    public bool IsStandingIn => states.Current.Outage is not null;

    public Task HandleAnswerAsync(WatcherCheckInResponse response, CancellationToken cancellationToken)
    {
        // If neither instance reaches a cluster, the main instance reports that. A shutdown explains every fault.
        var unpolled = clusters
            .All.Where(cluster => response.UnpolledClusters.Contains(cluster.Key))
            .Where(cluster => WatchedClusters.IsCurrent(cluster.Current.View))
            .ToList();
        var pollingFault =
            unpolled.Count == 0 ? null : $"it cannot poll {string.Join(", ", unpolled.Select(c => c.Entry.Name))}";
        var fault = response.Absence is null ? response.Fault ?? pollingFault : null;
        _main.RecordAnswer(hasFault: fault is not null);

        var now = time.GetUtcNow();
        var state = states.Current;
        states.Current = state with
        {
            LastAnswerAt = now,
            LastHealthyAt = fault is null ? now : state.LastHealthyAt,
            Instance = response.Instance,
            Location = response.Location,
            Absence = response.Absence,
            MainAlerts = response.Alerts ?? state.MainAlerts,
        };
        states.SaveChanges();
        return ReconcileAsync(
            fault,
            key => response.Fault is not null || unpolled.Exists(cluster => cluster.Key == key),
            cancellationToken
        );
    }

    /// <param name="symptom">How the check-in failed.</param>
    /// <param name="cancellationToken">Cancels between two messages.</param>
    public Task HandleMissAsync(string symptom, CancellationToken cancellationToken)
    {
        _main.RecordMiss();
        states.Save();
        var state = states.Current;
        var silence = time.GetUtcNow() - state.LastAnswerAt;
        if (state.Absence is { } absence && silence < TimeSpan.FromSeconds(absence.Seconds))
        {
            // A long absence must not hide the faults of the clusters that stay up.
            var coversOthers = IsStandingIn || silence > WatchProtocol.RestartAllowance;
            return relay.ReconcileAsync(
                isMainHealthy: false,
                key => coversOthers && key != absence.Cluster,
                cancellationToken
            );
        }

        return ReconcileAsync(outages.Diagnose(symptom), _ => true, cancellationToken);
    }

    private async Task ReconcileAsync(
        string? cause,
        Func<string, bool> isUnattended,
        CancellationToken cancellationToken
    )
    {
        if (cause is not null && _main.IsDown)
        {
            await outages.ReportAsync(cause, cancellationToken);
        }
        else if (_main.HasRecovered && states.Current.Outage is { } outage)
        {
            await outages.ResolveAsync(outage, cancellationToken);
        }

        // Not during the first answers of a restarted instance, which is about to report the same alerts.
        var covers = _main.IsDown;
        await relay.ReconcileAsync(_main.IsHealthy, key => covers && isUnattended(key), cancellationToken);
    }
}
