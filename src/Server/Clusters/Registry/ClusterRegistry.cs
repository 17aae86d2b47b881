using System.Data.Common;
using Jarvis.Server.Clusters.Polling;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Demo;
using Jarvis.Server.Events;
using Jarvis.Server.Platform.Http;
using Jarvis.Server.Platform.Persistence;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Clusters.Registry;

/// <summary>
/// Manages the monitored clusters: those in the configuration, and those that users add, change, pause and remove.
/// Changes are serialized.
/// </summary>
internal sealed partial class ClusterRegistry(
    IReadOnlyList<ClusterOptions> configured,
    LiveClusters live,
    ClusterClients clients,
    PollerSupervisor pollers,
    ClusterStore store,
    TokenFiles tokens,
    ClusterConnectionTester connectionTester,
    LookupService lookupService,
    DemoSimulator demo,
    IOptions<DemoOptions> demoOptions,
    DataFolder folder,
    ChangeRecorder recorder,
    EventLog events,
    TimeProvider clock,
    ILogger<ClusterRegistry> log
) : BackgroundService
{
    internal const int MaxClusters = 32;
    private static readonly TimeSpan LoadRetryInterval = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim _lock = new(1, 1);
    private readonly Dictionary<string, StoredCluster> _stored = new(StringComparer.Ordinal);
    private bool _loaded;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await WithLockAsync(
            async () =>
            {
                await TryLoadAsync(cancellationToken);
                if (!_loaded)
                {
                    foreach (var options in configured)
                    {
                        Register(options, ClusterOrigin.Configuration, paused: false);
                    }
                }

                return 0;
            },
            cancellationToken
        );
        await base.StartAsync(cancellationToken);
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        await WithLockAsync(
            async () =>
            {
                await pollers.StopAllAsync();
                return 0;
            },
            cancellationToken
        );
    }

    public override void Dispose()
    {
        base.Dispose();
        _lock.Dispose();
    }

    public Task<ApiResult<LiveCluster>> AddAsync(
        AddClusterRequest request,
        string actor,
        CancellationToken cancellationToken
    ) =>
        WithLockAsync<ApiResult<LiveCluster>>(
            async () =>
            {
                if (ValidateAdd(request.Key) is { } error)
                {
                    return error;
                }

                var tested = await connectionTester.TestAsync(
                    request.Address,
                    request.Fingerprint is { } fingerprint ? [fingerprint] : [],
                    request.Token,
                    cancellationToken
                );
                if (tested.Value is not { } connection)
                {
                    return tested.Error!;
                }

                var cluster = new StoredCluster
                {
                    Key = request.Key,
                    Name = NameOrDefault(request.Name, connection.Response.Name),
                    Address = connection.Address,
                    Fingerprint = request.Fingerprint,
                    LearnedEndpoints = connection.Endpoints,
                    LearnedFingerprints = connection.Fingerprints,
                };
                try
                {
                    // From here on, the change completes even if the request is cancelled.
                    using var changeLock = await folder.LockForChangeAsync(CancellationToken.None);
                    using var token = tokens.Replace(
                        cluster.Key,
                        ClusterConnectionTester.NormalizeToken(request.Token)
                    );
                    await store.SaveAsync(cluster, CancellationToken.None);
                    token.Commit();
                }
                catch (Exception e) when (IsStorageException(e))
                {
                    return StorageError(e);
                }

                return CompleteAdd(cluster, cluster.ToOptions(tokens), actor);
            },
            cancellationToken
        );

    public Task<ApiResult<LiveCluster>> AddDemoAsync(
        string scenario,
        string actor,
        CancellationToken cancellationToken
    ) => WithLockAsync(() => AddDemoCoreAsync(scenario, actor, cancellationToken), cancellationToken);

    public Task<ApiResult<LiveCluster>> ChangeAsync(
        string key,
        ChangeClusterRequest change,
        string actor,
        CancellationToken cancellationToken
    ) =>
        WithLockAsync<ApiResult<LiveCluster>>(
            async () =>
            {
                if (live.Find(key) is not { } cluster)
                {
                    return UnknownClusterError(key);
                }

                if (change.ChangesSettings && !_stored.ContainsKey(key))
                {
                    return ConfiguredClusterError(key);
                }

                if (change.ChangesConnection && _stored[key].Scenario is not null)
                {
                    return ApiError.Conflict(
                        "CLUSTER_DEMO",
                        "A simulated cluster has no address or token to change. Remove it and choose another scenario."
                    );
                }

                try
                {
                    return await ApplyChangeAsync(cluster, change, actor, cancellationToken);
                }
                catch (Exception e) when (IsStorageException(e))
                {
                    return StorageError(e);
                }
            },
            cancellationToken
        );

    /// <summary>Returns null on success.</summary>
    public Task<ApiError?> RemoveAsync(string key, string actor, CancellationToken cancellationToken) =>
        WithLockAsync<ApiError?>(
            async () =>
            {
                if (live.Find(key) is not { } cluster)
                {
                    return UnknownClusterError(key);
                }

                if (!_stored.TryGetValue(key, out var stored))
                {
                    return ConfiguredClusterError(key);
                }

                try
                {
                    using var changeLock = await folder.LockForChangeAsync(CancellationToken.None);
                    await store.RemoveAsync(key, CancellationToken.None);
                    _stored.Remove(key);
                    await pollers.StopAsync(cluster);
                    if (stored.Scenario is null)
                    {
                        DeleteToken(key);
                    }
                }
                catch (Exception e) when (IsStorageException(e))
                {
                    return StorageError(e);
                }

                live.Replace([.. live.All.Where(c => c != cluster)]);
                clients.Close(cluster);
                lookupService.Invalidate(cluster);
                recorder.RemoveCluster(key);
                if (stored.Scenario is not null)
                {
                    await demo.StopAsync();
                }

                PostEvent("cluster.removed", cluster, actor, $"Removed cluster {cluster.Entry.Name}.");
                return null;
            },
            cancellationToken
        );

    /// <summary>Retries loading the stored clusters until the database is readable.</summary>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await Task.Yield();
        using var timer = new PeriodicTimer(LoadRetryInterval, clock);
        while (!_loaded && await timer.WaitForNextTickAsync(stoppingToken))
        {
            await WithLockAsync(
                async () =>
                {
                    await TryLoadAsync(stoppingToken);
                    return 0;
                },
                stoppingToken
            );
        }
    }

    private async Task TryLoadAsync(CancellationToken cancellationToken)
    {
        if (store.UnavailableReason is not null)
        {
            return;
        }

        try
        {
            var (added, paused) = await store.ReadAsync(cancellationToken);
            tokens.DeleteTempFiles();
            foreach (var options in configured)
            {
                var cluster = Register(options, ClusterOrigin.Configuration, paused.Contains(options.Key));
                if (paused.Contains(options.Key) && !cluster.Entry.Paused)
                {
                    await ReconfigureAsync(cluster, cluster.Entry with { Paused = true }, null);
                }
            }

            foreach (var cluster in added)
            {
                if (live.Find(cluster.Key) is not null)
                {
                    LogOverriddenByConfiguration(cluster.Key);
                    continue;
                }

                _stored[cluster.Key] = cluster;
                try
                {
                    if (cluster.LoadError is { } damage)
                    {
                        throw new InvalidDataException(damage);
                    }

                    var options = cluster.Scenario is null
                        ? cluster.ToOptions(tokens)
                        : await StartDemoAsync(cluster, cancellationToken);
                    Register(options, GetOrigin(cluster), cluster.Paused);
                }
                catch (Exception e) when (e is not OperationCanceledException)
                {
                    LogNotStarted(cluster.Key, e.Message);
                    RegisterUnusable(cluster, e.Message);
                }
            }

            _loaded = true;
            if (demoOptions.Value.First is { Length: > 0 } scenario && live.All.Count == 0)
            {
                await AddDemoCoreAsync(scenario, "system", cancellationToken);
            }
        }
        catch (DbException)
        {
            // The database reports its own errors. Loading is retried.
        }
    }

    private async Task<T> WithLockAsync<T>(Func<Task<T>> action, CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        try
        {
            return await action();
        }
        finally
        {
            _lock.Release();
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cluster {Cluster} was added in the dashboard and is also in the configuration; using the configuration"
    )]
    private partial void LogOverriddenByConfiguration(string cluster);

    [LoggerMessage(Level = LogLevel.Error, Message = "Cluster {Cluster} cannot be monitored: {Reason}")]
    private partial void LogNotStarted(string cluster, string reason);
}
