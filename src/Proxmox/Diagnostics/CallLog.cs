namespace Jarvis.Proxmox;

/// <summary>Records the calls of the last minute and computes statistics from them.</summary>
internal sealed class CallLog(TimeProvider time, Action<FinishedCall>? onFinished)
{
    private const int MaxEntries = 8192;
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(1);
    private readonly Lock gate = new();
    private readonly Queue<(long At, FinishedCall Call)> calls = new();

    public void Add(FinishedCall call)
    {
        lock (gate)
        {
            calls.Enqueue((time.GetTimestamp(), call));
            Trim();
        }

        onFinished?.Invoke(call);
    }

    public CallStatistics GetStatistics(IReadOnlyList<(Uri Address, bool InUse, DateTimeOffset? CoolsUntil)> endpoints)
    {
        FinishedCall[] recent;
        lock (gate)
        {
            Trim();
            recent = [.. calls.Select(entry => entry.Call)];
        }

        return new CallStatistics
        {
            Calls = recent.Length,
            Failures = CountFailures(recent),
            Bytes = recent.Sum(call => call.Bytes),
            AnswerTime = TotalDuration(recent),
            Paths =
            [
                .. recent
                    .GroupBy(call => (call.Method, call.Path))
                    .OrderByDescending(group => group.Count())
                    .Select(group => new PathStatistics(
                        group.Key.Method,
                        group.Key.Path,
                        group.Count(),
                        CountFailures(group),
                        group.Sum(call => call.Bytes),
                        TotalDuration(group) / group.Count(),
                        group.Max(call => call.Duration)
                    )),
            ],
            Endpoints =
            [
                .. endpoints.GroupJoin(
                    recent,
                    endpoint => endpoint.Address,
                    call => call.Endpoint,
                    (endpoint, endpointCalls) =>
                        new EndpointStatistics(
                            endpoint.Address,
                            endpoint.InUse,
                            endpoint.CoolsUntil,
                            endpointCalls.Count(),
                            CountFailures(endpointCalls),
                            endpointCalls.Sum(call => call.Bytes),
                            endpointCalls.Any() ? TotalDuration(endpointCalls) / endpointCalls.Count() : TimeSpan.Zero
                        )
                ),
            ],
        };
    }

    private static int CountFailures(IEnumerable<FinishedCall> calls) => calls.Count(call => call.Failure is not null);

    private static TimeSpan TotalDuration(IEnumerable<FinishedCall> calls) =>
        TimeSpan.FromTicks(calls.Sum(call => call.Duration.Ticks));

    private void Trim()
    {
        while (calls.Count > MaxEntries || (calls.Count > 0 && time.GetElapsedTime(calls.Peek().At) > Window))
        {
            calls.Dequeue();
        }
    }
}
