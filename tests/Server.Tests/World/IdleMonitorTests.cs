namespace Jarvis.Server.Tests.World;

public sealed class IdleMonitorTests
{
    [Fact]
    public async Task No_wait_is_left_behind_when_a_task_ends_before_its_collection_is_idle()
    {
        var work = TestWork.Enter();
        var stopped = new TaskCompletionSource();
        work.AddExternalWaits(1);
        try
        {
            var running = new TestClock(DateTimeOffset.UnixEpoch).RunTimeoutsUntilAsync(stopped.Task);
            Assert.Equal(1, IdleMonitor.CountWaits(work));

            stopped.SetResult();
            await running;

            Assert.Equal(0, IdleMonitor.CountWaits(work));
        }
        finally
        {
            work.AddExternalWaits(-1);
        }
    }
}
