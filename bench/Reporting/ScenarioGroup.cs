namespace Jarvis.Bench.Reporting;

internal static class ScenarioGroup
{
    /// <summary>Runs scenarios concurrently, such as the matrix cells, each of which is two mostly idle processes.</summary>
    public static async Task<(List<Figure> Figures, List<string> Errors)> RunAsync(
        IEnumerable<Scenario> scenarios,
        Rig rig,
        CancellationToken cancellationToken
    )
    {
        var runs = scenarios
            .Select(scenario => (scenario.Name, Task: scenario.RunAsync(rig, cancellationToken)))
            .ToList();
        // Also after a cancellation, every scenario must end its processes.
        await ((Task)Task.WhenAll(runs.Select(run => run.Task))).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        List<Figure> figures = [];
        List<string> errors = [];
        foreach (var (name, task) in runs)
        {
            try
            {
                figures.AddRange(await task);
            }
            catch (Exception e) when (!cancellationToken.IsCancellationRequested)
            {
                errors.Add($"{name}: {e.Message}");
                rig.Log(e.ToString());
            }
        }

        return (figures, errors);
    }
}
