using System.Data.Common;
using System.Security.Cryptography;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Collects the settings of which a watcher keeps a copy. They never include a Proxmox API token.</summary>
internal sealed class WatcherSettingsReader(
    LiveClusters clusters,
    ClusterClients clients,
    ChannelStore channels,
    ChannelSender sender,
    IRecipientPolicy recipients,
    PushKeys pushKeys,
    MonitorSettingsStore thresholds,
    RemediationRuleStore rules,
    ExpectedStorageStates expectedStates,
    TimeProvider time
)
{
    /// <summary>Returns null if a setting cannot be read, so that the watcher keeps its last complete copy.</summary>
    public async Task<WatcherSettings?> ReadAsync(PairedWatcher watcher, CancellationToken cancellationToken)
    {
        try
        {
            var stored = await ReadChannelsAsync(cancellationToken);
            var now = time.GetUtcNow();
            var watched = clusters.All.Where(c => !c.Entry.Paused && watcher.TokenIds.ContainsKey(c.Key)).ToList();
            var copies = await ReadClustersAsync(watched, cancellationToken);
            var settings = new WatcherSettings(
                Version: "",
                copies,
                [.. stored.Select(CopyChannel)],
                await ReadNotificationSettingsAsync(stored, cancellationToken),
                stored.Any(channel => sender.GetImplementation(channel) is BrowserPushChannel) ? ReadPushKeys() : null,
                await thresholds.ReadAsync(cancellationToken),
                [.. (await rules.GetWindowsAsync(cancellationToken)).Where(window => !(window.Until <= now))]
            )
            {
                UnusableClusters = [.. watched.Select(c => c.Key).Except(copies.Select(c => c.Key))],
            };
            var json = JsonSerializer.SerializeToUtf8Bytes(settings, WatchersJson.Default.WatcherSettings);
            return settings with { Version = Convert.ToHexStringLower(SHA256.HashData(json)) };
        }
        catch (Exception e) when (e is DbException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>A watcher has no accounts, so it could not apply the scope of a chat's user.</summary>
    private async Task<List<StoredChannel>> ReadChannelsAsync(CancellationToken cancellationToken) =>
        await (await channels.ReadAsync(cancellationToken))
            .ToAsyncEnumerable()
            .Where(async (channel, token) => !await recipients.HasScopeAsync(channel, token))
            .ToListAsync(cancellationToken);

    /// <summary>Quiet hours default to the time zone of this machine, and the watcher's may differ.</summary>
    private async Task<NotificationSettings> ReadNotificationSettingsAsync(
        List<StoredChannel> copied,
        CancellationToken cancellationToken
    )
    {
        var settings = await channels.ReadSettingsAsync(cancellationToken);
        // On the watcher, a route without any of its channels would send to all.
        var routes = settings.Routes.Where(r => r.Channels.Count == 0 || copied.Exists(c => r.Channels.Contains(c.Id)));
        return settings with { TimeZone = NotificationRouter.GetTimeZone(settings).Id, Routes = [.. routes] };
    }

    private async Task<List<WatcherCluster>> ReadClustersAsync(
        List<LiveCluster> watched,
        CancellationToken cancellationToken
    )
    {
        List<WatcherCluster> copies = [];
        foreach (var cluster in watched)
        {
            if (clients.Find(cluster) is not { } connection)
            {
                continue;
            }

            copies.Add(
                new(
                    cluster.Key,
                    cluster.Entry.Name,
                    CopyConnection(connection),
                    await rules.GetRulesAsync(cluster.Key, cancellationToken),
                    expectedStates.List(cluster, ExpectedStorageState.Offline),
                    expectedStates.List(cluster, ExpectedStorageState.Cache)
                )
            );
        }

        return copies;
    }

    /// <summary>The learned values are sorted, so that a failover between nodes does not change the version.</summary>
    internal static WatcherConnection CopyConnection(ClusterConnection connection)
    {
        var options = connection.Options;
        var learned = connection.Client.Statistics.Endpoints.Select(node => node.Endpoint).Except(options.Endpoints);
        return new(
            options.Endpoints,
            [.. learned.OrderBy(endpoint => endpoint.AbsoluteUri, StringComparer.Ordinal)],
            options.Fingerprints,
            [.. connection.Client.LearnedFingerprints.Order(StringComparer.Ordinal)],
            options.ReadCaPem(),
            options.CadenceSeconds,
            options.TimeoutSeconds
        );
    }

    /// <summary>A channel whose secrets are lost is still listed, so that the watcher keeps its working copy.</summary>
    private static WatcherChannel CopyChannel(StoredChannel channel)
    {
        try
        {
            return new(channel.Id, channel.Kind, channel.Name, channel.Values, channel.GetSecrets());
        }
        catch (SecretUnavailableException)
        {
            return new(channel.Id, channel.Kind, channel.Name, channel.Values, Secrets: null);
        }
    }

    private WatcherPushKeys ReadPushKeys()
    {
        var (publicKey, privateKey) = pushKeys.Read();
        return new(publicKey, privateKey);
    }
}
