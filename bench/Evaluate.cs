using System.Diagnostics;
using Jarvis.Server.Cluster;
using Jarvis.Server.Monitoring;

namespace Jarvis.Bench;

/// <summary>One look of every tier of the monitor at the largest size: states, numbers, and the age of all backups.</summary>
internal static class Evaluate
{
    private const int Backups = 14;

    public static IEnumerable<Scenario> Scenarios => [new("evaluate", ["evaluate-5000"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var fleet = await Fleet.StartAsync(rig, cancellationToken);
        var builder = new SnapshotBuilder();
        var view = new LiveCluster(new("bench", "bench", false, ClusterOrigin.Configuration), 10).Current.View;
        var (tracker, thresholds, settings) = (
            new StateTracker([]),
            new Thresholds("bench", []),
            new MonitorSettings()
        );
        List<double> took = [];
        var wrong = 0;
        for (var i = 0; i < rig.Repetitions * 4; i++)
        {
            await fleet.AdvanceAsync(cancellationToken);
            var reading = await fleet.ReadAsync(cancellationToken);
            var now = reading.At;
            view = builder.Next(view, reading);
            view = view with { Header = view.Header with { ObservedAt = now, Quorate = true } };
            var kept = view.Guests.ToDictionary(
                g => g.Vmid,
                g => (IReadOnlyList<DateTimeOffset>)[.. Enumerable.Range(0, Backups).Select(d => now.AddDays(-d - 0.3))]
            );
            var look = Look.Plain(TimeSpan.FromSeconds(32 * i), now);
            var started = Stopwatch.GetTimestamp();
            wrong = tracker.Next(view, look)!.Wrong.Count + thresholds.Next(view, settings, look)!.Count;
            foreach (var guest in view.Guests)
            {
                if (Checks.OfBackups(guest, kept[guest.Vmid], now, Measure.BackupAge.Usual) is not null)
                {
                    wrong++;
                }
            }

            took.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
        }

        return
        [
            new(
                "evaluate-5000",
                took.Skip(rig.Repetitions).Median(),
                $"{view.Nodes.Count} nodes, {view.Guests.Count} guests; {wrong} things are wrong"
            ),
        ];
    }
}
