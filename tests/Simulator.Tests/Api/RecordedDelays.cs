using System.Collections.Concurrent;

namespace Jarvis.Simulator.Tests.Api;

/// <summary>A clock that stands still, records every delay it is asked for, and ends the delay immediately.</summary>
internal sealed class RecordedDelays : TimeProvider
{
    public ConcurrentQueue<TimeSpan> All { get; } = new();

    public override long GetTimestamp() => 0;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        All.Enqueue(dueTime);
        return System.CreateTimer(callback, state, TimeSpan.Zero, period);
    }
}
