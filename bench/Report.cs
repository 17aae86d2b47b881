using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;

namespace Jarvis.Bench;

/// <summary>Figures beside their bounds, for the terminal and for the page.</summary>
internal sealed class Report(IReadOnlyList<Bound> bounds, IReadOnlyList<Figure> figures)
{
    /// <summary>What went wrong, a line each: beyond a bound, without one, or not measured though bounded.</summary>
    public IReadOnlyList<string> Failures(IReadOnlySet<string> expected) =>
        [
            .. from figure in figures
            let bound = Of(figure)
            where bound is null || !bound.Holds(figure.Value)
            select bound is null
                ? $"{figure.Name} has no row in bench/bounds.tsv"
                : $"{figure.Name} is {Value(figure.Value)} {bound.Unit}, bound {bound.Text}",
            .. from name in expected where figures.All(f => f.Name != name) select $"{name} was not measured",
        ];

    public string Table()
    {
        var text = new StringBuilder();
        foreach (var figure in figures)
        {
            var bound = Of(figure);
            var verdict =
                bound?.Limit is null ? " "
                : bound.Holds(figure.Value) ? "✓"
                : "✗";
            text.Append(
                CultureInfo.InvariantCulture,
                $"{verdict} {figure.Name, -20} {Value(figure.Value), 10} {bound?.Unit, -12} {bound?.Text, -10} {figure.Note}\n"
            );
        }

        return text.ToString();
    }

    public string Page(string date) =>
        $"""
            # Performance

            `bench/run.sh --check` measures every figure, writes this page and fails if a figure exceeds its bound in
            `bench/bounds.tsv`. `--only NAME` runs one scenario, and `--list` lists the names. Browser figures are in
            [Web UI performance](screen-performance.md).

            ## Method

            - Machine: {Machine.Processor}, {Environment.ProcessorCount} cores, {Machine.MemoryGigabytes:0.#} GB, {RuntimeInformation.OSDescription}, {RuntimeInformation.FrameworkDescription}.
            - The server (published with ReadyToRun), the simulator and the benchmark are separate processes that share the cores.
            - Cluster sizes are nodes × guests. Each size is observed for two minutes after a 30 s warm-up. The sizes up to
              5,000 guests run concurrently; all other scenarios run one at a time.
            - Start times and page loads are medians of five runs.
            - First-token latency is the time through the server minus the time of the same scripted model called directly.
              The first answer of each conversation is a warm-up and is not counted.
            - An acknowledged event survives a killed process. Power loss is not measured: the log is synced to disk at
              checkpoints, not at every commit.
            - The *Pulse 6.3.0* column was measured on a comparable machine and cluster.

            ## Results

            Measured on {date}.

            | Figure | Result | Bound | Pulse 6.3.0 | Notes |
            |---|--:|--:|--:|---|
            {string.Join('\n', figures.OrderBy(Place).Select(Row))}

            """;

    private string Row(Figure figure) =>
        Of(figure) is { } bound
            ? $"| {bound.What} | {Value(figure.Value)} {bound.Unit} | {bound.Text} | {(bound.Source == "-" ? "" : bound.Source)} | {figure.Note} |"
            : $"| {figure.Name} | {Value(figure.Value)} | | | {figure.Note} |";

    private int Place(Figure figure) =>
        Enumerable.Range(0, bounds.Count).FirstOrDefault(i => bounds[i].Name == figure.Name, bounds.Count);

    private Bound? Of(Figure figure) => bounds.FirstOrDefault(b => b.Name == figure.Name);

    private static string Value(double value) =>
        value switch
        {
            double.NaN => "none",
            >= 1000 => value.ToString("#,0", CultureInfo.InvariantCulture),
            >= 100 => value.ToString("0", CultureInfo.InvariantCulture),
            >= 10 => value.ToString("0.0", CultureInfo.InvariantCulture),
            _ => value.ToString("0.##", CultureInfo.InvariantCulture),
        };
}

internal static class Machine
{
    public static string Processor => Field("/proc/cpuinfo", "model name");

    public static double MemoryGigabytes =>
        double.Parse(
            Field("/proc/meminfo", "MemTotal").Replace("kB", "", StringComparison.Ordinal),
            CultureInfo.InvariantCulture
        )
        * 1.024
        / 1e6;

    private static string Field(string file, string name) =>
        File.ReadLines(file).FirstOrDefault(l => l.StartsWith(name, StringComparison.Ordinal))?.Split(':', 2)[1].Trim()
        ?? "0";
}
