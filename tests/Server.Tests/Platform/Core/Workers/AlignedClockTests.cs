using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class AlignedClockTests
{
    [Theory]
    [InlineData(5_000, 5_000, 1_200, 3_800)]
    [InlineData(30_000, 30_000, 7_000, 28_000)]
    [InlineData(5_000, 5_000, 10_000, 5_000)]
    [InlineData(3_000, 3_000, 7_250, 2_750)]
    [InlineData(250, 250, 7_100, 250)]
    [InlineData(0, 5_000, 1_200, 0)]
    [InlineData(2_000, -1, 1_200, 2_000)]
    [InlineData(-1, -1, 1_200, -1)]
    public void Only_the_first_tick_of_a_periodic_timer_moves_to_a_common_step(
        int dueTime,
        int period,
        int age,
        int expected
    ) =>
        Assert.Equal(
            TimeSpan.FromMilliseconds(expected),
            AlignedClock.Align(
                TimeSpan.FromMilliseconds(dueTime),
                TimeSpan.FromMilliseconds(period),
                TimeSpan.FromMilliseconds(age)
            )
        );
}
