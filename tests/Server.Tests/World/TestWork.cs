using System.Collections.Concurrent;

namespace Jarvis.Server.Tests.World;

/// <summary>
/// Counts the work in progress of one test collection: its tests run one at a time, and may share servers. An
/// asynchronous flow belongs to the collection that started it.
/// </summary>
internal sealed class TestWork
{
    private static readonly ConcurrentDictionary<string, TestWork> ByCollection = new(StringComparer.Ordinal);
    private static readonly AsyncLocal<TestWork?> Flow = new(OnFlowChanged);
    private static readonly Lock ThreadsLock = new();
    private static int _knownThreads;

    private int _threads;
    private int _externalWaits;
    private volatile string? _unmarkedSocket;

    public static TestWork? Current => Flow.Value;

    public ReservedPorts Ports { get; } = new();

    /// <summary>Assigns the current flow to the running test's collection.</summary>
    public static TestWork Enter() =>
        Flow.Value ??= ByCollection.GetOrAdd(TestContext.Current.TestCollection?.UniqueID ?? "", _ => new());

    /// <summary>Assigns the current flow to this collection. A web server starts each request without a flow.</summary>
    public void Adopt() => Flow.Value = this;

    public void AddExternalWaits(int count)
    {
        lock (ThreadsLock)
        {
            _externalWaits += count;
        }
    }

    public void SetUnmarkedSocket(string? address) => _unmarkedSocket = address;

    /// <summary>Data on a real socket occupies no thread, so a step cannot know when it has been handled.</summary>
    public void AssertNoUnmarkedSocket()
    {
        if (_unmarkedSocket is { } address)
        {
            _unmarkedSocket = null;
            throw new InvalidOperationException(
                $"The clock cannot step, because the test has used a real socket ({address}). Connect through "
                    + "MemoryNetwork, or mark the exchange with ExternalWork.Begin()."
            );
        }
    }

    /// <summary>
    /// Whether the thread pool neither runs nor has queued any work of this collection. Queued items and threads outside
    /// any flow have no known owner, so they count for every collection.
    /// </summary>
    public bool IsIdle(bool includesExternalWork)
    {
        // The lock keeps threads from entering or leaving a flow. An item that leaves the queue after the first check is
        // therefore held by a busy thread without a flow at the second.
        lock (ThreadsLock)
        {
            return !HasOwnWork(includesExternalWork)
                && ThreadPool.PendingWorkItemCount == 0
                && CountBusyThreads() == _knownThreads;
        }
    }

    /// <summary>Whether work that is known to belong to this collection is in progress.</summary>
    public bool HasOwnWork(bool includesExternalWork)
    {
        lock (ThreadsLock)
        {
            return _threads != 0 || (_externalWaits > 0 && includesExternalWork);
        }
    }

    public override string ToString() =>
        $"{_threads} own threads, {_externalWaits} waits for other programs, "
        + $"{CountBusyThreads() - _knownThreads} threads outside any test, {ThreadPool.PendingWorkItemCount} queued items";

    private static int CountBusyThreads()
    {
        ThreadPool.GetMaxThreads(out var max, out _);
        ThreadPool.GetAvailableThreads(out var available, out _);
        return max - available;
    }

    private static void OnFlowChanged(AsyncLocalValueChangedArgs<TestWork?> change)
    {
        if (!Thread.CurrentThread.IsThreadPoolThread)
        {
            return;
        }

        lock (ThreadsLock)
        {
            if (change.PreviousValue is { } previous)
            {
                previous._threads--;
                _knownThreads--;
            }

            if (change.CurrentValue is { } current)
            {
                current._threads++;
                _knownThreads++;
            }
        }
    }
}
