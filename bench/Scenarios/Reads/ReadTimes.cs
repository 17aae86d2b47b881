namespace Jarvis.Bench.Scenarios.Reads;

/// <summary>The results of one read, in the order of the rounds.</summary>
internal sealed class ReadTimes(Read read)
{
    public const string Header = "first ms\tp95 ms\tCPU ms\tfirst calls\tlater calls\tsamples\tread\terror";
    private const int MaxErrorLength = 160;

    public Read Read => read;

    public List<ReadResult> Results { get; } = [];

    public bool IsSkipped => Results.TrueForAll(result => result.IsSkipped);

    public bool HasFailed => Results.Exists(result => !result.IsSkipped && result.Error is not null);

    /// <summary>NaN unless the first request succeeded.</summary>
    public double FirstMilliseconds => Results[0].Error is null ? Results[0].Elapsed.TotalMilliseconds : double.NaN;

    public IEnumerable<double> LaterMilliseconds => Later.Select(result => result.Elapsed.TotalMilliseconds);

    /// <summary>NaN if no later request succeeded.</summary>
    public double P95Milliseconds => LaterMilliseconds.Percentile(0.95);

    private IEnumerable<ReadResult> Later => Results.Skip(1).Where(result => result.Error is null);

    /// <summary>Returns a row under <see cref="Header"/>. CPU time and later calls are medians.</summary>
    public override string ToString()
    {
        var cpu = Later.Select(result => result.ServerCpuTime.TotalMilliseconds).Median();
        var calls = Later.Select(result => (double)result.ProxmoxCalls).Median();
        var samples = $"{Results.Count(result => result.Error is null)}/{Results.Count}";
        var failure = Results.Find(result => result.Error is not null);
        var reason = string.Concat(failure?.Error?.ReplaceLineEndings(" ").Take(MaxErrorLength) ?? []);
        var error = HasFailed ? $"after {failure!.Elapsed.TotalMilliseconds:0} ms: {reason}" : reason;
        double[] figures = [FirstMilliseconds, P95Milliseconds, cpu, Results[0].ProxmoxCalls, calls];
        var cells = figures.Select(figure => double.IsNaN(figure) ? "-" : $"{figure:0}");
        return string.Join('\t', [.. cells, samples, read.Name, error]);
    }
}
