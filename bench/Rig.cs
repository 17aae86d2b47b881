using System.Runtime.CompilerServices;

namespace Jarvis.Bench;

/// <summary>The program paths and measurement durations of a benchmark run.</summary>
/// <param name="quick">Uses shorter windows and fewer repetitions.</param>
/// <param name="configuration">A build configuration whose output is used instead of the published programs.</param>
/// <param name="progress">Receives progress messages.</param>
/// <param name="server">Another server program to measure, such as that of an earlier release.</param>
internal sealed class Rig(bool quick, string? configuration, TextWriter progress, string? server = null)
{
    public static string Root { get; } = Path.GetFullPath(Path.Combine(GetSourceFolder(), ".."));

    public string Server { get; } = server ?? GetProgramPath("Server", configuration);

    public string Simulator { get; } = GetProgramPath("Simulator", configuration);

    /// <summary>Another seed gives another simulated cluster of the same shape.</summary>
    public int Seed { get; init; } = 1;

    public string WebRoot { get; } = Path.Combine(Root, "web", "dist");

    public TimeSpan WarmUp { get; } = TimeSpan.FromSeconds(quick ? 25 : 30);

    public TimeSpan MeasurementWindow { get; } = TimeSpan.FromSeconds(quick ? 40 : 120);

    public int Repetitions { get; } = quick ? 3 : 5;

    public bool Quick => quick;

    public void Log(string line) => progress.WriteLine(line);

    public static Task PauseAsync(TimeSpan time, CancellationToken cancellationToken) =>
        Task.Delay(time, TimeProvider.System, cancellationToken);

    private static string GetProgramPath(string name, string? configuration) =>
        configuration is null
            ? Path.Combine(Root, "artifacts", "bench", name.ToLowerInvariant(), "Jarvis." + name)
            : Path.Combine(Root, "artifacts", "bin", name, configuration, "Jarvis." + name);

    private static string GetSourceFolder([CallerFilePath] string file = "") => Path.GetDirectoryName(file)!;
}

internal static class Statistics
{
    public static double Median(this IEnumerable<double> values) => values.Percentile(0.5);

    /// <summary>Returns the nearest-rank percentile, or NaN for an empty sequence.</summary>
    public static double Percentile(this IEnumerable<double> values, double fraction)
    {
        var sorted = values.Order().ToList();
        return sorted.Count == 0
            ? double.NaN
            : sorted[Math.Clamp((int)Math.Ceiling(fraction * sorted.Count) - 1, 0, sorted.Count - 1)];
    }
}
