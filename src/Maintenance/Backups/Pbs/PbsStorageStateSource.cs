using System.Collections.Concurrent;
using System.Data.Common;
using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>Reports the storages whose backup server is asleep, or whose datastore is closed or on S3.</summary>
internal sealed class PbsStorageStateSource(
    PbsRegistry registry,
    BackupConfigReader configReader,
    CheckPacing pacing,
    TimeProvider time
) : IExpectedStorageStateSource
{
    /// <summary>A server that is shutting down may still respond after its storage has become inactive.</summary>
    private static readonly TimeSpan ShutdownTime = TimeSpan.FromMinutes(2);
    private readonly ConditionalWeakTable<LiveCluster, ConcurrentDictionary<string, DateTimeOffset>> _downSince = [];

    public async Task<IReadOnlyList<(string Target, ExpectedStorageState State)>> GetAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        var storages = cluster.Current.View.Storages.Where(storage => storage.Type == "pbs").ToList();
        var connections = storages.Count == 0 ? [] : ListConnections();
        if (connections.Count == 0)
        {
            return [];
        }

        // Thresholds must not wait for the call budget.
        BackgroundWork.Leave();
        pacing.BeginBurst(cluster);
        var locations = BackupLocation.FromStorages(
            await configReader.GetStoragesAsync(cluster, BackupStatusReader.CacheDuration, cancellationToken)
        );
        List<(string, ExpectedStorageState)> states = [];
        foreach (var storage in storages)
        {
            if (
                locations.GetValueOrDefault(storage.Name) is not { } location
                || connections.FirstOrDefault(c =>
                    c.State.Matches(location.Server, location.Port, location.Fingerprint)
                )
                    is not { } connection
            )
            {
                continue;
            }

            var server = await connection.GetStateAsync(cancellationToken);
            if (server.FindDatastore(location.Datastore) is { IsCache: true })
            {
                states.Add((storage.Ref, ExpectedStorageState.Cache));
            }

            // A storage that is up is judged as if it went down now, so that its outage is expected from the first poll.
            var downSince = TrackOutage(cluster, storage, connection) ?? time.GetUtcNow();
            if (IsOutageExpected(server, location.Datastore, storage.Missing, downSince))
            {
                states.Add((storage.Ref, ExpectedStorageState.Offline));
            }
        }

        return states;
    }

    public async Task<IReadOnlyList<string>> ListSometimesOffAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        var servers = ListConnections().Select(connection => connection.State).ToList();
        if (!servers.Exists(server => server.MayBeOffline))
        {
            return [];
        }

        var storages = await configReader.GetStoragesAsync(
            cluster,
            BackupStatusReader.CacheDuration,
            cancellationToken
        );
        return BackupLocation.FindSometimesOff(BackupLocation.FromStorages(storages), servers);
    }

    /// <summary>A storage that stays down while its server is known to be awake has a fault of its own.</summary>
    public static bool IsOutageExpected(
        PbsServerState server,
        string datastore,
        bool isDisabled,
        DateTimeOffset downSince
    )
    {
        var store = server.FindDatastore(datastore);
        if (store is { IsClosed: true } || server.CheckedAt - store?.ResumedAt < PbsServerState.ResumeGracePeriod)
        {
            return true;
        }

        var isKnownAwake =
            !server.IsUnreachable
            && server.CheckedAt > downSince + ShutdownTime
            && (server.Error is not null || !server.HasJustResumed(datastore));
        return server.MayBeOffline && (isDisabled || !isKnownAwake);
    }

    /// <summary>Returns since when the storage has been down on a node, or null if it is up.</summary>
    private DateTimeOffset? TrackOutage(LiveCluster cluster, StorageView storage, PbsConnection connection)
    {
        var outages = _downSince.GetOrCreateValue(cluster);
        var isUp =
            storage is { Missing: false, Status: StorageStatus.Available }
            && storage.OnNodes.All(on =>
                on.Status is StorageStatus.Available || cluster.Current.Node(on.Node)?.Status is not NodeStatus.Online
            );
        if (isUp)
        {
            outages.TryRemove(storage.Id, out _);
            return null;
        }

        var now = time.GetUtcNow();
        if (outages.TryAdd(storage.Id, now))
        {
            // The next periodic refresh would learn the cause only after the storage's alert is due.
            _ = connection.RefreshAsync();
        }

        return outages.GetValueOrDefault(storage.Id, now);
    }

    private IReadOnlyList<PbsConnection> ListConnections()
    {
        try
        {
            return registry.List();
        }
        catch (DbException)
        {
            // The database reports its own errors. Detection must continue without it.
            return [];
        }
    }
}
