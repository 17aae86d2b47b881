using System.Diagnostics;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;
using Jarvis.Server.Clusters.Polling;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Bench.Scenarios;

/// <summary>
/// Measures one poll of 5,000 guests by running the poller's steps in this process: fetch, parse, diff and publish.
/// </summary>
internal static class PollCycleBench
{
    // Longer than the client's idle connection timeout, like the interval of the real poller.
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(6);

    public static IEnumerable<Scenario> Scenarios => [new("tick", ["tick-5000"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var fleet = await Fleet.StartAsync(rig, cancellationToken);
        var builder = new SnapshotBuilder();
        var cluster = new LiveCluster(new("bench", "bench", false, ClusterOrigin.Configuration), 10);
        List<(double Total, double Fetch)> rounds = [];
        var changed = 0;
        for (var i = 0; i < rig.Repetitions * 2; i++)
        {
            await fleet.AdvanceAsync(cancellationToken);
            await Rig.PauseAsync(PollInterval, cancellationToken);
            var started = Stopwatch.GetTimestamp();
            var reading = await fleet.ReadAsync(cancellationToken);
            var fetched = Stopwatch.GetElapsedTime(started).TotalMilliseconds;
            var change = cluster.Publish(builder.Build(cluster.Current.View, reading));
            rounds.Add((Stopwatch.GetElapsedTime(started).TotalMilliseconds, fetched));
            changed = change?.Delta.GuestNumbers?.Vmids.Count ?? 0;
        }

        var warm = rounds.Skip(rig.Repetitions).ToList();
        return
        [
            new(
                "tick-5000",
                warm.Select(r => r.Total).Median(),
                $"including {warm.Select(r => r.Fetch).Median():0} ms to fetch and parse; {changed} guests changed"
            ),
        ];
    }
}
