using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Writes the main instance's settings into the stores that detection and delivery read on the watcher.</summary>
internal sealed class SettingsCopy(
    WatcherFiles files,
    CopiedClusterRules clusterRules,
    WatchedClusters clusters,
    ChannelStore channels,
    ChannelSender sender,
    Documents<NotificationSettings> notificationSettings,
    PushKeys pushKeys,
    NotificationOutbox outbox,
    MonitorSettingsStore thresholds,
    RemediationRuleStore rules
)
{
    /// <summary>The version of the last complete copy.</summary>
    public string? Version => clusterRules.Current.Version;

    /// <summary>Starts polling with the stored copy, because the main instance may already be down.</summary>
    public Task RestoreAsync(CancellationToken cancellationToken) =>
        clusters.ApplyAsync(clusterRules.Current.Clusters, cancellationToken);

    /// <summary>The version is stored last, so an interrupted copy is sent again.</summary>
    public async Task ApplyAsync(WatcherSettings settings, CancellationToken cancellationToken)
    {
        // A newer release may have more kinds of channel.
        var usable = settings.Channels.Where(channel => sender.Kinds.Any(kind => kind.Kind == channel.Kind)).ToList();
        await ReplaceChannelsAsync(usable, settings.PushKeys, cancellationToken);

        // Messages are delayed to include a cause or a fix, and a watcher finds neither.
        await notificationSettings.SaveAsync(settings.Notifications with { GroupSeconds = 0 }, cancellationToken);
        await thresholds.SaveAsync(settings.Thresholds, "Jarvis", cancellationToken);
        await rules.ReplaceWindowsAsync(settings.Windows, cancellationToken);

        var kept = clusterRules.Current.Clusters.Where(cluster => settings.UnusableClusters.Contains(cluster.Key));
        var copied = new CopiedClusters(settings.Version, [.. settings.Clusters, .. kept]);
        await clusters.ApplyAsync(copied.Clusters, cancellationToken);
        files.Save(copied);
        clusterRules.Current = copied;
    }

    /// <summary>Deletes the secrets of a revoked watcher: its channels, its tokens and its credential.</summary>
    public async Task DeleteAsync(CancellationToken cancellationToken)
    {
        await ReplaceChannelsAsync([], null, cancellationToken);
        files.DeleteAll();
    }

    private async Task ReplaceChannelsAsync(
        List<WatcherChannel> copies,
        WatcherPushKeys? keys,
        CancellationToken cancellationToken
    )
    {
        var existing = await channels.ReadAsync(cancellationToken);
        foreach (var removed in existing.ExceptBy(copies.Select(c => c.Id), c => c.Id))
        {
            await outbox.RemoveChannelAsync(removed.Id, cancellationToken);
        }

        if (keys is null)
        {
            pushKeys.Delete();
        }
        else
        {
            pushKeys.Replace(keys.PublicKey, keys.PrivateKey);
        }

        // A copy has no secrets if the main instance has lost them. The earlier copy is then the only one that works.
        await channels.ReplaceAllAsync(
            [.. copies.Select(copy => (new ChannelSettings(copy.Id, copy.Kind, copy.Name, copy.Values), copy.Secrets))],
            cancellationToken
        );
    }
}
