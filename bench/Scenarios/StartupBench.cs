using Jarvis.Bench.Harness;
using Jarvis.Bench.Reporting;

namespace Jarvis.Bench.Scenarios;

/// <summary>Measures the time until the server is ready, each time with an empty data folder.</summary>
internal static class StartupBench
{
    public static IEnumerable<Scenario> Scenarios => [new("start", ["start-ready"], StartAsync)];

    private static async Task<IReadOnlyList<Figure>> StartAsync(Rig rig, CancellationToken cancellationToken)
    {
        await using var simulator = await SimulatorProcess.StartFleetAsync(rig, 10, 500, cancellationToken);
        List<double> seconds = [];
        for (var i = 0; i < rig.Repetitions; i++)
        {
            await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, cancellationToken);
            seconds.Add(server.StartupTime.TotalSeconds);
        }

        return [new("start-ready", seconds.Median(), $"slowest {seconds.Max():0.00} s")];
    }
}
