using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Describes the watchers for users. What a watcher reports about itself is untrusted text.</summary>
internal sealed class WatcherViewFactory(WatcherStore store, WatcherPresence presence, WatcherPairingService pairing)
{
    private const int MaxVersionLength = 32;
    private const int MaxErrorLength = 300;

    public IReadOnlyList<WatcherView> List() => [.. store.List().Select(Create)];

    private WatcherView Create(PairedWatcher watcher)
    {
        var contact = presence.Find(watcher.Id);
        var current = contact is not null && presence.IsOnline(contact) ? contact.CheckIn : null;
        var offlineState = watcher.SilentSince is null ? WatcherState.Waiting : WatcherState.Silent;
        var onlineState = current?.Fault is null ? WatcherState.Online : WatcherState.Failing;
        return new(
            watcher.Id,
            watcher.Name,
            current is null ? offlineState : onlineState,
            watcher.PairedAt,
            contact?.At,
            contact?.Address,
            contact is null ? null : PlainText.Shown(contact.CheckIn.Version, MaxVersionLength),
            [.. pairing.WatchableClusters.Select(cluster => Describe(cluster, watcher, current))],
            current?.Fault is { } fault ? WatcherFault.Describe(fault) : null
        );
    }

    private static WatcherClusterView Describe(LiveCluster cluster, PairedWatcher watcher, WatcherCheckIn? current)
    {
        var error = current?.Clusters.GetValueOrDefault(cluster.Key);
        return new(
            cluster.Key,
            cluster.Entry.Name,
            watcher.TokenIds.GetValueOrDefault(cluster.Key),
            IsPolled: error is "",
            string.IsNullOrEmpty(error) ? null : PlainText.Shown(error, MaxErrorLength)
        );
    }
}
