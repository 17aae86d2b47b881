using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Demo;

namespace Jarvis.Integrations.Hosts;

/// <summary>Reads the sensors of a node, for the poller and the tool, and publishes them in the cluster's state.</summary>
internal sealed class SensorService(DemoSimulator demo, MetricHistory history, TimeProvider time)
{
    private readonly ConditionalWeakTable<LiveCluster, ConcurrentDictionary<string, NodeSensorTracker>> _trackers = [];

    /// <summary>Whether the simulator answers in place of SSH.</summary>
    public bool IsSimulated(LiveCluster cluster) => cluster.Key == DemoSimulator.Key && demo.HasSensors;

    /// <summary>Returns null, and publishes nothing, if the node reports no sensors.</summary>
    /// <param name="cluster">The node's cluster.</param>
    /// <param name="node">The node's name.</param>
    /// <param name="runAsync">Runs the command on the node. Its exceptions are passed on.</param>
    /// <param name="cancellationToken">Cancels the read.</param>
    public async Task<NodeTemperatures.Reading?> ReadAsync(
        LiveCluster cluster,
        string node,
        Func<RemoteCommand, Task<CommandResult>> runAsync,
        CancellationToken cancellationToken
    )
    {
        var tracker = _trackers.GetOrCreateValue(cluster).GetOrAdd(node, _ => new());
        var query = tracker.GetQuery(time.GetUtcNow());

        // The exit code is ignored: one unreadable sensor must not hide the others.
        var output = IsSimulated(cluster)
            ? demo.ReadSensors(node, query.Parts)
            : (await runAsync(query.ToCommand())).Output;
        var report = SensorReportParser.Parse(output);
        if (report.IsEmpty)
        {
            return null;
        }

        try
        {
            foreach (var fan in tracker.ListFansWithoutHistory(report))
            {
                tracker.SetFanHistory(fan, await FindLastTurnAsync(cluster.Key, node, fan, cancellationToken));
            }
        }
        catch (HistoryUnavailableException)
        {
            // These fans are unknown until a later read can open the history.
        }

        var reading = tracker.Apply(query, report, time.GetUtcNow());
        cluster.Temperatures.Record(node, reading);
        return reading;
    }

    /// <summary>A fan often fails to start after a power cut, which has restarted Jarvis too.</summary>
    private async Task<DateTimeOffset?> FindLastTurnAsync(
        string cluster,
        string node,
        string fan,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var series = await history.ReadGaugeAsync(
            cluster,
            NodeTemperatures.GetHistoryTarget(node, fan),
            (now - FanTracker.Memory, now),
            // Hourly averages, and room for the hours that have only begun.
            (int)FanTracker.Memory.TotalHours + 2,
            cancellationToken
        );
        return series
            .Times.Where((_, index) => series.Values[index] >= FanTracker.MinRpm)
            .Select(at => (DateTimeOffset?)at)
            .LastOrDefault();
    }
}
