using Jarvis.Maintenance.Watchers;

namespace Jarvis.Server.Tests.Maintenance.Watchers;

public sealed class MainInstanceTrackerTests
{
    /// <param name="checkIns">One letter per check-in: healthy, fault or miss.</param>
    /// <param name="isDown">The expected verdict after the last one.</param>
    [Theory]
    [InlineData("hmm", false)]
    [InlineData("hmmm", true)]
    [InlineData("hmmhmmhmm", false)]
    [InlineData("hmmmf", false)]
    [InlineData("mmmmmmmmmm", false)]
    [InlineData("mmmmmmmmmmmmmmmmmmmmmmmm", true)]
    [InlineData("hfffffffffffffffff", false)]
    [InlineData("hffffffffffffffffff", true)]
    [InlineData("hfffffffffmfffffffff", true)]
    [InlineData("hffffffffffffffffffh", false)]
    public void Only_consecutive_misses_or_lasting_faults_are_an_outage(string checkIns, bool isDown) =>
        Assert.Equal(isDown, Replay(checkIns).IsDown);

    [Theory]
    [InlineData("hmmmhhhhh", false)]
    [InlineData("hmmmhhhhhh", true)]
    [InlineData("hmmmhhhhhmhhhhh", false)]
    public void An_instance_that_keeps_crashing_has_not_recovered(string checkIns, bool hasRecovered) =>
        Assert.Equal(hasRecovered, Replay(checkIns).HasRecovered);

    [Fact]
    public void The_check_ins_that_prove_an_outage_take_at_most_20_seconds_of_simulated_time()
    {
        var tracker = Replay("h");

        // The last check-in may wait for its timeout, which is shorter than the interval.
        var elapsed = WatchProtocol.CheckInInterval;
        for (; !tracker.IsDown; elapsed += WatchProtocol.CheckInInterval)
        {
            tracker.RecordMiss();
        }

        Assert.InRange(elapsed.TotalSeconds, 10, 20);
    }

    private static MainInstanceTracker Replay(string checkIns)
    {
        var tracker = new MainInstanceTracker();
        foreach (var checkIn in checkIns)
        {
            if (checkIn == 'm')
            {
                tracker.RecordMiss();
            }
            else
            {
                tracker.RecordAnswer(hasFault: checkIn == 'f');
            }
        }

        return tracker;
    }
}
