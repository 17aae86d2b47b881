using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Bench.Harness;

namespace Jarvis.Bench.Scenarios;

/// <summary>
/// Simulates a day in ten minutes, with the server and simulator on the same accelerated clock, and injects faults.
/// Fails on unexpected log errors, memory growth, or a final state that differs from the simulator's.
/// </summary>
internal static partial class SoakTest
{
    private const double Speed = 144;
    private const double MaxGrowthFraction = 0.10;
    private const double GrowthAllowanceMegabytes = 8;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    // The longest timeout of an external call, which runs on the system clock.
    private static readonly TimeSpan OutageGracePeriod = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan ConvergenceTimeout = TimeSpan.FromSeconds(30);

    public static async Task<int> RunAsync(Rig rig, TimeSpan duration, CancellationToken cancellationToken)
    {
        var origin = TimeProvider.System.GetUtcNow().ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
        var speed = Speed.ToString(CultureInfo.InvariantCulture);
        await using var simulator = await SimulatorProcess.StartAsync(
            rig,
            ["--scenario", "homelab", "--speed", speed, "--clock-origin", origin],
            cancellationToken
        );
        var clock = new Dictionary<string, string>
        {
            ["Jarvis__Demo__ClockSpeed"] = speed,
            ["Jarvis__Demo__ClockOrigin"] = origin,
        };
        await using var server = await ServerProcess.StartWithClusterAsync(rig, simulator, clock, cancellationToken);
        await server.SignInAsync(cancellationToken);
        var state = new HubState();
        await using var client = await DashboardClient.OpenAsync(server, true, state.Apply, cancellationToken);
        await WaitForConvergenceAsync(simulator, state, cancellationToken);

        var result = await RunFaultsAsync(rig, simulator, server, state, duration, cancellationToken);
        var difference = await WaitForConvergenceAsync(simulator, state, cancellationToken);
        List<string> failures =
        [
            .. difference.Select(d => "at the end " + d),
            .. state.Errors,
            .. FindLogErrors(server, result.Outages),
            .. FindMemoryGrowth(result.Samples, duration),
        ];
        if (client.Completion.IsCompleted)
        {
            failures.Add("the dashboard client lost its connection");
        }

        if (server.HasExited)
        {
            failures.Add("the server exited");
        }

        foreach (var failure in failures.Take(50))
        {
            Console.WriteLine($"failed: {failure}");
        }

        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"soak of {duration.TotalMinutes:0.#} min at speed {speed}: "
                    + $"{result.Faults} faults, {state.Rows().Count} rows equal, heap memory "
                    + $"{result.Samples[0].Megabytes:0} → {result.Samples[^1].Megabytes:0} MB, {failures.Count} failed"
            )
        );
        return failures.Count == 0 ? 0 : 1;
    }

    private static async Task<SoakResult> RunFaultsAsync(
        Rig rig,
        SimulatorProcess simulator,
        ServerProcess server,
        HubState state,
        TimeSpan duration,
        CancellationToken cancellationToken
    )
    {
        var plan = FaultTimeline.Create(state);
        Dictionary<PlannedFault, (string Id, long Since)> active = [];
        List<(long From, long Until)> outages = [];
        List<Sample> samples = [];
        var completedFaults = 0;
        var start = Stopwatch.GetTimestamp();
        for (var progress = 0.0; progress < 1; progress = Stopwatch.GetElapsedTime(start) / duration)
        {
            foreach (var fault in plan.Where(f => f.From <= progress && f.Until > progress && !active.ContainsKey(f)))
            {
                active[fault] = (
                    await simulator.InjectFaultAsync(fault.Kind, fault.Target, fault.Parameters, cancellationToken),
                    Stopwatch.GetTimestamp()
                );
                rig.Log($"{progress, 6:0.0%} {fault.Kind} {fault.Target}");
            }

            foreach (var (fault, (id, since)) in active.Where(f => f.Key.Until <= progress).ToList())
            {
                await simulator.EndFaultAsync(id, cancellationToken);
                active.Remove(fault);
                completedFaults++;
                if (fault.CausesOutage)
                {
                    outages.Add(
                        (since, Stopwatch.GetTimestamp() + (long)(OutageGracePeriod.TotalSeconds * Stopwatch.Frequency))
                    );
                }
            }

            samples.Add(new(progress, ProcessLoad.Megabytes(server.Id).Heaps));
            await Rig.PauseAsync(PollInterval, cancellationToken);
        }

        return new(samples, outages, completedFaults);
    }

    /// <summary>
    /// Waits until the dashboard state matches the simulator. Returns the remaining differences after the timeout.
    /// </summary>
    private static async Task<IReadOnlyList<string>> WaitForConvergenceAsync(
        SimulatorProcess simulator,
        HubState state,
        CancellationToken cancellationToken
    )
    {
        var since = Stopwatch.GetTimestamp();
        while (true)
        {
            var simulatorRows = await simulator.RowsAsync(cancellationToken);
            var dashboardRows = state.Rows();
            if (simulatorRows.Count > 0 && dashboardRows.SetEquals(simulatorRows))
            {
                return [];
            }

            if (Stopwatch.GetElapsedTime(since) > ConvergenceTimeout)
            {
                return
                [
                    .. dashboardRows.Except(simulatorRows).Select(r => $"only the dashboard has: {r}"),
                    .. simulatorRows.Except(dashboardRows).Select(r => $"only the simulator has: {r}"),
                ];
            }

            await Rig.PauseAsync(PollInterval, cancellationToken);
        }
    }

    private static IEnumerable<string> FindLogErrors(
        ServerProcess server,
        IReadOnlyList<(long From, long Until)> outages
    )
    {
        foreach (var (line, next) in server.Log.Zip(server.Log.Skip(1)))
        {
            if (!Error.IsMatch(line.Text))
            {
                continue;
            }

            var isExpected =
                line.Text.StartsWith("fail", StringComparison.Ordinal)
                && outages.Any(b => line.At >= b.From && line.At <= b.Until);
            if (!isExpected)
            {
                yield return $"in the log: {line.Text} {next.Text.Trim()}";
            }
        }
    }

    private static IEnumerable<string> FindMemoryGrowth(IReadOnlyList<Sample> samples, TimeSpan duration)
    {
        var early = samples.Where(s => s.Progress is > 0.1 and < 0.25).Select(s => s.Megabytes).Median();
        var late = samples.Where(s => s.Progress > 0.9).Select(s => s.Megabytes).Median();
        if (late > early * (1 + MaxGrowthFraction) + GrowthAllowanceMegabytes)
        {
            yield return string.Create(
                CultureInfo.InvariantCulture,
                $"heap memory grew from {early:0.0} to {late:0.0} MB in {duration.TotalMinutes:0.#} min"
            );
        }
    }

    [GeneratedRegex("^(fail|crit): |^Unhandled exception")]
    private static partial Regex Error { get; }

    private sealed record Sample(double Progress, double Megabytes);

    private sealed record SoakResult(
        IReadOnlyList<Sample> Samples,
        IReadOnlyList<(long From, long Until)> Outages,
        int Faults
    );
}
