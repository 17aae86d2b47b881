using System.Collections.Concurrent;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.Options;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// Subscribes to the clusters and writes each change to every connection's own queue, so that a slow client does not
/// delay the others.
/// </summary>
internal sealed partial class ClusterBroadcaster(
    LiveClusters clusters,
    IHubContext<ClusterHub, IClusterHubClient> hub,
    IOptions<HubsOptions> options,
    HubMetrics meters,
    TimeProvider clock,
    ILogger<ClusterBroadcaster> logger,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "dashboard updates")
{
    private readonly ConnectionLimiter _limiter = new(options.Value);
    private readonly ConcurrentDictionary<string, ClusterHubConnection> _connections = new(StringComparer.Ordinal);

    private readonly Dictionary<LiveCluster, IDisposable> _changeSubscriptions = [];
    private readonly Dictionary<LiveCluster, IDisposable> _taskSubscriptions = [];

    /// <summary>The number of open connections.</summary>
    public int Count => _connections.Count;

    /// <summary>Registers a connection. Returns null if the connection limit is reached.</summary>
    public ClusterHubConnection? TryAdd(HubCallerContext context)
    {
        if (!_limiter.TryAcquire(context))
        {
            return null;
        }

        // Use the hub context's clients, because the caller's proxy is only valid during the hub method.
        var connection = new ClusterHubConnection(
            context.ConnectionId,
            hub.Clients.Client(context.ConnectionId),
            clusters,
            meters,
            context.ConnectionAborted
        );
        _connections[context.ConnectionId] = connection;
        Wake();
        meters.ClusterClientConnected();
        UpdateTaskSubscriptions();
        _ = PumpAsync(connection, context);
        return connection;
    }

    public void Remove(ClusterHubConnection connection)
    {
        _limiter.Release(connection.ConnectionId);
        if (_connections.TryRemove(connection.ConnectionId, out _))
        {
            meters.ClusterClientDisconnected();
        }

        UpdateTaskSubscriptions();
    }

    protected override TimeSpan Period => TimeSpan.FromSeconds(10);

    protected override bool IsIdle => _connections.IsEmpty;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        using var listSubscription = clusters.Subscribe(_ => OnClusterListChanged());
        OnClusterListChanged();
        try
        {
            await base.WorkAsync(stoppingToken);
        }
        finally
        {
            SyncSubscriptions(_changeSubscriptions, () => [], c => c.Subscribe(Publish));
        }
    }

    protected override Task TickAsync(CancellationToken cancellationToken)
    {
        var now = clock.GetUtcNow();
        foreach (var cluster in clusters.All)
        {
            foreach (var connection in _connections.Values)
            {
                connection.EnqueueHeartbeat(cluster, now);
            }
        }

        return Task.CompletedTask;
    }

    private void Publish(ClusterChange change)
    {
        foreach (var connection in _connections.Values)
        {
            connection.Enqueue(change);
        }
    }

    private void OnClusterListChanged()
    {
        SyncSubscriptions(_changeSubscriptions, () => clusters.All, c => c.Subscribe(Publish));
        UpdateTaskSubscriptions();
        foreach (var connection in _connections.Values)
        {
            connection.OnClusterListChanged();
        }
    }

    /// <summary>
    /// Reading the logs of running tasks costs Proxmox API calls, so subscribe only while a client is connected.
    /// </summary>
    private void UpdateTaskSubscriptions() =>
        SyncSubscriptions(
            _taskSubscriptions,
            () => _connections.IsEmpty ? [] : clusters.All,
            c => c.SubscribeToTasks(Publish)
        );

    private static void SyncSubscriptions(
        Dictionary<LiveCluster, IDisposable> subscriptions,
        Func<IReadOnlyList<LiveCluster>> getClusters,
        Func<LiveCluster, IDisposable> subscribe
    )
    {
        // The subscriptions serve all connections, not only the one that is connecting.
        using var unscoped = AmbientScope.Enter(null);
        lock (subscriptions)
        {
            var current = getClusters();
            foreach (var removed in subscriptions.Keys.Except(current).ToList())
            {
                subscriptions[removed].Dispose();
                subscriptions.Remove(removed);
            }

            foreach (var cluster in current.Except(subscriptions.Keys).ToList())
            {
                subscriptions[cluster] = subscribe(cluster);
            }
        }
    }

    private void Publish(TaskProgress progress)
    {
        foreach (var connection in _connections.Values)
        {
            connection.Enqueue(progress);
        }
    }

    private async Task PumpAsync(ClusterHubConnection connection, HubCallerContext context)
    {
        try
        {
            await connection.PumpAsync();
        }
        catch (OperationCanceledException)
        {
            // The connection ended.
        }
        catch (Exception failure)
        {
            LogSendFailed(failure, connection.ConnectionId);
            context.Abort();
        }
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Cannot send cluster updates to connection {ConnectionId}. It was closed."
    )]
    private partial void LogSendFailed(Exception failure, string connectionId);
}
