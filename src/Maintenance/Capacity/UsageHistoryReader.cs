using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Capacity;

/// <summary>Usage over at least three days. Each list is as long as <c>Times</c>, or empty.</summary>
internal sealed record UsageSamples(
    IReadOnlyList<DateTimeOffset> Times,
    IReadOnlyList<double?> Cpu,
    IReadOnlyList<double?> Memory,
    IReadOnlyList<double?> NetIn,
    IReadOnlyList<double?> NetOut
);

/// <summary>
/// Reads usage from the metric history, or from Proxmox's weekly graphs while the history is too short.
/// </summary>
internal sealed class UsageHistoryReader(
    MetricHistory history,
    MetricsReader metricsReader,
    LiveCluster cluster,
    DateTimeOffset now
)
{
    private const int WindowDays = 14;

    [Limit("Nodes or guests whose graphs are read from Proxmox while Jarvis has too little history")]
    private const int MaxGraphRequests = 30;

    /// <summary>Returns the samples by target, with null where neither source has enough.</summary>
    public async Task<Dictionary<ResourceRef, UsageSamples?>> ReadAsync(
        IReadOnlyList<ResourceRef> targets,
        CancellationToken cancellationToken
    )
    {
        Dictionary<ResourceRef, UsageSamples?> samples = [];
        foreach (var target in targets)
        {
            samples[target] = IfSufficient(await ReadHistoryAsync(target, cancellationToken));
        }

        var missing = targets.Where(target => samples[target] is null).Take(MaxGraphRequests).ToList();
        var graphs = await ParallelReads.SelectAsync(missing, ReadGraphAsync, cancellationToken);
        foreach (var (target, graph) in missing.Zip(graphs))
        {
            samples[target] = IfSufficient(graph);
        }

        return samples;
    }

    private static UsageSamples? IfSufficient(UsageSamples? samples) =>
        samples is not null && Forecast.HasEnoughSamples(samples.Times, samples.Memory) ? samples : null;

    private async Task<UsageSamples?> ReadHistoryAsync(ResourceRef target, CancellationToken cancellationToken)
    {
        try
        {
            var (times, _, values) = await history.ReadAsync(
                cluster.Key,
                target,
                [Metric.Cpu, Metric.Memory, Metric.NetIn, Metric.NetOut],
                now.AddDays(-WindowDays),
                now,
                WindowDays * 24,
                cancellationToken
            );
            return new(times, values[Metric.Cpu], values[Metric.Memory], values[Metric.NetIn], values[Metric.NetOut]);
        }
        catch (HistoryUnavailableException)
        {
            return null;
        }
    }

    private async Task<UsageSamples?> ReadGraphAsync(ResourceRef target, CancellationToken cancellationToken)
    {
        if ((await metricsReader.ReadAsync(cluster, target, "week", cancellationToken)).Value is not { } graph)
        {
            return null;
        }

        var times = graph.Times.Select(DateTimeOffset.FromUnixTimeSeconds).ToList();
        return new(times, Get("cpu"), Get("memory"), Get("netIn"), Get("netOut"));

        IReadOnlyList<double?> Get(string name) => graph.Series.GetValueOrDefault(name) ?? [];
    }
}
