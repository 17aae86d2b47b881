namespace Jarvis.Platform.Core;

/// <summary>
/// The system's clock, with periodic timers that fire together. Waking the process costs more than most ticks do.
/// Only a timer's first tick moves: it comes less than five seconds early.
/// </summary>
internal sealed class AlignedClock : TimeProvider
{
    /// <summary>A timer uses the first step that divides its period.</summary>
    private static readonly TimeSpan[] Steps = [TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(1)];

    private readonly long _startedAt = Environment.TickCount64;

    private AlignedClock() { }

    public static TimeProvider Instance { get; } = new AlignedClock();

    /// <summary>Measured with the clock of the runtime's timers, which is coarser than a timestamp.</summary>
    private TimeSpan Age => TimeSpan.FromMilliseconds(Environment.TickCount64 - _startedAt);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        period > TimeSpan.Zero
            ? new AlignedTimer(this, base.CreateTimer(callback, state, Align(dueTime, period, Age), period))
            : base.CreateTimer(callback, state, dueTime, period);

    /// <summary>Returns the time until the first tick, which then falls on a multiple of a step.</summary>
    internal static TimeSpan Align(TimeSpan dueTime, TimeSpan period, TimeSpan age)
    {
        var step = Array.Find(Steps, step => period.Ticks % step.Ticks == 0);
        return dueTime == period && period > TimeSpan.Zero && step > TimeSpan.Zero
            ? dueTime - TimeSpan.FromTicks(age.Ticks % step.Ticks)
            : dueTime;
    }

    private sealed class AlignedTimer(AlignedClock clock, ITimer timer) : ITimer
    {
        public bool Change(TimeSpan dueTime, TimeSpan period) =>
            timer.Change(Align(dueTime, period, clock.Age), period);

        public void Dispose() => timer.Dispose();

        public ValueTask DisposeAsync() => timer.DisposeAsync();
    }
}
