using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Watchers;

/// <summary>
/// Queues the watcher's messages. Queuing the same state again does not notify again, so callers can repeat a step after
/// a restart.
/// </summary>
internal sealed class WatcherMessenger(
    Pairing pairing,
    NotificationEventConsumer consumer,
    NotificationOutbox outbox,
    LiveClusters clusters
)
{
    private const int MaxDeliveries = 200;

    private static readonly TimeSpan Retention = TimeSpan.FromDays(30);

    private readonly AlertNotifier _alertNotifier = new();

    public Task SendAsync(Notification notification, CancellationToken cancellationToken)
    {
        var signed = notification with { Text = $"{notification.Text}\nSent by the watcher {pairing.Name}." };
        return consumer.EnqueueAsync(aggregator => aggregator.Add(signed), null, cancellationToken);
    }

    /// <summary>Sends an open or cleared alert in the words of the main instance.</summary>
    public Task SendAsync(Alert alert, string thread, CancellationToken cancellationToken)
    {
        var change = new NewEvent
        {
            Type = alert.IsOpen ? "alert.raised" : "alert.cleared",
            Severity = Severity.Warning,
            Source = Source.Monitor,
            Summary = alert.IsOpen ? alert.Summary : AlertCatalog.GetClearedSummary(alert),
            Cluster = alert.Cluster,
            Target = alert.Target,
            Data = JsonSerializer.SerializeToElement(alert with { Cause = null }, MonitoringJson.Default.Alert),
        };
        var notification = _alertNotifier.Create(new(0, alert.ClearedAt ?? alert.RaisedAt, change))!;
        return SendAsync(
            notification with
            {
                Thread = thread,
                ClusterName = clusters.Find(alert.Cluster)?.Entry.Name,
                // The dashboard does not know the IDs of the watcher's alerts.
                Path = DashboardLinks.Problems,
                // The dashboard is down, so a push needs the whole text.
                HasDetailsPage = false,
            },
            cancellationToken
        );
    }

    /// <summary>Whether a message of the thread has left the watcher.</summary>
    public async Task<bool> WasSentAsync(string thread, CancellationToken cancellationToken) =>
        (await outbox.ListAsync(null, MaxDeliveries, thread, cancellationToken)).Any(delivery =>
            delivery.State is DeliveryState.Sent or DeliveryState.Sending
        );

    public Task DiscardAsync(string thread, CancellationToken cancellationToken) =>
        outbox.DiscardThreadAsync(thread, "The main instance reports this.", cancellationToken);

    public Task SendRemindersAsync(CancellationToken cancellationToken) =>
        consumer.EnqueueAsync(aggregator => aggregator.AddReminders(), null, cancellationToken);

    public Task ApplyRetentionAsync(CancellationToken cancellationToken) =>
        outbox.ApplyRetentionAsync(Retention, cancellationToken);
}
