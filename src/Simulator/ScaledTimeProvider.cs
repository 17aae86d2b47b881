namespace Jarvis.Simulator;

/// <summary>
/// A clock that runs faster or slower than real time, from an origin that several processes can share.
/// </summary>
public sealed class ScaledTimeProvider : TimeProvider
{
    private static readonly TimeSpan MaxTimerDelay = TimeSpan.FromDays(40);
    private readonly TimeProvider real;
    private readonly DateTimeOffset origin;
    private readonly double speed;
    private readonly long startTimestamp;
    private readonly Lock gate = new();
    private readonly HashSet<ScaledTimer> timers = [];
    private long skippedTicks;

    /// <summary>Now is origin + (real − origin) × speed.</summary>
    public ScaledTimeProvider(DateTimeOffset origin, double speed, TimeProvider? real = null)
    {
        if (!(speed is > 0 and <= 100_000))
        {
            throw new ArgumentOutOfRangeException(nameof(speed), speed, "speed must be above 0 and at most 100000");
        }

        this.real = real ?? System;
        this.origin = origin;
        this.speed = speed;
        startTimestamp = this.real.GetTimestamp();
    }

    /// <summary>Simulated seconds per real second.</summary>
    public double Speed => speed;

    public override DateTimeOffset GetUtcNow() =>
        origin + ((real.GetUtcNow() - origin) * speed) + new TimeSpan(Interlocked.Read(ref skippedTicks));

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => Elapsed.Ticks;

    public override TimeZoneInfo LocalTimeZone => real.LocalTimeZone;

    /// <summary>Moves the clock forward and fires the timers that become due.</summary>
    public void Advance(TimeSpan delta)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(delta, TimeSpan.Zero);
        ScaledTimer[] activeTimers;
        lock (gate)
        {
            Interlocked.Add(ref skippedTicks, delta.Ticks);
            activeTimers = [.. timers];
        }

        foreach (var timer in activeTimers)
        {
            timer.Arm();
        }
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        ArgumentNullException.ThrowIfNull(callback);
        var timer = new ScaledTimer(this, callback, state);
        lock (gate)
        {
            timers.Add(timer);
        }

        timer.Change(dueTime, period);
        return timer;
    }

    private TimeSpan Elapsed =>
        (real.GetElapsedTime(startTimestamp) * speed) + new TimeSpan(Interlocked.Read(ref skippedTicks));

    private sealed class ScaledTimer : ITimer
    {
        private readonly ScaledTimeProvider owner;
        private readonly TimerCallback callback;
        private readonly object? state;
        private readonly ITimer inner;
        private readonly Lock gate = new();
        private TimeSpan? due;
        private TimeSpan period = Timeout.InfiniteTimeSpan;

        public ScaledTimer(ScaledTimeProvider owner, TimerCallback callback, object? state)
        {
            this.owner = owner;
            this.callback = callback;
            this.state = state;
            inner = owner.real.CreateTimer(
                static t => ((ScaledTimer?)t)?.Tick(),
                this,
                Timeout.InfiniteTimeSpan,
                Timeout.InfiniteTimeSpan
            );
        }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (gate)
            {
                due = dueTime == Timeout.InfiniteTimeSpan ? null : owner.Elapsed + dueTime;
                this.period = period;
            }

            Arm();
            return true;
        }

        public void Arm()
        {
            lock (gate)
            {
                if (due is not { } dueAt)
                {
                    inner.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
                    return;
                }

                var wait = (dueAt - owner.Elapsed) / owner.speed;
                inner.Change(
                    TimeSpan.FromTicks(Math.Clamp(wait.Ticks, 0, MaxTimerDelay.Ticks)),
                    Timeout.InfiniteTimeSpan
                );
            }
        }

        public void Dispose()
        {
            lock (owner.gate)
            {
                owner.timers.Remove(this);
            }

            inner.Dispose();
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }

        private void Tick()
        {
            lock (gate)
            {
                if (due is not { } dueAt)
                {
                    return;
                }

                // A real timer can fire early, or its delay was capped. Missed periods fire only once, as after system
                // sleep.
                if (dueAt - owner.Elapsed > TimeSpan.FromMilliseconds(owner.speed))
                {
                    Arm();
                    return;
                }

                if (period <= TimeSpan.Zero)
                {
                    due = null;
                }
                else
                {
                    due = dueAt + period > owner.Elapsed ? dueAt + period : owner.Elapsed + period;
                }
            }

            callback(state);
            Arm();
        }
    }
}
