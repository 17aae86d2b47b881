using System.Diagnostics;
using System.Globalization;

namespace Jarvis.Bench.Harness;

/// <summary>Samples a process's CPU usage and peak memory from /proc until disposed.</summary>
internal sealed class ProcessLoad : IAsyncDisposable
{
    private static readonly TimeSpan SampleInterval = TimeSpan.FromMilliseconds(500);
    private const double TicksPerSecond = 100;
    private readonly int _processId;
    private readonly CancellationTokenSource _cancellation = new();
    private readonly Task _sampling;
    private readonly long _started = Stopwatch.GetTimestamp();
    private readonly double _ticksAtStart;

    public ProcessLoad(int processId)
    {
        _processId = processId;
        _ticksAtStart = Ticks(processId);
        _sampling = SampleAsync();
    }

    public double PeakPrivateMegabytes { get; private set; }

    public double PeakResidentMegabytes { get; private set; }

    /// <summary>CPU usage since the start, in percent of one core.</summary>
    public double Cpu =>
        (Ticks(_processId) - _ticksAtStart) / TicksPerSecond / Stopwatch.GetElapsedTime(_started).TotalSeconds * 100;

    public static TimeSpan GetCpuTime(int processId) => TimeSpan.FromSeconds(Ticks(processId) / TicksPerSecond);

    /// <summary>Private memory is the heaps, and the compiled code and type data, which the runtime keeps in a memory file.</summary>
    public static (double Heaps, double Private, double Resident) Megabytes(int processId)
    {
        var fields = File.ReadLines($"/proc/{processId}/status")
            .Select(l => l.Split(':', 2))
            .ToDictionary(p => p[0], p => p[1]);
        var heaps = Kilobytes(fields["RssAnon"]) / 1000;
        return (heaps, heaps + (Kilobytes(fields["RssShmem"]) / 1000), Kilobytes(fields["VmRSS"]) / 1000);
    }

    public async ValueTask DisposeAsync()
    {
        await _cancellation.CancelAsync();
        await _sampling.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _cancellation.Dispose();
    }

    private async Task SampleAsync()
    {
        using var timer = new PeriodicTimer(SampleInterval, TimeProvider.System);
        do
        {
            var (_, own, resident) = Megabytes(_processId);
            PeakPrivateMegabytes = Math.Max(PeakPrivateMegabytes, own);
            PeakResidentMegabytes = Math.Max(PeakResidentMegabytes, resident);
        } while (await timer.WaitForNextTickAsync(_cancellation.Token));
    }

    // kB in /proc are KiB
    private static double Kilobytes(string field) =>
        double.Parse(field.Replace("kB", "", StringComparison.Ordinal).Trim(), CultureInfo.InvariantCulture) * 1.024;

    private static double Ticks(int processId)
    {
        var stat = File.ReadAllText($"/proc/{processId}/stat");
        var fields = stat[(stat.LastIndexOf(')') + 2)..].Split(' ');
        return double.Parse(fields[11], CultureInfo.InvariantCulture)
            + double.Parse(fields[12], CultureInfo.InvariantCulture);
    }
}
