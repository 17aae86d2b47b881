using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;

namespace Jarvis.Bench.Reporting;

/// <summary>Formats figures with their bounds for the terminal and the docs.</summary>
internal sealed class Report(IReadOnlyList<Bound> bounds, IReadOnlyList<Figure> figures)
{
    /// <summary>The rows of <c>docs/performance.md</c>, by their names in the bounds table.</summary>
    private static readonly string[] HeadlineFigures =
    [
        "calls.30.25",
        "calls.500.25",
        "cpu.30.25",
        "cpu.500.25",
        "rss.30.25",
        "rss.500.25",
        "cadence.50000.1",
        "rss.50000.1",
        "start-ready",
        "state-rest-p95",
        "delta-all-500",
        "first-state-2000",
        "tick-5000",
        "fan-out-p99",
        "toast-p99",
        "page-gzip",
        "page-paint",
        "events-rate",
        "events-lost",
        "gate-rest-p50",
        "chat-first-p99",
        "claude-first-p99",
        "recall-first-p99",
        "terminal-echo-p50",
        "voice.first",
        "coverage.answer",
        "pbs.calls.2000",
        "service-checks-cpu",
        "audit-500",
    ];

    /// <summary>
    /// Returns one message per figure that exceeds its bound, has no row in the bounds table, or was expected but not
    /// measured.
    /// </summary>
    public IReadOnlyList<string> Failures(IReadOnlySet<string> expected) =>
        [
            .. from figure in figures
            let bound = FindBound(figure)
            where bound is null || !bound.IsMetBy(figure.Value)
            select bound is null
                ? $"{figure.Name} has no row in bench/bounds.tsv"
                : $"{figure.Name} is {FormatValue(figure.Value)} {bound.Unit}, bound {bound.Text}",
            .. from name in expected where figures.All(f => f.Name != name) select $"{name} was not measured",
        ];

    public string Table()
    {
        var text = new StringBuilder();
        foreach (var figure in figures)
        {
            var bound = FindBound(figure);
            var verdict =
                bound?.Limit is null ? " "
                : bound.IsMetBy(figure.Value) ? "✓"
                : "✗";
            text.Append(
                CultureInfo.InvariantCulture,
                $"{verdict} {figure.Name, -20} {FormatValue(figure.Value), 10} {bound?.Unit, -12} {bound?.Text, -10} {figure.Note}\n"
            );
        }

        return text.ToString();
    }

    /// <summary>Returns <c>docs/performance.md</c>: the headline figures, and any other that misses its bound.</summary>
    public string Page(string date) =>
        $"""
            # Performance

            `bench/run.sh --check` measures every figure, writes this page and fails if a figure exceeds its bound in
            `bench/bounds.tsv`. `--only NAME` runs one scenario, and `--list` lists the names. Browser figures are in
            [Web UI performance](web-performance.md).

            ## Method

            - Machine: {Machine.CpuModel}, {Environment.ProcessorCount} cores, {Machine.MemoryGigabytes:0.#} GB, {RuntimeInformation.OSDescription}, {RuntimeInformation.FrameworkDescription}.
            - The server (published with ReadyToRun), the simulator and the benchmark are separate processes that share the cores.
            - On shared virtual CPUs, the same build can take twice as long in one run as in the next.
            - Each cluster size is observed for two minutes after a 30 s warm-up. The sizes up to
              5,000 guests run concurrently; all other scenarios run one at a time.
            - Start times and page loads are medians of five runs. A page load starts 2 s after the browser window opens, so that
              Chromium's own startup is not counted.
            - First-token latency is the time through the server minus the time of the same scripted model called directly.
              The first answer of each conversation is a warm-up and is not counted.
            - An acknowledged event survives a killed process. Power loss is not measured: the log is synced to disk at
              checkpoints, not at every commit.
            - The memory bounds allow for EF Core, ONNX Runtime and the model vendors' SDKs.
            - The last column shows Pulse 6.3.0, another Proxmox monitor, measured separately on a comparable machine and cluster.

            ## Results

            Measured in one run on {date}. The table has the headline figures and any other figure that misses its bound.
            The console output has all figures.

            | Figure | Result | Bound | Pulse 6.3.0 |
            |---|--:|--:|--:|
            {string.Join('\n', GetPageBounds().Select(FormatRow))}

            """;

    private IEnumerable<Bound> GetPageBounds() =>
        HeadlineFigures.SelectMany(name => bounds.Where(b => b.Name == name)).Union(bounds.Where(IsMissed));

    private bool IsMissed(Bound bound) =>
        bound.Limit is not null && (FindFigure(bound) is not { } figure || !bound.IsMetBy(figure.Value));

    private string FormatRow(Bound bound)
    {
        var description = char.ToUpperInvariant(bound.Description[0]) + bound.Description[1..];
        var result = FindFigure(bound) is { } figure ? $"{FormatValue(figure.Value)} {bound.Unit}" : "not measured";
        var limit = IsMissed(bound) ? $"{bound.Text} (missed)" : bound.Text;
        var comparison = bound.Source == "-" ? "" : bound.Source;
        return $"| {description} | {result} | {limit} | {comparison} |";
    }

    private Figure? FindFigure(Bound bound) => figures.FirstOrDefault(f => f.Name == bound.Name);

    private Bound? FindBound(Figure figure) => bounds.FirstOrDefault(b => b.Name == figure.Name);

    private static string FormatValue(double value) =>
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
    public static string CpuModel => Field("/proc/cpuinfo", "model name");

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
