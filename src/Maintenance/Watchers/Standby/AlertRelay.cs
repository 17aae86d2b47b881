using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Watchers;

/// <summary>
/// Reports the watcher's alerts during an outage, and afterwards resolves each of them or hands it over to the main
/// instance. It compares states, so a restart of the watcher loses nothing. Not thread-safe.
/// </summary>
internal sealed class AlertRelay(
    AlertStore alerts,
    WatchStateStore states,
    WatcherMessenger messenger,
    TimeProvider time
)
{
    /// <summary>What was last queued for each alert.</summary>
    private readonly Dictionary<string, (AlertSeverity Severity, string Summary)> _queued = [];

    /// <param name="isMainHealthy">Whether the main instance has just answered without a fault.</param>
    /// <param name="coversCluster">Whether the watcher reports the alerts of the cluster with this key.</param>
    /// <param name="cancellationToken">Cancels between two alerts.</param>
    public async Task ReconcileAsync(
        bool isMainHealthy,
        Func<string, bool> coversCluster,
        CancellationToken cancellationToken
    )
    {
        // An unavailable store is empty, which is not a recovery.
        if (!await alerts.Entries.TryCatchUpAsync(cancellationToken))
        {
            return;
        }

        foreach (var thread in states.Current.Relayed.GroupBy(relayed => relayed.Thread))
        {
            await FollowUpAsync(thread.Key, [.. thread], isMainHealthy, cancellationToken);
        }

        foreach (var alert in alerts.Active.Where(alert => coversCluster(alert.Cluster)))
        {
            await ReportAsync(alert, cancellationToken);
        }
    }

    private async Task FollowUpAsync(
        string thread,
        List<RelayedAlert> parts,
        bool isMainHealthy,
        CancellationToken cancellationToken
    )
    {
        List<Alert> current = [];
        foreach (var part in parts)
        {
            var alert = alerts.FindActive(part.AlertId)
                ?? await alerts.Entries.FindAsync(part.AlertId, cancellationToken);
            if (alert is not null)
            {
                current.Add(alert);
            }
        }

        if (await IsLeftToMainAsync(thread, current, isMainHealthy, cancellationToken))
        {
            await messenger.DiscardAsync(thread, cancellationToken);
            Remove(relayed => relayed.Thread == thread);
            return;
        }

        foreach (var ended in current.Where(alert => !alert.IsOpen))
        {
            await messenger.SendAsync(ended, thread, cancellationToken);
            Remove(relayed => relayed.AlertId == ended.Id);
        }
    }

    private async Task<bool> IsLeftToMainAsync(
        string thread,
        List<Alert> current,
        bool isMainHealthy,
        CancellationToken cancellationToken
    )
    {
        var state = states.Current;
        if (current.TrueForAll(alert => !alert.IsOpen && RelayRules.IsResolvedByMain(alert, state)))
        {
            return true;
        }

        // A message that has not left the watcher is out of date once the main instance works.
        return isMainHealthy
            && (
                current.Exists(alert => RelayRules.IsTakenOver(alert, state))
                || !await messenger.WasSentAsync(thread, cancellationToken)
            );
    }

    private async Task ReportAsync(Alert alert, CancellationToken cancellationToken)
    {
        var state = states.Current;
        var relayed = state.Relayed.FirstOrDefault(entry => entry.AlertId == alert.Id);
        if (relayed is null)
        {
            if (!RelayRules.ShouldReport(alert, state, time.GetUtcNow()))
            {
                return;
            }

            // Stored before the message is queued, so that no message is left without its resolution.
            relayed = new(alert.Id, alert.ProblemId);
            states.Current = state with { Relayed = [.. state.Relayed, relayed] };
            states.SaveChanges();
        }

        var content = (alert.Severity, alert.Summary);
        if (_queued.GetValueOrDefault(alert.Id) != content)
        {
            await messenger.SendAsync(alert, relayed.Thread, cancellationToken);
            _queued[alert.Id] = content;
        }
    }

    private void Remove(Func<RelayedAlert, bool> isFinished)
    {
        var state = states.Current;
        foreach (var finished in state.Relayed.Where(isFinished))
        {
            _queued.Remove(finished.AlertId);
        }

        states.Current = state with { Relayed = [.. state.Relayed.Where(relayed => !isFinished(relayed))] };
        states.SaveChanges();
    }
}
