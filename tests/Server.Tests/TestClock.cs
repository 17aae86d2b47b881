using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests;

/// <summary>
/// A fake clock on which a long jump is cheap. <see cref="FakeTimeProvider"/> fires a periodic timer once for every
/// period that it skips, so a jump of one day runs a one-second loop 86,400 times. This clock drops most of the missed
/// ticks, as real timers do.
/// </summary>
internal sealed class TestClock(DateTimeOffset start) : FakeTimeProvider(start)
{
    private const int MaxTicksPerJump = 12;
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(5);
    private readonly ClockActivity _activity = new();
    private readonly ConcurrentDictionary<object, Func<bool>> _busyChecks = new();

    /// <summary>Reports work that occupies no thread and ends without the clock, such as a network request.</summary>
    public void AddBusyCheck(object owner, Func<bool> isBusy) => _busyChecks[owner] = isBusy;

    public void RemoveBusyCheck(object owner) => _busyChecks.TryRemove(owner, out _);

    /// <summary>
    /// Waits until the server and the simulator have finished their current work. A loop that advances the clock calls
    /// this first, so that a busy machine cannot make the product's timeouts expire.
    /// </summary>
    public async Task WaitUntilIdleAsync()
    {
        var cancellation = TestContext.Current.CancellationToken;
        var started = Stopwatch.GetTimestamp();
        while (_busyChecks.Any(check => check.Value()))
        {
            Assert.True(Stopwatch.GetElapsedTime(started) < TestTimeout.Hang, "A server never became idle.");
            await Task.Delay(CheckInterval, System, cancellation);
        }

        await _activity.WaitUntilIdleAsync(cancellation);
    }

    public override DateTimeOffset GetUtcNow()
    {
        _activity.TrackCurrentFlow();
        return base.GetUtcNow();
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        _activity.TrackCurrentFlow();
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
