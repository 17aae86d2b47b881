namespace Jarvis.Bench.Scenarios.Reads;

/// <summary>A request that changes nothing, through one interface.</summary>
internal sealed record Read(string Name, Func<CancellationToken, Task<ReadResult>> SendAsync)
{
    public static Read Skip(string name, string reason) => new(name, _ => Task.FromResult(ReadResult.Skip(reason)));
}

/// <summary>The response time of one request, or the reason why it has none that counts.</summary>
internal sealed record ReadResult(TimeSpan Elapsed, string? Error = null)
{
    public bool IsSkipped { get; private init; }

    /// <summary>Includes the polls and checks that ran at the same time.</summary>
    public long ProxmoxCalls { get; init; }

    public TimeSpan ServerCpuTime { get; init; }

    public static ReadResult Skip(string reason) => new(TimeSpan.Zero, reason) { IsSkipped = true };
}
