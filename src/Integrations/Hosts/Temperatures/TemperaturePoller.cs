using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Reads the temperatures, fans and power of nodes over SSH, because the Proxmox API does not report them. Nodes
/// without SSH are skipped.
/// </summary>
internal sealed partial class TemperaturePoller(
    LiveClusters clusters,
    SshHostResolver hosts,
    SshAccessStore accessStore,
    SshCommandRunner commands,
    SensorService sensors,
    TimeProvider time,
    ILogger<TemperaturePoller> log,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "sensors")
{
    private const int MaxConcurrentReads = 4;

    /// <summary>
    /// The wait before retrying a node that has no sensor or rejects the login. Shorter than the gap that
    /// <see cref="NodeTemperatures.IsPolled"/> allows.
    /// </summary>
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(7);

    protected override TimeSpan Period => TimeSpan.FromSeconds(30);

    protected override TimeSpan FirstDelay => TimeSpan.Zero;

    protected override bool IsIdle => !hosts.IsSetUp;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        using var subscription = clusters.Subscribe(_ => Wake());
        accessStore.Saved += Wake;
        await base.WorkAsync(stoppingToken);
    }

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        var due =
            from cluster in clusters.All
            let isSimulated = hosts.IsSimulated(cluster.Key)
            where !cluster.Entry.Paused && (!isSimulated || sensors.IsSimulated(cluster))
            from node in cluster.Current.View.Nodes
            where node is { Missing: false, Status: NodeStatus.Online } && IsDue(cluster.Temperatures.Find(node.Name))
            let host = isSimulated ? null : hosts.Find(cluster.Key, node.Name)
            where isSimulated || host is not null
            select (Cluster: cluster, node.Name, Host: host);
        await Parallel.ForEachAsync(
            due.ToList(),
            new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrentReads, CancellationToken = cancellationToken },
            (node, token) => ReadAsync(node.Cluster, node.Name, node.Host, token)
        );
    }

    private bool IsDue(NodeTemperatures.Reading? last) =>
        last is null
        || last.Sensors.Count + last.Hints.Count > 0
        || (time.GetUtcNow() - last.At).Duration() >= RetryInterval;

    /// <summary>A simulated node has no host, and runs no command.</summary>
    private async ValueTask ReadAsync(
        LiveCluster cluster,
        string node,
        SshHost? host,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (await sensors.ReadAsync(cluster, node, RunAsync, cancellationToken) is not null)
            {
                return;
            }
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            // A node that cannot be read is no failure of this worker.
            LogReadFailed(node, e.Message);
        }

        // An overheating node may respond late, so keep retrying while its last reading is valid.
        var now = time.GetUtcNow();
        if (cluster.Temperatures.Find(node) is not { } last || now - last.At >= NodeTemperatures.MaxAge)
        {
            cluster.Temperatures.Record(node, new(null, now));
        }

        Task<CommandResult> RunAsync(RemoteCommand command) => commands.RunAsync(host!, command, cancellationToken);
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Could not read the sensors of {Node}: {Reason}")]
    private partial void LogReadFailed(string node, string reason);
}
