namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Shifts the wall-clock time without affecting timestamps or timers.</summary>
internal sealed class OffsetTimeProvider : TimeProvider
{
    /// <summary>The underlying clock.</summary>
    public TimeProvider? Inner { get; set; }

    public TimeSpan Offset { get; set; }

    public override long TimestampFrequency => Inner!.TimestampFrequency;

    public override DateTimeOffset GetUtcNow() => Inner!.GetUtcNow() + Offset;

    public override long GetTimestamp() => Inner!.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        Inner!.CreateTimer(callback, state, dueTime, period);
}
