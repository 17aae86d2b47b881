using System.Collections.Concurrent;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Hosts.Commands;
using Jarvis.Server.Hosts.Ssh;

namespace Jarvis.Server.Clusters.Polling;

/// <summary>
/// Reads the CPU temperature of nodes over SSH, because the Proxmox API does not report it. Nodes without SSH are
/// skipped.
/// </summary>
internal sealed partial class TemperaturePoller(
    LiveClusters clusters,
    SshHostResolver hosts,
    SshCommandRunner commands,
    TimeProvider time,
    ILogger<TemperaturePoller> log
) : BackgroundService
{
    private const int MaxConcurrentReads = 4;
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxReadingAge = TimeSpan.FromMinutes(2);

    /// <summary>
    /// The wait before retrying a node that has no sensor or rejects the login. Shorter than the time that an alert
    /// stays open without a reading.
    /// </summary>
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(7);

    private readonly ConcurrentDictionary<
        (string Cluster, string Node),
        (double? Celsius, DateTimeOffset At)
    > _readings = new();

    /// <summary>Returns the view with the recent temperature readings.</summary>
    public ClusterView ApplyTo(ClusterView view)
    {
        var now = time.GetUtcNow();
        return view.Nodes.All(n => n.Temperature == GetTemperature(n))
            ? view
            : view with
            {
                Nodes = [.. view.Nodes.Select(n => n with { Temperature = GetTemperature(n) })],
            };

        double? GetTemperature(NodeView node) =>
            node.Status is NodeStatus.Online
            && _readings.TryGetValue((view.Key, node.Name), out var reading)
            && now - reading.At < MaxReadingAge
                ? reading.Celsius
                : null;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(PollInterval, time);
        do
        {
            var due = clusters
                .All.Where(c => !c.Entry.Paused && !hosts.IsSimulated(c.Key))
                .SelectMany(c =>
                    c.Current.View.Nodes.Where(n =>
                            n is { Missing: false, Status: NodeStatus.Online } && IsDue((c.Key, n.Name))
                        )
                        .Select(n => hosts.Find(c.Key, n.Name))
                        .OfType<SshHost>()
                )
                .ToList();
            await Parallel.ForEachAsync(
                due,
                new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrentReads, CancellationToken = stoppingToken },
                ReadAsync
            );
        } while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    private bool IsDue((string, string) node) =>
        !_readings.TryGetValue(node, out var reading)
        || reading.Celsius is not null
        || time.GetUtcNow() - reading.At >= RetryInterval;

    private async ValueTask ReadAsync(SshHost host, CancellationToken cancellationToken)
    {
        double? celsius = null;
        try
        {
            var result = await commands.RunAsync(host, TemperatureSensors.ReadCpuCommand, cancellationToken);
            celsius = TemperatureSensors.GetCpuTemperature(TemperatureSensors.Parse(result.Output));
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            // An unhandled exception would stop the server, so no output from a node and no invalid key file may cause
            // one.
            LogReadFailed(host.Node, e.Message);
        }

        // An overheating node may respond late, so keep retrying while its last reading is valid.
        if (
            celsius is null
            && _readings.TryGetValue((host.Cluster, host.Node), out var last)
            && time.GetUtcNow() - last.At < MaxReadingAge
        )
        {
            return;
        }

        // Rounded, so that fractions of a degree do not cause dashboard updates.
        _readings[(host.Cluster, host.Node)] = (celsius is { } value ? Math.Round(value) : null, time.GetUtcNow());
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Could not read the CPU temperature of {Node}: {Reason}")]
    private partial void LogReadFailed(string node, string reason);
}
