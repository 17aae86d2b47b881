namespace Jarvis.Server.Tests.Monitoring;

/// <summary>A clock that somebody sets, while time passes as ever.</summary>
internal sealed class WrongClock : TimeProvider
{
    /// <summary>The clock that passes.</summary>
    public TimeProvider? True { get; set; }

    public TimeSpan Off { get; set; }

    public override long TimestampFrequency => True!.TimestampFrequency;

    public override DateTimeOffset GetUtcNow() => True!.GetUtcNow() + Off;

    public override long GetTimestamp() => True!.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        True!.CreateTimer(callback, state, dueTime, period);
}
