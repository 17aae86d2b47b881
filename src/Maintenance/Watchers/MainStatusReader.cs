using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Reports to a watcher whether this instance polls, detects and delivers, and which alerts it has.</summary>
internal sealed class MainStatusReader(
    LiveClusters clusters,
    MonitorStateRegistry monitor,
    AlertStore alerts,
    EventLog events,
    NotificationEventConsumer consumer,
    NotificationOutbox outbox,
    DeliveryHealth delivery,
    TimeProvider time
)
{
    private const int MaxAlerts = 1_000;
    private const string StorageFault = "it cannot store alerts";
    private const string DeliveryFault = "it cannot deliver notifications";

    private static readonly TimeSpan MaxDelay = DeliveryHealth.MaxDelay;

    public IReadOnlyList<string> ListUnpolledClusters() =>
        [.. clusters.All.Where(cluster => !cluster.Entry.Paused && !IsPolled(cluster)).Select(cluster => cluster.Key)];

    /// <returns>Why no alert would reach a user, or null; and the open alerts, or null if they cannot be read.</returns>
    public async Task<(string? Fault, IReadOnlyList<MainAlert>? Alerts)> ReadAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (!await alerts.Entries.TryCatchUpAsync(cancellationToken) || !events.Health.Available)
            {
                return (StorageFault, null);
            }

            var fault = await IsDeliveringAsync(cancellationToken) ? null : DeliveryFault;
            return (fault, await ListAlertsAsync(cancellationToken));
        }
        catch (DbException)
        {
            return (StorageFault, null);
        }
    }

    private bool IsPolled(LiveCluster cluster)
    {
        var now = time.GetUtcNow();
        var header = cluster.Current.View.Header;
        return header.UnreachableSince is null
            && now - header.ObservedAt < TimeSpan.FromSeconds(header.CadenceSeconds) + MaxDelay
            && now - monitor.GetLastEvaluatedAt(cluster) < MaxDelay;
    }

    private async Task<bool> IsDeliveringAsync(CancellationToken cancellationToken)
    {
        var unprocessed = await events.ReadAfterAsync(consumer.LastProcessedId, 1, cancellationToken);
        return !unprocessed.Any(row => time.GetUtcNow() - row.At > MaxDelay)
            && await delivery.IsDeliveringAsync(cancellationToken);
    }

    private async Task<IReadOnlyList<MainAlert>> ListAlertsAsync(CancellationToken cancellationToken)
    {
        var active = alerts.Active;
        if (active.Count == 0)
        {
            return [];
        }

        var alertsById = active.ToDictionary(alert => alert.Id, StringComparer.Ordinal);
        var listed = active.OrderBy(alert => alert.Cause is not null).Take(MaxAlerts).ToList();
        var announced = await outbox.FindAnnouncedAsync([.. listed.Select(GetThread).Distinct()], cancellationToken);
        var now = time.GetUtcNow();
        return listed.ConvertAll(alert => new MainAlert(
            alert.Cluster,
            alert.Kind,
            alert.Target,
            alert.Severity,
            IsDependent: alert.Cause is not null,
            IsAnnounced: alert.AcknowledgedBy is not null || announced.Contains(GetThread(alert)),
            alert.SilencedUntil > now ? alert.SilencedUntil : null
        ));

        string GetThread(Alert alert) => ProblemLinker.FindRoot(alert, alertsById).ProblemId;
    }
}
