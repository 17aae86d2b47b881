using System.Diagnostics;
using Jarvis.Server.Cluster;

namespace Jarvis.Bench;

/// <summary>One round of the poller at the largest size, by the same steps in this process: ask, parse, compare, publish.</summary>
internal static class Tick
{
    // Longer than the client keeps an idle connection, as between two rounds of the real poller.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(6);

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
            await Rig.PauseAsync(Pause, cancellationToken);
            var started = Stopwatch.GetTimestamp();
            var reading = await fleet.ReadAsync(cancellationToken);
            var fetched = Stopwatch.GetElapsedTime(started).TotalMilliseconds;
            var change = cluster.Publish(builder.Next(cluster.Current.View, reading));
            rounds.Add((Stopwatch.GetElapsedTime(started).TotalMilliseconds, fetched));
            changed = change?.Delta.GuestNumbers?.Vmids.Count ?? 0;
        }

        var warm = rounds.Skip(rig.Repetitions).ToList();
        return
        [
            new(
                "tick-5000",
                warm.Select(r => r.Total).Median(),
                $"{warm.Select(r => r.Fetch).Median():0} ms of it asking and parsing; {changed} guests moved"
            ),
        ];
    }
}
