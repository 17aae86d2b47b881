using Jarvis.Server.Clusters.State;
using Jarvis.Server.Hosts.Commands;
using Jarvis.Server.Hosts.Ssh;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Hosts.Temperatures;

/// <summary>
/// Reads the CPU temperature of nodes over SSH, because the Proxmox API does not report it. Nodes without SSH are
/// skipped.
/// </summary>
internal sealed partial class TemperaturePoller(
    LiveClusters clusters,
    SshHostResolver hosts,
    SshAccessStore accessStore,
    SshCommandRunner commands,
    TimeProvider time,
    ILogger<TemperaturePoller> log,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "CPU temperatures")
{
    private const int MaxConcurrentReads = 4;

    /// <summary>
    /// The wait before retrying a node that has no sensor or rejects the login. Shorter than the time that an alert
    /// stays open without a reading.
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
            where !cluster.Entry.Paused && !hosts.IsSimulated(cluster.Key)
            from node in cluster.Current.View.Nodes
            where node is { Missing: false, Status: NodeStatus.Online } && IsDue(cluster.Temperatures.Find(node.Name))
            let host = hosts.Find(cluster.Key, node.Name)
            where host is not null
            select (Host: host, cluster.Temperatures);
        await Parallel.ForEachAsync(
            due.ToList(),
            new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrentReads, CancellationToken = cancellationToken },
            (node, token) => ReadAsync(node.Host, node.Temperatures, token)
        );
    }

    private bool IsDue(NodeTemperatures.Reading? last) =>
        last is null || last.Celsius is not null || time.GetUtcNow() - last.At >= RetryInterval;

    private async ValueTask ReadAsync(SshHost host, NodeTemperatures temperatures, CancellationToken cancellationToken)
    {
        double? celsius = null;
        try
        {
            var result = await commands.RunAsync(host, TemperatureSensors.ReadCpuCommand, cancellationToken);
            celsius = TemperatureSensors.GetCpuTemperature(TemperatureSensors.Parse(result.Output));
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            // A node that cannot be read is no failure of this worker.
            LogReadFailed(host.Node, e.Message);
        }

        // An overheating node may respond late, so keep retrying while its last reading is valid.
        if (
            celsius is null
            && temperatures.Find(host.Node) is { } last
            && time.GetUtcNow() - last.At < NodeTemperatures.MaxAge
        )
        {
            return;
        }

        // Rounded, so that fractions of a degree do not cause dashboard updates.
        temperatures.Record(host.Node, new(celsius is { } value ? Math.Round(value) : null, time.GetUtcNow()));
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Could not read the CPU temperature of {Node}: {Reason}")]
    private partial void LogReadFailed(string node, string reason);
}
