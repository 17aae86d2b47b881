using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Simulator.Tests.Engine;

public sealed class ScaledTimeProviderTests
{
    private readonly FakeTimeProvider real = new(Lab.Noon);

    [Fact]
    public void Two_clocks_with_the_same_origin_agree_regardless_of_creation_time()
    {
        var early = new ScaledTimeProvider(Lab.Noon.AddHours(-1), 60, real);
        real.Advance(TimeSpan.FromMinutes(7));
        var late = new ScaledTimeProvider(Lab.Noon.AddHours(-1), 60, real);
        Assert.Equal(early.GetUtcNow(), late.GetUtcNow());
        Assert.Equal(Lab.Noon.AddHours(-1).AddMinutes(67 * 60), late.GetUtcNow());
    }

    [Fact]
    public void Timers_and_timestamps_follow_the_scale()
    {
        var clock = new ScaledTimeProvider(Lab.Noon, 10, real);
        var fired = 0;
        using var timer = clock.CreateTimer(_ => fired++, null, TimeSpan.FromSeconds(20), TimeSpan.FromSeconds(10));
        var start = clock.GetTimestamp();
        real.Advance(TimeSpan.FromSeconds(1.9));
        Assert.Equal(0, fired);
        real.Advance(TimeSpan.FromSeconds(.1));
        Assert.Equal(1, fired);
        real.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(2, fired);
        Assert.Equal(TimeSpan.FromSeconds(30), clock.GetElapsedTime(start));
        timer.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        real.Advance(TimeSpan.FromSeconds(60));
        Assert.Equal(2, fired);
    }

    [Fact]
    public void Advancing_fires_due_timers_and_missed_periods_fire_once()
    {
        var clock = new ScaledTimeProvider(Lab.Noon, 1, real);
        var fired = 0;
        using var timer = clock.CreateTimer(_ => fired++, null, TimeSpan.FromHours(1), TimeSpan.FromHours(1));
        clock.Advance(TimeSpan.FromHours(5));
        real.Advance(TimeSpan.FromMilliseconds(1));
        Assert.Equal(1, fired);
        Assert.Equal(Lab.Noon.AddHours(5).AddMilliseconds(1), clock.GetUtcNow());
        clock.Advance(TimeSpan.FromMinutes(61));
        real.Advance(TimeSpan.FromMilliseconds(1));
        Assert.Equal(2, fired);
    }

    [Fact]
    public async Task A_delay_completes_when_the_clock_is_advanced()
    {
        var clock = new ScaledTimeProvider(TimeProvider.System.GetUtcNow(), 1);
        var delay = Task.Delay(TimeSpan.FromHours(2), clock, TestContext.Current.CancellationToken);
        Assert.False(delay.IsCompleted);
        clock.Advance(TimeSpan.FromHours(3));
        await delay.WaitAsync(TestTimeout.Hang, TimeProvider.System, TestContext.Current.CancellationToken);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(-1)]
    [InlineData(double.NaN)]
    [InlineData(1e9)]
    public void An_invalid_speed_is_rejected(double speed) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => new ScaledTimeProvider(Lab.Noon, speed));
}
