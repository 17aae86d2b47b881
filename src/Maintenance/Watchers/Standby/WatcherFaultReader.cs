using System.Data.Common;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Finds out whether the watcher could send an alert now.</summary>
internal sealed class WatcherFaultReader(WatchStateStore states, AlertStore alerts, DeliveryHealth delivery)
{
    /// <summary>Returns a code of <see cref="WatcherFault"/>, or null if no fault is known.</summary>
    public async Task<string?> ReadAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (states.HasFailedSave || !await alerts.Entries.TryCatchUpAsync(cancellationToken))
            {
                return WatcherFault.Storage;
            }

            return await delivery.IsDeliveringAsync(cancellationToken) ? null : WatcherFault.Delivery;
        }
        catch (DbException)
        {
            return WatcherFault.Storage;
        }
    }
}
