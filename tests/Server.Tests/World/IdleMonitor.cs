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
    private static readonly Stopwatch RealTime = Stopwatch.StartNew();
    private static long _lastProgressTicks;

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

    public static int CountWaits(TestWork work)
    {
        lock (Waiters)
        {
            return Waiters.Count(waiter => waiter.WaitsFor(work));
        }
    }

    /// <summary>Records that a test or a wait has ended, so the process as a whole is not stuck.</summary>
    public static void ReportProgress() => Volatile.Write(ref _lastProgressTicks, RealTime.Elapsed.Ticks);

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
        private readonly HangDetector _hangDetector = new(RealTime.Elapsed);

        public Task Task => _ended.Task;

        public bool WaitsFor(TestWork other) => other == work && !cancellationToken.IsCancellationRequested;

        public bool TryEnd()
        {
            if (cancellationToken.IsCancellationRequested)
            {
                return _ended.TrySetCanceled(cancellationToken);
            }

            if (work.IsIdle(includesExternalWork()))
            {
                ReportProgress();
                return _ended.TrySetResult();
            }

            var lastProgress = TimeSpan.FromTicks(Volatile.Read(ref _lastProgressTicks));
            if (!_hangDetector.IsHanging(RealTime.Elapsed, work.HasOwnWork(includesExternalWork()), lastProgress))
            {
                return false;
            }

            // Reading the stacks can take a minute, which must not hold up the waits of other tests.
            var message = $"The test's work never ended: {work}.";
            new Thread(() => _ended.SetException(new TimeoutException($"{message}\n{PoolStacks.Describe()}")))
            {
                IsBackground = true,
            }.UnsafeStart();
            return true;
        }
    }
}
