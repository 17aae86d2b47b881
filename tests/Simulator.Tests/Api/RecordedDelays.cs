using System.Collections.Concurrent;

namespace Jarvis.Simulator.Tests.Api;

/// <summary>A frozen clock that records every requested delay and completes it immediately.</summary>
internal sealed class RecordedDelays : TimeProvider
{
    public ConcurrentQueue<TimeSpan> All { get; } = new();

    public override long GetTimestamp() => 0;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        // The simulator checks its listeners periodically. That delays no response.
        if (period != Timeout.InfiniteTimeSpan)
        {
            return System.CreateTimer(callback, state, dueTime, period);
        }

        All.Enqueue(dueTime);
        return System.CreateTimer(callback, state, TimeSpan.Zero, period);
    }
}
