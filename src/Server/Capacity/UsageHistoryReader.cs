using Jarvis.Server.Clusters.History;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Detection;

namespace Jarvis.Server.Capacity;

/// <summary>Usage over at least three days. Each list is as long as <c>Times</c>, or empty.</summary>
internal sealed record UsageSamples(
    IReadOnlyList<DateTimeOffset> Times,
    IReadOnlyList<double?> Cpu,
    IReadOnlyList<double?> Memory,
    IReadOnlyList<double?> NetIn,
    IReadOnlyList<double?> NetOut
);

/// <summary>
/// Reads usage from the metric history, or from Proxmox's weekly graphs while the history is too short. Use one instance
/// per report, because it counts the requests to Proxmox.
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

    private int _graphRequests;

    /// <summary>Returns null if neither source has enough samples.</summary>
    public async Task<UsageSamples?> ReadAsync(string target, CancellationToken cancellationToken) =>
        IfSufficient(await ReadHistoryAsync(target, cancellationToken))
        ?? IfSufficient(await ReadGraphAsync(target, cancellationToken));

    private static UsageSamples? IfSufficient(UsageSamples? samples) =>
        samples is not null && Forecast.HasEnoughSamples(samples.Times, samples.Memory) ? samples : null;

    private async Task<UsageSamples?> ReadHistoryAsync(string target, CancellationToken cancellationToken)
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

    private async Task<UsageSamples?> ReadGraphAsync(string target, CancellationToken cancellationToken)
    {
        if (
            ++_graphRequests > MaxGraphRequests
            || (await metricsReader.ReadAsync(cluster, target, "week", cancellationToken)).Value is not { } graph
        )
        {
            return null;
        }

        var times = graph.Times.Select(DateTimeOffset.FromUnixTimeSeconds).ToList();
        return new(times, Get("cpu"), Get("memory"), Get("netIn"), Get("netOut"));

        IReadOnlyList<double?> Get(string name) => graph.Series.GetValueOrDefault(name) ?? [];
    }
}
