using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Starts, reconfigures and stops the monitoring of a cluster: its entry in the live list, its API client and its
/// poller. Callers hold the lock of <see cref="ClusterRepository"/>.
/// </summary>
internal sealed class ClusterActivator(
    LiveClusters live,
    ClusterClients clients,
    PollerSupervisor pollers,
    ClusterRepository repository,
    DemoSimulator demo,
    IOptions<DemoOptions> demoOptions,
    DataFolder folder,
    TimeProvider clock
)
{
    /// <summary>Adds the cluster to the list if necessary, and starts polling unless it is paused.</summary>
    public LiveCluster Register(ClusterOptions options, ClusterOrigin origin, bool paused)
    {
        if (live.Find(options.Key) is not { } cluster)
        {
            var name = options.Name?.Trim() is { Length: > 0 } trimmed ? trimmed : options.Key;
            cluster = new(
                new(options.Key, name, paused, origin) { IsDemo = options.Simulated || origin is ClusterOrigin.Demo },
                options.CadenceSeconds
            );
            clients.Open(cluster, options);
            live.Replace([.. live.All, cluster]);
        }

        if (!paused)
        {
            StartPolling(cluster);
        }

        return cluster;
    }

    /// <inheritdoc cref="Register(ClusterOptions, ClusterOrigin, bool)"/>
    public LiveCluster Register(StoredCluster stored, ClusterOptions options) =>
        Register(options, GetOrigin(stored), stored.Paused);

    /// <summary>Lists a cluster whose settings are unusable, so that users can see and remove it.</summary>
    public void RegisterUnusable(StoredCluster stored, string reason)
    {
        if (live.Find(stored.Key) is not { } cluster)
        {
            cluster = new(
                new(stored.Key, stored.Name, stored.Paused, GetOrigin(stored)),
                new ClusterOptions().CadenceSeconds
            );
            live.Replace([.. live.All, cluster]);
        }

        var view = cluster.Current.View;
        cluster.Publish(
            view with
            {
                Header = view.Header with
                {
                    UnreachableSince = clock.GetUtcNow(),
                    Error = reason,
                    ErrorDescription = null,
                },
            }
        );
    }

    /// <summary>
    /// Applies a new name, connection or paused state. The poller is stopped meanwhile, because there can be only one
    /// publisher. A paused cluster is not queried, keeps its last state and does not count as unreachable.
    /// </summary>
    public async Task ReconfigureAsync(LiveCluster cluster, ClusterEntry entry, StoredCluster? reconnect)
    {
        var before = cluster.Entry;
        await pollers.StopAsync(cluster);
        if (reconnect is not null)
        {
            clients.Open(cluster, reconnect.ToOptions());
        }

        cluster.SetEntry(entry);
        live.Replace([.. live.All]);
        var header = cluster.Current.View.Header with { Name = entry.Name };
        // An error in the connection settings applies whether or not the cluster is paused.
        if (entry.Paused != before.Paused && clients.Find(cluster) is not null)
        {
            header = header with { UnreachableSince = null, Error = null, ErrorDescription = null, Observer = null };
        }

        cluster.Publish(cluster.Current.View with { Header = header });
        if (!entry.Paused)
        {
            StartPolling(cluster);
        }
    }

    public Task StopPollingAsync(LiveCluster cluster) => pollers.StopAsync(cluster);

    /// <summary>Removes a cluster whose poller has stopped from the list, and closes its client.</summary>
    public void Unregister(LiveCluster cluster)
    {
        live.Replace([.. live.All.Where(c => c != cluster)]);
        clients.Close(cluster);
    }

    public async Task<ClusterOptions> StartDemoAsync(StoredCluster stored, CancellationToken cancellationToken)
    {
        var options = new DemoOptions
        {
            Scenario = stored.Scenario!,
            Showcase = demoOptions.Value.Showcase,
            SmartHome = demoOptions.Value.SmartHome,
        };
        var address = await demo.StartAsync(options, folder.Path, cancellationToken);
        return new()
        {
            Key = stored.Key,
            Name = stored.Name,
            Endpoints = [.. address.Endpoints],
            Fingerprints = [.. address.Fingerprints],
            TokenFile = address.TokenFile,
        };
    }

    public async Task StopDemoAsync() => await demo.StopAsync();

    private static ClusterOrigin GetOrigin(StoredCluster stored) =>
        stored.Scenario is null ? ClusterOrigin.Added : ClusterOrigin.Demo;

    private void StartPolling(LiveCluster cluster) =>
        pollers.Start(
            cluster,
            repository.Find(cluster.Key) is null ? null : () => _ = repository.SaveLearnedEndpointsAsync(cluster)
        );
}
