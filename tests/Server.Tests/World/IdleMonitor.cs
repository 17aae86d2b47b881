using System.Diagnostics;

namespace Jarvis.Server.Tests.World;

/// <summary>
/// Ends each wait when the work of its test collection is done. It runs on its own thread, because a pool thread would
/// count as work. The thread pool has no event for becoming empty, so it checks again every millisecond; a late check
/// only delays the test.
/// </summary>
internal static class IdleMonitor
{
    private static readonly List<Waiter> Waiters = [];

    static IdleMonitor() => new Thread(Watch) { IsBackground = true, Name = nameof(IdleMonitor) }.UnsafeStart();

    /// <param name="work">The work to wait for.</param>
    /// <param name="includesExternalWork">Whether waits for other programs count as work.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public static Task WaitAsync(TestWork work, Func<bool> includesExternalWork, CancellationToken cancellationToken)
    {
        var waiter = new Waiter(work, includesExternalWork, cancellationToken);
        lock (Waiters)
        {
            Waiters.Add(waiter);
            Monitor.Pulse(Waiters);
        }

        return waiter.Task;
    }

    private static void Watch()
    {
        lock (Waiters)
        {
            while (true)
            {
                // An ended wait queues its continuation, so the next waiter of that collection sees work again.
                Waiters.RemoveAll(waiter => waiter.TryEnd());
                Monitor.Wait(Waiters, Waiters.Count == 0 ? Timeout.Infinite : 1);
            }
        }
    }

    private sealed class Waiter(TestWork work, Func<bool> includesExternalWork, CancellationToken cancellationToken)
    {
        private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly long _started = Stopwatch.GetTimestamp();

        public Task Task => _ended.Task;

        public bool TryEnd()
        {
            if (cancellationToken.IsCancellationRequested)
            {
                return _ended.TrySetCanceled(cancellationToken);
            }

            if (work.IsIdle(includesExternalWork()))
            {
                return _ended.TrySetResult();
            }

            return Stopwatch.GetElapsedTime(_started) > TestTimeout.Hang
                && _ended.TrySetException(
                    new TimeoutException($"The test's work never ended: {work}.\n{PoolStacks.Describe()}")
                );
        }
    }
}
