using System.Text;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Starts, reconnects and stops the watcher's pollers to match its copy of the clusters.</summary>
internal sealed class WatchedClusters(
    Pairing pairing,
    LiveClusters live,
    ClusterActivator activator,
    ClusterClients clients,
    ClusterRepository repository,
    DataFolder folder
)
{
    private const int MaxErrorLength = 300;

    /// <summary>The connection settings in use, as JSON, by cluster key.</summary>
    private readonly Dictionary<string, string> _connections = [];

    public Task ApplyAsync(IReadOnlyList<WatcherCluster> copies, CancellationToken cancellationToken) =>
        repository.WithLockAsync(
            async () =>
            {
                var watched = copies.Where(copy => pairing.Tokens.ContainsKey(copy.Key)).ToList();
                foreach (var removed in live.All.Where(cluster => !watched.Exists(copy => copy.Key == cluster.Key)))
                {
                    await activator.StopPollingAsync(removed);
                    activator.Unregister(removed);
                }

                foreach (var copy in watched)
                {
                    await ApplyAsync(copy);
                }
            },
            cancellationToken
        );

    /// <summary>Returns the error of each cluster's last poll, or an empty string. Omits clusters before their first poll.</summary>
    public Dictionary<string, string> DescribePolls() =>
        live
            .All.Select(cluster => cluster.Current.View)
            .Where(view => view.Header.ObservedAt is not null || view.Header.Error is not null)
            .ToDictionary(
                view => view.Key,
                view => IsCurrent(view) ? "" : ShortText.Cut(view.Header.Error ?? "No response.", MaxErrorLength)
            );

    /// <summary>Whether the last poll succeeded.</summary>
    public static bool IsCurrent(ClusterView view) =>
        view.Header is { ObservedAt: not null, UnreachableSince: null, Error: null };

    private async Task ApplyAsync(WatcherCluster copy)
    {
        var connection = JsonSerializer.Serialize(copy.Connection, StandbyJson.Default.WatcherConnection);
        if (live.Find(copy.Key) is not { } cluster)
        {
            activator.Register(CreateOptions(copy), ClusterOrigin.Configuration, paused: false);
        }
        else if (_connections.GetValueOrDefault(copy.Key) != connection || cluster.Entry.Name != copy.Name)
        {
            var options = CreateOptions(copy);
            await activator.StopPollingAsync(cluster);
            clients.Open(cluster, options);
            await activator.ReconfigureAsync(cluster, cluster.Entry with { Name = copy.Name }, reconnect: null);
        }

        _connections[copy.Key] = connection;
    }

    private ClusterOptions CreateOptions(WatcherCluster copy)
    {
        var connection = copy.Connection;
        return new()
        {
            Key = copy.Key,
            Name = copy.Name,
            Endpoints = [.. connection.Endpoints],
            LearnedEndpoints = connection.LearnedEndpoints,
            Fingerprints = [.. connection.Fingerprints],
            LearnedFingerprints = connection.LearnedFingerprints,
            CaFile = connection.CaPem is { } pem ? WriteCaFile(copy.Key, pem) : "",
            CadenceSeconds = connection.CadenceSeconds,
            TimeoutSeconds = connection.TimeoutSeconds,
            ReadTokenFile = _ => pairing.Tokens[copy.Key],
        };
    }

    private string WriteCaFile(string key, string pem)
    {
        var file = folder.File(Path.Combine("clusters", $"{Path.GetFileName(key)}.pem"));
        DurableFile.Write(file, Encoding.ASCII.GetBytes(pem), overwrite: true);
        return file;
    }
}
