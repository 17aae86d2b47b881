using System.Diagnostics;
using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;
using Jarvis.Server.Clusters.Polling;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Monitoring.Detection.Periodic;

namespace Jarvis.Bench.Scenarios;

/// <summary>Measures one full monitor evaluation of 5,000 guests: states, thresholds and backup ages.</summary>
internal static class MonitorEvaluationBench
{
    private const int BackupsPerGuest = 14;

    public static IEnumerable<Scenario> Scenarios => [new("evaluate", ["evaluate-5000"], RunAsync)];

    private static async Task<IReadOnlyList<Figure>> RunAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var fleet = await Fleet.StartAsync(rig, cancellationToken);
        var builder = new SnapshotBuilder();
        var view = new LiveCluster(new("bench", "bench", false, ClusterOrigin.Configuration), 10).Current.View;
        var (tracker, thresholdEvaluator, settings) = (
            new ClusterStateTracker([], []),
            new ThresholdEvaluator("bench", []),
            new MonitorSettings()
        );
        List<double> durations = [];
        var problems = 0;
        for (var i = 0; i < rig.Repetitions * 4; i++)
        {
            await fleet.AdvanceAsync(cancellationToken);
            var reading = await fleet.ReadAsync(cancellationToken);
            var now = reading.At;
            view = builder.Build(view, reading);
            view = view with { Header = view.Header with { ObservedAt = now, Quorate = true } };
            var backupTimes = view.Guests.ToDictionary(
                g => g.Vmid,
                g =>
                    (IReadOnlyList<DateTimeOffset>)
                        [.. Enumerable.Range(0, BackupsPerGuest).Select(d => now.AddDays(-d - 0.3))]
            );
            var context = EvaluationContext.WithoutMaintenance(TimeSpan.FromSeconds(32 * i), now);
            var started = Stopwatch.GetTimestamp();
            problems =
                tracker.Evaluate(view, context)!.Conditions.Count
                + thresholdEvaluator.Evaluate(view, settings, context)!.Count;
            foreach (var guest in view.Guests)
            {
                if (
                    BackupAgeCheck.CheckByUsualInterval(
                        guest,
                        backupTimes[guest.Vmid],
                        now,
                        Measure.BackupAge.DefaultThreshold
                    )
                    is not null
                )
                {
                    problems++;
                }
            }

            durations.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
        }

        return
        [
            new(
                "evaluate-5000",
                durations.Skip(rig.Repetitions).Median(),
                $"{view.Nodes.Count} nodes, {view.Guests.Count} guests; {problems} problems found"
            ),
        ];
    }
}
