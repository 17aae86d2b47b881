using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.World;

/// <summary>
/// A fake clock on which a long jump is cheap. <see cref="FakeTimeProvider"/> fires a periodic timer once for every
/// period that it skips, so a jump of one day runs a one-second loop 86,400 times. This clock drops most of the missed
/// ticks, as real timers do.
/// </summary>
internal class CoalescingClock(DateTimeOffset start) : FakeTimeProvider(start)
{
    private const int MaxTicksPerJump = 12;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new CoalescingTimer(this, callback, state);
        timer.Inner = base.CreateTimer(_ => timer.Tick(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        timer.Change(dueTime, period);
        return timer;
    }

    private sealed class CoalescingTimer(TimeProvider clock, TimerCallback callback, object? state) : ITimer
    {
        private TimeSpan _period;
        private long _lastTickAt;
        private int _ticksInThisJump;

        public ITimer? Inner { get; set; }

        public void Tick()
        {
            var now = clock.GetTimestamp();
            _ticksInThisJump = now == _lastTickAt ? _ticksInThisJump + 1 : 1;
            _lastTickAt = now;
            if (_period > TimeSpan.Zero && _ticksInThisJump >= MaxTicksPerJump)
            {
                Inner!.Change(_period, _period);
            }

            callback(state);
        }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            _period = period;
            return Inner!.Change(dueTime, period);
        }

        public void Dispose() => Inner!.Dispose();

        public ValueTask DisposeAsync() => Inner!.DisposeAsync();
    }
}
