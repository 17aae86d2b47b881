namespace Jarvis.Server.Tests.World;

public sealed class HangDetectorTests
{
    private static readonly TimeSpan Started = TimeSpan.FromHours(1);
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private readonly HangDetector _detector = new(Started);

    [Fact]
    public void Waiting_behind_other_tests_that_make_progress_is_not_a_hang()
    {
        var now = Started + 10 * TestTimeout.Hang;

        Assert.False(_detector.IsHanging(now, hasOwnWork: false, lastProgress: now));
        Assert.False(_detector.IsHanging(now + Second, hasOwnWork: true, lastProgress: now));
    }

    [Fact]
    public void Own_work_that_never_ends_is_a_hang_although_other_tests_make_progress()
    {
        var limit = Started + TestTimeout.Hang;

        Assert.False(_detector.IsHanging(limit, hasOwnWork: true, lastProgress: limit));
        Assert.True(_detector.IsHanging(limit + Second, hasOwnWork: true, lastProgress: limit));
    }

    [Fact]
    public void A_wait_during_which_no_test_makes_progress_is_a_hang()
    {
        var limit = Started + TestTimeout.Hang;

        Assert.False(_detector.IsHanging(limit, hasOwnWork: false, lastProgress: TimeSpan.Zero));
        Assert.True(_detector.IsHanging(limit + Second, hasOwnWork: false, lastProgress: TimeSpan.Zero));
    }
}
