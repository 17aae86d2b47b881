using System.Data.Common;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.Clusters;

/// <summary>Starts monitoring the configured and the stored clusters with the server, and stops at shutdown.</summary>
internal sealed partial class ClusterLoader(
    IReadOnlyList<ClusterOptions> configured,
    ClusterRegistry registry,
    ClusterRepository repository,
    ClusterActivator activator,
    LiveClusters live,
    PollerSupervisor pollers,
    ClusterStore store,
    IOptions<DemoOptions> demoOptions,
    ILogger<ClusterLoader> log,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "loading of clusters")
{
    private bool _loaded;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await repository.WithLockAsync(
            async () =>
            {
                await TryLoadAsync(cancellationToken);
                if (!_loaded)
                {
                    foreach (var options in configured)
                    {
                        activator.Register(options, ClusterOrigin.Configuration, paused: false);
                    }
                }
            },
            cancellationToken
        );
        await base.StartAsync(cancellationToken);
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        await repository.WithLockAsync(pollers.StopAllAsync, cancellationToken);
    }

    protected override TimeSpan Period => TimeSpan.FromSeconds(5);

    protected override bool IsIdle => _loaded;

    /// <summary>Retries loading the stored clusters until the database is readable.</summary>
    protected override Task TickAsync(CancellationToken cancellationToken) =>
        _loaded
            ? Task.CompletedTask
            : repository.WithLockAsync(() => TryLoadAsync(cancellationToken), cancellationToken);

    private async Task TryLoadAsync(CancellationToken cancellationToken)
    {
        if (store.UnavailableReason is not null)
        {
            return;
        }

        try
        {
            var (added, paused) = await store.ReadAsync(cancellationToken);
            foreach (var options in configured)
            {
                var cluster = activator.Register(options, ClusterOrigin.Configuration, paused.Contains(options.Key));
                if (paused.Contains(options.Key) && !cluster.Entry.Paused)
                {
                    await activator.ReconfigureAsync(cluster, cluster.Entry with { Paused = true }, null);
                }
            }

            foreach (var cluster in added)
            {
                await StartStoredAsync(cluster, cancellationToken);
            }

            _loaded = true;
            if (demoOptions.Value.First is { Length: > 0 } scenario && live.All.Count == 0)
            {
                await registry.AddDemoUnderLockAsync(scenario, "system", cancellationToken);
            }
        }
        catch (DbException)
        {
            // The database reports its own errors. Loading is retried.
        }
    }

    private async Task StartStoredAsync(StoredCluster cluster, CancellationToken cancellationToken)
    {
        if (live.Find(cluster.Key) is not null)
        {
            LogOverriddenByConfiguration(cluster.Key);
            return;
        }

        repository.Track(cluster);
        try
        {
            if (cluster.LoadError is { } damage)
            {
                throw new InvalidDataException(damage);
            }

            var options = cluster.Scenario is null
                ? cluster.ToOptions()
                : await activator.StartDemoAsync(cluster, cancellationToken);
            activator.Register(cluster, options);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            LogNotStarted(cluster.Key, e.Message);
            activator.RegisterUnusable(cluster, e.Message);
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
