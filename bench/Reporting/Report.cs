using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using Jarvis.Bench.Scenarios;

namespace Jarvis.Bench.Reporting;

/// <summary>Formats figures with their bounds for the terminal and the docs.</summary>
internal sealed class Report(IReadOnlyList<Bound> bounds, IReadOnlyList<Figure> figures)
{
    /// <summary>Returns one message per figure that exceeds its bound or was not measured.</summary>
    public IEnumerable<string> Failures()
    {
        foreach (var bound in bounds)
        {
            if (FindValue(bound) is not { } value)
            {
                yield return $"{bound.Name} was not measured";
            }
            else if (!bound.IsMetBy(value))
            {
                yield return $"{bound.Name} is {FormatValue(value)} {bound.Unit}, bound {bound.Text}";
            }
        }
    }

    public string Table()
    {
        var text = new StringBuilder();
        foreach (var figure in figures)
        {
            var bound = bounds.Single(b => b.Name == figure.Name);
            var result = bound.IsMetBy(figure.Value) ? "✓" : "✗";
            var verdict = bound.Limit is null ? " " : result;
            text.Append(
                CultureInfo.InvariantCulture,
                $"{verdict} {figure.Name, -20} {FormatValue(figure.Value), 10} {bound.Unit, -12} {bound.Text, -10} {figure.Note}\n"
            );
        }

        return text.ToString();
    }

    /// <summary>Returns <c>docs/development/performance.md</c>.</summary>
    public string Page(string date) =>
        $"""
            # Performance

            `bench/run.sh --check` measures these figures, writes this page and fails if a figure exceeds its bound in `bench/bounds.tsv`.
            `--list` names the scenarios, and `--only NAME` runs one. [Testing](testing.md#benchmarks) has the bounds of the web UI.

            ## Method

            - Measured on {date}: {Machine.CpuModel}, {Environment.ProcessorCount} cores, {Machine.MemoryGigabytes:0.#} GB, {RuntimeInformation.OSDescription}, {RuntimeInformation.FrameworkDescription}.
            - The server (published with ReadyToRun), the simulator and the benchmark share the cores.
            - On shared virtual CPUs, the same build can take twice as long in one run as in the next. The bounds allow for that.
            - The cluster sizes run concurrently, for two minutes after a 30 s warm-up. All other scenarios run one at a time.
            - Private memory is the heaps and the runtime's code and type data. The rest of the resident memory is program files, which the kernel can reclaim.
            - Start times and page loads are medians of five runs. Chromium's own startup is not counted.
            - The first page load ends when the first node is shown. It excludes other pages and the overview's trends, which load after 2 s.
              Chromium does not report the files that pass through the service worker, such as the command palette. They add about 70 kB.
            - App discovery runs beside the monitor on a clock that is {AppDiscoveryBench.Speed} times as fast. Its CPU cost is the difference to the same period without it.
              On 3 nodes, polls and checks leave discovery little of the call budget.
            - Reads and plans are the GET routes, the tools that read (over REST and MCP), dry runs of the others, the hubs, chat questions and commands.
              Those that need SSH, a backup server, a UPS or a model are not timed.
            - Power loss is not measured: the event log is synced to disk at checkpoints, not at every commit.
            - The last column shows Pulse 6.3.0, another Proxmox monitor, measured separately on a comparable machine and cluster.

            ## Figures with a bound

            | Figure | Result | Bound | Pulse 6.3.0 |
            |---|--:|--:|--:|
            {string.Join('\n', bounds.Where(b => b.Limit is not null).Select(FormatRow))}

            ## Other figures

            | Figure | Result | Pulse 6.3.0 |
            |---|--:|--:|
            {string.Join('\n', bounds.Where(b => b.Limit is null).Select(FormatRow))}

            """;

    private string FormatRow(Bound bound)
    {
        var description = char.ToUpperInvariant(bound.Description[0]) + bound.Description[1..];
        var value = FindValue(bound);
        var result = value is null ? "not measured" : $"{FormatValue(value.Value)} {bound.Unit}";
        if (bound.Limit is null)
        {
            return $"| {description} | {result} | {bound.Pulse} |";
        }

        var limit = value <= bound.Limit ? bound.Text : $"{bound.Text} (missed)";
        return $"| {description} | {result} | {limit} | {bound.Pulse} |";
    }

    private double? FindValue(Bound bound) =>
        figures.FirstOrDefault(f => f.Name == bound.Name && !double.IsNaN(f.Value))?.Value;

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
